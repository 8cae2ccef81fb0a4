// The prices and purposes of an authorised operation's products. Other products pass every check.
#pragma once

#include "ledger/assets/operated.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/order.pb.h"

namespace circula::ledger {

// Whether an operation's products are free for this purpose.
[[nodiscard]] constexpr bool is_public_purpose(std::string_view purpose) {
  return purpose == "public-governance" || purpose == "public-interest";
}

// E_PURPOSE unless the purpose is public or one of the operation's.
[[nodiscard]] Result<void> check_operation_purpose(const proto::OperationState& operation,
                                                   const std::string& purpose, const std::string& field);

// Checks the listing's currency, purposes and price against its product's operation. Any tariff must already be stored.
[[nodiscard]] Result<void> check_operated_listing(Execution& execution, const ShortId& id,
                                                  const proto::ListingState& listing,
                                                  const std::string& field);

// Checks a purchase order against the operation. For a public purpose, makes `listing` a free offer; the caller must not
// store it.
[[nodiscard]] Result<void> apply_operation_terms(Execution& execution, const proto::OrderPlace& order,
                                                 proto::ListingState& listing);

}  // namespace circula::ledger
