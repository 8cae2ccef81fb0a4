// Records 15 LISTING, version 3, and 17 CONTRACT, version 2: standing offers and purchases.
#include "cli/records/offer_kinds.h"

#include <fmt/ranges.h>
#include <algorithm>
#include <boost/json.hpp>

#include "cli/records/contract_defaults.h"
#include "cli/records/record_kind.h"
#include "client/drafts/approver.h"
#include "client/nodes/chain_feature.h"
#include "client/nodes/subjects.h"
#include "client/text/document_text.h"
#include "crypto/try.h"
#include "ledger/assets/product.pb.h"
#include "ledger/market/listing_details.pb.h"
#include "ledger/trade/offer.h"
#include "ledger/trade/paid_months.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

struct OfferedProduct {
  proto::ListingState listing;
  proto::ProductDescription product;

  [[nodiscard]] bool has_tariff() const { return listing.model() == proto::PRICING_MODEL_TIERED; }
  [[nodiscard]] bool is_monthly() const {
    return product.unit() == proto::PRODUCT_UNIT_MONTH && !has_tariff();
  }
};

Result<OfferedProduct> offered_product(Names& names, const std::string& listing) {
  CIRCULA_TRY(const auto subject, names.subject("listing/" + listing));
  CIRCULA_TRY(auto state, decode_subject<proto::ListingState>(subject));
  const std::string product =
      shown_id<proto::ListingState>(subject, proto::ListingState::kProductFieldNumber);
  CIRCULA_TRY(const auto version,
              read_subject<proto::ProductVersionState>(
                  names.client(), fmt::format("product/{}/{}", product, state.product_version())));
  return OfferedProduct{std::move(state), version.description()};
}

// A folder or an API that is sold by the month is offered as a subscription.
void put_default_quantities(const OfferedProduct& offered, boost::json::object& terms) {
  if (offered.is_monthly()) terms.emplace("period_months", 1);
  const std::uint64_t period = number_at(terms, "period_months");
  if (period != 0) terms.emplace("snapshot_months", period);
  terms.emplace("quantity_min", std::max<std::uint64_t>(1, number_at(terms, "snapshot_months")));
  const std::uint64_t most = period != 0 || offered.has_tariff() ? contract_default("/offer/months_max") : 1;
  terms.emplace("quantity_max", std::max(most, number_at(terms, "quantity_min")));
}

Result<void> complete_standing_offer(Making& making) {
  const std::string listing = text_at(making.body, "listing");
  CIRCULA_TRY(const auto offered, offered_product(making.names, listing));
  boost::json::object& terms = making.body["terms"].as_object();
  if (!terms.contains("modes")) {
    CIRCULA_TRY(const auto modes, listed_modes(making.names, listing));
    terms["modes"] = boost::json::value_from(modes);
  }
  if (!terms.contains("forum")) {
    CIRCULA_TRY(terms["forum"], only_arbitrator(making.names));
  }
  terms.emplace("acts", contract_default<boost::json::value>("/acts"));
  terms.emplace("text", ledger::json_view(offered.listing.offer()));
  terms.emplace("delivery_days", contract_default("/offer/delivery_days"));
  terms.emplace("acceptance_days", contract_default("/acceptance_days"));
  terms.emplace("cure_days", contract_default("/subscription/cure_days"));
  put_default_quantities(offered, terms);
  proto::OfferTerms chosen;
  CIRCULA_TRY(ledger::message_from_json(terms, chosen));
  std::uint64_t days = std::max<std::uint64_t>(contract_default("/licence_days"),
                                               ledger::shortest_licence_days(chosen, offered.has_tariff()));
  // The licence must also cover the months of an early renewal.
  if (offered.is_monthly())
    days = std::max<std::uint64_t>(ledger::kPaidMonthsLicenceDays,
                                   (chosen.quantity_max() + std::uint64_t{1}) * ledger::kMonthDaysMax);
  terms.emplace("licence_days", days);
  return {};
}

Result<void> complete_buy(Making& making) {
  boost::json::object& body = making.body;
  const std::string id = text_at(body, "listing");
  CIRCULA_TRY(const auto listing, read_subject<proto::ListingState>(making.names.client(), "listing/" + id));
  CIRCULA_TRY(const auto offer, standing_offer(making.names.client(), id));
  if (!offer)
    return error(Code::E_STATE, "the listing has no standing offer; place a purchase order instead");
  CIRCULA_TRY(body["purpose"], chosen_purpose(listing, making.arguments.text("purpose")));
  body.emplace("price_version", listing.price_version());
  body.emplace("offer_version", offer->version());
  body.emplace("quantity", offer->terms().quantity_min());
  if (listing.model() == proto::PRICING_MODEL_TIERED) {
    body.emplace("first_month",
                 ledger::month_key(static_cast<ledger::Seconds>(making.names.time_ms() / 1000)));
    if (body.contains("total_minor")) return {};
    return error(Code::E_USAGE, "the listing charges per call; specify a budget, such as --total 1500.00");
  }
  CIRCULA_TRY(const auto quantity, count_at(body, "quantity"));
  const ledger::Wide total = ledger::Wide{listing.price_minor()} * quantity;
  if (total > ledger::kAmountMax)
    return error(Code::E_USAGE, "--quantity is too large: the total overflows 64 bits");
  body.emplace("total_minor", static_cast<std::int64_t>(total));
  return {};
}

constexpr Field kOfferedListing = {"LISTING", "", "Listing id (ls-…)", "listing", Form::kObject, kNeeded};
constexpr Field kStandingOfferFields[] = {
    kOfferedListing,
    {"--seller", "@ORG", "Holder of right O that sells and delivers (default: your organisation)",
     "terms.seller", Form::kOrganisation, kOwnOrganisation},
    {"--acts", "ACTS", "Permitted acts (default: view,query,download,process)", "terms.acts", Form::kEnums},
    {"--modes", "MODES", "Delivery modes (default: the listing's)", "terms.modes", Form::kEnums},
    {"--territory", "CODES", "Permitted regions, as GB/T 2260 codes (default: the whole country)",
     "terms.territory", Form::kCodes},
    {"--licence-days", "N",
     "End each licence N days after its purchase (default: 365, or as the last month requires; 410 for a "
     "monthly API, whose access ends with the paid months)",
     "terms.licence_days", Form::kNumber},
    {"--retention-days", "N",
     "Require deletion within N days after the licence ends (default: the data may be kept)",
     "terms.retention_days", Form::kNumber},
    {"--forum", "@ORG", "Arbitrator for disputes (default: the chain's, if it has only one)", "terms.forum",
     Form::kOrganisation},
    {"--delivery-days", "N", "Deliver within N days of a purchase (default: 5)", "terms.delivery_days",
     Form::kNumber},
    {"--acceptance-days", "N", "Treat a delivery as accepted after N days (default: 5; at least 3)",
     "terms.acceptance_days", Form::kNumber},
    {"--cure-days", "N", "Allow N days to deliver again after a rejection (default: 10)", "terms.cure_days",
     Form::kNumber},
    {"--text", "FILE", "Contract document, whose digest goes to the ledger (default: the listing's offer)",
     "terms.text", Form::kFile},
    {"--min-quantity", "N",
     "Least number of units or months in a purchase (default: 1, or the snapshot's months). A subscriber can "
     "still leave after the snapshot",
     "terms.quantity_min", Form::kNumber},
    {"--max-quantity", "N", "Greatest number of units or months in a purchase (default: 1 unit or 12 months)",
     "terms.quantity_max", Form::kNumber},
    {"--period-months", "N",
     "Length of a subscription's periods (default: 1 for a product that is sold by the month)",
     "terms.period_months", Form::kNumber},
    {"--snapshot-months", "N", "Price the snapshot at this many of the months (default: one period)",
     "terms.snapshot_months", Form::kNumber},
};
constexpr Field kWithdrawOfferFields[] = {kOfferedListing};
constexpr Field kBuyFields[] = {
    kOfferedListing,
    {"--purpose", "CODE", "Purpose of use, such as research (default: the listing's, if it has only one)",
     "purpose"},
    {"--quantity", "N", "Number of units or months (default: the least that the offer allows)", "quantity",
     Form::kNumber},
    {"--total-minor", "N",
     "Expected total (default: price times quantity); with a tariff, the budget of all months", "total_minor",
     Form::kNumber},
    {"--first-month", "MONTH", "With a tariff, start in this month (default) or the next, written as 2026-03",
     "first_month"},
    {"--price-version", "N", "Require this version of the price (default: the current one)", "price_version",
     Form::kNumber},
    {"--offer-version", "N", "Require this version of the offer (default: the current one)", "offer_version",
     Form::kNumber},
};

constexpr RecordKind kOfferKinds[] = {
    {"listing offer",
     "Let any member buy on fixed terms (seller and exchange)",
     {15, 3},
     "offer",
     kCdoFirst,
     kStandingOfferFields,
     "ls-6w4y8k",
     &complete_standing_offer,
     "Replaces the listing's standing offer. Any member can then buy without your signature, including a "
     "competitor."},
    {"listing withdraw",
     "Withdraw a standing offer (seller or exchange)",
     {15, 3},
     "withdraw",
     kCdoFirst,
     kWithdrawOfferFields,
     "ls-6w4y8k"},
    {"contract buy",
     "Buy under a standing offer, and reserve the money (buyer)",
     {17, 2},
     "buy",
     kCdoFirst,
     kBuyFields,
     "ls-6w4y8k --purpose research",
     &complete_buy},
};

}  // namespace

KindGroup offer_kinds() { return {trade_kinds().heading, kOfferKinds, ledger::Feature::kStandingOffers}; }

Result<std::optional<proto::OfferState>> standing_offer(NodeClient& client, const std::string& listing) {
  CIRCULA_TRY(const bool possible, chain_has(client, ledger::Feature::kStandingOffers));
  if (!possible) return std::optional<proto::OfferState>();
  auto offer = read_subject<proto::OfferState>(client, "offer/" + listing);
  if (!offer && offer.error().code != Code::E_NOT_FOUND) return offer.error();
  return offer && offer->withdrawn_at_s() == 0 ? std::optional(*std::move(offer)) : std::nullopt;
}

std::vector<std::string> mode_names(const google::protobuf::RepeatedField<int>& modes) {
  std::vector<std::string> names;
  for (const int mode : modes) names.push_back(enum_name(mode, proto::DeliveryMode_descriptor()));
  return names;
}

Result<std::vector<std::string>> listed_modes(Names& names, const std::string& listing) {
  CIRCULA_TRY(const auto offered, offered_product(names, listing));
  if (offered.has_tariff()) return std::vector{contract_default<std::string>("/modes/tariff")};
  const auto details = read_subject<proto::ListingDetails>(names.client(), "listing_details/" + listing);
  if (!details && details.error().code != Code::E_NOT_FOUND) return details.error();
  if (details && !details->modes().empty()) return mode_names(details->modes());
  return std::vector{contract_default<std::string>(
      offered.product.kind() == proto::PRODUCT_KIND_API ? "/modes/api" : "/modes/file")};
}

Result<std::string> only_arbitrator(Names& names) {
  CIRCULA_TRY(auto arbitrators, active_with_role(names.client(), "arbitrator"));
  if (arbitrators.size() == 1) return arbitrators.front();
  if (arbitrators.empty())
    return error(
        Code::E_NOT_FOUND,
        "a contract requires an arbitrator, but the chain has none; ask the consortium to admit one");
  for (std::string& oid : arbitrators) oid = names.described(oid);
  return error(Code::E_USAGE,
               UserMessage("the chain has several arbitrators; use --forum to select one of {}",
                           fmt::to_string(fmt::join(arbitrators, ", "))));
}

Result<std::string> chosen_purpose(const proto::ListingState& listing, const std::string& typed) {
  const auto& purposes = listing.purposes();
  std::string purpose = typed.empty() && purposes.size() == 1 ? purposes[0] : typed;
  if (!purposes.empty() && std::ranges::count(purposes, purpose) == 0)
    return error(Code::E_USAGE, UserMessage("--purpose must be one of the listing's purposes: {}",
                                            fmt::to_string(fmt::join(purposes, ", "))));
  if (!purpose.empty()) return purpose;
  return error(Code::E_USAGE,
               "the purpose is missing; state how you will use the data, as in --purpose research");
}

}  // namespace circula::cli
