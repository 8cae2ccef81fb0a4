// What nodes tell each other of themselves, and what they know better.
#include "tests/node/replica_harness.h"

namespace circula::node {
namespace {

using testing::ReplicaHarness;
using H = ReplicaHarness;

class ReplicaCondition : public ::testing::Test {
 protected:
  [[nodiscard]] NodeStatus::Peer shown(NodeNumber peer) const {
    return node.replica->status().peers.at(peer - 1U);
  }
  static bool says_disk_is_low(const proto::PeerMessage& message) { return message.condition().disk_low(); }

  ledger::testing::TestChain chain{{.learners = 1, .voters = 4}};
  ReplicaHarness node{chain};
};

TEST_F(ReplicaCondition, is_told_to_all_every_second_and_when_a_channel_comes_up) {
  node.replica->set_condition({.disk_low = true});
  node.tick(1'000);
  const ReplicaEffects effects = node.take();
  for (const NodeNumber peer : {NodeNumber{2}, testing::kLearner})
    EXPECT_EQ(H::count(effects, peer, says_disk_is_low), 1U);
  node.replica->on_peer_up(3);
  EXPECT_EQ(H::count(node.take(), 3, says_disk_is_low), 1U);
}

TEST_F(ReplicaCondition, includes_storage_damage) {
  node.replica->set_condition({.chain_damaged = true, .store_rebuilt = true});
  node.tick(1'000);
  const auto reports_damage = [](const proto::PeerMessage& sent) {
    return sent.condition().chain_damaged() && sent.condition().store_rebuilt();
  };
  EXPECT_EQ(H::count(node.take(), 2, reports_damage), 1U);
  proto::PeerMessage message;
  message.mutable_condition()->set_chain_damaged(true);
  node.receive(3, message);
  EXPECT_TRUE(shown(3).condition.value().chain_damaged);
  EXPECT_FALSE(shown(3).condition.value().store_rebuilt);
}

TEST_F(ReplicaCondition, is_shown_until_the_node_is_back) {
  EXPECT_FALSE(shown(3).condition) << "it has said nothing";
  proto::PeerMessage message;
  message.mutable_condition()->set_read_only(true);
  message.mutable_condition()->set_wall_ms(node.wall_ms - 7'000);
  node.receive(3, message);
  EXPECT_TRUE(shown(3).condition.value().read_only);
  EXPECT_EQ(shown(3).clock_ahead_ms, -7'000);
  node.replica->on_peer_down(3);
  EXPECT_TRUE(shown(3).condition);
  node.replica->on_peer_up(3);
  EXPECT_FALSE(shown(3).condition);
  EXPECT_FALSE(shown(3).clock_ahead_ms);
}

TEST_F(ReplicaCondition, tells_that_its_own_disk_has_forgotten) {
  EXPECT_FALSE(shown(1).has_forgotten);
  node.confirmed = false;
  node.start({});
  EXPECT_TRUE(shown(1).condition.value().in_doubt);
  EXPECT_FALSE(shown(1).has_forgotten) << "it may only have been started";
  node.receive(4, H::standing(1000));
  EXPECT_TRUE(shown(1).has_forgotten);
}

// Whoever runs 0.1 says nothing of itself, but asks.
TEST_F(ReplicaCondition, a_voter_that_asks_with_an_emptied_disk_is_known_without_its_word) {
  const auto asks = [&](std::uint64_t incarnation, std::uint64_t life) {
    proto::PeerMessage message;
    message.mutable_standing_question()->set_incarnation(incarnation);
    message.mutable_standing_question()->set_life(life);
    node.receive(2, message);
  };
  asks(4, 40);
  asks(4, 40);
  asks(5, 50);
  EXPECT_FALSE(shown(2).has_forgotten);
  asks(1, 11);
  EXPECT_TRUE(shown(2).has_forgotten);
}

}  // namespace
}  // namespace circula::node
