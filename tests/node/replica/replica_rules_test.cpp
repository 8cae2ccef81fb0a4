// How the chain goes over to new rules, as one replica sees it.
#include "ledger/format/membership.h"
#include "tests/node/replica_harness.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::testing::TestChain;
using H = testing::ReplicaHarness;

// Only a chain on rules 1 is upgraded by a signed plan.
class ReplicaRules : public ::testing::Test {
 protected:
  explicit ReplicaRules(ledger::proto::Clock clock = ledger::proto::CLOCK_WALL,
                        ledger::proto::Profile profile = ledger::proto::PROFILE_REHEARSAL)
      : chain({.clock = clock, .profile = profile, .rules = 1, .learners = 1, .voters = 4}) {}
  static proto::PeerMessage about(std::uint32_t rules) {
    proto::PeerMessage message;
    message.mutable_about()->set_program("0.2.0");
    message.mutable_about()->set_rules(rules);
    return message;
  }
  void all_know(std::uint32_t rules) {
    for (const NodeNumber peer : {NodeNumber{2}, NodeNumber{3}, NodeNumber{4}, testing::kLearner})
      node.receive(peer, about(rules));
  }
  // Leads, and everything is executed.
  void lead() {
    node.lead();
    node.acknowledge(1);
    (void)node.take();
    node.executed(node.disk.at(1));
    (void)node.take();
  }
  [[nodiscard]] std::size_t blocks_after_a_tick() {
    node.tick();
    node.sync(node.take());
    return node.disk.size();
  }
  [[nodiscard]] Bytes step(const ledger::proto::RulesInForce& rules) const {
    return ledger::serialise_canonical(ledger::with_rules(chain.genesis().configuration(), rules));
  }

  TestChain chain;
  ledger::proto::RulesInForce plan = chain.signed_rules({"exchange", "regulator"});
  H node{chain};
};

TEST_F(ReplicaRules, are_proposed_when_the_voters_can_execute_them) {
  lead();
  ASSERT_TRUE(node.replica->agree_on_rules(plan));
  const ReplicaEffects effects = node.take();
  ASSERT_TRUE(effects.agreed_rules) << "to be kept";
  EXPECT_EQ(blocks_after_a_tick(), 1U) << "nobody has said what its program knows";
  all_know(2);
  node.receive(3, about(1));
  node.receive(4, about(1));
  EXPECT_EQ(blocks_after_a_tick(), 1U) << "two of four are not enough to make it final";
  node.receive(3, about(2));
  ASSERT_EQ(blocks_after_a_tick(), 2U);
  EXPECT_EQ(node.disk.at(2)->frame.configuration, step(plan));
  EXPECT_EQ(blocks_after_a_tick(), 2U) << "once";
}

// From rules 2 on a record decides, and the state says so.
TEST_F(ReplicaRules, follow_a_decision_in_the_same_way) {
  TestChain second({.rules = ledger::kNewestRules - 1, .learners = 1, .voters = 4});
  H leader(second);
  leader.rules_known = ledger::kNewestRules;
  leader.start({});
  leader.lead();
  leader.acknowledge(1);
  (void)leader.take();
  const MemberLog::Configuration now = second.genesis().configuration();
  const MemberLog::Configuration next =
      ledger::with_rules(now, second.signed_rules({}, ledger::kNewestRules));
  leader.executed(leader.disk.at(1), ledger::Members{now, next});
  leader.sync(leader.take());
  EXPECT_EQ(leader.disk.size(), 1U) << "nobody else has said what its program knows";
  for (const NodeNumber peer : {NodeNumber{2}, NodeNumber{3}, NodeNumber{4}, testing::kLearner})
    leader.receive(peer, about(ledger::kNewestRules));
  leader.tick();
  leader.sync(leader.take());
  ASSERT_EQ(leader.disk.size(), 2U);
  EXPECT_EQ(leader.disk.at(2)->frame.configuration, ledger::serialise_canonical(next));
}

TEST_F(ReplicaRules, follow_the_later_of_two_plans_for_different_versions) {
  chain.advance_ms(1'000);
  ASSERT_TRUE(node.replica->agree_on_rules(plan));
  ASSERT_TRUE(node.replica->agree_on_rules(chain.signed_rules({"exchange", "regulator"}, 3)));
  EXPECT_FALSE(node.replica->agree_on_rules(plan));
  EXPECT_EQ(node.replica->status().agreed_rules->rules.number(), 3U);
}

TEST_F(ReplicaRules, name_an_outdated_leader_and_drop_a_plan_that_another_has_overtaken) {
  node.rules_known = 3;
  node.start({});
  const BlockPtr first = node.follow_node_2(1);
  node.receive(2, H::append(1, H::link(first), {}, 1));
  node.executed(first);
  all_know(3);
  node.receive(2, about(2));
  ASSERT_TRUE(node.replica->agree_on_rules(chain.signed_rules({"exchange", "regulator"}, 3)));
  EXPECT_TRUE(node.replica->status().agreed_rules->waits_for.starts_with("node 2, the leader"));
  const BlockPtr second = node.block(H::link(first), 1, 2, {}, 1'000, step(plan));
  node.receive(2, H::append(1, H::link(first), {second}, 2));
  node.sync(node.take());
  node.executed(second);
  EXPECT_FALSE(node.replica->status().agreed_rules);
}

TEST_F(ReplicaRules, are_shown_with_what_they_wait_for) {
  lead();
  EXPECT_FALSE(node.replica->status().agreed_rules);
  ASSERT_TRUE(node.replica->agree_on_rules(plan));
  const auto waits_for = [&] {
    const auto agreed = node.replica->status().agreed_rules;
    return agreed ? agreed->waits_for : "nothing";
  };
  all_know(2);
  node.receive(3, about(1));
  node.receive(4, about(1));
  EXPECT_EQ(waits_for(), "1 more voter with 0.2.0 or newer; outdated nodes: 3, 4");
  node.receive(3, about(2));
  ASSERT_EQ(blocks_after_a_tick(), 2U);
  EXPECT_EQ(waits_for(), "the block that activates the rules");
  EXPECT_EQ(node.replica->status().rules_in_force, 1);
  node.acknowledge(2);
  (void)node.take();
  node.executed(node.disk.at(2));
  EXPECT_EQ(node.replica->status().rules_in_force, 2);
  EXPECT_EQ(waits_for(), "nothing");
}

TEST_F(ReplicaRules, are_shown_by_a_learner_too) {
  node.start({}, false);
  ASSERT_TRUE(node.replica->agree_on_rules(plan));
  for (const NodeNumber peer : {1, 2, 3, 4}) node.receive(peer, about(2));
  EXPECT_EQ(node.replica->status().agreed_rules->waits_for, "the block that activates the rules");
}

class ReplicaRulesOfScriptedChain : public ReplicaRules {
 protected:
  ReplicaRulesOfScriptedChain() : ReplicaRules(ledger::proto::CLOCK_SCRIPTED) {}
};

TEST_F(ReplicaRulesOfScriptedChain, begin_by_the_ledger_s_time_whatever_the_clocks_say) {
  lead();
  node.wall_ms += 1'000 * ledger::testing::kDayMs;
  all_know(2);
  ASSERT_TRUE(node.replica->agree_on_rules(plan));
  EXPECT_EQ(blocks_after_a_tick(), 2U);
}

TEST_F(ReplicaRules, begin_at_their_time) {
  plan = [&] {
    chain.advance_ms(60'000);
    return chain.signed_rules({"exchange", "regulator"});
  }();
  lead();
  all_know(2);
  ASSERT_TRUE(node.replica->agree_on_rules(plan));
  EXPECT_EQ(blocks_after_a_tick(), 1U);
  for (const NodeNumber voter : {2, 3}) {  // a block's time is that of most clocks
    consensus::HeartbeatResponse answer;
    answer.term = node.replica->raft()->term();
    proto::PeerMessage clock = H::say(answer);
    clock.mutable_consensus()->set_wall_ms(node.wall_ms + 60'000);
    node.receive(voter, clock);
  }
  node.wall_ms += 60'000;
  ASSERT_EQ(blocks_after_a_tick(), 2U);
  EXPECT_GE(node.disk.at(2)->frame.header.time_ms, plan.from_ms());
}

TEST_F(ReplicaRules, are_agreed_by_officers_and_a_later_plan_replaces_an_earlier_one) {
  const auto refused = node.replica->agree_on_rules(chain.signed_rules({"exchange"}));
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::E_POLICY);
  ledger::proto::RulesInForce far = plan;
  far.set_from_ms(plan.from_ms() + 31 * ledger::testing::kDayMs);
  EXPECT_EQ(node.replica->agree_on_rules(far).error().code, Code::E_TIME) << "nothing could take it back";
  EXPECT_TRUE(node.replica->agree_on_rules(plan));
  EXPECT_TRUE(node.replica->agree_on_rules(plan)) << "again";
  EXPECT_TRUE(node.replica->agree_on_rules(chain.signed_rules({"exchange", "provider", "regulator"})))
      << "with one signature more";
  chain.advance_ms(1'000);
  const auto later = chain.signed_rules({"exchange", "regulator"});
  EXPECT_TRUE(node.replica->agree_on_rules(later));
  EXPECT_EQ(node.replica->agree_on_rules(plan).error().code, Code::E_STATE);
}

TEST_F(ReplicaRules, are_told_to_whoever_has_no_plan_or_an_earlier_one) {
  ASSERT_TRUE(node.replica->agree_on_rules(plan));
  (void)node.take();
  const auto is_plan = [](const proto::PeerMessage& message) { return message.has_agreed_rules(); };
  node.receive(2, about(2));
  EXPECT_EQ(H::count(node.take(), 2, is_plan), 1U);
  proto::PeerMessage knows = about(2);
  knows.mutable_about()->set_agreed_from_ms(plan.from_ms());
  node.receive(2, knows);
  EXPECT_EQ(H::count(node.take(), 2, is_plan), 0U);
}

TEST_F(ReplicaRules, are_taken_from_a_leader_when_the_state_agrees) {
  const auto takes = [&](const ledger::proto::RulesInForce& rules, bool after_executing) {
    node.start({});
    const BlockPtr first = node.follow_node_2(1);
    const BlockPtr second = node.block(H::link(first), 1, 2, {}, 1'000, step(rules));
    if (after_executing) {
      node.receive(2, H::append(1, H::link(first), {}, 1));
      node.executed(first);
      (void)node.take();
    }
    node.receive(2, H::append(1, H::link(first), {second}, 1));
    const ReplicaEffects effects = node.take();
    EXPECT_TRUE(effects.evidence.empty()) << "held back, not refused";
    return !effects.writes.empty();
  };
  EXPECT_TRUE(takes(plan, true));
  EXPECT_FALSE(takes(plan, false)) << "all nodes judge it by the state before it";
  EXPECT_FALSE(takes(chain.signed_rules({"exchange"}), true)) << "the regulator has not signed";
}

// Any voter can sign such a block, and show it to this node alone.
TEST_F(ReplicaRules, do_not_end_a_program_without_them_on_the_word_of_one_voter) {
  node.rules_known = 1;
  node.start({});
  const BlockPtr first = node.follow_node_2(1);
  node.receive(2, H::append(1, H::link(first), {}, 1));
  node.executed(first);
  const BlockPtr second = node.block(H::link(first), 1, 2, {}, 1'000, step(plan));
  node.receive(2, H::append(1, H::link(first), {second}, 1));
  EXPECT_TRUE(node.take().writes.empty());
  node.receive(3, node.final_note(2));
  node.tick(1'000);
  const ReplicaEffects effects = node.take();
  EXPECT_FALSE(effects.outdated);
  EXPECT_EQ(H::count(effects, 3,
                     [](const proto::PeerMessage& message) {
                       return message.has_block_request() && message.block_request().unproven() == 2;
                     }),
            1U)
      << "it asks the others whether that block is the final one";
}

// Two blocks, the second with the step, and what another node proves of them.
class FinalRules : public ReplicaRules {
 protected:
  explicit FinalRules(ledger::proto::Profile profile = ledger::proto::PROFILE_REHEARSAL)
      : ReplicaRules(ledger::proto::CLOCK_WALL, profile) {}
  void SetUp() override {
    chain.execute({});
    chain.step_to_rules_2();
    node.rules_known = 1;
  }
  proto::PeerMessage proof_of(std::uint64_t height) {
    const ledger::Position& position = chain.ledger().position();
    const FinalCheckpoint newest{position.height, position.log.size(), position.log.root(),
                                 chain.final_note()};
    const testing::MemoryChain::Blocks no_blocks;
    const testing::MemoryChain::Handovers no_handovers;
    proto::PeerMessage answer;
    *answer.mutable_blocks()->mutable_proof() =
        *prove_block(chain.ledger().index(), testing::MemoryChain(no_blocks, no_handovers), height, newest);
    return answer;
  }
  ReplicaEffects learner_pulls_both() {
    node.start({}, false);
    node.tick(1'000);
    (void)node.take();
    proto::PeerMessage answer = proof_of(2);
    for (const ledger::Block& block : chain.blocks()) H::add_stored(block, answer);
    for (const NodeNumber peer : {1, 2, 3, 4}) node.receive(peer, answer);
    return node.take();
  }
  static bool names_the_program(const ReplicaEffects& effects) {
    return effects.outdated && effects.outdated->find("install circula 0.2.0") != std::string::npos;
  }
};

TEST_F(FinalRules, end_a_learner_without_them) {
  const ReplicaEffects effects = learner_pulls_both();
  EXPECT_TRUE(names_the_program(effects));
  for (const BlockWrite& write : effects.writes) EXPECT_EQ(write.blocks.size(), 1U) << "not the second one";
}

TEST_F(FinalRules, end_a_voter_without_them_that_still_hears_its_leader) {
  node.start({});
  std::vector<BlockPtr> blocks;
  for (const ledger::Block& block : chain.blocks())
    blocks.push_back(std::make_shared<const ledger::Block>(block));
  node.receive(2, H::append(2, node.genesis(), blocks));
  node.sync(node.take());
  node.receive(3, proof_of(1));
  EXPECT_FALSE(node.take().outdated) << "it proves the block before";
  node.receive(3, proof_of(2));
  EXPECT_TRUE(names_the_program(node.take()));
}

// The members have decided on rules that every binary has. The parameter says whether the chain is in production.
class DecidedRules : public ReplicaRules, public ::testing::WithParamInterface<bool> {
 protected:
  DecidedRules()
      : ReplicaRules(ledger::proto::CLOCK_WALL,
                     GetParam() ? ledger::proto::PROFILE_PRODUCTION : ledger::proto::PROFILE_REHEARSAL) {
    // The first block on the disk has brought the newest approved rules.
    node.rules_known = decided.number();
    node.start({first});
  }
  void enact() { node.executed(first, ledger::Members{now, next}); }

  const bool in_production = GetParam();
  const ledger::proto::RulesInForce decided = chain.signed_rules({}, ledger::kProductionRules + 1);
  const MemberLog::Configuration now =
      ledger::with_rules(chain.genesis().configuration(),
                         chain.signed_rules({"exchange", "regulator"}, ledger::kProductionRules));
  const MemberLog::Configuration next = ledger::with_rules(now, decided);
  const BlockPtr first = node.block(node.genesis(), 1, 2, {}, 1, ledger::serialise_canonical(now));
};
INSTANTIATE_TEST_SUITE_P(InProduction, DecidedRules, ::testing::Bool(), ::testing::PrintToStringParamName());

TEST_P(DecidedRules, are_proposed_only_if_approved_for_the_chain) {
  node.lead();
  node.acknowledge(2);
  (void)node.take();
  enact();
  node.executed(node.disk.at(2));
  const std::vector<std::string> alarms = node.take().alarms;
  all_know(decided.number());
  EXPECT_EQ(blocks_after_a_tick(), in_production ? 2U : 3U);
  ASSERT_EQ(alarms.size(), in_production ? 1U : 0U);
  if (!in_production) return;

  EXPECT_NE(alarms[0].find("not approved for production"), std::string::npos) << alarms[0];
  node.replica->submit(1, node.envelope(), Hurry::kNone);
  node.verify(node.take());
  ASSERT_EQ(blocks_after_a_tick(), 3U) << "records are still ordered";
  EXPECT_TRUE(node.disk.at(3)->frame.configuration.empty());
}

TEST_P(DecidedRules, are_accepted_from_a_leader_only_if_approved_for_the_chain) {
  node.receive(2, H::append(1, H::link(first), {}, 1));
  enact();
  (void)node.take();
  node.receive(
      2, H::append(1, H::link(first),
                   {node.block(H::link(first), 1, 2, {}, 1'000, ledger::serialise_canonical(next))}, 1));
  const ReplicaEffects effects = node.take();
  EXPECT_EQ(effects.writes.empty(), in_production);
  EXPECT_TRUE(effects.evidence.empty()) << "a later release may approve them";
  EXPECT_FALSE(effects.outdated);
}

class FinalRulesInProduction : public FinalRules {
 protected:
  FinalRulesInProduction() : FinalRules(ledger::proto::PROFILE_PRODUCTION) {}
};

// A quorum with a later release has upgraded the chain. This binary's rules of that number may be a draft.
TEST_F(FinalRulesInProduction, end_a_node_whose_release_does_not_approve_them) {
  node.rules_known = 2;
  const std::string reason = learner_pulls_both().outdated.value_or("");
  EXPECT_NE(reason.find("does not approve for production"), std::string::npos) << reason;
}

}  // namespace
}  // namespace circula::node
