// The state that the audit's rules can read: the subjects as of the end of one block.
#pragma once

#include "ledger/ledger.h"

namespace circula::ledger {

struct AuditedState {
  AuditedState(const Rules& in_force, SubjectReader read) : rules(in_force), subject(std::move(read)) {}
  // The ledger's latest block.
  AuditedState(
      const Ledger& ledger)  // NOLINT(google-explicit-constructor): 0.2.0's about_entry() takes a ledger
      : AuditedState(ledger.rules(), std::bind_front(&Ledger::subject, &ledger)) {}

  const Rules& rules;
  // Only `fields` and `newest_entry` are meaningful.
  SubjectReader subject;
};

}  // namespace circula::ledger
