// A buyer's request for a refund, in the thread of its purchase order (docs/reference/portal.md, "Refund requests").
//
// Invariant: a thread has at most one open request. It ends when the seller declines, or when the ledger shows a lower
// price. The seller's agreement does not end it, because other signers can still refuse.
#pragma once

#include "services/portal/threads.h"

namespace circula::cli::portal {

// The `refund_minor` of a new message, and the deal as the node reports it.
struct RefundMessage {
  std::int64_t amount_minor = 0;
  std::string contract = {}, buyer = {}, seller = {}, product = {}, currency = {};
  std::int64_t milestones = 0;  // the last that is refundable
  std::int64_t net_minor = 0;   // of the milestones up to that one
  std::int64_t refundable_minor = 0;
};

// These two ask the node, so they must not be called inside a transaction.
[[nodiscard]] Result<RefundMessage> refund_message(const Call& call, const Thread& thread,
                                                   std::int64_t amount_minor);
// `key` is a thread, or an organisation for all its requests.
[[nodiscard]] Result<void> end_met_refund_requests(Site& site, const std::string& key);

// REQUIRES: the message `seq` is stored.
[[nodiscard]] Result<void> store_refund_message(Sql& sql, const Thread& thread, std::int64_t seq,
                                                const RefundMessage& refund);

}  // namespace circula::cli::portal
