#include <gtest/gtest.h>

#include "tests/node/replica_harness.h"

namespace circula::node {
namespace {

class LearnersReads : public ::testing::Test {
 protected:
  void announce(NodeNumber voter, std::uint32_t messages) {
    proto::PeerMessage message;
    message.mutable_about()->set_program("x");
    message.mutable_about()->set_rules(2);
    message.mutable_about()->set_messages(messages);
    node_.receive(voter, message);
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

  testing::TestChain chain_{{.voters = 4}};
  testing::ReplicaHarness node_{chain_};
};

TEST_F(LearnersReads, accept_one_response_from_the_voter_that_was_asked) {
  node_.start({}, false);
  announce(2, 2);
  EXPECT_FALSE(node_.replica->ask_for_latest(7)) << "0.2.0 would not respond";
  announce(3, 3);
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
  node_.start({}, false);
  announce(3, 3);
  ASSERT_TRUE(node_.replica->ask_for_latest(7));
  ASSERT_TRUE(node_.replica->ask_for_latest(8));
  respond(3, sent(3).at(0).latest_request().id(), 0);
  EXPECT_FALSE(node_.take().reads.at(0).index);
  node_.tick(RelayedReads::kTimeoutMs);
  EXPECT_FALSE(node_.take().reads.at(0).index);
}

TEST_F(LearnersReads, wait_for_a_quorum_and_cannot_crowd_out_the_voters_own) {
  node_.lead();
  (void)node_.take();
  proto::PeerMessage request;
  for (std::size_t id = 0; id <= RelayedReads::kPerPeerMax; ++id) {
    request.mutable_latest_request()->set_id(id);
    node_.receive(4, request);
  }
  const auto responses = sent(4);
  ASSERT_EQ(responses.size(), 1U);
  EXPECT_EQ(responses[0].latest_response().id(), RelayedReads::kPerPeerMax);
  EXPECT_EQ(responses[0].latest_response().height(), 0U);
  EXPECT_TRUE(node_.replica->ask_for_latest(1));
}

}  // namespace
}  // namespace circula::node
