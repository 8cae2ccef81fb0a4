// What a replica does as leader: which blocks it makes of what waits, and when it lets others vote.
#include "ledger/format/canonical.h"
#include "tests/node/replica_harness.h"

namespace circula::node {
namespace {

using testing::kLearner;
using testing::ReplicaHarness;
using H = ReplicaHarness;

class ReplicaLeader : public ::testing::Test {
 protected:
  void submit(const ledger::EnvelopePtr& body, const Payer& payer = {}) {
    node.replica->submit(1, body);
    node.verify(node.take(), payer);
    (void)node.take();
  }
  // Everything that is committed.
  void execute_all(const std::optional<ledger::Members>& members = std::nullopt) {
    for (std::uint64_t height = 1; height <= node.replica->committed_height(); ++height)
      node.executed(node.disk.at(height), members);
    (void)node.take();
  }
  // Bodies in each block of its log.
  std::vector<std::size_t> bodies() const {
    std::vector<std::size_t> counts;
    for (const auto& [height, block] : node.disk) counts.push_back(block->bodies.size());
    return counts;
  }

  ledger::testing::TestChain chain{{.learners = 1, .voters = 4}};
  ReplicaHarness node{chain};
};

// A block an hour ahead was held back by the others. When the clock was right again it still stood in the log
// of its leader, whom nobody else could outvote, and nothing was ordered for an hour.
TEST_F(ReplicaLeader, gives_its_blocks_the_time_of_most_voters) {
  constexpr std::int64_t kHour = 3'600'000;
  node.wall_ms += 2 * kHour;
  node.lead(-kHour);
  EXPECT_EQ(node.disk.at(1)->frame.header.time_ms, node.wall_ms - kHour);
  node.start({});
  node.lead(kHour);
  EXPECT_EQ(node.disk.at(1)->frame.header.time_ms, node.wall_ms) << "its own, when that is behind";
  node.acknowledge(1);
  execute_all();
  submit(node.envelope());
  EXPECT_EQ(node.disk.at(2)->frame.header.time_ms, node.wall_ms);
}

TEST_F(ReplicaLeader, tells_its_log_when_it_begins_and_ceases_to_lead) {
  node.lead();
  node.receive(2, H::say(consensus::TermOver{{2}}));
  (void)node.take();
  const std::vector<consensus::LeadershipChange> told{{{1}, std::nullopt},
                                                      {{1}, consensus::LeadershipEnd::kNewerTerm}};
  EXPECT_EQ(node.leadership_changes, told);
}

// A follower dropped what had expired by the ledger's time, which stood still: its only client had filled its
// share there, and could send nothing new until somebody else wrote.
TEST_F(ReplicaLeader, moves_time_on_for_what_expired_elsewhere) {
  node.lead();
  node.acknowledge(1);
  execute_all();
  const ledger::EnvelopePtr late = node.envelope();
  const auto offer = [&] {
    for (const NodeNumber voter : {2, 3, 4}) {
      proto::PeerMessage told = H::say(consensus::HeartbeatResponse{{1}, {1}, 0, {1}, {0}, {1}, true});
      told.mutable_consensus()->set_wall_ms(node.wall_ms);
      node.receive(voter, told);
    }
    node.receive(2, H::bodies({late}));
    for (int n = 0; n < 200; ++n) node.tick();
    return node.take().writes.size();
  };
  node.wall_ms = late->earliest_expiry_ms();
  node.tick();
  EXPECT_EQ(offer(), 1U);
  EXPECT_TRUE(node.disk.at(2)->bodies.empty());
}

// As voters tell them: how far their clocks are ahead, and what they make of blocks.
TEST_F(ReplicaLeader, gives_its_blocks_the_time_of_those_who_can_take_them) {
  node.lead();
  node.acknowledge(1);
  execute_all();
  const auto tell = [&](NodeNumber voter, std::int64_t ahead_ms, std::uint64_t judge_ahead_ms,
                        bool takes_none) {
    proto::PeerMessage message = H::say(consensus::HeartbeatResponse{{1}, {1}, 0, {1}, {0}, {1}, true});
    message.mutable_consensus()->set_wall_ms(node.wall_ms + static_cast<std::uint64_t>(ahead_ms));
    message.mutable_consensus()->set_judge_ahead_ms(judge_ahead_ms);
    message.mutable_consensus()->set_takes_no_blocks(takes_none);
    node.receive(voter, message);
  };
  node.tick(20'000);
  tell(2, 0, 0, true);
  tell(3, 0, 0, false);
  tell(4, -10'000, 0, false);
  node.replica->submit(1, node.envelope());
  node.verify(node.take());
  node.sync(node.take());
  EXPECT_EQ(node.disk.at(2)->frame.header.time_ms, node.wall_ms - 10'000) << "a full disk has a clock, too";
  node.acknowledge(2);
  node.executed(node.disk.at(2));
  node.replica->on_peer_down(2);
  tell(3, 0, 0, false);
  tell(4, -3'600'000, 3'600'000, false);
  submit(node.envelope());
  EXPECT_EQ(node.disk.at(3)->frame.header.time_ms, node.wall_ms) << "one clock that was put back";
}

// It has stood still for a while, and its clock has gone wrong meanwhile.
TEST_F(ReplicaLeader, keeps_the_time_while_most_clocks_are_unknown) {
  node.lead();
  node.acknowledge(1);
  execute_all();
  const ledger::EnvelopePtr body = node.envelope();
  node.wall_ms += 3'600'000;
  node.tick(6'000);
  submit(body);
  ASSERT_EQ(node.disk.size(), 2U);
  EXPECT_EQ(node.disk.at(2)->frame.header.time_ms, node.disk.at(1)->frame.header.time_ms);
}

// Each is worth a block of its own. More than eight under way would only wait in queues.
TEST_F(ReplicaLeader, has_eight_blocks_under_way_at_most) {
  node.lead();
  for (int count = 0; count < 10; ++count) submit(node.large_envelope(10));
  EXPECT_EQ(node.disk.size(), 8U);
  node.acknowledge(1);
  (void)node.take();
  EXPECT_EQ(node.disk.size(), 9U);
}

// Its disk took a second for each write, and so everybody waited a second for each record.
TEST_F(ReplicaLeader, goes_on_before_its_own_disk_when_a_majority_has_the_last_block) {
  const auto accept = [&](std::uint64_t height) {
    node.acknowledge(height);
    node.receive(4, H::say(consensus::AppendAccepted{node.replica->raft()->term(), {height}}));
    (void)node.take();
  };
  node.lead();
  accept(1);
  execute_all();
  submit(node.envelope());
  ASSERT_EQ(node.disk.size(), 2U);
  submit(node.envelope());
  node.tick(100);
  (void)node.take();
  EXPECT_EQ(node.disk.size(), 2U) << "a majority has not taken the last one";
  accept(2);
  EXPECT_EQ(node.replica->committed_height(), 1U) << "what is not on its disk, it does not execute";
  EXPECT_EQ(node.disk.size(), 3U);
  submit(node.envelope());
  accept(3);
  node.tick();
  (void)node.take();
  EXPECT_EQ(node.disk.size(), 4U);
}

// Followers refuse a block of more than 2 MiB, and whoever made it.
TEST_F(ReplicaLeader, puts_no_more_bytes_into_a_block_than_it_may_have) {
  for (int count = 0; count < 5; ++count) submit(node.large_envelope());
  node.lead();
  EXPECT_EQ(bodies(), (std::vector<std::size_t>{0, 2, 2, 1}));
}

TEST_F(ReplicaLeader, puts_no_more_records_into_a_block_than_it_may_have) {
  for (const char* payer : {"a", "b", "c"})
    submit(node.envelope(ledger::kEnvelopeRecordsMax), {Allowance::kMember, payer});
  node.lead();
  EXPECT_EQ(bodies(), (std::vector<std::size_t>{0, 2, 1}));
}

// What is ordered and not executed fills the memory of all nodes.
TEST_F(ReplicaLeader, orders_nothing_while_execution_is_far_behind) {
  node.start(node.blocks(100));
  node.lead();
  node.acknowledge(101);
  submit(node.envelope());
  node.tick();
  (void)node.take();
  EXPECT_EQ(node.replica->committed_height(), 101U);
  EXPECT_EQ(node.disk.size(), 101U);
  execute_all();
  EXPECT_EQ(node.disk.size(), 102U);
}

// With its vote the new majority would wait for it.
TEST_F(ReplicaLeader, lets_a_node_vote_when_it_has_nearly_caught_up) {
  const MemberLog::Configuration now = chain.genesis().configuration();
  MemberLog::Configuration next = now;
  next.mutable_members(kLearner - 1)->set_role(ledger::proto::MEMBER_ROLE_VOTER);
  node.start(node.blocks(100));
  node.lead();
  node.acknowledge(101);
  execute_all(ledger::Members{now, next});
  ASSERT_EQ(node.replica->executed_height(), 101U);
  const auto blocks_after = [&](std::uint64_t height) {
    proto::PeerMessage joining;
    joining.mutable_joining()->set_height(height);
    node.receive(kLearner, joining);
    node.tick();
    (void)node.take();
    return node.disk.size();
  };
  EXPECT_EQ(blocks_after(20), 101U);
  node.replica->on_peer_down(kLearner);
  EXPECT_EQ(blocks_after(90), 101U) << "it has gone again";
  node.replica->on_peer_up(kLearner);
  ASSERT_EQ(blocks_after(90), 102U);
  EXPECT_EQ(node.disk.at(102)->frame.configuration,
            ledger::serialise_canonical(ledger::joint_members(now, next)));
}

// What it proposed after that configuration, its successors could not build on: it votes no more.
TEST_F(ReplicaLeader, proposes_nothing_after_the_configuration_that_it_leaves_with) {
  const MemberLog::Configuration now = chain.genesis().configuration();
  MemberLog::Configuration next = now;
  next.mutable_members()->DeleteSubrange(0, 1);  // this node
  node.lead();
  node.acknowledge(1);
  (void)node.take();
  node.executed(node.disk.at(1), ledger::Members{now, next});
  node.sync(node.take());
  ASSERT_EQ(node.disk.size(), 2U) << "the joint configuration";
  EXPECT_EQ(node.disk.at(2)->frame.header.time_ms, node.disk.at(1)->frame.header.time_ms);
  node.acknowledge(2);
  node.sync(node.take());
  ASSERT_EQ(node.disk.size(), 3U) << "the one that it leaves with";
  submit(node.large_envelope());  // worth a block at once
  node.tick();
  (void)node.take();
  EXPECT_TRUE(node.replica->is_leader()) << "until that one is committed";
  EXPECT_EQ(node.disk.size(), 3U);
}

// A decision took effect while one of those was away who were to stay, and the others needed it from then on.
TEST_F(ReplicaLeader, carries_out_no_decision_that_leaves_it_without_a_majority) {
  const MemberLog::Configuration now = chain.genesis().configuration();
  MemberLog::Configuration next = now;
  next.mutable_members()->DeleteSubrange(2, 2);  // nodes 1 and 2 stay
  node.lead();
  node.acknowledge(1);
  node.replica->on_peer_down(2);
  execute_all(ledger::Members{now, next});
  EXPECT_EQ(node.disk.size(), 1U);
  node.replica->on_peer_up(2);
  node.tick();
  (void)node.take();
  EXPECT_EQ(node.disk.size(), 2U);
}

// With it went the cosignatures that a later change would have needed, also the one that takes the lost away.
TEST(ReplicaMembers, carry_out_no_decision_that_ends_finality) {
  ledger::testing::TestChain chain{{.learners = 1, .voters = 4, .finality_extra = 1}};
  ReplicaHarness node{chain};
  const MemberLog::Configuration now = chain.genesis().configuration();
  MemberLog::Configuration next = now;
  next.mutable_members()->DeleteSubrange(1, 1);  // nodes 1, 3 and 4 stay, and all have to cosign
  node.lead();
  node.acknowledge(1);  // nodes 2 and 3: the disk of node 4 is full
  node.executed(node.disk.at(1), ledger::Members{now, next});
  node.tick(1'000);
  (void)node.take();
  EXPECT_EQ(node.disk.size(), 1U);
  node.receive(4, H::say(consensus::AppendAccepted{node.replica->raft()->term(), {1}}));
  node.tick();
  (void)node.take();
  EXPECT_EQ(node.disk.size(), 2U);
}

// A node whose disk has forgotten what it once said as a voter does not say that it is ready. While there
// were no more than 64 blocks it was made a voter all the same, and everybody waited for it.
TEST_F(ReplicaLeader, lets_no_node_vote_that_has_not_said_that_it_is_ready) {
  const MemberLog::Configuration now = chain.genesis().configuration();
  MemberLog::Configuration next = now;
  next.mutable_members(kLearner - 1)->set_role(ledger::proto::MEMBER_ROLE_VOTER);
  node.lead();
  node.acknowledge(1);
  execute_all(ledger::Members{now, next});
  EXPECT_EQ(node.disk.size(), 1U);
}

TEST_F(ReplicaLeader, says_what_keeps_it_from_leading_and_its_blocks_from_being_final) {
  EXPECT_NE(node.replica->status().why_not_leader, "");
  node.lead();
  EXPECT_EQ(node.replica->status().why_not_leader, "");
  EXPECT_EQ(node.replica->status().why_not_final, "");
  node.acknowledge(1);
  execute_all();
  EXPECT_EQ(node.replica->status().why_not_final, "0 of 3 cosignatures for block 1");
}

}  // namespace
}  // namespace circula::node
