// Whether the chain has become what a decision of its members says, and nothing else: reckoned anew from the
// proposal and from what stood before.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "ledger/decisions/resolution.pb.h"
#include "ledger/format/subject.h"

namespace circula::ledger {

// `previous` are the fields of the newest effect on the same subject, if there was one. Subjects of the
// configuration have their whole value in each effect. `with_veto` are the regulators after the decision.
[[nodiscard]] bool says(const proto::Proposal& proposal, const SubjectKey& key, const Effect& effect,
                        const std::optional<std::string>& previous, const std::set<std::string>& with_veto);

// Whether an effect on config/terms, in a block of this time, is exactly the proposed change. An empty proposal
// expects the initial values, which are written once.
[[nodiscard]] bool matches_terms(const proto::Proposal& proposal, const Effect& effect,
                                 const std::optional<std::string>& previous, std::uint64_t time_ms);

}  // namespace circula::ledger
