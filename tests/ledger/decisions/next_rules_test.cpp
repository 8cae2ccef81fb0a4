// The resolution that upgrades a chain from rules 2.
#include <gtest/gtest.h>

#include "ledger/format/membership.h"
#include "ledger/members/govern.pb.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/proposals.h"

namespace circula::ledger::testing {
namespace {

class NextRules : public ::testing::Test {
 protected:
  static TestChain::Options options() {
    TestChain::Options options = DecidedChain::options(proto::PROFILE_PRODUCTION);
    options.rules = 2;
    return options;
  }
  Code decide(std::uint64_t from_ms, std::uint32_t number = 3) {
    proto::Proposal proposal;
    *proposal.mutable_rules() = chain_.signed_rules({}, number);
    proposal.mutable_rules()->set_from_ms(from_ms);
    return chain_.decide(proposal).code;
  }

  DecidedChain chain_{options()};
};

TEST_F(NextRules, begin_a_week_to_some_weeks_after_the_decision) {
  const std::uint64_t now_ms = chain_.time_ms();
  EXPECT_EQ(decide(now_ms + 7 * kDayMs - 1), Code::E_TOO_SOON);
  EXPECT_EQ(decide(now_ms + 37 * kDayMs + 1), Code::E_TIME);
  EXPECT_EQ(decide(now_ms + 7 * kDayMs, 4), Code::E_FORMAT) << "one by one";
  EXPECT_EQ(decide(now_ms + 7 * kDayMs), Code::E_OK);
  EXPECT_TRUE(chain_.ledger().members()->next);
}

// Who runs a node has time to install the program, also when the chain stood still as the veto window ended.
TEST_F(NextRules, do_not_begin_early_when_the_decision_counts_late) {
  proto::Proposal proposal;
  *proposal.mutable_rules() = chain_.signed_rules({}, 3);
  proposal.mutable_rules()->set_from_ms(chain_.time_ms() + 10 * kDayMs);
  ASSERT_EQ(chain_.propose(proposal, {"exchange-2"}).code, Code::E_OK);
  chain_.move_clock(9 * kDayMs);
  EXPECT_FALSE(chain_.ledger().members()->next);
  EXPECT_EQ(chain_.enact().code, Code::E_TOO_SOON);
}

TEST_F(NextRules, wait_for_a_change_of_members_that_is_under_way) {
  proto::Govern removal;
  removal.mutable_propose()->mutable_members()->add_remove(3);
  ASSERT_EQ(chain_.submit(spec("exchange", kGovern, removal, {"exchange-2", "regulator"})).code, Code::E_OK);
  const auto from_ms = [&] { return chain_.time_ms() + 8 * kDayMs; };
  EXPECT_EQ(decide(from_ms()), Code::E_STATE);
  const Members members = chain_.ledger().members().value();
  ASSERT_TRUE(members.next);
  const proto::Configuration joint = next_step(members.now, *members.next);
  chain_.configure(joint);
  EXPECT_EQ(decide(from_ms()), Code::E_STATE);
  chain_.configure(next_step(joint, *members.next));
  EXPECT_EQ(decide(from_ms()), Code::E_OK);
  EXPECT_EQ(chain_.ledger().members()->next->members_size(), 2);
}

}  // namespace
}  // namespace circula::ledger::testing
