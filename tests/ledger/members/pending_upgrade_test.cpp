// An upgrade of the rules between its decision and its activation.
#include "ledger/families.h"
#include "ledger/members/clock.pb.h"
#include "tests/ledger/governed_chain.h"

namespace circula::ledger::testing {
namespace {

class PendingUpgrade : public GovernedChain {
 protected:
  void SetUp() override { ASSERT_EQ(schedule(10), Code::E_OK); }
  Code schedule(std::uint64_t in_days) {
    proto::Proposal proposal;
    *proposal.mutable_rules() = chain_.signed_rules({}, chain_.ledger().rules().number() + 1U);
    proposal.mutable_rules()->set_from_ms(chain_.time_ms() + in_days * kDayMs);
    return chain_.decide(proposal).code;
  }
  // An empty list withdraws the pending change.
  void remove(const std::vector<unsigned>& nodes) {
    ASSERT_EQ(submit("exchange", kGovern, removal(nodes), {"exchange-2", "regulator"}), "E_OK");
  }
  bool upgrade_is_next() {
    return members().next && rules_of(*members().next) > chain_.ledger().rules().number();
  }
};
INSTANTIATE_TEST_SUITE_P(Rules, PendingUpgrade, ::testing::Values(2U, 3U));

TEST_P(PendingUpgrade, lets_a_membership_change_go_first) {
  remove({3});
  ASSERT_EQ(upgrade_is_next(), !is_fixed());
  if (is_fixed()) apply_change();
  ASSERT_TRUE(upgrade_is_next());
  EXPECT_EQ(members().next->members_size(), is_fixed() ? 2 : 3);
}

TEST_P(PendingUpgrade, expires_30_days_after_its_time) {
  chain_.move_clock(40 * kDayMs - 1);
  EXPECT_TRUE(upgrade_is_next());
  chain_.advance_ms(1);
  proto::ClockMove tick;
  tick.set_to_ms(chain_.time_ms());
  const ExecutedBlock block = chain_.execute({chain_.envelope({spec("exchange", kClock, tick)})});
  EXPECT_EQ(block.members && !block.members->next, is_fixed()) << "the replica must learn of it";
  chain_.reopen();
  EXPECT_EQ(upgrade_is_next(), !is_fixed());
}

TEST_P(PendingUpgrade, can_be_rescheduled) {
  EXPECT_EQ(schedule(20), is_fixed() ? Code::E_OK : Code::E_STATE);
  EXPECT_EQ(members().next->rules().from_ms(), chain_.time_ms() + (is_fixed() ? 20 : 10) * kDayMs);
}

TEST_P(PendingUpgrade, is_withdrawn_after_any_membership_change) {
  remove({3});
  remove({});
  EXPECT_EQ(upgrade_is_next(), is_fixed());
  remove({});
  EXPECT_FALSE(members().next);
}

TEST(PendingUpgrades, end_with_their_activation) {
  TestChain chain({.rules = 3});
  chain.upgrade_to(4);
  EXPECT_FALSE(chain.ledger().members()->next);
  EXPECT_EQ(findings_in(chain), "");
}

}  // namespace
}  // namespace circula::ledger::testing
