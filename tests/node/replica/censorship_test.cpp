// A leader that keeps a body out of its blocks is convicted, and an honest one never is.
#include "node/replica/censorship.h"

#include "tests/node/replica_harness.h"

namespace circula::node {
namespace {

using testing::ReplicaHarness;
using H = ReplicaHarness;

class Censorship : public ::testing::Test {
 protected:
  // Node 2 leads term 1 and orders `count` blocks, without the bodies that wait here; half a second each.
  void follow(int count, const std::vector<ledger::EnvelopePtr>& bodies = {}) {
    for (int block = 0; block < count; ++block) {
      const ledger::ParentLink parent = last_ ? H::link(last_) : node.genesis();
      const auto to_now = static_cast<std::int64_t>(node.wall_ms - parent.time_ms);
      last_ = node.block(parent, 1, 2, block == 0 ? bodies : std::vector<ledger::EnvelopePtr>{}, to_now);
      node.receive(2, H::append(1, parent, {last_}));
      node.sync(node.take());
      node.receive(2, H::say(consensus::CommitNotice{{1}, {last_->frame.header.height}}));
      (void)node.take();
      node.executed(last_);
      node.tick(500);
      const ReplicaEffects effects = node.take();
      for (const proto::PeerMessage& message : H::sent(effects, 2)) {
        if (message.has_acknowledgement_request()) asked_.push_back(message.acknowledgement_request().body());
      }
      evidence_.insert(evidence_.end(), effects.evidence.begin(), effects.evidence.end());
      alarms_.insert(alarms_.end(), effects.alarms.begin(), effects.alarms.end());
      for (const proto::PeerMessage& message : H::sent(effects, 4)) told_ += message.has_evidence() ? 1 : 0;
    }
  }
  ledger::EnvelopePtr waiting_here() {
    ledger::EnvelopePtr body = node.envelope();
    node.receive(3, H::bodies({body}));
    node.verify(node.take());
    (void)node.take();
    return body;
  }
  proto::PeerMessage acknowledged(const ledger::Envelope& body, std::uint64_t height) {
    proto::PeerMessage message;
    *message.mutable_acknowledgement() =
        acknowledge(body, 1, height, chain.genesis().chain_id(), chain.key("node-2"));
    return message;
  }
  std::uint64_t height() const { return last_->frame.header.height; }

  ledger::testing::TestChain chain{{.learners = 1, .voters = 4}};
  ReplicaHarness node{chain};
  BlockPtr last_;
  std::vector<std::string> asked_;
  std::vector<proto::Evidence> evidence_;
  std::vector<std::string> alarms_;
  int told_ = 0;
};

// It executes blocks of yesterday, while the leader has long ordered what waits here.
TEST_F(Censorship, is_not_seen_in_old_blocks_by_a_node_that_catches_up) {
  follow(1);
  node.receive(3, node.final_note(5'000));
  EXPECT_TRUE(node.replica->status().is_far_behind);
  (void)waiting_here();
  follow(120);
  EXPECT_TRUE(asked_.empty());
  EXPECT_TRUE(alarms_.empty());
}

TEST_F(Censorship, of_an_acknowledged_body_is_evidence_after_a_hundred_blocks) {
  follow(1);
  const ledger::EnvelopePtr body = waiting_here();
  follow(10);
  ASSERT_FALSE(asked_.empty()) << "it waits for more than two seconds";
  EXPECT_EQ(asked_.front(), body->body_hash().text());
  EXPECT_GE(node.replica->status().pool_waits_ms, 3'000U);
  node.receive(2, acknowledged(*body, height()));
  asked_.clear();
  follow(98);
  EXPECT_TRUE(evidence_.empty());
  EXPECT_TRUE(asked_.empty()) << "an answer is enough";
  follow(5);
  ASSERT_EQ(evidence_.size(), 1U);
  EXPECT_EQ(evidence_[0].kind(), "censorship");
  EXPECT_EQ(evidence_[0].signer(), 2U);
  EXPECT_EQ(told_, 1) << "the others hear of it";
  follow(250);
  EXPECT_EQ(evidence_.size(), 1U) << "once a term";
  EXPECT_TRUE(alarms_.empty());

  // Another node believes it because it checks it.
  ReplicaHarness witness(chain);
  proto::PeerMessage told;
  *told.mutable_evidence() = evidence_[0];
  witness.receive(4, told);
  witness.receive(3, told);
  EXPECT_EQ(witness.take().evidence.size(), 1U);
}

TEST_F(Censorship, is_not_what_happens_to_a_body_that_is_ordered) {
  follow(1);
  const ledger::EnvelopePtr body = waiting_here();
  follow(10);
  node.receive(2, acknowledged(*body, height()));
  follow(90);
  follow(30, {body});
  EXPECT_TRUE(evidence_.empty());
  EXPECT_EQ(node.replica->status().pool_waits_ms, 0U);
}

TEST_F(Censorship, without_an_acknowledgement_is_an_alarm) {
  follow(1);
  (void)waiting_here();
  follow(300);
  EXPECT_TRUE(evidence_.empty());
  ASSERT_EQ(alarms_.size(), 1U);
  EXPECT_NE(alarms_[0].find("the leader, node 2,"), std::string::npos);
}

TEST_F(Censorship, is_shown_by_the_leader_s_signatures_alone) {
  follow(1);
  const ledger::EnvelopePtr body = waiting_here();
  follow(10);
  node.receive(2, acknowledged(*body, height()));
  follow(103);
  ASSERT_EQ(evidence_.size(), 1U);
  const auto configuration = MemberLog::ByHeight{{0, chain.genesis().configuration()}};
  const MemberLog members(configuration);
  const auto shows = [&](const proto::Evidence& evidence) {
    return check_censorship(evidence, chain.genesis().chain_id(), members).has_value();
  };
  EXPECT_TRUE(shows(evidence_[0]));
  using Change = void (*)(proto::Evidence&);
  for (const Change change : std::initializer_list<Change>{
           [](auto& one) { one.set_signer(3); }, [](auto& one) { one.clear_statements(); },
           [](auto& one) { one.mutable_statements()->RemoveLast(); },           // 99 blocks
           [](auto& one) { one.mutable_statements()->DeleteSubrange(1, 1); },   // a gap at the start
           [](auto& one) { one.mutable_statements()->DeleteSubrange(50, 1); },  // and in the middle
           [](auto& one) { one.mutable_statements(7)->back() ^= 1; },           // another signature
           [](auto& one) { one.add_statements(one.statements(0)); },            // no block
           [](auto& one) { one.mutable_statements(0)->at(4) ^= 1; },            // another promise
       }) {
    proto::Evidence altered = evidence_[0];
    change(altered);
    EXPECT_FALSE(shows(altered));
  }
}

// The leader's part, with node 1 in the lead.
class AcknowledgingLeader : public Censorship {
 protected:
  void SetUp() override {
    node.lead();
    (void)node.take();
  }
  std::optional<proto::Acknowledgement> ask(const ledger::Envelope& body) {
    const auto asker = static_cast<NodeNumber>(2 + asked_++ % 3);  // each is answered twice a second
    proto::PeerMessage question;
    question.mutable_acknowledgement_request()->set_body(std::string(body.body_hash().text()));
    node.receive(asker, question);
    for (const proto::PeerMessage& message : H::sent(node.take(), asker)) {
      if (message.has_acknowledgement()) return message.acknowledgement();
    }
    return std::nullopt;
  }

 private:
  unsigned asked_ = 0;
};

TEST_F(AcknowledgingLeader, undertakes_only_what_it_will_do) {
  // Its first block commits; then the first body stands in a block, and the second one waits behind it.
  const consensus::Term term = node.replica->raft()->term();
  for (const NodeNumber voter : {2, 3})
    node.receive(voter, H::say(consensus::AppendAccepted{term, {1}, true}));
  const ledger::EnvelopePtr ordered = waiting_here();
  EXPECT_FALSE(ask(*ordered)) << "it stands in the log: nothing above will have it";
  const ledger::EnvelopePtr waiting = waiting_here();
  const auto acknowledged = ask(*waiting);
  ASSERT_TRUE(acknowledged);
  EXPECT_TRUE(
      is_signed_by(chain.genesis().configuration().members(0), *acknowledged, chain.genesis().chain_id()));
  EXPECT_FALSE(ask(*node.envelope())) << "it has never seen it";
}

// Or another body of the same records could take the place of the one that it acknowledged.
TEST_F(AcknowledgingLeader, orders_one_body_of_an_intent) {
  const ledger::EnvelopePtr first = node.envelope();
  auto message = *ledger::parse_canonical<ledger::proto::Envelope>(first->bytes());
  message.mutable_signatures(0)->mutable_signature()->back() ^= 1;  // the harness calls every signature good
  const auto second =
      *ledger::Envelope::decode(ledger::serialise_canonical(message), chain.genesis().chain_id());
  ASSERT_EQ(first->id(), second->id());
  node.receive(3, H::bodies({first, second}));
  node.verify(node.take());
  const consensus::Term term = node.replica->raft()->term();
  for (const NodeNumber voter : {2, 3})
    node.receive(voter, H::say(consensus::AppendAccepted{term, {1}, true}));
  const ReplicaEffects effects = node.take();
  ASSERT_EQ(effects.writes.size(), 1U);
  EXPECT_EQ(effects.writes[0].blocks.at(0)->frame.body_hashes, std::vector{first->body_hash()});
  EXPECT_TRUE(ask(*first) == std::nullopt && ask(*second) == std::nullopt);
}

}  // namespace
}  // namespace circula::node
