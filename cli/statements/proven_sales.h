// The settlements and refunds behind income, proven in bulk.
//
// Effects on a subject are numbered without gaps, so a refund's number shows how many precede it. Those that are not
// among the given entries, because they lie before the period or cost the payee nothing, are fetched afterwards.
#pragma once

#include <functional>
#include <map>
#include <vector>

#include "client/nodes/node_client.h"
#include "crypto/policy.h"
#include "ledger/proof/recompute.h"

namespace circula::cli {

struct ProvenSale {
  struct Refund {
    std::uint64_t entry = 0;
    std::int64_t amount_minor = 0;
  };
  std::uint64_t entry = 0;  // of the settlement; 0 until it has arrived
  ledger::RecordedEvent event;
  std::map<std::uint64_t, Refund> refunds;  // by number, from 1
};

// The event that each log entry settled or refunded.
using SaleEntries = std::map<std::uint64_t, ledger::ShortId>;

// Visits each event once, with its history up to the last of its entries. E_PROOF if the node alters or omits any.
[[nodiscard]] Result<void> each_proven_sale(NodeClient& client, const crypto::Policy& policy,
                                            const SaleEntries& entries,
                                            const std::function<Result<void>(const ProvenSale&)>& visit);

}  // namespace circula::cli
