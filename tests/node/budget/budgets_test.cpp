#include "node/budget/budgets.h"

#include <gmock/gmock.h>

#include "node/budget/budget_watch.h"

namespace circula::node {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

constexpr std::size_t kMiB = 1 << 20;
constexpr std::uint64_t kHourInMs = 3'600'000;

class SmallBudgets : public ::testing::Test {
 protected:
  static BudgetConfig small() {
    BudgetConfig config;
    config.member = {24 * kMiB, 60};
    return config;
  }
  // The envelopes of 1 MiB that are admitted at once, up to 1,000.
  std::size_t fill(const Payer& payer) {
    std::size_t admitted = 0;
    for (; admitted < 1'000 && budgets_.check(payer, kMiB, 0); ++admitted)
      budgets_.charge(payer, kMiB, 0s, 0);
    return admitted;
  }

  Budgets budgets_{small()};
  const Payer vendor_{Allowance::kMember, "vendor"};
};

TEST_F(SmallBudgets, refuse_bytes_until_the_time_that_they_name) {
  EXPECT_EQ(fill(vendor_), 24U);
  const ledger::Error refusal = budgets_.check(vendor_, kMiB, 0).error();
  EXPECT_EQ(refusal.code, ledger::Code::E_QUOTA);
  EXPECT_THAT(refusal.detail,
              HasSubstr("the budget of vendor is exhausted on this node: it allows 25165824 stored bytes"));
  EXPECT_NEAR(refusal.retry_after_s, 3'600, 1);
  EXPECT_FALSE(budgets_.check(vendor_, kMiB, kHourInMs - 1'000));
  EXPECT_TRUE(budgets_.check(vendor_, kMiB, refusal.retry_after_s * 1'000ULL));
  budgets_.charge(vendor_, kMiB, 0s, 0);
  EXPECT_TRUE(budgets_.check(vendor_, 0, 0)) << "a read stores nothing";
  EXPECT_TRUE(budgets_.check({Allowance::kMember, "buyer"}, kMiB, 0));
}

TEST_F(SmallBudgets, make_an_overrun_wait_longer) {
  budgets_.charge(vendor_, 0, 59s, 0);
  EXPECT_TRUE(budgets_.check(vendor_, 1, 0));
  budgets_.charge(vendor_, 0, 31s, 0);
  const ledger::Error refusal = budgets_.check(vendor_, 0, 0).error();
  EXPECT_THAT(refusal.detail, HasSubstr("60 s of processor time an hour; retry in 1800 s"));
  EXPECT_FALSE(budgets_.check(vendor_, 1, kHourInMs / 2 - 1'000));
  EXPECT_TRUE(budgets_.check(vendor_, 1, kHourInMs / 2));
}

TEST_F(SmallBudgets, do_not_accumulate_while_unused) {
  budgets_.charge(vendor_, 0, 1s, 0);
  budgets_.charge(vendor_, 0, 61s, 100 * kHourInMs);
  EXPECT_FALSE(budgets_.check(vendor_, 0, 100 * kHourInMs));
}

TEST_F(SmallBudgets, keep_each_allowance_apart) {
  EXPECT_EQ(fill({Allowance::kInvalidKeys, "vendor"}), 4U);
  EXPECT_EQ(fill({Allowance::kSuspended, "vendor"}), 4U);
  EXPECT_EQ(fill(vendor_), 24U);
  EXPECT_EQ(fill({Allowance::kInstitution, "exchange"}), 96U);
}

TEST_F(SmallBudgets, have_a_bounded_reserve_for_each_key_usage) {
  EXPECT_EQ(fill({Allowance::kMember, "vendor", ledger::proto::KEY_USAGE_CDO}), 24U + 4U);
  EXPECT_EQ(fill(vendor_), 0U);
  const Payer officer{Allowance::kMember, "vendor", ledger::proto::KEY_USAGE_OFFICER};
  EXPECT_EQ(fill(officer), 4U);
  EXPECT_THAT(budgets_.check(officer, kMiB, 0).error().detail, HasSubstr("the reserve of vendor"));
}

TEST_F(SmallBudgets, take_new_limits_and_keep_the_usage) {
  ASSERT_EQ(fill(vendor_), 24U);
  BudgetConfig config = small();
  config.organisations["vendor"] = {30 * kMiB, 60};
  budgets_.configure(config);
  EXPECT_EQ(fill(vendor_), 6U);
  config.organisations["vendor"] = {0, 0};
  budgets_.configure(config);
  EXPECT_EQ(fill(vendor_), 1'000U);
  EXPECT_EQ(fill({Allowance::kInvalidKeys, "vendor"}), 4U);
}

TEST_F(SmallBudgets, run_low_at_80_percent_of_an_active_organisation) {
  BudgetWatch watch;
  const auto is_low = [&](std::uint64_t now_ms) { return watch.look(budgets_, 1, now_ms).has_value(); };
  fill({Allowance::kInvalidKeys, "buyer"});
  budgets_.charge({Allowance::kAnonymous, "192.0.2.1"}, 0, 100s, 0);
  budgets_.charge(vendor_, 0, 47s, 0);
  EXPECT_FALSE(is_low(0));
  budgets_.charge(vendor_, 0, 2s, 0);
  EXPECT_TRUE(is_low(0));
  EXPECT_TRUE(is_low(kHourInMs / 20)) << "77% does not end it, so that it does not flap";
  EXPECT_FALSE(is_low(kHourInMs / 5));
}

TEST_F(SmallBudgets, suspect_an_organisation_for_an_hour) {
  budgets_.suspect(vendor_, 0);
  EXPECT_TRUE(
      budgets_.is_suspected({Allowance::kMember, "vendor", ledger::proto::KEY_USAGE_CDO}, kHourInMs - 1));
  EXPECT_FALSE(budgets_.is_suspected(vendor_, kHourInMs));
  EXPECT_FALSE(budgets_.is_suspected({Allowance::kMember, "buyer"}, 0));
}

TEST_F(SmallBudgets, forget_drained_addresses_but_no_debt) {
  budgets_.charge(vendor_, 0, 600s, 0);
  for (std::uint64_t n = 0; n < 10'000; ++n)
    budgets_.charge({Allowance::kAnonymous, std::to_string(n)}, 0, 1ms, n);
  EXPECT_LE(budgets_.accounts(), 1'024U);
  EXPECT_FALSE(budgets_.check(vendor_, 0, 10'000));
}

}  // namespace
}  // namespace circula::node
