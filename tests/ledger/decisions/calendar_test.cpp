// Holidays and workdays, changed while deadlines run. The chains begin on Tuesday, 28 March 2023.
#include <gtest/gtest.h>

#include <map>
#include <set>

#include "ledger/decisions/matter.h"
#include "ledger/members/chain_family.h"
#include "ledger/state/parameters.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/market_draw.h"
#include "tests/ledger/proposals.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

std::uint64_t ms_of(const std::string& date) { return ledger_ms(start_of_day(parse_date(date).value())); }

class Calendars : public ::testing::Test {
 protected:
  Code decide(std::uint32_t year, const proto::WorkingYear& before, const proto::WorkingYear& after) {
    return chain_.decide(calendar(year, before, after)).code;
  }
  bool works_on(const std::string& date) {
    return work_calendar(parameters_of(chain_)).is_working_day(parse_date(date).value());
  }

  // The day is worked on when it was not, and the other way round.
  proto::Proposal turned(DayNumber day) {
    const std::int32_t year = civil_date(day).year;
    const proto::Parameters parameters = parameters_of(chain_);
    const auto dates = [&](const auto& list, bool turns) {
      std::set<std::string> found;
      for (const std::uint32_t one : list) {
        if (civil_date(static_cast<DayNumber>(one)).year == year)
          found.insert(format_date(static_cast<DayNumber>(one)));
      }
      if (turns && !found.insert(format_date(day)).second) found.erase(format_date(day));
      return Dates(found.begin(), found.end());
    };
    const bool is_weekday = WorkCalendar().is_working_day(day);
    return calendar(
        static_cast<std::uint32_t>(year),
        days(dates(parameters.holidays(), false), dates(parameters.workdays(), false)),
        days(dates(parameters.holidays(), is_weekday), dates(parameters.workdays(), !is_weekday)));
  }

  DecidedChain chain_{proto::PROFILE_PRODUCTION};
};

TEST_F(Calendars, change_for_coming_days_of_this_year_and_of_coming_years) {
  EXPECT_EQ(decide(2023, {}, days({"2023-05-01"}, {"2023-05-06"})), Code::E_OK);
  EXPECT_EQ(decide(2024, {}, days({"2024-05-01"}, {"2024-05-11"})), Code::E_OK);
  EXPECT_FALSE(works_on("2023-05-01"));
  EXPECT_TRUE(works_on("2023-05-06"));
  EXPECT_FALSE(works_on("2024-05-01"));
  EXPECT_TRUE(works_on("2024-05-11"));
  EXPECT_EQ(decide(2023, days({"2023-05-01"}, {"2023-05-06"}), {}), Code::E_OK);
  EXPECT_TRUE(works_on("2023-05-01"));
  EXPECT_FALSE(works_on("2024-05-01")) << "of another year";
}

TEST_F(Calendars, of_two_years_are_decided_apart) {
  ASSERT_EQ(chain_.propose(calendar(2024, {}, days({"2024-05-01"})), {"exchange-2"}).code, Code::E_OK);
  EXPECT_EQ(decide(2025, {}, days({"2025-05-01"})), Code::E_OK);
  chain_.move_clock(3 * kDayMs);
  EXPECT_FALSE(works_on("2024-05-01")) << "the veto window is over";
  EXPECT_FALSE(works_on("2025-05-01"));
}

TEST_F(Calendars, are_refused_with_what_is_wrong) {
  EXPECT_EQ(decide(2023, {}, days({"2023-03-28"})), Code::E_TIME) << "today";
  EXPECT_EQ(decide(2023, {}, days({}, {"2023-03-25"})), Code::E_TIME) << "last Saturday";
  EXPECT_EQ(decide(2022, {}, days({"2022-10-03"})), Code::E_TIME);
  EXPECT_EQ(decide(2023, {}, days({"2023-04-01"})), Code::E_FORMAT) << "a Saturday";
  EXPECT_EQ(decide(2023, {}, days({}, {"2023-04-03"})), Code::E_FORMAT) << "a Monday";
  EXPECT_EQ(decide(2023, {}, days({"2024-05-01"})), Code::E_FORMAT) << "of another year";
  EXPECT_EQ(decide(2023, {}, days({"2023-05-02", "2023-05-01"})), Code::E_FORMAT) << "not ascending";
  EXPECT_EQ(decide(2023, {}, days({"2023-05-01", "2023-05-01"})), Code::E_FORMAT) << "twice";
  EXPECT_EQ(decide(2023, {}, days({"2023-02-29"})), Code::E_TIME) << "no day";
  EXPECT_EQ(decide(2023, {}, {}), Code::E_DUPLICATE);
  EXPECT_EQ(decide(2023, days({"2023-05-01"}), {}), Code::E_CONFLICT) << "it is none";
  EXPECT_EQ(parameters_of(chain_).holidays_size() + parameters_of(chain_).workdays_size(), 0);
}

// Every day of a year the other way round.
TEST_F(Calendars, have_room_for_ten_years_in_which_all_is_otherwise) {
  const auto all_turned = [](std::uint32_t year) {
    Dates holidays, workdays;
    const DayNumber first = parse_date(std::to_string(year) + "-01-01").value();
    for (DayNumber day = first; civil_date(day).year == static_cast<std::int32_t>(year); ++day)
      (WorkCalendar().is_working_day(day) ? holidays : workdays).push_back(format_date(day));
    return days(holidays, workdays);
  };
  for (std::uint32_t year = 2024; year < 2034; ++year)
    ASSERT_EQ(decide(year, {}, all_turned(year)), Code::E_OK);
  EXPECT_EQ(decide(2034, {}, all_turned(2034)), Code::E_LIMIT);
  EXPECT_EQ(decide(2030, all_turned(2030), {}), Code::E_OK);
  EXPECT_EQ(decide(2034, {}, all_turned(2034)), Code::E_OK);
}

// The list of a national holiday has its weekend, too, and genesis takes it as it is.
TEST(CalendarOfGenesis, changes_although_it_has_weekend_days_as_holidays) {
  MemoryStorage storage;
  const auto empty = State::open(storage).value();
  BlockState block(*empty);
  const ChainContext context{.rules = *rule_book().find(2), .time_ms = ms_of("2023-03-28")};
  Execution execution(block, context, {.time_ms = ms_of("2023-03-28"), .record_id = {}});
  proto::Parameters founded;
  for (const char* date : {"2023-01-02", "2023-01-07"})
    founded.add_holidays(static_cast<std::uint32_t>(parse_date(date).value()));
  execution.change(config_key("parameters"), kEffectParametersSet, proto::ParametersSet(), founded);
  const auto change = [&](const Dates& after) {
    const auto checked =
        check_calendar(execution, calendar(2023, days({"2023-01-02", "2023-01-07"}), days(after)).calendar());
    return checked ? Code::E_OK : checked.error().code;
  };
  EXPECT_EQ(change({"2023-01-02", "2023-01-07", "2023-05-01"}), Code::E_OK);
  EXPECT_EQ(change({"2023-01-02", "2023-01-07", "2023-05-06"}), Code::E_FORMAT) << "a Saturday more";
  EXPECT_EQ(change({"2023-01-02", "2023-05-01"}), Code::E_TIME) << "what has been stays";
}

// Seeded: calendars change at random, at once or when a veto window ends, and time goes on in steps of up to
// a week.
TEST_F(Calendars, never_open_a_deadline_that_has_passed) {
  Draw draw(20'230'328);
  std::map<std::pair<std::int64_t, std::uint32_t>, bool> passed;  // by when it began, and its working days
  int changes = 0;
  for (int round = 0; round < 150; ++round) {
    const auto now_s = static_cast<std::int64_t>(chain_.time_ms() / 1000);
    passed[{now_s, static_cast<std::uint32_t>(draw.between(1, 9))}] = false;
    const DayNumber today = day_of(now_s);
    const DayNumber changed = today + static_cast<DayNumber>(draw.between(-3, 12));
    std::vector<std::string> signers = {"exchange-2"};
    if (draw.one_in(2)) signers.emplace_back("regulator");
    const Code code = chain_.propose(turned(changed), signers).code;
    ASSERT_EQ(code, changed > today ? Code::E_OK : Code::E_TIME) << format_date(changed);
    const std::string before = parameters_of(chain_).SerializeAsString();
    chain_.move_clock(static_cast<std::uint64_t>(draw.between(1, 7 * 24)) * 3'600'000);
    const proto::Parameters parameters = parameters_of(chain_);
    if (parameters.SerializeAsString() != before) ++changes;
    for (auto& [deadline, has_passed] : passed) {
      const Seconds ends_s = work_calendar(parameters).deadline(deadline.first, deadline.second);
      const bool passes = ledger_ms(ends_s) <= chain_.time_ms();
      ASSERT_TRUE(passes || !has_passed) << format_time(deadline.first) << ", " << deadline.second << " days";
      has_passed = passes;
    }
  }
  EXPECT_GT(changes, 10) << "by the end of a veto window";
  EXPECT_GT(parameters_of(chain_).holidays_size() + parameters_of(chain_).workdays_size(), 50);
}

// A deal of a chain whose members change its calendar while periods run.
class PeriodsUnderWay : public ::testing::Test {
 protected:
  std::string decide(const proto::Proposal& proposal) { return chain_.submit_name(decision(proposal)); }
  ShortId accepted() {
    RevenueAgreement terms = all_to(chain_.oid("provider"));
    terms.guarantees = {{chain_.oid("vendor-b"), chain_.oid("provider"), 100}};
    terms.guaranteed_at = chain_.oid("exchange");
    chain_.fund("buyer", 1'000);
    chain_.fund("provider", 1'000);
    chain_.fund("vendor-b", 1'000);
    sale_ = chain_.put_on_sale("provider", "roads", 1'000, terms);
    const ShortId contract = chain_.signed_contract(sale_, "provider", "buyer", {1'000});
    chain_.must(chain_.hold_spec("buyer", contract, 1, 1'000));
    chain_.deliver("provider", contract, 1);
    chain_.must(chain_.accept_spec("buyer", contract, 1));
    return contract;
  }
  std::string settled_by_seller(const ShortId& contract, const std::string& date) {
    chain_.set_time_ms(ms_of(date));
    return chain_.submit_name(chain_.exchange_settle_spec("provider", contract, 1, 1'000));
  }

  TradeChain chain_{DecidedChain::options(proto::PROFILE_REHEARSAL)};
  OnSale sale_;
};

TEST_F(PeriodsUnderWay, let_the_seller_settle_after_three_days_of_the_new_calendar) {
  const ShortId contract = accepted();  // on Tuesday
  ASSERT_EQ(decide(calendar(2023, {}, days({"2023-03-30", "2023-04-03"}))), "E_OK");
  EXPECT_EQ(settled_by_seller(contract, "2023-04-01"), "E_POLICY") << "two working days";
  EXPECT_EQ(settled_by_seller(contract, "2023-04-04"), "E_POLICY");
  EXPECT_EQ(settled_by_seller(contract, "2023-04-05"), "E_OK");
}

TEST_F(PeriodsUnderWay, stay_over_when_they_were) {
  const ShortId contract = accepted();
  chain_.set_time_ms(ms_of("2023-04-01"));
  EXPECT_EQ(decide(calendar(2023, {}, days({"2023-03-31"}))), "E_TIME");
  EXPECT_EQ(decide(calendar(2023, {}, days({"2023-04-03"}))), "E_OK");
  EXPECT_EQ(settled_by_seller(contract, "2023-04-01"), "E_OK");
}

TEST_F(PeriodsUnderWay, are_closed_after_four_days_of_the_new_calendar) {
  (void)accepted();
  const auto close = [&](const std::string& date) {
    chain_.set_time_ms(ms_of(date));
    const auto from_s = static_cast<std::int64_t>(ms_of("2023-03-28") / 1000);
    return chain_.submit_name(chain_.close_spec("provider", sale_.agreement, from_s, from_s + 4 * kDay_s));
  };
  // A week after the end of March, only three working days have passed. The fourth is Monday, 10 April.
  ASSERT_EQ(decide(calendar(2023, {}, days({"2023-04-04", "2023-04-05"}))), "E_OK");
  EXPECT_EQ(close("2023-04-10"), "E_PERIOD_OPEN");
  EXPECT_EQ(close("2023-04-11"), "E_OK");
}

TEST(NoticesUnderWay, keep_the_end_that_they_were_given) {
  DecidedChain chain(proto::PROFILE_PRODUCTION);
  const auto notice_of = [&](const std::string& title) {
    const ShortId asset = registered(chain, "provider", asset_body(title));
    require_ok(chain.submit(spec("registrar.cdo", kCertify, notice_body(asset), {"registrar"})));
    return asset;
  };
  const auto ends = [&](const ShortId& asset) {
    return format_date(day_of(asset_state(chain, asset).notice_ends_s()));
  };
  const ShortId first = notice_of("first");
  EXPECT_EQ(ends(first), "2023-04-05");
  ASSERT_EQ(chain.decide(calendar(2023, {}, days({"2023-04-03"}))).code, Code::E_OK);
  EXPECT_EQ(ends(first), "2023-04-05");
  EXPECT_EQ(ends(notice_of("second")), "2023-04-06");
}

TEST(YearWithoutHolidays, is_reported_from_90_days_before_it_starts) {
  proto::Parameters parameters;
  const auto on = [&](const std::string& date) {
    return year_without_holidays(parameters, start_of_day(parse_date(date).value()));
  };
  EXPECT_EQ(on("2027-12-31"), std::nullopt);
  parameters.add_holidays(static_cast<std::uint32_t>(parse_date("2027-10-01").value()));
  EXPECT_EQ(on("2027-10-02"), std::nullopt);
  EXPECT_EQ(on("2027-10-03"), 2028);
  EXPECT_EQ(on("2029-02-01"), 2029);
}

}  // namespace
}  // namespace circula::ledger::testing
