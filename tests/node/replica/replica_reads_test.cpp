#include <gtest/gtest.h>

#include "tests/node/replica_harness.h"

namespace circula::node {
namespace {

class LearnersReads : public ::testing::Test {
 protected:
  void start_learner(std::initializer_list<NodeNumber> connected) {
    node_.start({}, false);
    for (const NodeNumber voter : {1, 2, 3, 4}) node_.replica->on_peer_down(voter);
    for (const NodeNumber peer : connected) node_.replica->on_peer_up(peer);
    (void)node_.take();
  }
  void request(NodeNumber from, std::uint64_t id) {
    proto::PeerMessage message;
    message.mutable_latest_request()->set_id(id);
    node_.receive(from, message);
  }
  void respond(NodeNumber voter, std::uint64_t id, std::uint64_t height) {
    proto::PeerMessage message;
    message.mutable_latest_response()->set_id(id);
    message.mutable_latest_response()->set_height(height);
    node_.receive(voter, message);
  }
  std::vector<proto::PeerMessage> sent(NodeNumber to) {
    return testing::ReplicaHarness::sent(node_.take(), to);
  }

  testing::TestChain chain_{{.learners = 3, .voters = 4}};
  testing::ReplicaHarness node_{chain_};
};

TEST_F(LearnersReads, accept_one_response_from_the_voter_that_was_asked) {
  start_learner({3, 4});
  ASSERT_TRUE(node_.replica->ask_for_latest(7));
  const std::uint64_t id = sent(3).at(0).latest_request().id();
  respond(2, id, 1);
  respond(3, id + 1, 2);
  respond(3, id, 40);
  respond(3, id, 3);
  const auto reads = node_.take().reads;
  ASSERT_EQ(reads.size(), 1U);
  EXPECT_EQ(reads[0].context, 7U);
  EXPECT_EQ(reads[0].index.value().value, 40U);
}

TEST_F(LearnersReads, fail_if_the_voter_declines_or_stays_silent) {
  start_learner({3});
  ASSERT_TRUE(node_.replica->ask_for_latest(7));
  ASSERT_TRUE(node_.replica->ask_for_latest(8));
  respond(3, sent(3).at(0).latest_request().id(), 0);
  EXPECT_FALSE(node_.take().reads.at(0).index);
  node_.tick(RelayedReads::kTimeoutMs);
  EXPECT_FALSE(node_.take().reads.at(0).index);
}

TEST_F(LearnersReads, leave_a_voter_without_a_quorum_for_one_that_has_it) {
  start_learner({2, 3});
  node_.tick(10);
  (void)node_.take();
  for (const auto& [voter, height] : {std::pair<NodeNumber, std::uint64_t>(2, 0), {3, 40}, {3, 41}}) {
    ASSERT_TRUE(node_.replica->ask_for_latest(7));
    respond(voter, sent(voter).at(0).latest_request().id(), height);
  }
  EXPECT_EQ(node_.take().reads.at(0).index.value().value, 41U);
}

TEST_F(LearnersReads, are_relayed_for_learners_and_guests_but_not_to_a_learner_that_fails_them) {
  constexpr NodeNumber kUpstream = 6, kDownstream = 7, kGuest = 99;
  start_learner({kUpstream});
  node_.tick(10);
  (void)node_.take();
  for (const auto& [asker, height] : {std::pair<NodeNumber, std::uint64_t>(kGuest, 40), {kDownstream, 0}}) {
    request(asker, 11);
    respond(kUpstream, sent(kUpstream).at(0).latest_request().id(), height);
    const proto::LatestResponse response = sent(asker).at(0).latest_response();
    EXPECT_EQ(response.id(), 11U);
    EXPECT_EQ(response.height(), height);
  }
  request(kDownstream, 12);
  EXPECT_TRUE(sent(kUpstream).empty());
}

TEST_F(LearnersReads, wait_for_a_quorum_and_cannot_crowd_out_the_voters_own) {
  node_.lead();
  (void)node_.take();
  for (std::size_t id = 0; id <= RelayedReads::kPerPeerMax; ++id) request(4, id);
  const auto responses = sent(4);
  ASSERT_EQ(responses.size(), 1U);
  EXPECT_EQ(responses[0].latest_response().id(), RelayedReads::kPerPeerMax);
  EXPECT_EQ(responses[0].latest_response().height(), 0U);
  EXPECT_TRUE(node_.replica->ask_for_latest(1));
}

}  // namespace
}  // namespace circula::node
