#include "demo/generator/generator_deals.h"

#include <algorithm>
#include <cassert>

#include "demo/generator/generator_patterns.h"
#include "demo/generator/generator_products.h"
#include "demo/generator/generator_terms.h"
#include "ledger/agreements/agreement_terms.h"
#include "ledger/agreements/event.pb.h"
#include "ledger/agreements/period_close.pb.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/settlement.pb.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"
#include "ledger/values/feature.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::Code;

constexpr std::int64_t kSettledAtScale1 = 420'000'000'000;  // 4.2 bn yuan
constexpr std::int64_t kDealsFromDay = 60;
constexpr std::int64_t kDealsToDay = 320;
constexpr std::int64_t kLastDealsDay = 332;
constexpr std::int64_t kMeteredToDay = 200;  // the last one's six months end within the year
constexpr std::size_t kMeteredMonths = 6;
constexpr std::int64_t kLastCloseDay = 370;

// Orders on an exchange. Each is a whole number of months or seats of several products.
constexpr std::int64_t kOrderTotalsYuan[] = {240'000, 720'000, 1'200'000, 360'000, 120'000, 1'440'000,
                                             480'000, 180'000, 1'800'000, 600'000, 360'000};
constexpr std::int64_t kRoundDealMinor = 1'000'000;
constexpr std::size_t kFormsWithoutGuarantees[] = {0, 1, 2, 4, 5};

struct Deal {
  ledger::ShortId contract{};
  std::string product;  // as the engine names it
  const GeneratedOrganisation* seller = nullptr;
  const GeneratedOrganisation* buyer = nullptr;
  std::vector<std::int64_t> milestones;
};

ledger::RevenueAgreement engine_terms(const GeneratedAsset& asset, std::int64_t from_s) {
  auto terms = ledger::read_terms(asset.terms);
  assert(terms && "generated terms are well formed");
  ledger::RevenueAgreement agreement = std::move(*terms);
  agreement.id = ledger::agreement_name(asset.agreement);
  agreement.version = asset.versions;
  agreement.product = ledger::product_name(asset.id);
  agreement.effective_from_s = from_s;
  return agreement;
}

// Holders of right O, parties, and exchanges that take a fee.
Signers agreement_signers(const GeneratorYearPlan& year, const GeneratedAsset& asset,
                          const proto::AgreementTerms& terms) {
  Signers signers = holders_cdos(year, {asset.id, 'O'});
  const auto engine = ledger::read_terms(terms);
  assert(engine && "generated terms are well formed");
  std::set<std::string> oids = ledger::parties_of(*engine);
  const bool shares_counters = asset.versions > 0 && has_feature(year.rules, ledger::Feature::kPinnedParties);
  for (const std::string& oid : ledger::fee_payees_of(*engine)) {
    if (shares_counters || find_oid(year.world, oid)->is(proto::ORG_KIND_EXCHANGE)) oids.insert(oid);
  }
  for (const std::string& oid : oids) {
    const crypto::SigningKey* key = &find_oid(year.world, oid)->cdo();
    if (std::ranges::find(signers, key) == signers.end()) signers.push_back(key);
  }
  return signers;
}

proto::Agreement version_body(const GeneratedAsset& asset, const proto::AgreementTerms& terms,
                              std::uint32_t version, std::int64_t from_s) {
  proto::Agreement body;
  proto::AgreementRegister& entry = *body.mutable_register_();
  if (version > 1) entry.set_agreement(bytes_of(asset.agreement));
  entry.set_version(version);
  entry.set_product(bytes_of(asset.id));
  entry.set_currency("CNY");
  entry.set_effective_from_s(from_s);
  *entry.mutable_terms() = terms;
  return body;
}

std::int64_t tomorrow(const GeneratorYearPlan& year) {
  return ledger::start_of_day(ledger::day_of(year.diary.now_s()) + 1);
}

// Sellers with an account at the exchange.
std::vector<const GeneratedOrganisation*> sellers_at(const GeneratorYearPlan& year,
                                                     const GeneratedOrganisation& exchange) {
  auto near = sellers(year);
  std::erase_if(near, [&](const GeneratedOrganisation* seller) {
    return !seller->admitted_by.empty() && seller->admitted_by != exchange.oid;
  });
  return near;
}

TermParties pick_parties(GeneratorYearPlan& year, const GeneratedAsset& asset,
                         const GeneratedOrganisation& exchange) {
  TermParties parties;
  const auto among = sellers_at(year, exchange);
  const std::string vendor_b = find_named(year.world, "vendor-b")->oid;
  parties.owner = asset.applicant->oid;
  parties.partner = parties.owner == vendor_b ? pick_other(year, among, {parties.owner}).oid : vendor_b;
  parties.third = pick_other(year, among, {parties.owner, parties.partner}).oid;
  parties.investor = all_of_kind(year.world, proto::ORG_KIND_BANK).front()->oid;
  parties.exchange = exchange.oid;
  parties.tax = all_of_kind(year.world, proto::ORG_KIND_TAX_AUTHORITY).front()->oid;
  parties.sources = asset.sources;
  return parties;
}

// The time of the next close: `days` from now, or on the first of the next month if guarantees have calendar periods.
std::int64_t next_close_s(const GeneratorYearPlan& year, std::int64_t from_s, std::int64_t days) {
  const std::int64_t now_s = year.diary.now_s();
  if (!ledger::has_feature(year.rules, ledger::Feature::kGuaranteePeriods))
    return now_s + days * ledger::kSecondsPerDay;
  const std::int64_t time_of_day_s = now_s - ledger::start_of_day(ledger::day_of(now_s));
  return ledger::parse_period(ledger::month_key(std::max(from_s, now_s))).value().to + time_of_day_s;
}

// Closes the month that ends now, and goes on to the next one.
void close_month(GeneratorYearPlan& year, const GeneratedAsset& asset, std::int64_t from_s, bool again) {
  const std::int64_t to_s = ledger::start_of_day(ledger::day_of(year.diary.now_s()));
  proto::PeriodClose body;
  body.set_agreement(bytes_of(asset.agreement));
  body.set_from_s(from_s);
  body.set_to_s(to_s);
  const Signers party{&find_oid(year.world, asset.terms.guarantees(0).party())->finance()};
  const crypto::Digest record = year.diary.write(28, body, party);
  [[maybe_unused]] const auto closed =
      year.reported.close(bytes_of(object_of(record)), ledger::agreement_name(asset.agreement), from_s, to_s);
  assert(closed && "a guaranteed agreement has an effective version");
  ++year.truth.counts["closed periods"];
  if (again) year.diary.write(28, body, party, Code::E_CLOSED, "a period closed twice");
  const std::int64_t next_s = next_close_s(year, to_s, 30);
  if (next_s > year.begin_s + kLastCloseDay * ledger::kSecondsPerDay) return;
  year.at_time(next_s, [&year, &asset, to_s] { close_month(year, asset, to_s, false); });
}

void refund(GeneratorYearPlan& year, const Deal& deal, const ledger::ShortId& event,
            std::int64_t amount_minor) {
  proto::Refund body;
  body.set_event(bytes_of(event));
  body.set_amount_minor(amount_minor);
  body.set_reason(proto::REFUND_REASON_AGREED);
  const Signers both{&deal.seller->finance(), &deal.buyer->finance()};
  const crypto::Digest record = year.diary.write(24, body, both);
  [[maybe_unused]] const auto refunded =
      year.reported.give_back(bytes_of(object_of(record)), bytes_of(event), amount_minor);
  assert(refunded && "what is left of the event is more");
  year.truth.refunded_minor += amount_minor;
  ++year.truth.counts["refunds"];
  body.set_amount_minor(ledger::kAmountMax);
  year.diary.write(24, body, both, Code::E_REFUND_EXCEEDS, "refund of more than was settled");
}

void settle(GeneratorYearPlan& year, const Deal& deal, std::size_t milestone) {
  const std::int64_t amount_minor = deal.milestones[milestone];
  proto::Settle body;
  body.set_contract(bytes_of(deal.contract));
  body.set_milestone(static_cast<std::uint32_t>(milestone + 1));
  body.set_amount_minor(amount_minor);
  body.set_accepted_at_s(year.diary.now_s());
  *body.mutable_invoice() = generated_digest("invoice " + std::to_string(year.seed) + " " +
                                             std::to_string(++year.truth.counts["settlements"]));
  const Signers both{&deal.seller->finance(), &deal.buyer->finance()};
  const ledger::ShortId event = object_of(year.diary.write(23, body, both));
  [[maybe_unused]] const auto sold =
      year.reported.sell(bytes_of(event), {deal.product, year.diary.now_s(), amount_minor});
  assert(sold && "an agreement is in force on every product that is sold");
  year.truth.settled_minor += amount_minor;
  if (year.truth.counts["settlements"] % 20 == 1)
    year.diary.write(23, body, both, Code::E_SETTLED, "a milestone settled twice");
  const std::uint64_t drawn = year.draw.below(1'000);
  if (drawn >= 60) return;
  const std::int64_t back_minor = drawn < 15 ? amount_minor : amount_minor / 4;
  year.days_later(7, [&year, deal, event, back_minor] { refund(year, deal, event, back_minor); });
}

void report_sale_of(GeneratorYearPlan& year, const GeneratedAsset& product, std::int64_t total_minor,
                    bool metered) {
  Deal deal;
  deal.product = ledger::product_name(product.id);
  deal.seller = &main_holder(year, {product.id, 'O'});
  deal.buyer = &pick_other(year, all_of_kind(year.world, proto::ORG_KIND_BUYER), {deal.seller->oid});
  deal.milestones = cut_milestones(year.draw, total_minor, metered);
  proto::Contract body;
  proto::ContractReport& report = *body.mutable_report();
  report.set_seller(deal.seller->oid);
  report.set_buyer(deal.buyer->oid);
  report.set_product(bytes_of(product.id));
  report.set_signed_at_s(year.diary.now_s());
  report.set_currency("CNY");
  report.set_total_minor(total_minor);
  for (const std::int64_t amount_minor : deal.milestones) {
    proto::Milestone& milestone = *report.add_milestones();
    milestone.set_n(static_cast<std::uint32_t>(report.milestones_size()));
    milestone.set_amount_minor(amount_minor);
    milestone.set_trigger(metered ? proto::MILESTONE_TRIGGER_USAGE : proto::MILESTONE_TRIGGER_DELIVERY);
  }
  report.set_agreement(bytes_of(product.agreement));
  const bool pinned = !product.revised && year.draw.one_in(2);
  if (pinned) report.set_agreement_version(product.versions);
  report.set_follows_versions(!pinned);
  *report.mutable_text() = generated_digest("contract " + std::to_string(year.seed) + " " +
                                            std::to_string(++year.truth.counts["contracts"]));
  Signers signers = holders_cdos(year, {product.id, 'O'});
  signers.push_back(&deal.buyer->officer());
  deal.contract = object_of(year.diary.write(17, body, signers));
  for (std::size_t at = 0; at < deal.milestones.size(); ++at) {
    year.days_later(14 + static_cast<std::int64_t>(at) * (metered ? 30 : 10),
                    [&year, deal, at] { settle(year, deal, at); });
  }
}

void report_deal(GeneratorYearPlan& year, std::int64_t total_minor, bool metered) {
  std::vector<GeneratedAsset*> products;
  for (GeneratedAsset& asset : year.assets) {
    if (asset.income_from_s != 0 && asset.income_from_s < year.diary.now_s()) products.push_back(&asset);
  }
  assert(!products.empty() && "deals begin after the first agreements");
  report_sale_of(year, *year.draw.pick(products), total_minor, metered);
}

// Additional deals of the demo's sellers, whose milestones and refunds all fall in the last month.
void report_last_deals(GeneratorYearPlan& year) {
  constexpr std::int64_t kTotalMinor = 360'000'000;
  for (const std::size_t portfolio : {kVendorPortfolio, kProviderPortfolio}) {
    report_sale_of(year, asset_of(year, portfolio, AssetRole::kSecondary), kTotalMinor, false);
    year.truth.counts["story_sales_minor"] += kTotalMinor;
  }
}

// Later days are likelier, as the market grows.
std::int64_t draw_deal_day(Draw& draw, std::int64_t to_day) {
  const std::int64_t first = draw.between(kDealsFromDay, to_day);
  return std::max(first, draw.between(kDealsFromDay, to_day));
}

}  // namespace

void register_version(GeneratorYearPlan& year, GeneratedAsset& asset, const proto::AgreementTerms& terms) {
  const std::int64_t from_s = tomorrow(year);
  const Signers signers = agreement_signers(year, asset, terms);
  const crypto::Digest record =
      year.diary.write(26, version_body(asset, terms, asset.versions + 1, from_s), signers);
  if (asset.versions == 0) {
    asset.agreement = object_of(record);
    asset.income_from_s = from_s;
  }
  ++asset.versions;
  asset.terms = terms;
  for (ledger::RevenueScenario* scenario : {&year.posted, &year.reported}) {
    [[maybe_unused]] const auto added = scenario->add_agreement(engine_terms(asset, from_s));
    assert(added && "generated agreements follow one another");
  }
  ++year.truth.counts["agreement versions"];
}

std::vector<std::int64_t> cut_milestones(Draw& draw, std::int64_t total_minor, bool metered) {
  std::vector<std::int64_t> weights;
  if (metered) {
    for (std::size_t month = 0; month < kMeteredMonths; ++month) weights.push_back(draw.between(100, 200));
  } else if (const std::uint64_t drawn = draw.below(100); drawn < 70) {
    weights = {100};
  } else if (drawn < 92) {
    weights = {50, 50};
  } else {
    weights = {30, 40, 30};
  }
  return ledger::apportion(total_minor, weights);
}

void agree_on_product(GeneratorYearPlan& year, GeneratedAsset& product,
                      const GeneratedOrganisation& exchange) {
  const auto parties = pick_parties(year, product, exchange);
  const std::size_t form = year.draw.pick(kFormsWithoutGuarantees);
  register_version(year, product, make_terms(form, parties, year.draw));
}

void make_agreement(GeneratorYearPlan& year, GeneratedAsset& asset) {
  const std::uint64_t number = year.truth.counts["agreements"]++;
  const bool has_products = asset.role == AssetRole::kCore;
  const std::size_t form = has_products
                               ? kFormsWithoutGuarantees[asset.portfolio % std::size(kFormsWithoutGuarantees)]
                               : (asset.portfolio + static_cast<std::size_t>(asset.role)) % kTermForms;
  const proto::AgreementTerms terms = make_terms(form, pick_parties(year, asset, *asset.home), year.draw);
  if (number % 10 == 4) {
    proto::AgreementTerms wrong = terms;
    proto::SplitStep& split = *wrong.mutable_steps(wrong.steps_size() - 1)->mutable_split();
    split.mutable_payees(0)->set_share_ppm(split.payees(0).share_ppm() - 1);
    year.diary.write(26, version_body(asset, wrong, 1, tomorrow(year)), agreement_signers(year, asset, wrong),
                     Code::E_SHARE_SUM, "shares that do not make a whole");
  }
  asset.revised = !has_products && number % 5 == 1;
  register_version(year, asset, terms);
  if (has_products) year.days_later(2, [&year, &asset] { make_products(year, asset); });
  if (asset.revised) {
    year.days_later(60,
                    [&year, &asset] { register_version(year, asset, next_terms(asset.terms, year.draw)); });
  }
  if (terms.guarantees_size() > 0) {
    const std::int64_t from_s = asset.income_from_s;
    year.at_time(next_close_s(year, from_s, 31),
                 [&year, &asset, from_s] { close_month(year, asset, from_s, true); });
  }
}

void plan_deals(GeneratorYearPlan& year) {
  const std::uint64_t metered = year.scaled(620);
  const std::uint64_t deals = year.scaled(1'573) + metered;
  std::int64_t left_minor = kSettledAtScale1 / 1'000'000 * year.scale_ppm;
  std::vector<std::int64_t> weights;  // of the reported deals, which share the rest of the total
  for (std::uint64_t at = 0; at < deals; ++at) {
    if (at < metered || at % 8 == 0) {
      weights.push_back(year.draw.between(100, 600));
      continue;
    }
    const std::int64_t amount_minor = 100 * kOrderTotalsYuan[at % std::size(kOrderTotalsYuan)];
    left_minor -= amount_minor;
    year.at_day(draw_deal_day(year.draw, kDealsToDay), [&year, amount_minor] {
      if (!trade_in_pattern(year, amount_minor) && !trade_something(year, amount_minor))
        report_deal(year, amount_minor, false);
    });
  }
  const std::vector<std::int64_t> units = ledger::apportion(left_minor / kRoundDealMinor, weights);
  for (std::size_t at = 0; at < units.size(); ++at) {
    const std::int64_t amount_minor =
        units[at] * kRoundDealMinor + (at == 0 ? left_minor % kRoundDealMinor : 0);
    const bool by_usage = at < metered;
    year.at_day(draw_deal_day(year.draw, by_usage ? kMeteredToDay : kDealsToDay),
                [&year, amount_minor, by_usage] { report_deal(year, amount_minor, by_usage); });
  }
  year.at_day(kLastDealsDay, [&year] { report_last_deals(year); });
}

}  // namespace circula::cli
