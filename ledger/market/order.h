// Record 16 ORDER: a buyer orders from a listing, the seller's side answers.
//
// open -> accepted -> contracted; or rejected, cancelled by the buyer while it is open, or expired. An order
// keeps the terms that it was placed at: a later price does not touch it. Whatever a contract would refuse is
// asked when it is placed, and again when it is accepted.
//
// Invariants: 1. at a fixed price, the total is price x quantity; 2. an order is answered and contracted before open_until,
// also while its due row waits; 3. the seller holds some of right O when it accepts, and is not the buyer.
#pragma once

#include <string>

#include "ledger/market/listing.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kOrderFamily;

inline constexpr std::size_t kTerritoryCharactersMax = 16;

// Due work: the time of an order is over.
inline constexpr std::uint16_t kDueOrderOver = 1601;

// For a purchase under a standing offer: runs the checks of `place` and `accept` that follow those of the form and the
// signatures, and stores the order as contracted under the record's id.
[[nodiscard]] Result<proto::OrderState> write_offered_order(Execution& execution,
                                                            const proto::OrderPlace& body,
                                                            proto::ListingState listing,
                                                            const std::string& seller);

// Accepted, and its time is not over.
[[nodiscard]] bool can_be_contracted(const proto::OrderState& order, std::int64_t time_s);

// The order has become this contract. REQUIRES: can_be_contracted().
void mark_contracted(Execution& execution, const ShortId& order, proto::OrderState state,
                     const ShortId& contract);

// The target of Action::kProvide when this seller accepts the order.
[[nodiscard]] Target ordered_from(const proto::OrderState& order, const std::string& seller);

}  // namespace circula::ledger
