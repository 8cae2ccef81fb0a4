#include "ledger/audit/turnover_facts.h"

#include <ranges>

#include "crypto/try.h"
#include "ledger/agreements/event_refund.h"
#include "ledger/agreements/income.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/decisions/matter.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/members/organisation.h"
#include "ledger/trade/settlement.h"

namespace circula::ledger {
namespace {

Period month_around(Seconds time_s) { return parse_period(month_key(time_s)).value(); }

}  // namespace

void TurnoverFacts::entry(const AuditedEntry& entry, AuditFindings&) {
  if (months_.empty() || months_.rbegin()->second <= seconds_of(entry))
    months_[entry.index] = month_around(seconds_of(entry)).to;
  each_effect(entry, {"org/", "event/", "income/"}, [&](const SubjectKey& key, const Effect& effect) {
    const auto sale = [&]() -> Sale& { return sales_[*crypto::fixed_from_hex<ObjectId>(id_in_key(key))]; };
    if (effect.type == kEffectEventSettled) {
      const auto settled = read_effect<proto::EventSettled>(effect);
      sale() = {{.entry = entry.index,
                 .time_s = seconds_of(entry),
                 .product = short_id(settled.product()),
                 .currency = settled.currency(),
                 .exchange = settled.exchange(),
                 .seller = settled.seller(),
                 .buyer = settled.buyer(),
                 .gross_minor = settled.gross_minor()},
                {}};
    } else if (effect.type == kEffectEventRefunded) {
      sale().booked.push_back({entry.index, {}, read_effect<proto::EventRefunded>(effect).amount_minor()});
    } else if (effect.type == kEffectIncomeBooked) {
      follow_income(entry, key, effect);
    } else if (key.starts_with("org/")) {
      follow_organisation(entry, id_in_key(key), effect);
    }
  });
}

void TurnoverFacts::follow_organisation(const AuditedEntry& entry, const std::string& oid,
                                        const Effect& effect) {
  const auto add = [&](std::string name, std::string parent, const auto& place) {
    profiles_[oid].push_back({entry.index, seconds_of(entry), std::move(name), std::move(parent),
                              place.region(), place.industry()});
  };
  const auto add_profile = [&](const proto::OrgProfile& one) { add(one.name(), one.parent(), one); };
  if (effect.type == kEffectOrgRegistered) add_profile(read_effect<proto::OrgRegistered>(effect).profile());
  if (effect.type == kEffectOrgUpdated) add_profile(read_effect<proto::OrgUpdated>(effect).profile());
  if (const Profile* last = profile_at(oid, entry.index + 1);
      last != nullptr && effect.type == kEffectStanding)
    add(last->name, last->parent, read_effect<proto::StandingSet>(effect).standing());
}

void TurnoverFacts::follow_income(const AuditedEntry& entry, const SubjectKey& key, const Effect& effect) {
  const auto income = read_effect<proto::IncomeBooked>(effect);
  if (income.exchange().empty()) return;  // the ledger moved no money
  const std::string payee = id_in_key(key);
  for (const proto::IncomeLine& line : income.lines()) {
    if (line.kind() != proto::INCOME_KIND_TOP_UP) {
      sales_[short_id(income.event())].booked.push_back({entry.index, payee, line.amount_minor()});
    } else if (line.amount_minor() > 0) {
      top_ups_[entry.index].push_back(
          {{entry.index, key.substr(key.rfind('/') + 1), line.for_party(), payee, line.amount_minor()},
           seconds_of(entry)});
    }
  }
}

Period TurnoverFacts::period_of(const TurnoverQuestion& question, std::uint64_t size) const {
  const Seconds to = question.to ? question.to->to : std::prev(months_.lower_bound(size))->second;
  CivilDate first = civil_date(day_of(to));
  --first.year;
  return {question.from ? question.from->from : start_of_day(day_number(first)), to};
}

const TurnoverFacts::Profile* TurnoverFacts::profile_at(const std::string& oid, std::uint64_t size,
                                                        Seconds before_s) const {
  const auto history = profiles_.find(oid);
  if (history == profiles_.end()) return nullptr;
  for (const Profile& profile : history->second | std::views::reverse) {
    if (profile.entry < size && profile.time_s < before_s) return &profile;
  }
  return nullptr;
}

Groups TurnoverFacts::groups(const TurnoverQuestion& question, std::uint64_t size) const {
  const Seconds end_s = period_of(question, size).to;
  std::vector<std::string> members;
  auto links = question.affiliates;
  for (const std::string& oid : profiles_ | std::views::keys) {
    if (profile_at(oid, size) != nullptr) members.push_back(oid);
    const Profile* then = profile_at(oid, size, end_s);
    if (then != nullptr && !then->parent.empty()) links.push_back({oid, then->parent});
  }
  return {members, links};
}

Result<std::set<std::string>> TurnoverFacts::covered_by(const std::string& regulator, std::uint64_t size,
                                                        const Ledger& ledger) const {
  auto state = ledger_fields<proto::OrgState>(ledger, org_key(regulator));
  const Profile* scope = profile_at(regulator, size);
  if (scope == nullptr || !has_kind(state, proto::ORG_KIND_REGULATOR) ||
      state.status() == proto::ORG_STATUS_EXITED)
    return error(Code::E_USAGE, UserMessage("--for requires a regulator, but {} is not one", regulator));
  state.mutable_profile()->set_region(scope->region);
  state.mutable_profile()->set_industry(scope->industry);
  const CodeBook codes(ledger.rules().number(),
                       ledger_fields<proto::AddedCodes>(ledger, config_key("codes")));
  std::set<std::string> covered;
  for (const std::string& oid : profiles_ | std::views::keys) {
    const Profile* member = profile_at(oid, size);
    if (member != nullptr && supervises(codes, state, member->region, member->industry)) covered.insert(oid);
  }
  return covered;
}

Result<Turnover> TurnoverFacts::turnover(const TurnoverQuestion& question, std::uint64_t size,
                                         const Ledger& ledger) {
  const Period period = period_of(question, size);
  Turnover result;
  result.from = month_key(period.from);
  result.to = month_key(period.to - 1);
  if (period.from >= period.to)
    return error(Code::E_USAGE, UserMessage("--from {} is after the last month, {}", result.from, result.to));
  result.log_size = size;
  result.regulator = question.regulator;
  result.affiliates_sha256 = question.affiliates_sha256;
  result.groups = groups(question, size);
  for (const std::string& oid : profiles_ | std::views::keys) {
    if (const Profile* profile = profile_at(oid, size)) result.names[oid] = profile->name;
  }
  std::set<std::string> covered;
  if (!question.regulator.empty()) {
    CIRCULA_TRY(covered, covered_by(question.regulator, size, ledger));
  }
  sales_.each([&](const ObjectId& event, const Sale& stored) {
    if (stored.entry >= size || !period.contains(stored.time_s)) return;
    ClassifiedSale& sale = result.sales.emplace_back(static_cast<const ClassifiedSale&>(stored));
    sale.event = event;
    sale.is_covered = question.regulator.empty() || covered.contains(sale.exchange) ||
                      covered.contains(sale.seller) || covered.contains(sale.buyer);
    std::map<std::string, std::int64_t> by_payee;
    for (const Line& line : stored.booked) {
      if (line.entry < size) (line.payee.empty() ? sale.refunded_minor : by_payee[line.payee]) += line.minor;
    }
    sale.lines.assign(by_payee.begin(), by_payee.end());
  });
  std::vector<PostedTopUp> top_ups;
  top_ups_.each([&](std::uint64_t entry, const std::vector<TopUp>& posted) {
    if (entry < size && period.contains(posted.front().time_s))
      top_ups.insert(top_ups.end(), posted.begin(), posted.end());
  });
  CIRCULA_TRY(classify(result, top_ups));
  return result;
}

}  // namespace circula::ledger
