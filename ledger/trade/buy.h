// Record 17 CONTRACT, version 2: a purchase under a standing offer (offer.h).
//
// The buyer signs alone. The record runs the checks of a purchase order, its acceptance, the contract and the holds, with
// the offer in place of the other signatures, and writes all of them or nothing.
//
// Invariants (I49): 1. the contract has the offer's terms and the listing's price; 2. the ledger computes the milestones;
// 3. a buyer's purchases from one tariff never share a month, because free tiers count per contract.
#pragma once

#include "ledger/format/envelope.pb.h"
#include "ledger/state/registry.h"
#include "ledger/trade/offer.pb.h"

namespace circula::ledger {

extern const Family kBuyFamily;

inline constexpr std::uint16_t kRecordOrder = 16, kRecordContract = 17, kRecordHold = 19;

[[nodiscard]] inline bool is_buy(const proto::Record& record) {
  return record.type() == kRecordContract && record.version() == 2;
}

// Whether the record has this type, or replaces a record of it. Stops and approval policies apply to both.
[[nodiscard]] inline bool acts_as(const proto::Record& record, std::uint32_t type) {
  return type == record.type() || (is_buy(record) && (type == kRecordOrder || type == kRecordHold));
}

}  // namespace circula::ledger
