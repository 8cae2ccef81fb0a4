// What open contracts would pay one payee, and who must act first. Not part of consensus. Thread rule: any thread.
#pragma once

#include <set>

#include "ledger/format/genesis.h"
#include "ledger/state/execution.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

// Describes the contract's accepted milestones or, without any, all that have not ended.
struct OpenSale {
  SubjectKey key;
  proto::ContractState contract;
  bool is_accepted = false;
  std::int64_t amount_minor = 0;
  std::int64_t share_minor = 0;       // if each milestone were the next to be settled
  Seconds since_s = 0;                // the earliest acceptance, or the signing
  std::set<std::string> actors = {};  // "seller", "buyer" or "exchange"
  bool is_blocked = false;            // for example by a dispute or a freeze
};

// Omits the contracts that have ended. Fails after a rule fault.
[[nodiscard]] Result<std::vector<OpenSale>> open_sales(const Genesis& genesis, SubjectReader read,
                                                       std::uint64_t time_ms,
                                                       const std::set<SubjectKey>& contracts,
                                                       const std::string& payee);

}  // namespace circula::ledger
