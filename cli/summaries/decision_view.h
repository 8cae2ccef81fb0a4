// What the members decide, in sentences made from the proposal's own bytes: the same ones for who drafts it,
// who signs it, and who looks it up later.
//
// Invariant: what somebody else wrote stands in quotes (quoted_text.h), so that nothing in it can pass for a
// row or a word of the program's own.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "client/nodes/names.h"
#include "ledger/decisions/resolution.pb.h"
#include "ledger/format/envelope.pb.h"
#include "ledger/format/genesis.pb.h"

namespace circula::cli {

struct DecisionText {
  std::string change;   // what changes, one sentence
  std::string meaning;  // what that is for those who go on
};
[[nodiscard]] DecisionText decision_text(const ledger::proto::Proposal& proposal, const NameOf& name);
[[nodiscard]] DecisionText decision_text(const ledger::proto::MemberChange& change, const NameOf& name);

// The consequences of a proposal, wrapped to `width`. Empty for other records.
[[nodiscard]] std::string consequence_rows(const ledger::proto::Record& record, std::size_t width);
// The record's summary, followed by its consequences.
[[nodiscard]] std::string decision_rows(const ledger::proto::Record& record, const NameOf& name,
                                        std::size_t width);

}  // namespace circula::cli
