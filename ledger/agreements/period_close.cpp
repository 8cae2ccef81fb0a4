#include "ledger/agreements/period_close.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/agreements/agreement.h"
#include "ledger/agreements/guarantee_period.h"
#include "ledger/agreements/guarantors.h"
#include "ledger/agreements/income.h"
#include "ledger/members/identity.h"
#include "ledger/money/posting.h"
#include "ledger/revenue/guarantee.h"
#include "ledger/state/parameters.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"
#include "ledger/values/object_id.h"

namespace circula::ledger {
namespace {

// The exchange has three working days to settle what was accepted; then the seller may.
constexpr std::int64_t kSettledWithinDays = 7;
constexpr std::uint32_t kSettledWithinWorkingDays = 4;

bool begins_a_day(std::int64_t time_s) { return start_of_day(day_of(time_s)) == time_s; }

Result<void> check_period(Execution& execution, const proto::PeriodClose& body) {
  if (body.from_s() < 0 || !begins_a_day(body.from_s()))
    return error(Code::E_FORMAT, "the period must start at midnight UTC+8", "from_s");
  if (body.to_s() < 0 || !begins_a_day(body.to_s()))
    return error(Code::E_FORMAT, "the period must end at midnight UTC+8", "to_s");
  if (body.to_s() <= body.from_s())
    return error(Code::E_NO_AGREEMENT, "the period must end after it starts", "to_s");
  if (body.to_s() - body.from_s() > kClosedDaysMax * kSecondsPerDay)
    return error(Code::E_LIMIT, "the period must not exceed 400 days", "to_s");
  if (body.to_s() > execution.time_s())
    return error(Code::E_PERIOD_OPEN,
                 UserMessage("the period has not ended; ledger time is {}", format_time(execution.time_s())),
                 "to_s");
  return {};
}

// Adds the period to the closed ones; those that touch become one.
Result<void> add_closed(proto::AgreementState& state, const proto::PeriodClose& body) {
  std::vector<Period> closed;
  for (const proto::ClosedPeriod& each : state.closed()) closed.push_back({each.from_s(), each.to_s()});
  for (const Period& each : closed) {
    if (body.from_s() < each.to && each.from < body.to_s())
      return error(Code::E_CLOSED,
                   UserMessage("the period from {} to {} (exclusive) is already closed",
                               format_date(day_of(each.from)), format_date(day_of(each.to))),
                   "from_s");
  }
  closed.push_back({body.from_s(), body.to_s()});
  std::ranges::sort(closed, {}, &Period::from);
  state.clear_closed();
  for (const Period& each : closed) {
    if (!state.closed().empty() && state.closed(state.closed_size() - 1).to_s() == each.from) {
      state.mutable_closed(state.closed_size() - 1)->set_to_s(each.to);
      continue;
    }
    proto::ClosedPeriod& added = *state.add_closed();
    added.set_from_s(each.from);
    added.set_to_s(each.to);
  }
  if (state.closed_size() <= kClosedPeriodsMax) return {};
  return error(Code::E_LIMIT,
               "the agreement would have more than 64 separate closed periods; close the gaps first",
               "from_s");
}

proto::IncomeLine top_up_line(const proto::PeriodClose& body, const proto::AgreementState& state,
                              std::size_t number, std::uint32_t version, const TopUp& top_up, bool received) {
  proto::IncomeLine line;
  line.set_line(static_cast<std::uint32_t>(number));
  line.set_product(state.product());
  line.set_agreement(body.agreement());
  line.set_version(version);
  line.set_kind(proto::INCOME_KIND_TOP_UP);
  line.set_for_party(received ? top_up.guarantor : top_up.party);
  line.set_amount_minor(received ? top_up.amount_minor : -top_up.amount_minor);
  line.set_earned_minor(top_up.earned_minor);
  return line;
}

// At the exchange a guarantor pays out of its account; what is not there is owed. The guarantee fund keeps
// out of it: a guarantee is a bargain between two parties, and the exchange has signed neither it nor the
// close.
Result<MoneyByPayee> post_top_ups(Execution& execution, const Venue& venue, const std::vector<TopUp>& owed,
                                  std::map<std::string, int>& open_items) {
  MoneyByPayee money;
  if (venue.exchange.empty()) return money;
  Postings postings(execution, venue, proto::MONEY_CAUSE_PERIOD_CLOSE, execution.new_id());
  for (const TopUp& top_up : owed) {
    const auto missing = postings.give_back({{top_up.guarantor, top_up.amount_minor}}, top_up.party,
                                            account_key(AccountKind::kAvailable, top_up.guarantor, venue),
                                            execution.new_id(), Postings::Fund::kKeeps);
    if (!missing) return missing.error();
    for (const auto& [debtor, minor] : *missing) money[debtor].owed_minor += minor;
  }
  if (auto written = postings.write(open_items); !written) return written.error();
  return money;
}

Result<void> write_top_ups(Execution& execution, const proto::PeriodClose& body,
                           const proto::AgreementState& state, std::uint32_t version,
                           const std::string& exchange, const std::vector<TopUp>& owed) {
  std::map<std::string, int> open_items;
  release_guarantors(execution, short_id(body.agreement()), state, {body.from_s(), body.to_s()}, open_items);
  auto money = post_top_ups(execution, {exchange, state.currency()}, owed, open_items);
  if (!money) return money.error();
  adjust_open_items(execution, open_items);
  IncomeBooking booking({.cause = proto::INCOME_CAUSE_PERIOD_CLOSE,
                         .event = execution.new_id(),
                         .contract = {},
                         .payer = {},
                         .currency = state.currency(),
                         .time_s = body.to_s() - 1,
                         .exchange = exchange},
                        std::move(*money));
  proto::AgreementPeriodClosed effect;
  effect.set_from_s(body.from_s());
  effect.set_to_s(body.to_s());
  effect.set_version(version);
  for (std::size_t i = 0; i < owed.size(); ++i) {
    const TopUp& top_up = owed[i];
    booking.add(top_up.party, top_up_line(body, state, i, version, top_up, true));
    booking.add(top_up.guarantor, top_up_line(body, state, i, version, top_up, false));
  }
  execution.change(agreement_key(ShortId::from(crypto::as_bytes(body.agreement()))), kEffectPeriodClosed,
                   effect, state);
  return booking.write(execution);
}

// Whom a version guaranteed an income until its end need not have signed the one that follows, whose rules
// then do not settle the days before.
Result<void> check_ends(const LedgerAgreements& agreements, const proto::AgreementState& state,
                        const proto::PeriodClose& body, std::uint32_t version) {
  const std::string name = agreement_name(ShortId::from(crypto::as_bytes(body.agreement())));
  for (int earlier = 1; earlier < static_cast<int>(version); ++earlier) {
    const Seconds end_s = end_of_version_days(state, earlier);
    if (guarantee_lapses(agreements, name, earlier) && body.from_s() < end_s)
      return spans_ended_guarantee(end_s);
  }
  return {};
}

Result<void> close(Execution& execution, const proto::PeriodClose& body) {
  auto state = execution.find_object<proto::AgreementState>(body.agreement(), "agreement");
  if (!state) return state.error();
  const ShortId id = ShortId::from(crypto::as_bytes(body.agreement()));
  const std::uint32_t version = last_version_before(*state, body.to_s());
  const LedgerAgreements agreements(execution);
  // A period before the first version has parties all the same: those who may be told that there is none.
  const RevenueAgreement& rules = must(agreements.version(agreement_name(id), std::max(version, 1U)));
  if (!parties_of(rules).contains(execution.author_oid()) &&
      !awaits_close(execution, id, {body.from_s(), body.to_s()}, execution.author_oid()))
    return error(Code::E_ROLE, "only a party to the agreement can close its periods", "agreement");
  if (auto signed_by = execution.require(execution.author_oid(), kBusiness, "agreement"); !signed_by)
    return signed_by;
  if (auto good = check_period(execution, body); !good) return good;
  if (version == 0)
    return error(Code::E_NO_AGREEMENT, "the period ends before the agreement takes effect", "to_s");
  if (auto good = check_ends(agreements, *state, body, version); !good) return good;
  if (auto good = add_closed(*state, body); !good) return good;
  const std::int64_t ended_s = state->versions(static_cast<int>(version) - 1).to_s();
  if (ended_s != 0 && ended_s <= body.from_s())
    return error(Code::E_NO_AGREEMENT, "the agreement ended before the period started", "from_s");
  std::optional<Period> measured = Period{body.from_s(), body.to_s()};
  if (execution.rules().has(Feature::kGuaranteePeriods)) {
    CIRCULA_TRY(measured,
                guaranteed_days(agreements, agreement_name(id), static_cast<int>(version), must(measured)));
  }
  const std::string& exchange = rules.guaranteed_at;
  const std::int64_t settled_s = closable_from(execution, body.to_s());
  if (!exchange.empty() && settled_s > execution.time_s())
    return error(Code::E_PERIOD_OPEN,
                 "guarantees are paid at an exchange, so the period can be closed only when both 7 days and "
                 "4 working days have passed since its end",
                 "to_s");
  if (!measured) return write_top_ups(execution, body, *state, version, exchange, {});
  const std::vector<TopUp> owed = top_ups(rules, [&](std::string_view party) {
    return earned_between(execution, id, party, *measured, origin_at(exchange));
  });
  return write_top_ups(execution, body, *state, version, exchange, owed);
}

constexpr RecordType kPeriodCloseRecords[] = {record_type<proto::PeriodClose, close>(28, 1, "PERIOD_CLOSE")};
constexpr EffectType kPeriodCloseEffects[] = {
    effect_type<proto::AgreementPeriodClosed>(kEffectPeriodClosed, "period closed")};

}  // namespace

std::int64_t closable_from(const Execution& execution, std::int64_t end_s) {
  return std::max(end_s + kSettledWithinDays * kSecondsPerDay,
                  work_calendar(execution.parameters()).deadline(end_s - 1, kSettledWithinWorkingDays));
}

const Family kPeriodCloseFamily = {"period close", kPeriodCloseRecords, kPeriodCloseEffects, {}, {}};

}  // namespace circula::ledger
