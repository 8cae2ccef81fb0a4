// Which blocks a replica cosigns (node/finality/cosigning_pace.h).
#include "tests/node/replica_harness.h"

namespace circula::node {
namespace {

using testing::ReplicaHarness;
using H = ReplicaHarness;

class ReplicaCosigning : public ::testing::Test {
 protected:
  using Heights = std::vector<std::uint64_t>;

  Heights promised() {
    Heights heights;
    for (const BlockCheckpoint& promise : node.take().promises) heights.push_back(promise.height);
    return heights;
  }

  // So many blocks of node 2 are executed; those that are promised.
  Heights execute(int blocks, std::int64_t apart_ms = 1, const std::optional<ledger::Members>& members = {}) {
    Heights heights;
    for (; blocks > 0; --blocks) {
      const BlockPtr block = node.block(tip, 1, 2, {}, apart_ms);
      node.receive(2, H::append(1, tip, {block}, tip.height + 1));
      node.sync(node.take());
      (void)node.take();
      node.executed(block, members);
      std::ranges::copy(promised(), std::back_inserter(heights));
      tip = H::link(block);
    }
    return heights;
  }

  // Whether the other voters are told that nobody waits.
  bool tells_of_client(Hurry hurry) {
    node.replica->submit(1, node.envelope(), hurry);
    node.verify(node.take());
    return H::sent(node.take(), 3).at(0).bodies().without_hurry();
  }

  void hear_of_client(Hurry hurry) {
    proto::PeerMessage message = H::bodies({node.envelope()});
    message.mutable_bodies()->set_without_hurry(hurry == Hurry::kNone);
    node.receive(3, message);
  }

  ledger::testing::TestChain chain{{.learners = 1, .voters = 4}};
  ReplicaHarness node{chain};
  ledger::ParentLink tip = node.genesis();
};

TEST_F(ReplicaCosigning, of_quick_blocks_that_nobody_waits_for_every_fourth_is_promised) {
  EXPECT_EQ(execute(2), (Heights{1, 2})) << "nothing is known of clients";
  EXPECT_TRUE(tells_of_client(Hurry::kNone));
  EXPECT_EQ(execute(7), (Heights{4, 8}));
  EXPECT_EQ(execute(2, CosigningPace::kQuickMs), (Heights{10, 11}));
}

TEST_F(ReplicaCosigning, a_block_that_changes_the_members_is_always_promised) {
  (void)execute(1);
  hear_of_client(Hurry::kNone);
  EXPECT_EQ(execute(2, 1, ledger::Members{}), (Heights{2, 3}));
}

TEST_F(ReplicaCosigning, the_last_block_before_a_pause_is_promised) {
  (void)execute(1);
  hear_of_client(Hurry::kNone);
  EXPECT_EQ(execute(1), Heights{});
  node.tick();
  EXPECT_EQ(execute(1), Heights{});
  node.tick();
  EXPECT_EQ(promised(), Heights{});
  node.tick();
  EXPECT_EQ(promised(), Heights{3});
  node.tick(CosigningPace::kPauseMs);
  EXPECT_EQ(promised(), Heights{});
}

TEST_F(ReplicaCosigning, one_client_that_waits_for_finality_has_all_blocks_promised_for_a_second) {
  EXPECT_FALSE(tells_of_client(Hurry::kForFinality));
  EXPECT_FALSE(tells_of_client(Hurry::kNone));
  EXPECT_EQ(execute(4), (Heights{1, 2, 3, 4}));
  node.tick(CosigningPace::kRememberedMs);
  EXPECT_TRUE(tells_of_client(Hurry::kNone));
  EXPECT_EQ(execute(4), Heights{8});
}

// A block may come before its envelopes, which are then asked for.
TEST_F(ReplicaCosigning, envelopes_that_were_asked_for_bring_no_hurry) {
  const ledger::EnvelopePtr envelope = node.envelope();
  node.replica->submit(1, envelope, Hurry::kNone);
  node.verify(node.take());
  (void)node.take();
  proto::PeerMessage request;
  request.mutable_body_request()->add_hashes(std::string(envelope->body_hash().text()));
  node.receive(3, request);
  EXPECT_TRUE(H::sent(node.take(), 3).at(0).bodies().without_hurry());
}

// As with a program that knows nothing of it.
TEST_F(ReplicaCosigning, the_hurry_of_a_peer_counts_here_and_is_not_passed_on) {
  hear_of_client(Hurry::kForFinality);
  EXPECT_TRUE(tells_of_client(Hurry::kNone));
  EXPECT_EQ(execute(3), (Heights{1, 2, 3}));
}

}  // namespace
}  // namespace circula::node
