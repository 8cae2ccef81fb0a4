// Valid records of a metered deal between "provider" and "buyer", for tests to alter.
#pragma once

#include "ledger/market/listing_details.pb.h"
#include "ledger/metering/usage.h"
#include "ledger/trade/monthly.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {

// Each tier is its upper end and its price in millionths of a minor unit. The tolerance is 1%.
[[nodiscard]] inline proto::Tariff tariff_with(
    const std::vector<std::pair<std::uint64_t, std::int64_t>>& tiers) {
  proto::Tariff tariff;
  for (const auto& [up_to_units, price_micros] : tiers) {
    proto::TariffTier& tier = *tariff.add_tiers();
    tier.set_up_to_units(up_to_units);
    tier.set_price_micros(price_micros);
  }
  tariff.set_tolerance_ppm(10'000);
  return tariff;
}

// 2,000,000 calls cost 1,165.00.
[[nodiscard]] inline proto::Tariff weather_tariff() {
  return tariff_with({{50'000, 0}, {1'000'000, 70'000}, {5'000'000, 50'000}});
}

// Replaces the price in a `list` record of version 1.
[[nodiscard]] inline RecordSpec with_tariff(RecordSpec listing, const proto::Tariff& tariff) {
  proto::DetailedListing body;
  proto::ListingOpen& offer = *body.mutable_list()->mutable_offer();
  offer = parse_canonical<proto::Listing>(listing.body).value().list();
  offer.set_model(proto::PRICING_MODEL_TIERED);
  offer.clear_price_minor();
  *body.mutable_list()->mutable_tariff() = tariff;
  listing.version = 2;
  listing.body = serialise_canonical(body);
  return listing;
}

[[nodiscard]] inline RecordSpec tariff_change_spec(const ShortId& listing, const proto::Tariff& tariff) {
  proto::DetailedListing body;
  body.mutable_price()->set_listing(id_text(listing));
  *body.mutable_price()->mutable_tariff() = tariff;
  RecordSpec record = spec("provider.cdo", kListing, body, {"exchange"});
  record.version = 2;
  return record;
}

[[nodiscard]] inline OnSale metered_sale(TradeChain& chain, const RevenueAgreement& terms,
                                         const proto::Tariff& tariff = weather_tariff()) {
  OnSale sale;
  sale.product =
      chain.made_by(chain.product_spec("provider", chain.product("provider", "weather"), "weather"));
  chain.certify(sale.product, "provider");
  sale.agreement = chain.made_by(chain.agreement_spec("provider", sale.product, terms));
  sale.listing = chain.made_by(with_tariff(chain.listing_spec("provider", sale, 0), tariff));
  return sale;
}

// Turns the milestones into consecutive months. The licence ends with the last one.
inline void make_monthly(proto::ContractSign& sign, Seconds in_first_month) {
  Seconds end_s = in_first_month;
  for (proto::Milestone& milestone : *sign.mutable_milestones()) {
    end_s = month_around(end_s).to;
    milestone.set_trigger(proto::MILESTONE_TRIGGER_USAGE);
    milestone.set_due_s(end_s - 1);
  }
  sign.mutable_licence()->set_modes(0, proto::DELIVERY_MODE_API);
  sign.mutable_licence()->set_to_s(end_s);
}

// Places and accepts an order, and returns its contract's body: one budget per month, from the current month.
[[nodiscard]] inline proto::Contract monthly_sign_body(TradeChain& chain, const OnSale& sale,
                                                       const std::vector<std::int64_t>& budgets) {
  proto::Contract body = chain.sign_body({}, budgets);
  proto::ContractSign& sign = *body.mutable_sign();
  const auto version = chain.read<proto::ListingState>(listing_key(sale.listing))->price_version();
  const ShortId order =
      chain.made_by(chain.order_spec("buyer", sale.listing, sign.total_minor(), version, 1, 5 * kDay));
  chain.must(chain.order_accept_spec("provider", order));
  sign.set_order(id_text(order));
  make_monthly(sign, chain.now_s());
  return body;
}

[[nodiscard]] inline RecordSpec count_spec(const std::string& key, const ShortId& contract,
                                           std::uint32_t milestone, std::uint64_t units,
                                           bool is_final = false) {
  proto::Usage body;
  proto::UsageCount& count = *body.mutable_count();
  count.set_contract(id_text(contract));
  count.set_milestone(milestone);
  count.set_units(units);
  count.set_final(is_final);
  if (is_final) *count.mutable_log() = data_digest("log of " + key);
  return spec(key, kRecordUsage, body);
}

}  // namespace circula::ledger::testing
