// LISTING, ORDER, CONTRACT, HOLD, DELIVERY, USAGE, ACCEPTANCE and SETTLE.
#include "ledger/agreements/agreement.pb.h"
#include "ledger/assets/operated.pb.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/listing_details.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/trade/bill.pb.h"
#include "ledger/trade/delivery.pb.h"
#include "ledger/trade/hold.pb.h"
#include "ledger/trade/offer.pb.h"
#include "ledger/trade/settlement.pb.h"
#include "tests/adversary/move.h"
#include "tests/ledger/usage_records.h"

namespace circula::ledger::testing {
namespace {

void listing_open(Turn& t, proto::ListingOpen& op) {
  t.holders_sign(t.id);
  op.set_exchange(t.signer(t.exchange()));
  op.set_product(t.id);
  op.set_product_version(
      static_cast<std::uint32_t>(t.world.draw.between(1, t.registration(t.id).versions())));
  op.set_price_minor(t.one_in(10) ? 0 : t.amount());
  op.set_model(op.price_minor() == 0 ? proto::PRICING_MODEL_FREE : proto::PRICING_MODEL_FIXED);
  if (op.price_minor() == 0 && t.world.chain.ledger().rules().has(Feature::kPriceOnRequest) && t.one_in(2))
    op.set_model(proto::PRICING_MODEL_NEGOTIATED);
  op.set_currency(t.currency());
  op.set_agreement(t.agreement_of(t.id));
  *op.mutable_offer() = t.new_digest();
  if (t.one_in(8)) op.set_to_s(t.in_days(10));
}

template <class Operation>
void listing_change(Turn& t, Operation& op) {
  t.holders_sign(t.read<proto::ListingState>("listing", t.id).product());
  op.set_listing(t.id);
}

void listing_price(Turn& t, proto::ListingPrice& op) {
  listing_change(t, op);
  op.set_price_minor(t.amount());
}

proto::Tariff drawn_tariff(Turn& t) {
  proto::Tariff tariff =
      tariff_with({{100, 0}, {1'000, t.one_of({70'000, 9'500'001})}, {t.one_of({0U, 5'000U}), 1'234'567}});
  if (t.one_in(3)) tariff.clear_tolerance_ppm();
  return tariff;
}

void listing_tariff(Turn& t, proto::ListingTariff& op) {
  listing_change(t, op);
  *op.mutable_tariff() = drawn_tariff(t);
}

void listing_open_2(Turn& t, proto::DetailedListingOpen& op) {
  listing_open(t, *op.mutable_offer());
  op.mutable_details()->set_description("Daily figures");
  if (t.one_in(3)) return;
  op.mutable_offer()->set_model(proto::PRICING_MODEL_TIERED);
  op.mutable_offer()->clear_price_minor();
  *op.mutable_tariff() = drawn_tariff(t);
}

void listing_describe(Turn& t, proto::ListingDescribe& op) {
  listing_change(t, op);
  op.mutable_details()->set_description(fmt::format("Edition {}", t.world.serial()));
  if (t.world.chain.ledger().rules().has(Feature::kOwnWords) && t.one_in(2)) {
    op.mutable_details()->set_business_contact("13800138000");
    op.mutable_details()->set_price_unit("15000000000 rows");
  }
}

void listing_offer(Turn& t, proto::OfferMake& op) {
  const auto listing = t.read<proto::ListingState>("listing", t.id);
  proto::OfferTerms& terms = *op.mutable_terms();
  terms.set_seller(t.signer(t.among(t.holders(listing.product()))));
  listing_change(t, op);
  *terms.mutable_acts() = t.licence_terms().acts();
  terms.add_modes(listing.model() == proto::PRICING_MODEL_TIERED ? proto::DELIVERY_MODE_API
                                                                 : proto::DELIVERY_MODE_FILE);
  terms.set_licence_days(365);
  terms.set_forum(t.named({"arbitrator"}));
  terms.set_delivery_days(10);
  terms.set_acceptance_days(7);
  terms.set_cure_days(10);
  *terms.mutable_text() = t.new_digest();
  terms.set_quantity_min(1);
  terms.set_quantity_max(3);
  if (!t.one_in(3)) return;
  terms.set_period_months(1);
  terms.set_snapshot_months(1);
}

void contract_buy(Turn& t, proto::ContractBuy& op) {
  const auto listing = t.read<proto::ListingState>("listing", t.id);
  t.signer(t.one_in(8) ? t.newcomer() : t.trader());
  op.set_listing(t.id);
  op.set_price_version(listing.price_version());
  op.set_offer_version(t.read<proto::OfferState>("offer", t.id).version());
  op.set_quantity(t.one_of({1U, 1U, 2U}));
  op.set_purpose("research");
  op.set_total_minor(listing.price_minor() * op.quantity());
  if (listing.model() != proto::PRICING_MODEL_TIERED) return;
  op.set_total_minor(t.amount());
  op.set_first_month(month_key(t.in_days(t.one_of({0, 0, 28}))));
}

void order_place(Turn& t, proto::OrderPlace& op) {
  const auto listing = t.read<proto::ListingState>("listing", t.id);
  t.signer(t.one_in(8) ? t.newcomer() : t.trader());
  op.set_listing(t.id);
  op.set_price_version(listing.price_version());
  op.set_quantity(1);
  const bool is_open =
      listing.model() == proto::PRICING_MODEL_TIERED || listing.model() == proto::PRICING_MODEL_NEGOTIATED;
  op.set_total_minor(is_open ? t.amount() : listing.price_minor());
  op.set_open_until_s(t.in_days(60));
  if (t.read<proto::OperatedState>("operated", listing.product()).operation_id().empty()) return;
  op.set_purpose(t.one_in(4) ? "public-interest" : "research");
  if (t.one_in(3)) op.clear_total_minor();
}

template <class Operation>
void order_answer(Turn& t, Operation& op) {
  t.holders_sign(t.read<proto::OrderState>("order", t.id).product());
  op.set_order(t.id);
}

void order_cancel(Turn& t, proto::OrderCancel& op) {
  t.signer(t.read<proto::OrderState>("order", t.id).buyer());
  op.set_order(t.id);
}

template <class Operation>
void add_milestone(Operation& op, std::int64_t amount_minor, std::int64_t due_s) {
  proto::Milestone& milestone = *op.add_milestones();
  milestone.set_n(static_cast<std::uint32_t>(op.milestones_size()));
  milestone.set_amount_minor(amount_minor);
  milestone.set_trigger(proto::MILESTONE_TRIGGER_DELIVERY);
  milestone.set_due_s(due_s);
  op.set_total_minor(op.total_minor() + amount_minor);
}

void contract_sign(Turn& t, proto::ContractSign& op) {
  const auto order = t.read<proto::OrderState>("order", t.id);
  t.holders_sign(order.product());
  t.signer(order.buyer());
  t.signer(order.exchange());
  op.set_order(t.id);
  *op.mutable_licence() = t.licence_terms();
  if (t.one_in(3)) add_milestone(op, order.total_minor() / 2, t.in_days(10));
  add_milestone(op, order.total_minor() - op.total_minor(), t.in_days(20));
  if (order.total_minor() != 0 &&
      t.read<proto::ListingState>("listing", order.listing()).model() == proto::PRICING_MODEL_TIERED)
    make_monthly(op, t.in_days(0));
  op.set_acceptance_days(7);
  op.set_forum(t.named({"arbitrator"}));
  *op.mutable_text() = t.new_digest();
}

void contract_amend(Turn& t, proto::ContractAmend& op) {
  const auto contract = t.read<proto::ContractState>("contract", t.id);
  t.holders_sign(contract.product());
  op.set_contract(t.id);
  for (const auto& milestone : contract.milestones())
    add_milestone(op, milestone.amount_minor(), milestone.due_s());
  add_milestone(op, t.amount(), t.in_days(10));
}

void contract_terminate(Turn& t, proto::ContractTerminate& op) {
  const auto contract = t.read<proto::ContractState>("contract", t.id);
  for (const std::string& oid : {contract.buyer(), contract.seller(), contract.exchange()}) {
    if (t.one_in(2)) t.signer(oid);
  }
  op.set_contract(t.id);
}

void contract_report(Turn& t, proto::ContractReport& op) {
  op.set_seller(t.signer(t.among(t.holders(t.id))));
  t.holders_sign(t.id);
  op.set_buyer(t.signer(t.trader()));
  op.set_product(t.id);
  op.set_signed_at_s(t.in_days(t.one_in(2) && t.cheats() ? -t.one_of({1, 10, 40}) : 0));
  op.set_currency(t.currency());
  for (int count = t.one_of({1, 2}); count > 0; --count) add_milestone(op, t.amount(), 0);
  op.set_agreement(t.agreement_of(t.id));
  const int versions = t.read<proto::AgreementState>("agreement", op.agreement()).versions_size();
  op.set_agreement_version(static_cast<std::uint32_t>(t.world.draw.between(0, versions)));
  op.set_follows_versions(op.agreement_version() == 0);
  *op.mutable_text() = t.new_digest();
}

// Names a milestone of the target, usually the first open one, and returns the contract.
template <class Operation>
proto::ContractState name_milestone(Turn& t, Operation& op) {
  auto contract = t.read<proto::ContractState>("contract", t.id);
  int n = 1;
  while (n < contract.milestones_size() &&
         (contract.milestones(n - 1).status() >= proto::CONTRACT_STATUS_SETTLED) != t.one_in(8))
    ++n;
  op.set_contract(t.id);
  op.set_milestone(static_cast<std::uint32_t>(n));
  return contract;
}

void hold_place(Turn& t, proto::HoldPlace& op) {
  const proto::ContractState contract = name_milestone(t, op);
  t.signer(contract.buyer());
  op.set_amount_minor(contract.milestones(static_cast<int>(op.milestone()) - 1).amount_minor());
  op.set_expires_s(t.in_days(t.one_of({35, 120})));
}

void hold_release(Turn& t, proto::HoldRelease& op) {
  const proto::ContractState contract = name_milestone(t, op);
  t.signer(t.among({contract.buyer(), contract.seller()}));
}

void delivery_step(Turn& t, proto::Delivery& body) {
  const proto::ContractState contract = name_milestone(t, body);
  t.signer(body.has_acknowledge() ? contract.buyer() : contract.seller());
  if (body.has_complete()) *body.mutable_complete()->mutable_content() = t.new_digest();
  if (body.has_start()) {
    body.mutable_start()->set_mode(proto::DELIVERY_MODE_FILE);
    body.mutable_start()->set_environment(proto::DELIVERY_ENVIRONMENT_PLAIN);
    body.mutable_start()->set_provider_process("out");
    body.mutable_start()->set_consumer_process("in");
  }
}

void delivery_judge(Turn& t, proto::Acceptance& body) {
  t.signer(name_milestone(t, body).buyer());
  if (body.has_reject()) *body.mutable_findings() = t.new_digest();
}

// Usually the count that the month awaits, with the buyer's close to the seller's.
void usage_count(Turn& t, proto::UsageCount& op) {
  const proto::ContractState contract = name_milestone(t, op);
  const proto::MilestoneState& month = contract.milestones(static_cast<int>(op.milestone()) - 1);
  const auto counts = t.read<proto::UsageState>(usage_key(short_id(t.id), op.milestone()));
  const bool by_buyer = counts.seller_count().final() != t.one_in(12);
  t.signer(by_buyer ? contract.buyer() : contract.seller());
  op.set_units(by_buyer ? counts.seller_count().units() * t.one_of({50U, 99U, 100U, 101U}) / 100
                        : t.one_of({0U, 900U, 3'000U, 2'000'000U}));
  op.set_final(counts.has_seller_count() != t.one_in(12));
  *op.mutable_log() = t.new_digest();
  if (counts.has_seller_count() && !t.one_in(4)) t.world.wait_until(month.due_s() + 1);
}

void milestone_settle(Turn& t, proto::Settle& body) {
  const proto::ContractState contract = name_milestone(t, body);
  t.signer(contract.seller());
  if (contract.exchange().empty()) {
    t.signer(contract.buyer());
    body.set_accepted_at_s(t.cheats() ? contract.signed_at_s() : t.in_days(0));
  } else if (!t.one_in(4)) {
    t.signer(contract.exchange());
  }
  const auto bill = t.world.chain.read<proto::BillState>(bill_key(short_id(t.id), body.milestone()));
  const std::int64_t due_minor =
      bill ? bill->amount_minor()
           : contract.milestones(static_cast<int>(body.milestone()) - 1).amount_minor();
  body.set_amount_minor(t.one_in(6) ? t.amount() : due_minor);
  *body.mutable_invoice() = t.new_digest();
}

}  // namespace

// Only exchange contracts have a licence, and it shares their id.
Moves trade_moves() {
  return {
      {"LISTING 1 list", "product", 1, listing_open},
      {"LISTING 1 price", "listing", 1, listing_price},
      {"LISTING 1 suspend", "listing", 1, listing_change<proto::ListingSuspend>},
      {"LISTING 1 resume", "listing", 3, listing_change<proto::ListingResume>},
      {"LISTING 1 delist", "listing", 1, listing_change<proto::ListingDelist>},
      {"LISTING 2 list", "product", 1, listing_open_2},
      {"LISTING 2 describe", "listing", 1, listing_describe},
      {"LISTING 2 price", "listing", 1, listing_tariff},
      {"LISTING 3 offer", "listing", 1, listing_offer},
      {"LISTING 3 withdraw", "offer", 1, listing_change<proto::OfferWithdraw>},
      {"CONTRACT 2 buy", "offer", 3, contract_buy},
      {"ORDER 1 place", "listing", 2, order_place},
      {"ORDER 1 accept", "order", 1, order_answer<proto::OrderAccept>},
      {"ORDER 1 reject", "order", 1, order_answer<proto::OrderReject>},
      {"ORDER 1 cancel", "order", 1, order_cancel},
      {"CONTRACT 1 sign", "order", 1, contract_sign},
      {"CONTRACT 1 amend", "licence", 3, contract_amend},
      {"CONTRACT 1 terminate", "licence", 3, contract_terminate},
      {"CONTRACT 1 report", "title", 3, contract_report},
      {"HOLD 1 place", "licence", 2, hold_place},
      {"HOLD 1 release", "licence", 3, hold_release},
      {"DELIVERY 1 start", "licence", 2, delivery_step},
      {"DELIVERY 1 suspend", "licence", 2, delivery_step},
      {"DELIVERY 1 complete", "licence", 2, delivery_step},
      {"DELIVERY 1 acknowledge", "licence", 2, delivery_step},
      {"DELIVERY 1 terminate", "licence", 2, delivery_step},
      {"USAGE 1 count", "licence", 4, usage_count},
      {"ACCEPTANCE 1 accept", "licence", 2, delivery_judge},
      {"ACCEPTANCE 1 reject", "licence", 3, delivery_judge},
      {"SETTLE 1", "contract", 8, milestone_settle},

  };
}

}  // namespace circula::ledger::testing
