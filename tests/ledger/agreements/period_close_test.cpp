// Record 28 PERIOD_CLOSE: guarantees are settled for whole days at UTC+8.
#include "tests/ledger/deals.h"

#include <limits>

#include "ledger/agreements/period_close.h"
#include "ledger/proof/recompute.h"

namespace circula::ledger {
namespace {

using namespace testing;

constexpr std::int64_t kMarch28 = 1'679'932'800;  // 2023-03-28T00:00:00+08:00

TEST_F(Deals, close_a_period_with_the_top_up_that_is_owed) {
  const ShortId product = chain_.product("provider", "Index");
  RevenueAgreement terms = two_parts();
  terms.guarantees = {{chain_.oid("vendor-b"), chain_.oid("merchant"), 1'000}};
  const ShortId id = chain_.agree("provider", product, terms);
  const auto close = [&](const std::string& by, std::int64_t from_s, std::int64_t to_s) {
    return chain_.submit_name(chain_.close_spec(by, id, from_s, to_s));
  };
  const ShortId event = chain_.sell("provider", product, id, 1'000);  // 300 on 28 March
  EXPECT_EQ(chain_.submit_name(chain_.refund_spec("provider", "buyer", event, 100)), "E_OK");
  const std::int64_t to_s = kMarch28 + 34 * kDay;  // 1 May
  EXPECT_EQ(close("merchant", kMarch28, to_s), "E_PERIOD_OPEN");
  chain_.set_time_ms(static_cast<std::uint64_t>(to_s) * 1000);
  (void)chain_.sell("provider", product, id, 10'000);  // after the period
  EXPECT_EQ(chain_.income("vendor-b"), 270 + 3'000);

  EXPECT_EQ(close("buyer", kMarch28, to_s), "E_ROLE");
  EXPECT_EQ(close("merchant", kMarch28 + 1, to_s), "E_FORMAT");
  EXPECT_EQ(close("merchant", kMarch28, to_s - 3600), "E_FORMAT");
  EXPECT_EQ(close("merchant", to_s, to_s), "E_NO_AGREEMENT");
  EXPECT_EQ(close("merchant", kMarch28 - 367 * kDay, to_s), "E_LIMIT");
  EXPECT_EQ(close("merchant", kMarch28 - 10 * kDay, kMarch28), "E_NO_AGREEMENT");
  EXPECT_EQ(close("merchant", kMarch28, to_s), "E_OK");
  EXPECT_EQ(chain_.income("vendor-b"), 1'000 + 3'000);
  EXPECT_EQ(chain_.income("merchant"), -730);
  EXPECT_EQ(close("vendor-b", kMarch28 + 29 * kDay, to_s), "E_CLOSED");
  EXPECT_EQ(close("vendor-b", kMarch28, kMarch28 + kDay), "E_CLOSED");

  const auto closed = incomes("merchant");
  ASSERT_EQ(closed.size(), 1U);
  EXPECT_EQ(closed[0].cause(), proto::INCOME_CAUSE_PERIOD_CLOSE);
  EXPECT_EQ(closed[0].lines(0).kind(), proto::INCOME_KIND_TOP_UP);
  EXPECT_EQ(closed[0].lines(0).for_party(), chain_.oid("vendor-b"));
  const auto state = chain_.read<proto::AgreementState>(agreement_key(id));
  ASSERT_EQ(state->closed_size(), 1);

  // Whoever reads such a line applies the guarantee again.
  GatheredAgreements agreements;
  agreements.states[id] = *state;
  agreements.versions[{id, 1}] = chain_.read<proto::AgreementVersionState>(agreement_key(id, 1))->terms();
  for (const std::string party : {"merchant", "vendor-b"}) {
    const proto::IncomeBooked booked = incomes(party).back();
    ASSERT_EQ(booked.cause(), proto::INCOME_CAUSE_PERIOD_CLOSE) << party;
    const auto code_of = [&](const proto::IncomeBooked& shown) {
      const auto checked = check_top_ups(agreements, chain_.oid(party), shown);
      return checked ? "E_OK" : std::string(name(checked.error().code));
    };
    EXPECT_EQ(code_of(booked), "E_OK") << party;
    proto::IncomeBooked altered = booked;
    altered.mutable_lines(0)->set_amount_minor(booked.lines(0).amount_minor() - 1);
    EXPECT_EQ(code_of(altered), "E_PROOF");
    altered.mutable_lines(0)->set_amount_minor(std::numeric_limits<std::int64_t>::min());
    EXPECT_EQ(code_of(altered), "E_PROOF");
    altered = booked;
    *altered.add_lines() = booked.lines(0);
    EXPECT_EQ(code_of(altered), "E_PROOF") << "the same line twice";
    altered = booked;
    altered.set_event_time_s(1);
    EXPECT_EQ(code_of(altered), "E_PROOF") << "no version was in force";
  }
}

TEST_F(Deals, close_periods_that_touch_as_one) {
  chain_.set_time_ms(static_cast<std::uint64_t>(kMarch28 + 200 * kDay) * 1000);
  const auto close = [&](std::int64_t from, std::int64_t to) {
    return chain_.submit_name(
        chain_.close_spec("provider", agreement_, kMarch28 + from * kDay, kMarch28 + to * kDay));
  };
  EXPECT_EQ(close(0, 10), "E_OK");
  EXPECT_EQ(close(20, 30), "E_OK");
  EXPECT_EQ(chain_.read<proto::AgreementState>(agreement_key(agreement_))->closed_size(), 2);
  EXPECT_EQ(close(5, 25), "E_CLOSED");
  EXPECT_EQ(close(10, 20), "E_OK");
  EXPECT_EQ(chain_.read<proto::AgreementState>(agreement_key(agreement_))->closed_size(), 1);
}

// Whole months are read as one sum, the days at the ends one by one.
TEST_F(Deals, add_up_earnings_over_months_and_days) {
  const ShortId product = chain_.product("provider", "Index");
  RevenueAgreement terms = two_parts();
  terms.guarantees = {{chain_.oid("vendor-b"), chain_.oid("merchant"), 1'000'000}};
  const ShortId id = chain_.agree("provider", product, terms);
  const std::int64_t start_s = chain_.now_s();
  for (int week = 0; week < 16; ++week) {  // until 11 July, each time 300 x (week + 1)
    chain_.set_time_ms(static_cast<std::uint64_t>(start_s + week * 7 * kDay) * 1000);
    (void)chain_.sell("provider", product, id, 1'000 * (week + 1));
  }
  chain_.set_time_ms(static_cast<std::uint64_t>(kMarch28 + 200 * kDay) * 1000);
  const std::int64_t before = chain_.income("vendor-b");
  // 4 April to 11 July: weeks 1 to 14.
  RecordSpec close = chain_.close_spec("provider", id, kMarch28 + 7 * kDay, kMarch28 + 105 * kDay);
  int last_week = 14;
  if (has_feature(TestChain::usual_rules(), Feature::kGuaranteePeriods)) {  // April to June
    close = chain_.close_spec("provider", id, kMarch28 + 4 * kDay, kMarch28 + 95 * kDay);
    last_week = 13;
  }
  require_ok(chain_.submit(close));
  EXPECT_EQ(chain_.income("vendor-b") - before,
            1'000'000 - 300 * ((last_week + 1) * (last_week + 2) / 2 - 1));
}

// A guarantor that exists only from version 2 on pays for a period in which version 2 began.
TEST_F(Deals, close_by_the_last_version_of_the_period) {
  chain_.advance_ms(5 * 86'400'000ULL);
  RevenueAgreement terms = two_parts();
  terms.guarantees = {{chain_.oid("vendor-b"), chain_.oid("merchant"), 1'000}};
  chain_.next_version("provider", agreement_, asset_, 2, terms);
  chain_.advance_ms(30 * 86'400'000ULL);
  require_ok(chain_.submit(chain_.close_spec("provider", agreement_, kMarch28, kMarch28 + kDay)));
  EXPECT_EQ(chain_.income("merchant"), 0);
  require_ok(chain_.submit(chain_.close_spec("provider", agreement_, kMarch28 + kDay, kMarch28 + 34 * kDay)));
  EXPECT_EQ(chain_.income("merchant"), -1'000);
}

// The vendor has not signed version 2, which begins when its guarantee has ended.
TEST_F(Deals, close_what_lies_before_the_end_of_a_version_by_itself) {
  const ShortId product = chain_.product("provider", "Index");
  RevenueAgreement terms = two_parts();
  terms.guarantees = {{chain_.oid("vendor-b"), chain_.oid("merchant"), 1'000}};
  terms.effective_to_s = kMarch28 + 10 * kDay;
  const ShortId id = chain_.agree("provider", product, terms);
  RevenueAgreement next = all_to(chain_.oid("provider"));
  next.effective_from_s = *terms.effective_to_s;
  chain_.next_version("provider", id, product, 2, next);
  chain_.advance_ms(20 * 86'400'000ULL);
  const auto close = [&](std::int64_t from, std::int64_t to) {
    return chain_.submit_name(
        chain_.close_spec("provider", id, kMarch28 + from * kDay, kMarch28 + to * kDay));
  };
  EXPECT_EQ(close(0, 11), "E_NO_AGREEMENT");
  EXPECT_EQ(close(9, 11), "E_NO_AGREEMENT");
  EXPECT_EQ(close(10, 11), "E_OK");
  EXPECT_EQ(chain_.income("vendor-b"), 0);
  EXPECT_EQ(chain_.submit_name(chain_.close_spec("vendor-b", id, kMarch28, kMarch28 + 10 * kDay)), "E_OK");
  EXPECT_EQ(chain_.income("vendor-b"), 1'000);
}

}  // namespace
}  // namespace circula::ledger
