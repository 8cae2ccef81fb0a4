#include "services/connector/subscription.h"

#include <gtest/gtest.h>

#include "crypto/hash.h"

namespace circula::cli::connector {
namespace {

// A snapshot on day 0, and periods that end on days 30, 60 and 90.
class Periods : public ::testing::Test {
 protected:
  using enum PeriodStep::Action;
  using enum ledger::proto::ContractStatus;
  static constexpr ledger::Seconds kDay = ledger::kSecondsPerDay;

  Periods() {
    deal.contract.set_cure_days(10);
    for (const int due : {30, 40, 70, 100}) {
      ledger::proto::MilestoneState& added = *deal.contract.add_milestones();
      added.set_due_s(due * kDay);
      added.set_status(CONTRACT_STATUS_FUNDED);
    }
    publish({0, 0});
    deliver(1, 2);
  }

  ledger::proto::MilestoneState& milestone(int n) { return *deal.contract.mutable_milestones(n - 1); }
  void publish(std::initializer_list<int> days) {
    for (const int day : days) {
      folders::Statement next{.folder = {}, .n = chain.newest() + 1, .time_s = day * kDay};
      next.digest = crypto::sha256(std::to_string(next.n));
      if (next.n > 1) next.previous = chain.all().back().digest;
      ASSERT_TRUE(chain.append(next));
    }
  }
  void deliver(int n, std::uint32_t revision) {
    milestone(n).set_status(CONTRACT_STATUS_DELIVERED);
    milestone(n).set_delivered_at_s(1);
    deal.deliveries[n].start.set_consumer_process("folder");
    deal.deliveries[n].complete.mutable_content()->set_digest(
        std::string(crypto::sha256(std::to_string(revision)).text()));
  }
  [[nodiscard]] PeriodStep step(std::uint32_t n, int day) const {
    return next_period_step(deal, chain, n, day * kDay);
  }
  [[nodiscard]] Readable readable(bool is_subscription = true) const {
    std::vector<std::uint32_t> delivered;
    for (const auto& [n, delivery] : deal.deliveries) {
      if (deal.delivered_file(n) != nullptr) delivered.push_back(n);
    }
    return readable_revisions(deal, chain, delivered, is_subscription);
  }

  Deal deal;
  folders::Chain chain;
};

TEST_F(Periods, start_at_their_first_revision_and_complete_at_their_end) {
  EXPECT_EQ(step(2, 1), PeriodStep{kAwaitRevision});
  publish({1});
  EXPECT_EQ(step(2, 1), (PeriodStep{kStart, 3}));
  EXPECT_EQ(std::pair(readable().first, readable().newest), std::pair(2U, 2U));
  milestone(2).set_status(CONTRACT_STATUS_DELIVERING);
  publish({29, 30});
  EXPECT_EQ(step(2, 29), PeriodStep{kWait});
  EXPECT_EQ(readable().newest, 4U) << "day 30 belongs to the next period";
  EXPECT_EQ(step(2, 30), (PeriodStep{kComplete, 4}));
  milestone(2).set_suspended(true);
  EXPECT_EQ(readable().newest, 2U);
}

TEST_F(Periods, cannot_be_skipped_unless_they_have_no_revision) {
  publish({31, 61});
  EXPECT_EQ(step(2, 61), PeriodStep{kWait});
  for (const auto unpaid : {CONTRACT_STATUS_SIGNED, CONTRACT_STATUS_TERMINATED}) {
    milestone(3).set_status(unpaid);
    EXPECT_EQ(step(4, 61), PeriodStep{kWait});
  }
  milestone(3).set_status(CONTRACT_STATUS_FUNDED);
  EXPECT_EQ(step(3, 61), (PeriodStep{kComplete, 3}));
  deliver(3, 3);
  EXPECT_EQ(step(4, 61), (PeriodStep{kStart, 4}));
}

TEST_F(Periods, cannot_begin_with_an_unpaid_first_one) {
  publish({1, 31});
  milestone(2).set_status(CONTRACT_STATUS_SIGNED);
  EXPECT_EQ(step(3, 31), PeriodStep{kWait});
  deliver(2, 3);
  EXPECT_EQ(step(3, 31), (PeriodStep{kStart, 4}));
}

TEST_F(Periods, are_redelivered_with_a_revision_that_follows_the_rejection) {
  publish({10, 31});
  deliver(2, 3);
  milestone(2).set_status(CONTRACT_STATUS_DELIVERING);
  milestone(2).set_rejected(true);
  milestone(2).set_cure_until_s((33 + 10) * kDay);
  EXPECT_EQ(step(2, 33), PeriodStep{kAwaitRevision});
  EXPECT_EQ(step(3, 33), PeriodStep{kWait});
  EXPECT_EQ(readable().newest, 2U);
  publish({34});
  EXPECT_EQ(step(2, 34), (PeriodStep{kComplete, 5}));
}

TEST_F(Periods, never_charge_for_withdrawn_revisions) {
  publish({10, 20});
  milestone(2).set_status(CONTRACT_STATUS_DELIVERING);
  chain.withdrawn = {4};
  EXPECT_EQ(step(2, 30), (PeriodStep{kComplete, 3}));
  chain.withdrawn = {3, 4};
  EXPECT_EQ(step(2, 30), PeriodStep{kAwaitRevision});
}

TEST_F(Periods, never_charge_twice_for_a_revision_if_due_dates_descend) {
  publish({10, 40});
  milestone(2).set_due_s(70 * kDay);
  milestone(3).set_due_s(30 * kDay);
  EXPECT_EQ(last_revision_of_period(deal, chain, 2), 4U);
  EXPECT_EQ(last_revision_of_period(deal, chain, 3), 0U);
  EXPECT_EQ(last_revision_of_period(deal, chain, 4), 0U);
}

TEST_F(Periods, are_not_instalments_which_give_only_their_own_revisions) {
  publish({1, 2});
  deliver(2, 4);
  EXPECT_TRUE(readable().contains(3));
  EXPECT_FALSE(readable(false).contains(3));
  EXPECT_TRUE(readable(false).contains(4));
  EXPECT_TRUE(check_recorded_revisions(deal, chain));
  deliver(3, 5);
  EXPECT_FALSE(check_recorded_revisions(deal, chain));
}

}  // namespace
}  // namespace circula::cli::connector
