// What nodes tell each other of their programs: by that a consortium is upgraded node by node.
#include <algorithm>

#include "tests/node/replica_harness.h"

namespace circula::node {
namespace {

using testing::ReplicaHarness;
using H = ReplicaHarness;

proto::PeerMessage about(const std::string& program, std::uint32_t rules) {
  proto::PeerMessage message;
  message.mutable_about()->set_program(program);
  message.mutable_about()->set_rules(rules);
  return message;
}

class ReplicaPrograms : public ::testing::Test {
 protected:
  ReplicaPrograms() {
    node.rules_known = ledger::kNewestRules;
    node.start({});
  }
  [[nodiscard]] NodeStatus::Peer shown(NodeNumber peer) const {
    return node.replica->status().peers.at(peer - 1U);
  }

  ledger::testing::TestChain chain{{.learners = 1, .voters = 4}};
  ReplicaHarness node{chain};
};

TEST_F(ReplicaPrograms, are_told_when_a_channel_comes_up_and_again_in_case_that_was_lost) {
  const auto is_own = [](const proto::PeerMessage& message) {
    return message.about().program() == "0.2.0" && message.about().rules() == ledger::kNewestRules &&
           message.about().messages() == 3;
  };
  node.replica->on_peer_up(3);
  EXPECT_EQ(H::count(node.take(), 3, is_own), 1U);
  EXPECT_EQ(H::count(node.take(), 3, is_own), 0U);
  node.tick(1'000);
  const ReplicaEffects later = node.take();
  EXPECT_EQ(H::count(later, 3, is_own), 1U);
  EXPECT_EQ(H::count(later, testing::kLearner, is_own), 1U);
}

TEST_F(ReplicaPrograms, who_says_nothing_knows_the_first_rules) {
  EXPECT_EQ(node.replica->rules_known_by(1), ledger::kNewestRules) << "its own";
  EXPECT_EQ(node.replica->rules_known_by(3), 1U);
  EXPECT_EQ(node.replica->rules_known_by(99), 1U) << "never met";
  EXPECT_EQ(shown(1).program, "0.2.0");
  EXPECT_EQ(shown(1).rules, ledger::kNewestRules);
  EXPECT_EQ(shown(3).program, "");
  EXPECT_EQ(shown(3).rules, 1U);
}

TEST_F(ReplicaPrograms, are_remembered_until_the_node_is_back_with_another) {
  node.receive(3, about("0.3.0", 3));
  EXPECT_EQ(node.replica->rules_known_by(3), 3U);
  node.replica->on_peer_down(3);
  EXPECT_EQ(node.replica->rules_known_by(3), 3U);
  EXPECT_EQ(shown(3).program, "0.3.0");
  node.replica->on_peer_up(3);
  EXPECT_EQ(node.replica->rules_known_by(3), 1U) << "an older one says nothing";
  EXPECT_EQ(shown(3).program, "");
  node.receive(3, about("0.2.0", 2));
  EXPECT_EQ(node.replica->rules_known_by(3), 2U);
}

TEST_F(ReplicaPrograms, are_not_taken_from_a_word_that_cannot_be_shown) {
  node.receive(3, about("0.3.0", 3));
  for (const std::string program :
       {"", "0.4\n", "0.4\x1b[2J", "\x7f", "0.4\xc2\xa0", "0.4.0 with more than 32 characters"})
    node.receive(3, about(program, 4));
  node.receive(3, about("0.4.0", 0));
  EXPECT_EQ(shown(3).program, "0.3.0");
  EXPECT_EQ(node.replica->rules_known_by(3), 3U);
  const std::string longest(32, '~');
  node.receive(3, about(longest, 4));
  EXPECT_EQ(shown(3).program, longest);
  node.receive(99, about("0.9.0", 9));
  EXPECT_EQ(node.replica->rules_known_by(99), 1U) << "no member";
}

}  // namespace
}  // namespace circula::node
