#include "demo/generator/generator_ledger_year.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <set>

#include "crypto/try.h"
#include "demo/generator/generator_assessments.h"
#include "demo/generator/generator_assets.h"
#include "demo/generator/generator_clearing.h"
#include "demo/generator/generator_controls.h"
#include "demo/generator/generator_deals.h"
#include "demo/generator/generator_delivery.h"
#include "demo/generator/generator_diary.h"
#include "demo/generator/generator_disputes.h"
#include "demo/generator/generator_metering.h"
#include "demo/generator/generator_operation.h"
#include "demo/generator/generator_pledges.h"
#include "demo/generator/generator_ring.h"
#include "demo/generator/generator_security.h"
#include "demo/generator/generator_sharing.h"
#include "demo/generator/generator_tasks.h"
#include "demo/generator/generator_titles.h"
#include "ledger/members/clock.pb.h"
#include "ledger/members/identity.pb.h"
#include "ledger/values/calendar.h"
#include "ledger/values/feature.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::Code;

constexpr std::int64_t kOfficeHourS = 9 * 3600;
constexpr std::int64_t kTradersFromDay = 1;
constexpr std::int64_t kAssetsFromDay = 22;
constexpr std::int64_t kAssetsToDay = 180;

ledger::Result<void> require_kinds(const GeneratedWorld& world) {
  for (const proto::OrgKind kind :
       {proto::ORG_KIND_EXCHANGE, proto::ORG_KIND_REGISTRAR, proto::ORG_KIND_BANK, proto::ORG_KIND_PROVIDER,
        proto::ORG_KIND_BUYER, proto::ORG_KIND_TAX_AUTHORITY, proto::ORG_KIND_ARBITRATOR}) {
    if (all_of_kind(world, kind).empty())
      return ledger::error(Code::E_NOT_FOUND, UserMessage("genesis has no {}", proto::OrgKind_Name(kind)));
  }
  for (const std::string name :
       {"provider", "vendor-b", "merchant", "buyer", "broker", "assessor", "arbitrator", "bank", "regulator",
        "department", "exchange-a", "exchange-b", "exchange-c"}) {
    if (find_named(world, name) == nullptr)
      return ledger::error(Code::E_NOT_FOUND, UserMessage("genesis has no {}", name));
  }
  return {};
}

// Keys of gateways beside the four that an organisation signs with: one on the average, as a Poisson
// distribution has them. A fifth of them is exchanged during the year and one in 64 revoked as compromised:
// 4% and 0.3% of all.
void add_gateways(GeneratorYearPlan& year, const GeneratedOrganisation& trader) {
  constexpr std::uint64_t kNoMoreThan[] = {368, 736, 920, 981, 996, 1'000};  // of 1,000 organisations
  const auto gateways = static_cast<std::size_t>(
      std::ranges::upper_bound(kNoMoreThan, year.draw.below(1'000)) - std::begin(kNoMoreThan));
  const auto possession = [&year, &trader](const crypto::SigningKey& key) {
    return std::string(key.sign(ledger::possession_statement(year.diary.chain_id(), trader.oid)).text());
  };
  for (std::size_t at = 0; at < gateways; ++at) {
    const std::string name = "gateway " + std::to_string(at + 1);
    const crypto::SigningKey key = seeded_key(year.seed, trader.oid, name);
    proto::Key added;
    added.mutable_add()->set_public_key(std::string(key.public_key().text()));
    added.mutable_add()->set_usage(proto::KEY_USAGE_SYSTEM);
    added.mutable_add()->set_possession(possession(key));
    year.diary.write(2, added, {&trader.officer()});
    const std::uint64_t fate = year.draw.below(64);
    if (fate > 12) continue;
    proto::Key changed;
    if (fate == 0) {
      changed.mutable_revoke()->set_public_key(added.add().public_key());
      changed.mutable_revoke()->set_reason(
          year.text({"The gateway server was compromised.", "网关服务器遭入侵。"}));
      changed.mutable_revoke()->set_compromised_since_s(year.diary.now_s());
    } else {
      const crypto::SigningKey next = seeded_key(year.seed, trader.oid, name + ", the next one");
      changed.mutable_rotate()->set_replaces(added.add().public_key());
      changed.mutable_rotate()->set_public_key(std::string(next.public_key().text()));
      changed.mutable_rotate()->set_overlap_until_s(year.begin_s + 300 * ledger::kSecondsPerDay);
      changed.mutable_rotate()->set_possession(possession(next));
    }
    year.days_later(year.draw.between(30, 250), [&year, &trader, changed] {
      year.diary.write(2, changed, {&trader.officer()});
      ++year.truth.counts[changed.has_revoke() ? "revoked keys" : "rotated keys"];
    });
  }
}

proto::Org admission_body(const GeneratorYearPlan& year, const GeneratedOrganisation& trader) {
  proto::Org body;
  proto::OrgRegister& entry = *body.mutable_register_();
  entry.set_oid(trader.oid);
  for (const proto::OrgKind kind : trader.kinds) entry.add_kinds(kind);
  entry.mutable_profile()->set_name(trader.name);
  entry.mutable_profile()->set_region(trader.region);
  entry.set_first_key(std::string(trader.officer().public_key().text()));
  entry.set_possession(std::string(
      trader.officer().sign(ledger::possession_statement(year.diary.chain_id(), trader.oid)).text()));
  return body;
}

// An exchange admits a trader, which then adds its other keys.
void admit(GeneratorYearPlan& year, const GeneratedOrganisation& exchange,
           const GeneratedOrganisation& trader) {
  GeneratorDiary& diary = year.diary;
  const auto possession = [&](const crypto::SigningKey& key) {
    return std::string(key.sign(ledger::possession_statement(diary.chain_id(), trader.oid)).text());
  };
  const proto::Org body = admission_body(year, trader);
  diary.write(1, body, {&exchange.officer()});
  const bool tries = year.truth.counts["admitted"]++ % 16 == 3;
  if (tries)
    diary.write(1, body, {&exchange.officer()}, Code::E_ORG_EXISTS, "an organisation registered twice");
  for (std::size_t at = 1; at < trader.keys.size(); ++at) {
    proto::Key key;
    key.mutable_add()->set_public_key(std::string(trader.keys[at].public_key().text()));
    key.mutable_add()->set_usage(kGeneratedUsages[at]);
    key.mutable_add()->set_possession(possession(trader.keys[at]));
    diary.write(2, key, {&trader.officer()});
    if (tries && at == 1)
      diary.write(2, key, {&trader.officer()}, Code::E_KEY_REUSED, "a key registered twice");
  }
}

// Activity of the k-th exchange: 1 / (k + 1)^1.05, in millionths.
constexpr std::int64_t kActivity[] = {
    1'000'000, 482'968, 315'517, 233'258, 184'536, 152'385, 129'613, 112'656, 99'551, 89'125, 80'638, 73'597,
    67'664,    62'599,  58'224,  54'409,  51'054,  48'080,  45'426,  43'045,  40'895, 38'945, 37'169, 35'545,
    34'054,    32'680,  31'410,  30'233,  29'140,  28'120,  27'169,  26'278,  25'443, 24'657, 23'918, 23'221,
    22'563,    21'940,  21'349,  20'789,  20'257,  19'751,  19'269,  18'809,  18'371, 17'952, 17'551, 17'167};

std::vector<const GeneratedOrganisation*> homes_of(GeneratorYearPlan& year, std::uint64_t traders) {
  const auto exchanges = all_of_kind(year.world, proto::ORG_KIND_EXCHANGE);
  const std::vector<std::int64_t> weights(
      std::begin(kActivity),
      std::begin(kActivity) + static_cast<std::ptrdiff_t>(std::min(exchanges.size(), std::size(kActivity))));
  const auto counts = ledger::apportion(static_cast<std::int64_t>(traders), weights);
  std::vector<const GeneratedOrganisation*> homes;
  for (std::size_t at = 0; at < counts.size(); ++at)
    homes.insert(homes.end(), static_cast<std::size_t>(counts[at]), exchanges[at]);
  for (std::size_t left = homes.size(); left > 1; --left)
    std::swap(homes[left - 1], homes[year.draw.below(left)]);
  return homes;
}

void plan_traders(GeneratorYearPlan& year) {
  const std::uint64_t traders = year.scaled(1'423);
  const auto homes = homes_of(year, traders);
  const std::uint64_t providers = (traders + 4) / 5;
  for (std::uint64_t at = 0; at < traders; ++at) {
    const proto::OrgKind kind = at < providers       ? proto::ORG_KIND_PROVIDER
                                : at < 2 * providers ? proto::ORG_KIND_MERCHANT
                                                     : proto::ORG_KIND_BUYER;
    const auto day =
        kTradersFromDay + static_cast<std::int64_t>(at) * 20 / static_cast<std::int64_t>(traders);
    year.at_day(day, [&year, at, kind, exchange = homes[at]] {
      year.world.push_back(seeded_trader(year.seed, year.language, at + 1, kind));
      year.world.back().admitted_by = exchange->oid;
      admit(year, *exchange, year.world.back());
      add_gateways(year, year.world.back());
    });
  }
  year.truth.counts["traders"] = traders;
}

// In the books of one bank.
void hide_a_fen(GeneratorYearPlan& year) {
  GeneratorTruth& truth = year.truth;
  truth.bank_books = truth.banks;
  if (truth.banks.empty()) return;
  auto wrong = truth.bank_books.begin();
  std::advance(wrong, year.draw.below(truth.bank_books.size()));
  ++wrong->second;
  truth.labels["bank book"] = {wrong->first};
}

void move_clock(GeneratorYearPlan& year) {
  proto::ClockMove body;
  body.set_to_ms(static_cast<std::uint64_t>(year.diary.now_s()) * 1000);
  year.diary.write(39, body, {&all_of_kind(year.world, proto::ORG_KIND_EXCHANGE).front()->officer()});
}

}  // namespace

const GeneratedOrganisation& admit_newcomer(GeneratorYearPlan& year, proto::OrgKind kind,
                                            const Bilingual& business, const proto::OrgProfile& profile,
                                            const GeneratedOrganisation* parent) {
  const std::size_t number = year.truth.counts["traders"] + year.newcomers.size() + 1;
  GeneratedOrganisation& newcomer =
      year.newcomers.emplace_back(seeded_trader(year.seed, year.language, number, kind));
  newcomer.name = fictional_name(year.language, number, business);
  proto::Org body = admission_body(year, newcomer);
  body.mutable_register_()->mutable_profile()->MergeFrom(profile);
  std::vector signers{&year.member("exchange-a").officer()};
  if (parent != nullptr) {
    body.mutable_register_()->mutable_profile()->set_parent(parent->oid);
    signers.push_back(&parent->officer());
  }
  year.diary.write(1, body, signers);
  return newcomer;
}

const GeneratedOrganisation& admit_bystander(GeneratorYearPlan& year, const GeneratedOrganisation& exchange,
                                             std::size_t number, const Bilingual& business,
                                             const std::string& region) {
  constexpr std::size_t kNewcomersMax = 20;
  number += year.truth.counts["traders"] + kNewcomersMax + 1;
  GeneratedOrganisation& member =
      year.world.emplace_back(seeded_trader(year.seed, year.language, number, proto::ORG_KIND_MERCHANT));
  member.name = fictional_name(year.language, number, business);
  member.region = region;
  member.admitted_by = exchange.oid;
  admit(year, exchange, member);
  member.kinds.clear();
  return member;
}

std::uint64_t GeneratorYearPlan::scaled(std::uint64_t count) const {
  return (count * scale_ppm + 999'999) / 1'000'000;
}

void GeneratorYearPlan::at_day(std::int64_t day, std::function<void()> action) {
  at_time(begin_s + day * ledger::kSecondsPerDay, std::move(action));
}

void GeneratorYearPlan::at_time(std::int64_t time_s, std::function<void()> action) {
  actions.emplace(std::max(time_s, diary.now_s()), std::move(action));
}

void GeneratorYearPlan::days_later(std::int64_t days, std::function<void()> action) {
  at_time(diary.now_s() + days * ledger::kSecondsPerDay, std::move(action));
}

ledger::Result<GeneratedYear> generate_year(const GeneratorPlan& plan, GeneratedWorld& world) {
  CIRCULA_TRY(require_kinds(world));
  GeneratedYear result;
  result.truth.seed = plan.seed;
  GeneratorDiary diary(plan.chain_id, plan.seed, result.truth);
  CIRCULA_TRY(auto begins, ledger::parse_date(kGeneratedYearBegins));
  GeneratorYearPlan year{.seed = plan.seed,
                         .scale_ppm = plan.scale_ppm,
                         .notice_working_days = plan.notice_working_days,
                         .rules = plan.rules,
                         .language = plan.language,
                         .begin_s = ledger::start_of_day(begins) + kOfficeHourS,
                         .world = world,
                         .diary = diary,
                         .truth = result.truth,
                         .draw = Draw(plan.seed),
                         .actions = {},
                         .assets = {},
                         .products = {},
                         .posted = {},
                         .reported = {}};
  plan_traders(year);
  plan_assets(year, kAssetsFromDay, kAssetsToDay);
  plan_deals(year);
  plan_tasks(year, kGeneratedLastDay);
  if (has_feature(plan.rules, ledger::Feature::kTitles)) plan_titles(year, kGeneratedLastDay);
  if (has_feature(plan.rules, ledger::Feature::kAttestations)) plan_assessments(year);
  if (has_feature(plan.rules, ledger::Feature::kMeteredUse)) {
    plan_metering(year);
    plan_deliverable_products(year, plan.connector);
  }
  if (has_feature(plan.rules, ledger::Feature::kSharing)) plan_sharing(year);
  if (has_feature(plan.rules, ledger::Feature::kOperations)) plan_operation(year);
  if (has_feature(plan.rules, ledger::Feature::kApprovalPolicies)) plan_controls(year);
  if (has_feature(plan.rules, ledger::Feature::kDisputes)) plan_disputes(year);
  if (has_feature(plan.rules, ledger::Feature::kSecurityGates)) plan_security(year);
  if (has_feature(plan.rules, ledger::Feature::kClearing)) plan_clearing(year);
  if (has_feature(plan.rules, ledger::Feature::kPledges)) plan_pledges(year);
  if (has_feature(plan.rules, ledger::Feature::kStandingOffers)) plan_ring(year);
  year.at_day(kGeneratedLastDay, [&year] { move_clock(year); });
  while (!year.actions.empty()) {
    const auto next = year.actions.begin();
    const std::int64_t time_s = next->first;
    const std::function<void()> action = std::move(next->second);
    year.actions.erase(next);
    diary.begin_day(time_s);
    action();
  }
  result.envelopes = diary.finish();
  result.documents = std::move(year.documents);
  for (const ledger::RevenueScenario* scenario : {&year.posted, &year.reported}) {
    for (const auto& [oid, total] : scenario->totals())
      result.truth.income[oid] += static_cast<std::int64_t>(total);
  }
  hide_a_fen(year);
  label_dormant_provinces(year);
  result.truth.counts["records"] = result.truth.records.size();
  result.truth.counts["envelopes"] = result.envelopes.size();
  return result;
}

}  // namespace circula::cli
