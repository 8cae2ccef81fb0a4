// Record 25 DISPUTE: the buyer or seller of an exchange contract asks its forum to set the price of a milestone.
//
// Invariants (I44)
//  1. a milestone has at most one open dispute, which disputed/<contract> names;
//  2. during the dispute's stay, only its outcome moves the milestone's money;
//  3. the record that sets an outcome also executes it, as a bill or as a refund.
//
// An outcome is a price instead of a refund, so it means the same before and after settlement. Evidence is limited per
// side, so that neither can silence the other. A withdrawal of consent reopens the window only once, because
// withdrawals can recur.
#pragma once

#include "ledger/disputes/dispute.pb.h"
#include "ledger/trade/milestone.h"

namespace circula::ledger {

extern const Family kDisputeFamily;

inline constexpr std::uint16_t kRecordDispute = 25;
inline constexpr std::uint16_t kEffectDispute = 2501;
inline constexpr std::uint16_t kEffectDisputesListed = 2502;
inline constexpr std::uint16_t kEffectMilestoneDecided = 2503;
inline constexpr std::uint16_t kEffectClaimWaived = 2504;

// These operations have deadlines, so neither a suspension nor an approval policy restricts them.
[[nodiscard]] inline bool is_pleading(const proto::Dispute& body) {
  return body.has_open() || body.has_reply();
}

// The exclusive end of a window that starts at `from_s`, normally the acceptance. An outage can extend it.
[[nodiscard]] std::int64_t dispute_window_end(const proto::Parameters& parameters, std::int64_t from_s);

// Opens a dispute in the buyer's name for the price of its own usage count. If one is open, adds the log to it instead.
// Writes only dispute/ and disputed/. REQUIRES: the milestone has a pinned hold.
void open_count_dispute(Execution& execution, const LiveContract& contract, std::uint32_t n,
                        std::int64_t price_minor, const proto::DataDigest& log);

}  // namespace circula::ledger
