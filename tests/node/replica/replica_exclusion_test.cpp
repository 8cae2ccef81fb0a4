// Ignored voters, removed learners, and learners without contact with a voter.
#include <gtest/gtest.h>

#include "ledger/format/canonical.h"
#include "tests/node/replica_harness.h"

namespace circula::node {
namespace {

using testing::kLearner;
using testing::ReplicaHarness;
using H = ReplicaHarness;

class IgnoredVoter : public ::testing::Test {
 protected:
  ledger::testing::TestChain chain_{{.learners = 1, .voters = 4}};
  ReplicaHarness node_{chain_};
};

TEST_F(IgnoredVoter, can_neither_keep_nor_regain_leadership) {
  const BlockPtr first = node_.follow_node_2(1);
  node_.replica->ignore_voters({2});
  for (std::uint64_t term = 1; term < 500; ++term) {
    node_.receive(2, H::append(term, H::link(first), {}));
    node_.receive(2, H::say(consensus::TimeoutNow{{term}}));
    node_.tick();
  }
  EXPECT_EQ(node_.replica->leader(), 0);
  EXPECT_EQ(node_.replica->raft()->term().value, 1U);
  const ReplicaEffects effects = node_.take();
  const auto is_consensus = [](const proto::PeerMessage& sent) { return sent.has_consensus(); };
  EXPECT_GT(H::count(effects, 3, is_consensus), 0U);
  EXPECT_EQ(H::count(effects, 2, is_consensus), 0U);

  node_.replica->ignore_voters({});
  node_.receive(2, H::append(1, H::link(first), {}));
  EXPECT_EQ(node_.replica->leader(), 2);
}

TEST_F(IgnoredVoter, cannot_postpone_the_election_by_completing_a_held_block) {
  const BlockPtr first = node_.follow_node_2(1);
  const ledger::EnvelopePtr late = node_.envelope();
  node_.receive(2, H::append(1, H::link(first), {node_.block(H::link(first), 1, 2, {late})}));
  node_.replica->ignore_voters({2});
  while (node_.replica->leader() != 0) node_.tick();
  node_.receive(2, H::bodies({late}));
  node_.verify(node_.take());
  EXPECT_EQ(node_.replica->leader(), 0);
  EXPECT_TRUE(node_.replica->is_pending(late->id())) << "it can still forward envelopes";
}

TEST_F(IgnoredVoter, cannot_exclude_a_restarting_voter_with_a_false_report) {
  node_.confirmed = false;
  node_.start({});
  node_.replica->ignore_voters({2});
  node_.receive(2, H::standing(99));
  for (const NodeNumber honest : {3, 4}) node_.receive(honest, H::standing());
  node_.tick(1'000);
  EXPECT_FALSE(node_.replica->status().in_doubt) << node_.replica->status().why_in_doubt;
}

TEST_F(IgnoredVoter, does_not_confirm_a_learners_reads) {
  node_.start({}, false);
  for (const NodeNumber voter : {1, 3, 4}) node_.replica->on_peer_down(voter);
  EXPECT_TRUE(node_.replica->ask_for_latest(1));
  node_.replica->ignore_voters({2});
  EXPECT_FALSE(node_.replica->ask_for_latest(2));
}

class RemovedLearner : public IgnoredVoter {
 protected:
  // Block `height` removes the learner. It and the next block become final one after the other.
  void remove_at(std::uint64_t height) {
    std::vector<BlockPtr> blocks = node_.blocks(height - 1);
    MemberLog::Configuration members = chain_.genesis().configuration();
    members.mutable_members()->RemoveLast();
    blocks.push_back(node_.block(H::link(blocks.back()), 1, 2, {}, 1, ledger::serialise_canonical(members)));
    blocks.push_back(node_.block(H::link(blocks.back()), 1, 2));
    node_.promise = H::checkpoint(height + 1);
    node_.start(blocks);
    for (const BlockPtr& block : blocks) node_.executed(block, ledger::Members{});
    for (const std::uint64_t reached : {height, height + 1}) node_.receive(2, node_.final_note(reached));
  }
  std::vector<proto::PeerMessage> pull(std::uint64_t from) {
    (void)node_.take();
    proto::PeerMessage message;
    message.mutable_block_request()->set_from(from);
    node_.receive(kLearner, message);
    return H::sent(node_.take(), kLearner);
  }
};

TEST_F(RemovedLearner, receives_its_removal_with_that_checkpoint_and_no_later_block) {
  remove_at(3);
  ASSERT_EQ(node_.replica->finality().newest().height, 4U);
  const auto answers = pull(1);
  ASSERT_EQ(answers.size(), 2U);
  EXPECT_EQ(answers[0].blocks().blocks_size(), 3);
  EXPECT_EQ(answers[1].final_note().height(), 3U);
  EXPECT_EQ(pull(4).at(0).blocks().blocks_size(), 0);
}

TEST_F(RemovedLearner, cannot_read_old_blocks) {
  remove_at(1'025);
  EXPECT_TRUE(pull(1).empty());
  EXPECT_EQ(pull(2).at(0).blocks().blocks_size(), 1'024);
}

TEST_F(RemovedLearner, receives_no_pending_envelopes) {
  remove_at(3);
  const ledger::EnvelopePtr pending = node_.envelope();
  node_.replica->submit(1, pending);
  node_.verify(node_.take());
  node_.replica->on_peer_up(kLearner);
  proto::PeerMessage request;
  request.mutable_body_request()->add_hashes(std::string(pending->body_hash().text()));
  node_.receive(kLearner, request);
  EXPECT_TRUE(H::sent(node_.take(), kLearner).empty());
}

TEST_F(RemovedLearner, may_connect_for_24_hours) {
  constexpr std::uint64_t kHourMs = 3'600'000;
  remove_at(3);
  EXPECT_EQ(node_.take().removed_learners.at(0).node_id(), kLearner);
  node_.tick(23 * kHourMs);
  EXPECT_FALSE(node_.take().connect);
  node_.tick(kHourMs);
  const ReplicaEffects effects = node_.take();
  EXPECT_EQ(effects.connect.value().size(), 4U);
  EXPECT_TRUE(effects.removed_learners.empty());
}

TEST_F(RemovedLearner, adopts_the_checkpoint_of_its_last_block_after_seeing_a_later_one) {
  const std::vector<BlockPtr> blocks = node_.blocks(2);
  node_.promise = H::checkpoint(2);
  node_.start(blocks, false);
  for (const BlockPtr& block : blocks) node_.executed(block);
  for (const std::uint64_t height : {3, 2}) node_.receive(2, node_.final_note(height));
  EXPECT_EQ(node_.replica->finality().newest().height, 2U);
}

class LearnersContact : public ::testing::Test {
 protected:
  static constexpr NodeNumber kOtherLearner = 6;

  // An idle chain, with only this peer connected. Returns whether the learner is isolated after a minute.
  bool is_isolated_behind(NodeNumber peer, std::uint64_t voter_silent_ms) {
    node_.start({}, false);
    for (const NodeNumber voter : {1, 2, 3, 4}) node_.replica->on_peer_down(voter);
    node_.replica->on_peer_up(peer);
    proto::PeerMessage answer;
    answer.mutable_blocks()->set_voter_silent_ms(voter_silent_ms);
    for (int tick = 0; tick < 600; ++tick) {
      node_.tick(100);
      for (const proto::PeerMessage& sent : H::sent(node_.take(), peer)) {
        if (sent.has_block_request()) node_.receive(peer, answer);
      }
    }
    return node_.replica->status().is_isolated;
  }

  ledger::testing::TestChain chain_{{.learners = 2, .voters = 4}};
  ReplicaHarness node_{chain_};
};

TEST_F(LearnersContact, lasts_on_an_idle_chain_until_the_voter_falls_silent_or_disconnects) {
  EXPECT_FALSE(is_isolated_behind(2, 0));
  node_.tick(BlockPull::kIsolatedMs);
  EXPECT_TRUE(node_.replica->status().is_isolated);
  EXPECT_FALSE(is_isolated_behind(2, 0));
  node_.replica->on_peer_down(2);
  EXPECT_TRUE(node_.replica->status().is_isolated);
}

TEST_F(LearnersContact, passes_through_other_learners) {
  EXPECT_TRUE(is_isolated_behind(kOtherLearner, BlockPull::kIsolatedMs));
  EXPECT_FALSE(is_isolated_behind(kOtherLearner, 700));
  proto::PeerMessage request;
  request.mutable_block_request()->set_from(1);
  node_.receive(kOtherLearner, request);
  EXPECT_GE(H::sent(node_.take(), kOtherLearner).at(0).blocks().voter_silent_ms(), 700U);
}

}  // namespace
}  // namespace circula::node
