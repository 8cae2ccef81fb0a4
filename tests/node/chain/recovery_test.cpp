// The steps of a recovery at the directories of nodes that were cut off in the middle of something.
#include "node/chain/recovery.h"

#include <gtest/gtest.h>

#include "node/chain/node_storage.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/ledger/test_chain.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::testing::TestChain;

TestChain::Options four_voters() {
  TestChain::Options options;
  options.voters = 4;
  options.owners = {"exchange", "exchange-2", "bank", "regulator"};
  return options;
}

// Nodes 3 and 4 are lost; node 1 is to go on.
class RecoverySteps : public ::testing::Test {
 protected:
  void SetUp() override {
    for (int block = 0; block < 3; ++block) (void)chain_.execute({});
  }

  NodeConfig config(std::uint16_t node) {
    NodeConfig config;
    config.node_id = node;
    config.data_dir = scratch_.path() / std::to_string(node);
    std::filesystem::create_directory(config.data_dir);
    return config;
  }
  ledger::Result<StartedStorage> start(std::uint16_t node) {
    return start_storage(chain_.genesis(), offline_storage(config(node).data_dir));
  }
  // The node has the first `blocks` blocks, none of them final, and has signed what `promised` came to.
  void fill(std::uint16_t node, std::size_t blocks, std::uint64_t promised) {
    const auto started = start(node);
    ASSERT_TRUE(started) << started.error().detail;
    ChainStore& store = *started->storage.store;
    for (const ledger::Block& block : std::span(chain_.blocks()).first(blocks))
      ASSERT_TRUE(store.write({{{}, std::nullopt, {std::make_shared<ledger::Block>(block)}}}));
    ASSERT_TRUE(store.save_checkpoints(BlockCheckpoint{promised, 1, {}}, std::nullopt));
  }
  proto::RecoveryPlan signed_plan(std::uint16_t survivor = 1, const std::set<std::uint32_t>& lost = {3, 4}) {
    auto plan = Recovery(chain_.genesis(), config(survivor)).plan(lost).value();
    for (const char* officer : {"exchange", "bank"}) EXPECT_TRUE(sign_recovery(chain_.key(officer), plan));
    return plan;
  }
  ledger::Result<void> apply(proto::RecoveryPlan& plan) {
    return Recovery(chain_.genesis(), config(1)).apply(plan, chain_.key("node"), chain_.time_ms());
  }

  TestChain chain_{four_voters()};
  ledger::test::ScratchDirectory scratch_;
};

// Only `accept` compared, when node 1 had gone on alone already: its advice to plan again made a fork.
TEST_F(RecoverySteps, a_plan_is_compared_before_it_is_applied) {
  fill(1, 2, 2);
  fill(2, 3, 3);
  const NodeConfig second = config(2);
  const Recovery other(chain_.genesis(), second);
  const auto refused = other.check(signed_plan());
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::E_STATE) << refused.error().detail;

  fill(1, 3, 3);  // it ran beside node 2
  proto::RecoveryPlan plan = signed_plan();
  const auto checked = other.check(plan);
  ASSERT_TRUE(checked) << checked.error().detail;
  EXPECT_TRUE(Recovery(chain_.genesis(), config(5)).check(plan)) << "a node that is new";
  ASSERT_TRUE(apply(plan));
  EXPECT_FALSE(other.check(plan)) << "too late";
  EXPECT_TRUE(other.accept(plan));
}

// Power failed before state/ was written: it ends below what the node had executed, and signed. That block
// was dropped, and no start forgave it.
TEST_F(RecoverySteps, no_node_drops_a_block_that_it_has_promised) {
  fill(1, 2, 2);
  fill(2, 3, 3);
  proto::RecoveryPlan plan = signed_plan();
  ASSERT_TRUE(apply(plan));
  const auto accepted = Recovery(chain_.genesis(), config(2)).accept(plan);
  ASSERT_FALSE(accepted);
  EXPECT_EQ(accepted.error().code, Code::E_STATE) << accepted.error().detail;
  EXPECT_NE(accepted.error().detail.text().find("stop node 1 now"), std::string::npos)
      << accepted.error().detail;
  const auto started = start(2);
  ASSERT_TRUE(started) << started.error().detail;
  EXPECT_EQ(started->restored.tip.height, 3U);
}

TEST_F(RecoverySteps, a_node_keeps_what_it_has_promised_and_drops_the_rest) {
  fill(1, 2, 2);
  fill(2, 3, 2);
  proto::RecoveryPlan plan = signed_plan();
  ASSERT_TRUE(apply(plan));
  const auto accepted = Recovery(chain_.genesis(), config(2)).accept(plan);
  ASSERT_TRUE(accepted) << accepted.error().detail;
  const auto started = start(2);
  ASSERT_TRUE(started) << started.error().detail;
  EXPECT_EQ(started->restored.tip.height, 2U);
}

// Its disk had been restored from an older copy. It was to go on alone, and its word never counted; nor would
// it have for long, had node 2 still remembered the starts of before when it votes again.
TEST_F(RecoverySteps, a_voter_that_was_contradicted_can_go_on_alone) {
  for (const std::uint16_t node : {1, 2}) fill(node, 2, 2);
  ASSERT_TRUE(start(1)->storage.store->save_standing({{{2, {9, 90}}}, "node 2 remembers more"}));
  ASSERT_TRUE(start(2)->storage.store->save_standing({{{1, {99, 990}}}, {}}));
  proto::RecoveryPlan plan = signed_plan();
  ASSERT_TRUE(apply(plan));
  ASSERT_TRUE(Recovery(chain_.genesis(), config(2)).accept(plan));
  for (const std::uint16_t node : {1, 2}) {
    const auto started = start(node);
    ASSERT_TRUE(started) << started.error().detail;
    EXPECT_EQ(started->restored.standing.contradiction, "") << node;
    EXPECT_TRUE(started->restored.standing.met.empty()) << node;
  }
}

// Node 2 may have been promoted after this recovery, and voted, before it lost its disk.
TEST_F(RecoverySteps, only_the_survivor_regains_its_vote_after_a_restore) {
  for (const std::uint16_t node : {1, 2}) {
    fill(node, 2, 2);
    ASSERT_TRUE(start(node)->storage.store->mark_restored());
  }
  proto::RecoveryPlan plan = signed_plan();
  ASSERT_TRUE(apply(plan));
  ASSERT_TRUE(Recovery(chain_.genesis(), config(2)).accept(plan));
  EXPECT_EQ(start(1)->restored.standing.contradiction, "");
  EXPECT_NE(start(2)->restored.standing.contradiction, "");
}

// Node 1 went on alone and was lost before anybody had its block. Who had accepted that waited for it for
// ever, node 2 also when it was to go on itself; and the last checkpoint of node 1 is one of other blocks
// now.
TEST_F(RecoverySteps, one_that_never_comes_is_given_up_for_another) {
  fill(1, 3, 3);
  for (const std::uint16_t node : {2, 5}) fill(node, 2, 2);
  const ledger::Position& final = chain_.ledger().position();
  ASSERT_TRUE(start(1)->storage.store->save_checkpoints(
      std::nullopt, FinalCheckpoint{final.height, final.log.size(), final.log.root(), chain_.final_note()}));
  proto::RecoveryPlan never = signed_plan();
  ASSERT_TRUE(apply(never));
  for (const std::uint16_t node : {2, 5})
    ASSERT_TRUE(Recovery(chain_.genesis(), config(node)).accept(never)) << node;

  proto::RecoveryPlan plan = signed_plan(2, {1, 3, 4});
  ASSERT_TRUE(Recovery(chain_.genesis(), config(2)).apply(plan, chain_.key("node-2"), chain_.time_ms()));
  ASSERT_TRUE(Recovery(chain_.genesis(), config(5)).accept(plan));
  for (const std::uint16_t node : {2, 5}) {
    const auto started = start(node);
    ASSERT_TRUE(started) << started.error().detail;
    EXPECT_EQ(started->restored.recoveries.size(), 1U) << node;
    EXPECT_TRUE(started->restored.recoveries.contains(plan.height())) << node;
    EXPECT_TRUE(started->restored.finality.handovers.empty()) << node;
  }
}

// Node 2 went on alone from block 2 and was lost, and node 1 had more blocks. Where the first recovery stayed
// accepted below the second, node 2 alone passed for the cosigner of what all had signed.
TEST_F(RecoverySteps, one_that_never_comes_is_given_up_for_one_further_up) {
  fill(1, 3, 2);
  for (const std::uint16_t node : {2, 5}) fill(node, 2, 2);
  proto::RecoveryPlan never = signed_plan(2, {3, 4});
  ASSERT_TRUE(Recovery(chain_.genesis(), config(2)).apply(never, chain_.key("node-2"), chain_.time_ms()));
  ASSERT_TRUE(Recovery(chain_.genesis(), config(5)).accept(never));
  proto::RecoveryPlan plan = signed_plan(1, {2, 3, 4});
  ASSERT_TRUE(apply(plan));
  ASSERT_TRUE(Recovery(chain_.genesis(), config(5)).accept(plan));
  const auto started = start(5);
  ASSERT_TRUE(started) << started.error().detail;
  EXPECT_EQ(started->restored.recoveries.size(), 1U);
  EXPECT_TRUE(started->restored.recoveries.contains(plan.height()));
}

// Node 2 was to vote again, and is lost as well. Who reads this chain needs both.
TEST_F(RecoverySteps, an_earlier_one_of_the_same_chain_stays) {
  fill(1, 2, 2);
  proto::RecoveryPlan first = signed_plan();
  ASSERT_TRUE(apply(first));
  {
    const auto started = start(1);
    const ledger::ParentLink& tip = started->restored.tip;
    const MemberLog::Configuration& now = started->restored.members.rbegin()->second;
    MemberLog::Configuration next = now;
    next.clear_recovery();
    next.mutable_members(1)->set_role(ledger::proto::MEMBER_ROLE_VOTER);
    ledger::BlockHeader header;
    header.height = tip.height + 1;
    header.term = tip.term;
    header.parent = tip.hash;
    header.time_ms = tip.time_ms;
    header.proposer = 1;
    header.kind = ledger::BlockKind::kConfiguration;
    const Bytes step = ledger::serialise_canonical(ledger::next_step(now, next));
    const ledger::Block block{
        ledger::make_frame(header, {}, step, chain_.genesis().chain_id(), chain_.key("node")), {}};
    ASSERT_TRUE(
        started->storage.store->write({{{}, std::nullopt, {std::make_shared<ledger::Block>(block)}}}));
  }
  proto::RecoveryPlan second = signed_plan(1, {2});
  const auto applied = apply(second);
  ASSERT_TRUE(applied) << applied.error().detail;
  const auto started = start(1);
  ASSERT_TRUE(started) << started.error().detail;
  EXPECT_TRUE(started->restored.recoveries.contains(first.height()));
  EXPECT_TRUE(started->restored.recoveries.contains(second.height()));
}

// The block was in the chain, and the file that tells others of it was not written: neither apply nor plan
// went on from there.
TEST_F(RecoverySteps, applied_again_finds_its_block) {
  fill(1, 2, 2);
  const proto::RecoveryPlan plan = signed_plan();
  proto::RecoveryPlan first = plan, again = plan, other = plan;
  ASSERT_TRUE(apply(first));
  const auto applied = apply(again);
  ASSERT_TRUE(applied) << applied.error().detail;
  EXPECT_EQ(ledger::serialise_canonical(again), ledger::serialise_canonical(first));

  other.mutable_configuration()->mutable_recovery()->mutable_approvals()->RemoveLast();
  EXPECT_FALSE(apply(other)) << "not what stands there";
}

}  // namespace
}  // namespace circula::node
