// disputed/<contract> lists each milestone's open dispute and exhausted entitlements. A contract without disputes has no
// such subject, so the stay costs its records one read.
#pragma once

#include "ledger/disputes/dispute.h"

namespace circula::ledger {

struct DisputeCase {
  ShortId id{};
  proto::DisputeState state;

  [[nodiscard]] const std::string& respondent() const {
    return state.claimant() == state.buyer() ? state.seller() : state.buyer();
  }
  // The time of the respondent's first reply, or 0.
  [[nodiscard]] std::int64_t replied_at_s() const;
};

// A case with the record's id, without a claim or a status.
[[nodiscard]] DisputeCase new_dispute_case(const Execution& execution, const LiveContract& contract,
                                           std::uint32_t n, std::int64_t amount_minor);

[[nodiscard]] Result<DisputeCase> find_dispute(Execution& execution, const std::string& id,
                                               const std::string& field);
[[nodiscard]] Result<void> check_dispute_open(const proto::DisputeState& dispute, const std::string& field);
// E_DUPLICATE if the record's id collides with that of an existing subject.
[[nodiscard]] Result<void> check_unused_key(Execution& execution, const SubjectKey& key);

[[nodiscard]] std::optional<DisputeCase> pending_dispute(Execution& execution, const ShortId& contract,
                                                         std::uint32_t n);
// An empty state if no dispute about the milestone has ended.
[[nodiscard]] proto::DisputeState last_ended_dispute(Execution& execution, const ShortId& contract,
                                                     std::uint32_t n);
[[nodiscard]] bool is_exhausted(Execution& execution, const ShortId& contract, std::uint32_t n,
                                proto::DisputeEntitlement entitlement);

// Writes the case, and its row in disputed/<contract> if that changes.
void write_dispute(Execution& execution, const DisputeCase& dispute,
                   std::initializer_list<proto::DisputeEntitlement> exhausts = {});
// A final end exhausts the ordinary entitlements of both sides.
void end_dispute(Execution& execution, DisputeCase& dispute, proto::DisputeStatus status,
                 bool is_final = false);

[[nodiscard]] std::optional<Veto> dispute_stay_guard(Execution& execution, const Target& target);

// From this time, the buyer can recover the hold of a rejected delivery that the seller has not disputed.
[[nodiscard]] std::int64_t rejection_contest_end(Execution& execution, const proto::ContractState& contract,
                                                 const proto::MilestoneState& milestone);

// A ruling cannot award money that has returned to the buyer, so the hold waits for the seller's dispute and its outcome.
[[nodiscard]] std::optional<Veto> contestable_hold_guard(Execution& execution, const Target& target);

}  // namespace circula::ledger
