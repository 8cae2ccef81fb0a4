#include "ledger/market/price_cap.h"

#include <fmt/core.h>
#include <fmt/format.h>
#include <algorithm>

#include "crypto/try.h"
#include "ledger/market/tariff.h"
#include "ledger/values/unit_price.h"

namespace circula::ledger {
namespace {

Result<void> check_price_cap(Execution& execution, const proto::OperatedState& operated, const ShortId& id,
                             const proto::ListingState& listing, const std::string& field) {
  const auto tariff = tariff_of(execution, id, listing.price_version());
  const Wide micros = tariff ? highest_price_micros(*tariff) : Wide{listing.price_minor()} * kMicrosPerMinor;
  if (micros <= operated.price_cap_micros()) return {};
  const std::string department = operation_of(execution, operated.operation_id()).department();
  if (operated.capped_at_s() == 0)
    return error(
        Code::E_PRICE_GUIDE,
        UserMessage("the product has no price cap; {} can set one with `operation price-cap`", department),
        field);
  return error(
      Code::E_PRICE_GUIDE,
      UserMessage("the unit price exceeds the cap of {}; the seller must lower it, or {} must raise the cap",
                  unit_price_text(operated.price_cap_micros(), operated.currency()), department),
      field);
}

}  // namespace

Result<void> check_operation_purpose(const proto::OperationState& operation, const std::string& purpose,
                                     const std::string& field) {
  if (is_public_purpose(purpose) || std::ranges::count(operation.purposes(), purpose) != 0) return {};
  return error(
      Code::E_PURPOSE,
      UserMessage(
          "the operation does not allow the purpose \"{}\"; use {}, public-governance or public-interest",
          purpose, fmt::to_string(fmt::join(operation.purposes(), ", "))),
      field);
}

Result<void> check_operated_listing(Execution& execution, const ShortId& id,
                                    const proto::ListingState& listing, const std::string& field) {
  const auto operated = operated_product(execution, short_id(listing.product()));
  if (!operated) return {};
  if (listing.model() == proto::PRICING_MODEL_NEGOTIATED)
    return error(Code::E_PRICE_GUIDE,
                 "the product is subject to a price cap, so its listing must state a price", field);
  CIRCULA_TRY(
      check_operation_currency(execution, short_id(listing.product()), listing.currency(), "list.currency"));
  const proto::OperationState operation = operation_of(execution, operated->operation_id());
  for (const std::string& purpose : listing.purposes()) {
    CIRCULA_TRY(check_operation_purpose(operation, purpose, "list.purposes"));
  }
  return check_price_cap(execution, *operated, id, listing, field);
}

Result<void> apply_operation_terms(Execution& execution, const proto::OrderPlace& order,
                                   proto::ListingState& listing) {
  const auto operated = operated_product(execution, short_id(listing.product()));
  if (!operated) return {};
  CIRCULA_TRY(check_operation_purpose(operation_of(execution, operated->operation_id()), order.purpose(),
                                      "place.purpose"));
  if (!is_public_purpose(order.purpose()))
    return check_price_cap(execution, *operated, short_id(order.listing()), listing, "place.listing");
  if (order.total_minor() != 0)
    return error(
        Code::E_AMOUNT,
        UserMessage("the total must be 0, because the purpose {} is free of charge", order.purpose()),
        "place.total_minor");
  listing.set_model(proto::PRICING_MODEL_FREE);
  listing.clear_price_minor();
  listing.clear_purposes();
  return {};
}

}  // namespace circula::ledger
