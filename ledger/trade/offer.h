// Record 15 LISTING, version 3: a standing offer, on which any member can buy without a further signature (buy.h).
//
// Holders of a majority of right O and the exchange make or replace it; either side withdraws it alone.
//
// Invariants: 1. versions count 1, 2, 3 ..., and only the current one is bought; 2. the licence outlasts the last
// milestone of the greatest quantity; 3. data that needs a decision about each buyer is never offered.
#pragma once

#include "ledger/market/listing.pb.h"
#include "ledger/state/registry.h"
#include "ledger/trade/offer.pb.h"

namespace circula::ledger {

extern const Family kOfferFamily;

inline constexpr std::uint16_t kEffectOfferSet = 1506;

// The licence that the terms grant for a purchase at ledger time.
[[nodiscard]] proto::LicenceTerms offered_licence(const Execution& execution, const proto::OfferTerms& terms,
                                                  const std::string& purpose);

// The least `licence_days` that covers every purchase under the terms.
[[nodiscard]] std::uint64_t shortest_licence_days(const proto::OfferTerms& terms, bool has_tariff);

// Whether the offer's signatures still bind the sellers, and the data can still be offered. E_NO_RIGHT,
// E_ORG_SUSPENDED, E_STATE, E_TERMS.
[[nodiscard]] Result<void> check_offer_stands(Execution& execution, const proto::OfferState& offer,
                                              const proto::ListingState& listing, const std::string& field);

}  // namespace circula::ledger
