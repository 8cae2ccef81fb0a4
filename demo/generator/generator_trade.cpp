#include "demo/generator/generator_trade.h"

#include <algorithm>
#include <cassert>
#include <numeric>

#include "demo/generator/generator_approvals.h"
#include "demo/generator/generator_clearing.h"
#include "demo/generator/generator_deals.h"
#include "demo/generator/generator_documents.h"
#include "ledger/agreements/agreement_terms.h"
#include "ledger/agreements/event.pb.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/delivery.pb.h"
#include "ledger/trade/hold.pb.h"
#include "ledger/trade/monthly.h"
#include "ledger/trade/settlement.pb.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::Code;

constexpr std::int64_t kDay = ledger::kSecondsPerDay;
constexpr std::int64_t kPayInDays = 3;    // after signing
constexpr std::int64_t kDeliverDays = 5;  // after paying in
constexpr std::int64_t kAcceptDays = 6;   // after delivery
constexpr std::uint32_t kDeemedDays = 7;  // of the contract
constexpr std::int64_t kNextMilestoneDays = 12;
constexpr std::int64_t kPayoutDays = 10;  // after settlement: refunds come before, so nobody owes anything

const GeneratedOrganisation& seller_of(const GeneratedTrade& trade) { return *trade.product->item.applicant; }

std::int64_t& account(GeneratorYearPlan& year, const std::string& oid,
                      const GeneratedOrganisation& exchange) {
  return year.truth.accounts[{oid, exchange.oid}];
}

proto::DataDigest numbered_digest(GeneratorYearPlan& year, const std::string& thing) {
  return generated_digest(thing + " " + std::to_string(year.seed) + " " +
                          std::to_string(++year.truth.counts[thing]));
}

Signers money_keys(const GeneratedOrganisation& organisation) {
  return {&organisation.finance(), &organisation.finance_2()};
}

// The broker first tries twice the quantity, which exceeds its limit per deal.
crypto::Digest order_through_broker(GeneratorYearPlan& year, const proto::Order& order) {
  const Signers broker{&year.member("broker").cdo()};
  proto::Order doubled = order;
  doubled.mutable_place()->set_quantity(2 * order.place().quantity());
  doubled.mutable_place()->set_total_minor(2 * order.place().total_minor());
  year.diary.submit(year.diary.draft(16, doubled, broker, 1, &year.buyer_mandate), Code::E_DELEGATION,
                    "order beyond the mandate");
  year.truth.counts["brokered_minor"] += static_cast<std::uint64_t>(order.place().total_minor());
  return year.diary.submit(year.diary.draft(16, order, broker, 1, &year.buyer_mandate));
}

crypto::Digest place_order(GeneratorYearPlan& year, GeneratedProduct& product,
                           const GeneratedOrganisation& buyer, std::int64_t total_minor,
                           DealControl control) {
  const bool cuts_price = product.price_minor != product.regular_price_minor();
  if (cuts_price) {
    product.price_minor = product.regular_price_minor();
    proto::Listing price;
    price.mutable_price()->set_listing(bytes_of(product.listing));
    price.mutable_price()->set_price_minor(product.price_minor);
    year.diary.write(15, price, {&product.item.applicant->cdo(), &product.exchange->officer()});
    ++product.price_version;
  }
  proto::Order place;
  place.mutable_place()->set_listing(bytes_of(product.listing));
  place.mutable_place()->set_price_version(product.price_version);
  place.mutable_place()->set_quantity(
      product.is_metered() ? 1 : static_cast<std::uint32_t>(total_minor / product.price_minor));
  place.mutable_place()->set_total_minor(total_minor);
  place.mutable_place()->set_purpose(product.purpose());
  place.mutable_place()->set_open_until_s(year.diary.now_s() + 5 * kDay);
  ++year.truth.counts["orders"];
  if (cuts_price) {
    proto::Order late = place;
    late.mutable_place()->set_price_version(product.price_version - 1);
    year.diary.write(16, late, {&buyer.officer()}, Code::E_PRICE_CHANGED, "an order at an old price");
  }
  if (control == DealControl::kBroker) return order_through_broker(year, place);
  return year.diary.write(16, place, {&buyer.officer()});
}

proto::Contract contract_body(GeneratorYearPlan& year, const GeneratedProduct& product,
                              const ledger::ShortId& order, const std::vector<std::int64_t>& milestones) {
  proto::Contract body;
  proto::ContractSign& sign = *body.mutable_sign();
  const std::int64_t now_s = year.diary.now_s();
  sign.set_order(bytes_of(order));
  proto::LicenceTerms& licence = *sign.mutable_licence();
  licence.add_acts(proto::LICENCE_ACT_QUERY);
  licence.add_acts(proto::LICENCE_ACT_DOWNLOAD);
  licence.add_purposes(product.purpose());
  licence.set_from_s(now_s);
  licence.set_to_s(now_s + 365 * kDay);
  licence.set_exclusivity(proto::EXCLUSIVITY_NONE);
  licence.add_modes(proto::DELIVERY_MODE_FILE);
  for (const std::int64_t amount_minor : milestones) {
    proto::Milestone& milestone = *sign.add_milestones();
    milestone.set_n(static_cast<std::uint32_t>(sign.milestones_size()));
    milestone.set_amount_minor(amount_minor);
    milestone.set_trigger(proto::MILESTONE_TRIGGER_DELIVERY);
    milestone.set_due_s(now_s + (20 + kNextMilestoneDays * sign.milestones_size()) * kDay);
    sign.set_total_minor(sign.total_minor() + amount_minor);
  }
  sign.set_acceptance_days(kDeemedDays);
  sign.set_forum(all_of_kind(year.world, proto::ORG_KIND_ARBITRATOR).front()->oid);
  *sign.mutable_text() = numbered_digest(year, "contracts on the exchange");
  return body;
}

void meter_monthly(proto::ContractSign& sign, ledger::Seconds from_s) {
  sign.mutable_licence()->set_modes(0, proto::DELIVERY_MODE_API);
  for (proto::Milestone& milestone : *sign.mutable_milestones()) {
    from_s = ledger::month_around(from_s).to;
    milestone.set_trigger(proto::MILESTONE_TRIGGER_USAGE);
    milestone.set_due_s(from_s - 1);
  }
}

// What the engine gives to everybody, and takes from them, moves in their accounts; the parts.
std::map<std::string, std::int64_t> post_income(GeneratorYearPlan& year,
                                                const GeneratedOrganisation& exchange,
                                                const std::function<void()>& happen) {
  std::map<std::string, std::int64_t> parts;
  for (const auto& [oid, total] : year.posted.totals()) parts[oid] = -static_cast<std::int64_t>(total);
  happen();  // who comes to nothing has no total any more
  for (const auto& [oid, total] : year.posted.totals()) parts[oid] += static_cast<std::int64_t>(total);
  std::erase_if(parts, [](const auto& part) { return part.second == 0; });
  for (const auto& [oid, part] : parts) account(year, oid, exchange) += part;
  return parts;
}

void give_back(GeneratorYearPlan& year, const GeneratedTrade& trade, const ledger::ShortId& event,
               std::int64_t amount_minor) {
  proto::Refund body;
  body.set_event(bytes_of(event));
  body.set_amount_minor(amount_minor);
  body.set_reason(proto::REFUND_REASON_AGREED);
  const GeneratedOrganisation& exchange = *trade.product->exchange;
  Signers signers{&seller_of(trade).finance(), &exchange.finance()};
  // Many of the generated agreements have tiers, caps or claims.
  if (has_feature(year.rules, ledger::Feature::kTierRefunds))
    signers.push_back(&year.member("regulator").officer());
  const crypto::Digest record = year.diary.write(24, body, signers);
  post_refund(year, exchange, *trade.buyer, object_of(record), event, amount_minor);
}

void settle(GeneratorYearPlan& year, const GeneratedTrade& trade, std::size_t milestone,
            std::int64_t accepted_at_s) {
  const std::int64_t amount_minor = trade.milestones[milestone];
  const GeneratedSale sale = write_settlement(year, trade, milestone, accepted_at_s);
  const std::uint64_t drawn = year.draw.below(1'000);
  if (drawn < 60) {
    const std::int64_t back_minor = drawn < 15 ? amount_minor : amount_minor / 4;
    year.days_later(7, [&year, trade, sale, back_minor] { give_back(year, trade, sale.event, back_minor); });
    return;
  }
  year.days_later(kPayoutDays, [&year, trade, sale] {
    pay_out(year, seller_of(trade), *trade.product->exchange, sale.sellers_minor);
  });
}

proto::Delivery delivery_body(const GeneratedTrade& trade, std::size_t milestone) {
  proto::Delivery body;
  body.set_contract(bytes_of(trade.contract));
  body.set_milestone(static_cast<std::uint32_t>(milestone + 1));
  return body;
}

proto::Delivery start_body(const GeneratedTrade& trade, std::size_t milestone) {
  proto::Delivery body = delivery_body(trade, milestone);
  body.mutable_start()->set_mode(proto::DELIVERY_MODE_FILE);
  body.mutable_start()->set_environment(proto::DELIVERY_ENVIRONMENT_PLAIN);
  body.mutable_start()->set_provider_process("export-batch-" + std::to_string(milestone + 1));
  body.mutable_start()->set_consumer_process("import-batch-" + std::to_string(milestone + 1));
  return body;
}

proto::Acceptance accept_body(const GeneratedTrade& trade, std::size_t milestone, std::int64_t twentieths) {
  proto::Acceptance body;
  body.set_contract(bytes_of(trade.contract));
  body.set_milestone(static_cast<std::uint32_t>(milestone + 1));
  body.mutable_accept()->set_score_ppm(static_cast<std::uint32_t>(50'000 * twentieths));
  return body;
}

void deliver(GeneratorYearPlan& year, const GeneratedTrade& trade, std::size_t milestone) {
  year.diary.write(20, start_body(trade, milestone), {&seller_of(trade).officer()});
  proto::Delivery complete = delivery_body(trade, milestone);
  *complete.mutable_complete()->mutable_content() = numbered_digest(year, "deliveries");
  year.diary.write(20, complete, {&seller_of(trade).officer()});
  if (trade.open == OpenStep::kAcceptance) return;
  if (trade.open == OpenStep::kNone && year.draw.below(100) < 18) {  // nobody says a word
    const std::int64_t deemed_s = year.diary.now_s() + kDeemedDays * kDay;
    ++year.truth.counts["deemed acceptances"];
    year.at_time(deemed_s + kDay,
                 [&year, trade, milestone, deemed_s] { settle(year, trade, milestone, deemed_s); });
    return;
  }
  year.days_later(kAcceptDays, [&year, trade, milestone] {
    year.diary.write(22, accept_body(trade, milestone, year.draw.between(16, 20)), {&trade.buyer->officer()});
    if (trade.open == OpenStep::kSettlement) return;
    const std::int64_t accepted_s = year.diary.now_s();
    year.days_later(1, [&year, trade, milestone, accepted_s] { settle(year, trade, milestone, accepted_s); });
  });
}

proto::Hold hold_body(const GeneratorYearPlan& year, const GeneratedTrade& trade, std::size_t milestone) {
  proto::Hold body;
  body.mutable_place()->set_contract(bytes_of(trade.contract));
  body.mutable_place()->set_milestone(static_cast<std::uint32_t>(milestone + 1));
  body.mutable_place()->set_amount_minor(trade.milestones[milestone]);
  body.mutable_place()->set_expires_s(year.diary.now_s() + 200 * kDay);
  return body;
}

void hold(GeneratorYearPlan& year, const GeneratedTrade& trade, std::size_t milestone) {
  const GeneratedOrganisation& exchange = *trade.product->exchange;
  fund_from_home(year, *trade.buyer, exchange, trade.milestones[milestone]);
  const proto::Hold body = hold_body(year, trade, milestone);
  if (++year.truth.counts["holds"] % 12 == 1)
    year.diary.write(20, start_body(trade, milestone), {&seller_of(trade).officer()}, Code::E_NOT_FUNDED,
                     "a delivery before the money is held");
  year.diary.write(19, body, money_keys(*trade.buyer));
  account(year, trade.buyer->oid, exchange) -= trade.milestones[milestone];
  if (year.truth.counts["holds"] % 12 == 2)
    year.diary.write(19, body, money_keys(*trade.buyer), Code::E_HOLD_EXISTS, "money held twice");
  if (year.truth.counts["holds"] % 12 == 3)
    year.diary.write(22, accept_body(trade, milestone, year.draw.between(16, 20)), {&trade.buyer->officer()},
                     Code::E_NOT_DELIVERED, "an acceptance before the delivery");
  if (trade.open == OpenStep::kDelivery) return;
  year.days_later(kDeliverDays, [&year, trade, milestone] { deliver(year, trade, milestone); });
}

void plan_milestones(GeneratorYearPlan& year, GeneratedTrade trade, const crypto::Digest& contract) {
  trade.contract = object_of(contract);
  for (std::size_t at = 0; at < trade.milestones.size(); ++at) {
    year.days_later(kPayInDays + static_cast<std::int64_t>(at) * kNextMilestoneDays,
                    [&year, trade, at] { hold(year, trade, at); });
  }
}

// The buyer's policy rejects the officers' signatures alone, so the contract goes to its CDO's inbox.
crypto::Digest sign_with_cdo(GeneratorYearPlan& year, const GeneratedTrade& trade,
                             const proto::Contract& body, const Signers& officers) {
  Signers all = officers;
  all.push_back(&trade.buyer->cdo());
  const GeneratedDraft draft = year.diary.draft(17, body, all);
  if (trade.open == OpenStep::kApproval) {
    leave_in_inbox(year, draft, officers);
    return draft.id;
  }
  year.diary.write(17, body, officers, Code::E_POLICY, "contract without the CDO");
  ask_for_approval(year, draft, officers);
  year.days_later(kCdoApprovalDays, [&year, trade, draft] {
    complete_approval(year, draft, trade.buyer->cdo());
    plan_milestones(year, trade, draft.id);
  });
  return draft.id;
}

}  // namespace

void pay_in(GeneratorYearPlan& year, const GeneratedOrganisation& buyer,
            const GeneratedOrganisation& exchange, std::int64_t amount_minor) {
  proto::FundsIn body;
  body.set_oid(buyer.oid);
  body.set_exchange(exchange.oid);
  body.set_currency("CNY");
  body.set_amount_minor(amount_minor);
  *body.mutable_bank_reference() = numbered_digest(year, "bank transfers in");
  body.set_value_date_s(year.diary.now_s());
  year.diary.write(18, body, money_keys(settlement_bank(year.world, exchange)));
  if (year.truth.counts["bank transfers in"] % 12 == 1)
    year.diary.write(18, body, money_keys(settlement_bank(year.world, exchange)), Code::E_BANK_REF,
                     "a bank reference used twice");
  account(year, buyer.oid, exchange) += amount_minor;
  year.truth.banks[exchange.oid] += amount_minor;
}

void pay_out(GeneratorYearPlan& year, const GeneratedOrganisation& payee,
             const GeneratedOrganisation& exchange, std::int64_t amount_minor) {
  if (amount_minor <= 0) return;
  const ledger::ShortId payout = order_payout(year, payee, exchange, amount_minor);
  proto::Payout paid;
  paid.mutable_paid()->set_payout(bytes_of(payout));
  *paid.mutable_paid()->mutable_bank_reference() = numbered_digest(year, "bank transfers out");
  year.diary.write(29, paid, money_keys(settlement_bank(year.world, exchange)));
  year.truth.banks[exchange.oid] -= amount_minor;
}

ledger::ShortId order_payout(GeneratorYearPlan& year, const GeneratedOrganisation& payee,
                             const GeneratedOrganisation& exchange, std::int64_t amount_minor) {
  proto::Payout order;
  order.mutable_order()->set_payee(payee.oid);
  order.mutable_order()->set_exchange(exchange.oid);
  order.mutable_order()->set_currency("CNY");
  order.mutable_order()->set_amount_minor(amount_minor);
  *order.mutable_order()->mutable_account() = generated_digest("bank account of " + payee.oid);
  const ledger::ShortId payout = object_of(year.diary.write(29, order, money_keys(payee)));
  if (year.truth.counts["bank transfers out"] % 12 == 0) {
    order.mutable_order()->set_amount_minor(account(year, payee.oid, exchange) - amount_minor + 1);
    year.diary.write(29, order, money_keys(payee), Code::E_FUNDS, "a payout of more than there is");
  }
  account(year, payee.oid, exchange) -= amount_minor;
  return payout;
}

std::vector<GeneratedProduct*> listed_products(GeneratorYearPlan& year, std::int64_t total_minor) {
  constexpr std::int64_t kMonthsMax = 12, kSeatsMax = 50;
  std::vector<GeneratedProduct*> listed;
  for (GeneratedProduct& product : year.products) {
    const std::int64_t price_minor = product.regular_price_minor();
    const std::int64_t most = product.sample->unit == proto::PRODUCT_UNIT_MONTH ? kMonthsMax : kSeatsMax;
    if (product.price_version > 0 && total_minor % price_minor == 0 && total_minor / price_minor <= most)
      listed.push_back(&product);
  }
  return listed;
}

crypto::Digest trade(GeneratorYearPlan& year, GeneratedProduct& product, const GeneratedOrganisation& buyer,
                     const std::vector<std::int64_t>& milestones, OpenStep open, DealControl control) {
  const std::int64_t total_minor = std::accumulate(milestones.begin(), milestones.end(), std::int64_t{0});
  const GeneratedTrade made{&product, &buyer, {}, milestones, open};
  const crypto::Digest placed = place_order(year, product, buyer, total_minor, control);
  if (open == OpenStep::kOrder) return placed;
  const ledger::ShortId order = object_of(placed);
  proto::Order accept;
  accept.mutable_accept()->set_order(bytes_of(order));
  year.diary.write(16, accept, {&product.item.applicant->cdo()});
  const Signers three{&product.item.applicant->officer(), &buyer.officer(), &product.exchange->officer()};
  proto::Contract body = contract_body(year, product, order, milestones);
  if (open != OpenStep::kNone)
    *body.mutable_sign()->mutable_text() = contract_text(year, product, buyer, body.sign());
  if (++year.truth.counts["contracts"] % 10 == 1) {
    proto::Contract wrong = body;
    wrong.mutable_sign()->set_total_minor(total_minor + 1);
    year.diary.write(17, wrong, three, Code::E_SCHEDULE_SUM, "milestones that are not the total");
  }
  if (control == DealControl::kCdo) return sign_with_cdo(year, made, body, three);
  const crypto::Digest contract = year.diary.write(17, body, three);
  plan_milestones(year, made, contract);
  return contract;
}

bool trade_something(GeneratorYearPlan& year, std::int64_t total_minor) {
  const auto listed = listed_products(year, total_minor);
  if (listed.empty()) return false;
  GeneratedProduct& product = *year.draw.pick(listed);
  std::vector<const GeneratedOrganisation*> buyers;
  for (const GeneratedOrganisation* buyer : all_of_kind(year.world, proto::ORG_KIND_BUYER)) {
    if (buyer->admitted_by.empty() || buyer->admitted_by == product.exchange->oid) buyers.push_back(buyer);
  }
  const GeneratedOrganisation& buyer =
      guest_instead_of(year, pick_other(year, buyers, {product.item.applicant->oid}));
  (void)trade(year, product, buyer, cut_milestones(year.draw, total_minor, false));
  return true;
}

void post_refund(GeneratorYearPlan& year, const GeneratedOrganisation& exchange,
                 const GeneratedOrganisation& buyer, const ledger::ShortId& refund,
                 const ledger::ShortId& event, std::int64_t amount_minor) {
  (void)post_income(year, exchange, [&] {
    [[maybe_unused]] const auto refunded =
        year.posted.give_back(bytes_of(refund), bytes_of(event), amount_minor);
    assert(refunded && "what is left of the event is more");
  });
  account(year, buyer.oid, exchange) += amount_minor;
  year.truth.refunded_minor += amount_minor;
  ++year.truth.counts["refunds"];
}

GeneratedSale write_settlement(GeneratorYearPlan& year, const GeneratedTrade& trade, std::size_t milestone,
                               std::int64_t accepted_at_s) {
  const GeneratedOrganisation& exchange = *trade.product->exchange;
  const std::int64_t amount_minor = trade.milestones[milestone];
  proto::Settle body;
  body.set_contract(bytes_of(trade.contract));
  body.set_milestone(static_cast<std::uint32_t>(milestone + 1));
  body.set_amount_minor(amount_minor);
  *body.mutable_invoice() = numbered_digest(year, "invoices");
  const ledger::ShortId event = object_of(year.diary.write(23, body, {&exchange.finance()}));
  auto parts = post_income(year, exchange, [&] {
    [[maybe_unused]] const auto sold = year.posted.sell(
        bytes_of(event), {ledger::product_name(trade.product->item.id), accepted_at_s, amount_minor});
    assert(sold && "the cascade was checked when the contract was signed");
  });
  year.truth.settled_minor += amount_minor;
  ++year.truth.counts["settlements"];
  if (trade.is_story) {
    year.truth.counts["story_sales_minor"] += static_cast<std::uint64_t>(amount_minor);
    auto& parties = year.truth.labels["story_parties"];
    parties.push_back(trade.buyer->oid);
    for (const auto& part : parts) parties.push_back(part.first);
  }
  return {trade.contract, event, parts[seller_of(trade).oid]};
}

GeneratedTrade sign_at_once(GeneratorYearPlan& year, GeneratedProduct& product,
                            const GeneratedOrganisation& buyer, const std::vector<std::int64_t>& milestones) {
  const std::int64_t total_minor = std::accumulate(milestones.begin(), milestones.end(), std::int64_t{0});
  GeneratedTrade made{&product, &buyer, {}, milestones, OpenStep::kAcceptance, /*is_story=*/true};
  const ledger::ShortId order = object_of(place_order(year, product, buyer, total_minor, DealControl::kNone));
  proto::Order accept;
  accept.mutable_accept()->set_order(bytes_of(order));
  year.diary.write(16, accept, {&seller_of(made).cdo()});
  proto::Contract body = contract_body(year, product, order, milestones);
  if (product.is_metered()) meter_monthly(*body.mutable_sign(), year.diary.now_s());
  *body.mutable_sign()->mutable_text() = contract_text(year, product, buyer, body.sign());
  made.contract = object_of(year.diary.write(
      17, body, {&seller_of(made).officer(), &buyer.officer(), &product.exchange->officer()}));
  return made;
}

void fund_at_once(GeneratorYearPlan& year, const GeneratedTrade& trade, std::size_t milestone) {
  pay_in(year, *trade.buyer, *trade.product->exchange, trade.milestones[milestone]);
  year.diary.write(19, hold_body(year, trade, milestone), money_keys(*trade.buyer));
  account(year, trade.buyer->oid, *trade.product->exchange) -= trade.milestones[milestone];
}

std::vector<const GeneratedOrganisation*> other_buyers_at(const GeneratorYearPlan& year,
                                                          const GeneratedOrganisation& exchange) {
  auto buyers = all_of_kind(year.world, proto::ORG_KIND_BUYER);
  std::erase_if(
      buyers, [&](const auto* one) { return !one->admitted_by.empty() && one->admitted_by != exchange.oid; });
  if (buyers.size() > 1) std::erase(buyers, &year.member("buyer"));
  return buyers;
}

GeneratedSale sell_at_once(GeneratorYearPlan& year, GeneratedProduct& product,
                           const GeneratedOrganisation& buyer, std::int64_t quantity) {
  const GeneratedTrade made = sign_at_once(year, product, buyer, {quantity * product.regular_price_minor()});
  fund_at_once(year, made, 0);
  deliver(year, made, 0);
  year.diary.write(22, accept_body(made, 0, 16), {&buyer.officer()});
  return write_settlement(year, made, 0, year.diary.now_s());
}

}  // namespace circula::cli
