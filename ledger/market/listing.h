// Record 15 LISTING: a version of a product, offered at an exchange.
//
// Who may: holders of a quorum of right O, and the exchange, list, set prices and resume; either side alone
// suspends and delists. Everything that a later order, contract or settlement would refuse is asked here: the
// certificate, the agreement and its whole cascade, now and at every announced version of it, and for a
// priced product an account at the exchange for everybody whom the cascade can name, and a bank that settles
// there.
//
// A listing is live from its record until it is delisted or its time is over. While it lives, the agreements
// that share its income do not end and do not lead royalties elsewhere (agreement.h), its product is not
// retired, and the exchange has an open item.
//
// Invariants: 1. one live listing per product and exchange; 2. price versions count 1, 2, 3 ..., and only a
// present one is ordered; 3. a listing whose time is over takes no orders, also while its due row waits.
#pragma once

#include <string>

#include "ledger/market/listing.pb.h"
#include "ledger/market/tariff.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kListingFamily;

inline constexpr int kPurposesMax = 16;  // a person can read them
inline constexpr std::size_t kPurposeCharactersMax = 32;

// Due work: the time of a listing is over.
inline constexpr std::uint16_t kDueListingOver = 1501;

// 1 to 32 lower-case letters, digits, '.', '_' or '-': E_FORMAT, E_PI_FIELD.
[[nodiscard]] Result<void> check_purpose(const std::string& code, const std::string& field);

// The operation `list`. Only version 2 can supply a tariff.
[[nodiscard]] Result<void> open_listing(Execution& execution, const proto::ListingOpen& body,
                                        const proto::Tariff* tariff = nullptr);
// The operation `price` of version 2.
[[nodiscard]] Result<void> change_tariff(Execution& execution, const std::string& id,
                                         const proto::Tariff& tariff);
// A live listing whose seller and exchange have both signed the record.
[[nodiscard]] Result<proto::ListingState> listing_to_change(Execution& execution, const std::string& id,
                                                            const std::string& field);

// The signature of the exchange if it is the author, and otherwise that of the seller's side.
[[nodiscard]] Result<void> require_either_side(Execution& execution, const proto::ListingState& listing,
                                               const std::string& field);

// unique/listing/...: refers to the latest listing of a product at an exchange.
[[nodiscard]] SubjectKey latest_listing_key(const std::string& product, const std::string& exchange);

// Listed, begun and not over.
[[nodiscard]] bool takes_orders(const proto::ListingState& listing, std::int64_t time_s);
[[nodiscard]] bool is_priced(const proto::ListingState& listing);

// Whether what is listed could be sold at ledger time: the exchange is active, the product certified and in
// force, its income shared. E_ORG_SUSPENDED, E_STATE, E_NOT_CERTIFIED, E_NO_AGREEMENT and whatever
// check_cascade() finds.
[[nodiscard]] Result<void> check_saleable(Execution& execution, const proto::ListingState& listing,
                                          const std::string& field);

// For every subject whose key starts with the id of a listing.
[[nodiscard]] SubjectStake listing_stake(Execution& execution, const SubjectKey& key);

}  // namespace circula::ledger
