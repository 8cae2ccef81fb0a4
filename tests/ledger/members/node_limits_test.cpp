// The limits on learners and on the size of the configuration.
#include "tests/ledger/governed_chain.h"

namespace circula::ledger::testing {
namespace {

class NodeLimits : public GovernedChain {
 protected:
  std::string change(const proto::Govern& body, const std::string& author = "exchange",
                     const Signers& signers = {}) {
    std::string result = submit(author, kGovern, body, signers);
    apply_change();
    return result;
  }
};
INSTANTIATE_TEST_SUITE_P(Rules, NodeLimits, ::testing::Values(2U, 3U));

TEST_P(NodeLimits, an_organisation_operates_at_most_4_learners) {
  ASSERT_EQ(change(learners("exchange", 10, 4)), "E_OK");
  EXPECT_EQ(change(learners("exchange", 14, 1)), refused_if_fixed("E_LIMIT"));
  EXPECT_EQ(change(learners("exchange-2", 20, 4), "exchange-2"), "E_OK");
}

TEST_P(NodeLimits, apply_to_deadline_processing) {
  ASSERT_EQ(submit("exchange", kGovern, learners("exchange", 10, 4)), "E_OK");
  ASSERT_EQ(change(learners("exchange", 20, 4)), "E_OK") << "stays open behind the first";
  chain_.move_clock(2 * kDayMs);
  apply_change();
  EXPECT_EQ(members().now.members_size(), is_fixed() ? 7 : 11);
}

TEST_P(NodeLimits, an_organisation_adds_at_most_8_learners_per_period) {
  for (unsigned node = 10; node < 18; node += 2) {
    ASSERT_EQ(change(learners("exchange", node, 2)), "E_OK");
    ASSERT_EQ(change(removal({node, node + 1})), "E_OK");
  }
  EXPECT_EQ(change(learners("exchange-2", 20, 1), "exchange-2"), "E_OK");
  chain_.move_clock(30 * kDayMs - chain_.time_ms() % (30 * kDayMs) - 1);
  EXPECT_EQ(change(learners("exchange", 21, 1)), refused_if_fixed("E_LIMIT"));
  chain_.move_clock(1);
  EXPECT_EQ(change(learners("exchange", 22, 1)), "E_OK");
}

class CrowdedConfiguration : public NodeLimits {};
INSTANTIATE_TEST_SUITE_P(Rules, CrowdedConfiguration, ::testing::Values(2U));

TEST_P(CrowdedConfiguration, can_shrink_and_replace_voters_after_the_upgrade) {
  ASSERT_EQ(change(learners("exchange-2", 10, 79), "exchange-2"), "E_OK");
  chain_.upgrade_to(3);
  proto::Govern replacement = removal({3});
  *replacement.mutable_propose()->mutable_members()->add_add() =
      chain_.member(4, proto::MEMBER_ROLE_VOTER, "bank");
  EXPECT_EQ(change(replacement, "bank", {"exchange"}), "E_OK");
  EXPECT_TRUE(is_voter(members().now, 4));
  for (const unsigned node : {10U, 11U, 12U}) {
    EXPECT_EQ(change(learners("exchange", 100, 1)), "E_LIMIT");
    EXPECT_EQ(change(removal({node}), "exchange", {"bank", "regulator"}), "E_OK");
  }
  EXPECT_EQ(change(learners("exchange-2", 100, 1), "exchange-2"), "E_LIMIT");
  EXPECT_EQ(change(learners("exchange", 100, 1)), "E_OK");
  EXPECT_EQ(members().now.members_size(), 80);
}

}  // namespace
}  // namespace circula::ledger::testing
