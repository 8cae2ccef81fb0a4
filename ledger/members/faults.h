// The record that a chain keeps of its contained rule faults (rule_fault.h). It is part of the state, so that every node
// reports the same faults, also after starting from a snapshot.
#pragma once

#include "ledger/members/faults.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kFaultFamily;

inline constexpr std::uint16_t kEffectRuleFault = 8;
// The rule number of a deadline's entry if its own rule faulted.
inline constexpr std::uint16_t kDueFailed = 1;

[[nodiscard]] SubjectKey faults_key();
// Deadlines are derived from subjects' fields, which a failed one leaves unchanged. This subject tells it from a deadline
// that is still waiting.
[[nodiscard]] SubjectKey failed_deadline_key(const DueRow& due);

void note_failed_record(Execution& execution);
void note_failed_deadline(Execution& execution, const DueRow& due);

}  // namespace circula::ledger
