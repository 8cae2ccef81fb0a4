// Record 40 APPROVAL: an inbox in which a draft collects its signatures.
//
// Invariants
//  1. an approval's id is the start of its draft's record id, so the id authenticates the draft;
//  2. every stored signature is valid for the draft on this chain;
//  3. an approval never affects the draft's outcome. The draft is submitted as an ordinary envelope.
//
// A request has no note, because such text could contradict the signed bytes.
#pragma once

#include "ledger/approvals/approval.pb.h"
#include "ledger/format/envelope.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kApprovalFamily;

inline constexpr std::uint16_t kRecordApproval = 40;
inline constexpr std::uint16_t kEffectApprovalAsked = 4001;
inline constexpr std::uint16_t kEffectApprovalClosed = 4003;

// A draft of this size fits in one subject together with 32 signers and a reason.
inline constexpr std::size_t kApprovalDraftBytesMax = 12'000;

[[nodiscard]] inline ShortId approval_id(const Digest& record_id) {
  return ShortId::from(record_id.view().first(ShortId::kSize));
}

[[nodiscard]] inline bool is_submitted(const proto::ApprovalState& approval) {
  return approval.status() == proto::APPROVAL_STATUS_EXECUTED ||
         approval.status() == proto::APPROVAL_STATUS_FAILED;
}

// E_STATE if the draft was declined or submitted, E_LATE if it has expired.
[[nodiscard]] Result<void> check_approval_open(const proto::ApprovalState& approval, std::uint64_t time_ms,
                                               const std::string& field);

// Stores a record's outcome in its approval, if it has one. REQUIRES: this entry spends the record's id.
void close_approval_of(Execution& execution, const proto::Record& record, bool succeeded);

}  // namespace circula::ledger
