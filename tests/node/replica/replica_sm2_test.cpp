// Envelopes of suite 2, before and under rules 4. The harness verifies no signature.
#include "tests/node/replica_harness.h"

namespace circula::node {
namespace {

class ReplicaSm2 : public ::testing::TestWithParam<std::uint32_t> {
 protected:
  using Harness = testing::ReplicaHarness;

  ledger::EnvelopePtr sm2_envelope() {
    const auto plain = node.envelope();
    const crypto::ByteView record = plain->records().front().bytes;
    const Bytes bytes = ledger::encode_envelope({Bytes(record.begin(), record.end())},
                                                {{plain->keys().front(), crypto::Sm2Signature{}}});
    return ledger::Envelope::decode(bytes, chain.genesis().chain_id()).value();
  }

  const bool is_supported = has_feature(GetParam(), ledger::Feature::kSm2Keys);
  ledger::testing::TestChain chain{{.rules = GetParam(), .learners = 1, .voters = 4}};
  Harness node{chain};
};
INSTANTIATE_TEST_SUITE_P(Rules, ReplicaSm2, ::testing::Values(3U, ledger::kNewestRules));

TEST_P(ReplicaSm2, clients_and_gossip_require_the_feature) {
  node.follow_node_2(1);
  node.replica->submit(1, sm2_envelope(), Hurry::kNone);
  node.receive(3, Harness::bodies({sm2_envelope()}));
  const ReplicaEffects effects = node.take();
  EXPECT_EQ(effects.verify.size(), is_supported ? 2U : 0U);
  if (is_supported) return;
  EXPECT_EQ(effects.admissions.at(0).refusal.value().code, ledger::Code::E_SUITE);
}

TEST_P(ReplicaSm2, blocks_require_the_feature) {
  const auto parent = Harness::link(node.follow_node_2(1));
  const auto body = sm2_envelope();
  node.receive(2, Harness::append(1, parent, {node.block(parent, 1, 2, {body})}));
  node.receive(2, Harness::bodies({body}));
  node.verify(node.take());
  const ReplicaEffects effects = node.take();
  EXPECT_EQ(effects.writes.size(), is_supported ? 1U : 0U);
  EXPECT_EQ(effects.evidence.size(), is_supported ? 0U : 1U);
}

TEST_P(ReplicaSm2, signatures_are_counted_for_the_budget) {
  const auto body = is_supported ? sm2_envelope() : node.envelope();
  node.receive(2, Harness::bodies({body}));
  node.verify(node.take());
  const BlockPtr block = node.block(node.genesis(), 1, 2, {body});
  node.receive(2, Harness::append(1, node.genesis(), {block}, 1));
  node.sync(node.take());
  (void)node.take();
  node.executed(block, {}, std::vector<ledger::BodyCost>(1));
  EXPECT_EQ(node.take().costs.at(0).sm2_signatures, is_supported ? 1U : 0U);
}

}  // namespace
}  // namespace circula::node
