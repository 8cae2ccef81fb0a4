// Record 37: who decides about nodes, when it counts, and what configuration blocks make of it.
#include "ledger/members/govern.h"

#include <gtest/gtest.h>

#include "ledger/format/membership.h"
#include "ledger/members/clock.pb.h"
#include "tests/ledger/provoked_error.h"
#include "tests/ledger/record_numbers.h"
#include "tests/ledger/test_chain.h"

namespace circula::ledger {
namespace {

using testing::kDayMs;
using testing::kGovern;
using testing::spec;
using testing::TestChain;

// Three voters of three organisations, and a learner.
TestChain::Options consortium(proto::Profile profile) {
  TestChain::Options options;
  options.profile = profile;
  if (profile == proto::PROFILE_PRODUCTION) options.clock = proto::CLOCK_SCRIPTED;
  options.voters = 3;
  options.learners = 1;
  options.owners = {"exchange", "exchange-2", "bank", "auditor"};
  return options;
}

class GovernNodes : public ::testing::Test {
 protected:
  explicit GovernNodes(proto::Profile profile = proto::PROFILE_PRODUCTION) : chain_(consortium(profile)) {}

  proto::Govern propose(const proto::MemberChange& change) {
    proto::Govern body;
    *body.mutable_propose()->mutable_members() = change;
    return body;
  }
  proto::MemberChange adding(unsigned node_id, proto::MemberRole role, const std::string& owner) {
    proto::MemberChange change;
    *change.add_add() = chain_.member(node_id, role, owner);
    return change;
  }
  Code submit(const proto::Govern& body, const std::string& author, std::vector<std::string> signers = {}) {
    const Digest record = chain_.submit_for_id(spec(author, kGovern, body, std::move(signers)), &outcome_);
    if (body.has_propose()) decision_ = ShortId::from(record.view().first(ShortId::kSize));
    return outcome_.code;
  }
  Code vote(const std::string& author, std::vector<std::string> signers = {}) {
    proto::Govern body;
    body.mutable_vote()->set_decision(std::string(decision_.text()));
    return submit(body, author, std::move(signers));
  }
  Code enact(const std::string& author) {
    proto::Govern body;
    body.mutable_enact()->set_decision(std::string(decision_.text()));
    return submit(body, author);
  }
  Code veto(const std::string& author) {
    proto::Govern body;
    body.mutable_veto()->set_decision(std::string(decision_.text()));
    body.mutable_veto()->set_reason("not audited");
    return submit(body, author);
  }
  void move_clock() {
    proto::ClockMove body;
    body.set_to_ms(chain_.time_ms());
    testing::require_ok(chain_.submit(spec("exchange", testing::kClock, body)));
  }
  proto::DecisionStatus status() {
    return chain_.read<proto::DecisionState>(decision_key(decision_))->status();
  }
  // "1 2 3 4l", with 'j' and 'x' for those that join and leave.
  static std::string text(const proto::Configuration& configuration) {
    std::string text;
    for (const proto::Member& member : configuration.members()) {
      if (!text.empty()) text += ' ';
      text += std::to_string(member.node_id());
      if (member.role() != proto::MEMBER_ROLE_VOTER)
        text += std::string_view("? ljx").substr(member.role(), 1);
    }
    return text;
  }
  std::string now() { return text(chain_.ledger().members()->now); }
  std::string next() {
    const auto next = chain_.ledger().members()->next;
    return next ? text(*next) : "";
  }
  // What consensus does with an enacted decision; the configuration blocks, in order.
  std::vector<std::string> carry_out() {
    std::vector<std::string> steps;
    proto::Configuration in_log = chain_.ledger().members()->now;
    while (const auto next = chain_.ledger().members()->next) {
      const proto::Configuration step = next_step(in_log, *next);
      EXPECT_TRUE(check_configuration_step(in_log, serialise_canonical(step)));
      chain_.configure(step);
      steps.push_back(text(step));
      in_log = step;
    }
    return steps;
  }

  TestChain chain_;
  Error outcome_;
  ShortId decision_{};
};

class GovernAtOnce : public GovernNodes {
 protected:
  GovernAtOnce() : GovernNodes(proto::PROFILE_REHEARSAL) {}
};

TEST_F(GovernNodes, a_learner_joins_with_its_owner_and_an_exchange) {
  const proto::Govern body = propose(adding(5, proto::MEMBER_ROLE_LEARNER, "regulator"));
  EXPECT_EQ(submit(body, "exchange"), Code::E_POLICY) << "the regulator has not signed";
  EXPECT_EQ(submit(body, "regulator"), Code::E_OK);
  EXPECT_EQ(status(), proto::DECISION_STATUS_OPEN);
  EXPECT_EQ(next(), "");
  EXPECT_EQ(vote("exchange-2"), Code::E_OK);
  EXPECT_EQ(status(), proto::DECISION_STATUS_ENACTED);
  EXPECT_EQ(next(), "1 2 3 4l 5l");
  EXPECT_EQ(carry_out(), std::vector<std::string>{"1 2 3 4l 5l"});
  EXPECT_EQ(now(), "1 2 3 4l 5l");
  EXPECT_EQ(next(), "");
}

TEST_F(GovernNodes, a_voter_joins_with_two_thirds_after_the_veto_window) {
  EXPECT_EQ(submit(propose(adding(5, proto::MEMBER_ROLE_VOTER, "exchange")), "exchange"), Code::E_OK);
  EXPECT_EQ(enact("exchange"), Code::E_QUORUM) << outcome_.detail;
  EXPECT_EQ(vote("exchange"), Code::E_DUPLICATE);
  EXPECT_EQ(vote("provider"), Code::E_ROLE);
  EXPECT_EQ(vote("bank"), Code::E_OK);
  EXPECT_EQ(enact("exchange"), Code::E_TOO_SOON) << outcome_.detail;
  test::expect_provoked_error(outcome_);
  chain_.advance_ms(2 * kDayMs - 1);
  EXPECT_EQ(enact("exchange"), Code::E_TOO_SOON);
  chain_.advance_ms(1);
  move_clock();  // it counts by itself then
  EXPECT_EQ(status(), proto::DECISION_STATUS_ENACTED);
  EXPECT_EQ(carry_out(), (std::vector<std::string>{"1 2 3 4l 5j", "1 2 3 4l 5"}));
  EXPECT_EQ(now(), "1 2 3 4l 5");
}

TEST_F(GovernNodes, regulators_end_the_veto_window_early_or_the_decision) {
  ASSERT_EQ(submit(propose(adding(5, proto::MEMBER_ROLE_VOTER, "exchange")), "exchange", {"bank"}),
            Code::E_OK);
  EXPECT_EQ(vote("regulator"), Code::E_OK);
  EXPECT_EQ(status(), proto::DECISION_STATUS_ENACTED);
  EXPECT_EQ(veto("regulator"), Code::E_STATE);
  ASSERT_EQ(submit(propose(adding(6, proto::MEMBER_ROLE_VOTER, "bank")), "exchange", {"bank"}), Code::E_OK);
  EXPECT_EQ(veto("auditor"), Code::E_ROLE);
  EXPECT_EQ(veto("regulator"), Code::E_OK);
  EXPECT_EQ(vote("exchange-2"), Code::E_VETOED) << outcome_.detail;
  chain_.advance_ms(3 * kDayMs);
  move_clock();
  EXPECT_EQ(status(), proto::DECISION_STATUS_VETOED);
}

// The second one took the place of the first, which counted as carried out and never was.
TEST_F(GovernNodes, of_two_decisions_none_is_lost) {
  ASSERT_EQ(
      submit(propose(adding(5, proto::MEMBER_ROLE_VOTER, "exchange")), "exchange", {"exchange-2", "bank"}),
      Code::E_OK);
  const ShortId first = decision_;
  proto::MemberChange leave;
  leave.add_remove(3);
  ASSERT_EQ(submit(propose(leave), "exchange", {"exchange-2", "bank"}), Code::E_OK);
  const ShortId second = decision_;
  chain_.advance_ms(2 * kDayMs);
  move_clock();
  move_clock();
  // In the order of their ids.
  decision_ = std::min(first, second);
  EXPECT_EQ(status(), proto::DECISION_STATUS_ENACTED);
  ASSERT_FALSE(carry_out().empty());
  decision_ = std::max(first, second);
  EXPECT_EQ(status(), proto::DECISION_STATUS_OPEN);
  if (chain_.ledger().rules().number() > 1) {
    EXPECT_EQ(enact("exchange"), Code::E_CONFLICT) << "it was proposed for another number of voters";
    return;
  }
  EXPECT_EQ(enact("exchange"), Code::E_OK);
  ASSERT_FALSE(carry_out().empty());
  EXPECT_EQ(now(), "1 2 4l 5");
}

TEST_F(GovernNodes, a_decision_that_waited_for_another_change_is_enacted_by_a_record) {
  ASSERT_EQ(
      submit(propose(adding(5, proto::MEMBER_ROLE_VOTER, "exchange")), "exchange", {"exchange-2", "bank"}),
      Code::E_OK);
  const ShortId voter = decision_;
  ASSERT_EQ(submit(propose(adding(6, proto::MEMBER_ROLE_LEARNER, "regulator")), "regulator", {"exchange"}),
            Code::E_OK);
  chain_.advance_ms(2 * kDayMs);
  move_clock();
  move_clock();
  decision_ = voter;
  EXPECT_EQ(enact("exchange"), Code::E_STATE);
  ASSERT_FALSE(carry_out().empty());
  EXPECT_EQ(enact("exchange"), Code::E_OK);
  ASSERT_FALSE(carry_out().empty());
  EXPECT_EQ(now(), "1 2 3 4l 5 6l");
}

TEST_F(GovernNodes, a_voter_is_replaced_by_its_owner_and_another_voter_at_once) {
  proto::MemberChange change = adding(5, proto::MEMBER_ROLE_VOTER, "bank");
  change.add_remove(3);
  ASSERT_EQ(submit(propose(change), "bank", {"auditor"}), Code::E_OK);
  EXPECT_EQ(status(), proto::DECISION_STATUS_OPEN) << "an auditor runs no voter";
  ASSERT_EQ(vote("exchange"), Code::E_OK);
  EXPECT_EQ(carry_out(), (std::vector<std::string>{"1 2 3x 4l 5j", "1 2 4l 5"}));
}

TEST_F(GovernNodes, a_silent_voter_is_replaced_with_two_thirds_and_a_regulator_at_once) {
  proto::MemberChange change = adding(5, proto::MEMBER_ROLE_VOTER, "exchange");
  change.add_remove(3);
  change.set_silent(true);
  ASSERT_EQ(submit(propose(change), "exchange", {"exchange-2"}), Code::E_OK);
  EXPECT_EQ(status(), proto::DECISION_STATUS_OPEN);
  ASSERT_EQ(vote("regulator"), Code::E_OK);
  EXPECT_EQ(status(), proto::DECISION_STATUS_ENACTED);
}

TEST_F(GovernAtOnce, one_change_at_a_time_and_one_that_has_begun_comes_about) {
  ASSERT_EQ(submit(propose(adding(5, proto::MEMBER_ROLE_VOTER, "exchange")), "exchange", {"bank"}),
            Code::E_OK);
  // Two organisations do not undo it; two thirds do.
  ASSERT_EQ(submit(propose(adding(6, proto::MEMBER_ROLE_LEARNER, "exchange")), "exchange"), Code::E_OK);
  EXPECT_EQ(enact("exchange"), Code::E_STATE);
  EXPECT_EQ(next(), "1 2 3 4l 5");
  ASSERT_EQ(submit(propose({}), "exchange", {"bank"}), Code::E_OK) << outcome_.field << outcome_.detail;
  EXPECT_EQ(next(), "") << "withdrawn";
  EXPECT_EQ(enact("exchange"), Code::E_STATE);

  proto::MemberChange change;
  change.add_promote(4);
  EXPECT_EQ(submit(propose(change), "exchange", {"bank"}), Code::E_ROLE) << "an auditor does not vote";
  ASSERT_EQ(submit(propose(adding(7, proto::MEMBER_ROLE_VOTER, "exchange")), "exchange", {"bank"}),
            Code::E_OK);
  chain_.configure(next_step(chain_.ledger().members()->now, *chain_.ledger().members()->next));
  ASSERT_EQ(submit(propose({}), "exchange", {"bank"}), Code::E_OK);
  EXPECT_EQ(status(), proto::DECISION_STATUS_OPEN) << "too late to withdraw";
  EXPECT_EQ(now(), "1 2 3 4l");
}

TEST_F(GovernAtOnce, nobody_gets_the_id_or_a_key_of_a_node_that_left) {
  proto::MemberChange leave;
  leave.add_remove(4);
  ASSERT_EQ(submit(propose(leave), "auditor", {"exchange"}), Code::E_OK);
  ASSERT_EQ(carry_out(), std::vector<std::string>{"1 2 3"});
  EXPECT_EQ(submit(propose(adding(4, proto::MEMBER_ROLE_LEARNER, "auditor")), "auditor"), Code::E_DUPLICATE);
  proto::MemberChange again = adding(5, proto::MEMBER_ROLE_LEARNER, "auditor");
  again.mutable_add(0)->set_log_key(chain_.member(4, proto::MEMBER_ROLE_LEARNER, "auditor").log_key());
  EXPECT_EQ(submit(propose(again), "auditor"), Code::E_KEY_REUSED);
  again.mutable_add(0)->set_log_key(chain_.member(1, proto::MEMBER_ROLE_LEARNER, "auditor").node_key());
  EXPECT_EQ(submit(propose(again), "auditor"), Code::E_KEY_REUSED);
  again.mutable_add(0)->set_log_key(std::string(chain_.key("vendor-b").public_key().text()));
  EXPECT_EQ(submit(propose(again), "auditor"), Code::E_KEY_REUSED);

  proto::Key key;
  key.mutable_add()->set_public_key(std::string(chain_.key("node").public_key().text()));
  key.mutable_add()->set_usage(proto::KEY_USAGE_SYSTEM);
  key.mutable_add()->set_possession(std::string(
      chain_.key("node").sign(possession_statement(chain_.genesis().chain_id(), chain_.oid("bank"))).text()));
  EXPECT_EQ(chain_.submit(spec("bank", 2, key)).code, Code::E_KEY_REUSED) << "a node's key signs no records";
}

// Found among some thousands: their ids under this log's name are the same.
TEST_F(GovernAtOnce, nobody_joins_with_a_log_key_that_passes_for_another_ones) {
  const auto with_key = [&](unsigned node_id, const std::string& name) {
    proto::MemberChange change = adding(node_id, proto::MEMBER_ROLE_LEARNER, "auditor");
    change.mutable_add(0)->set_log_key(std::string(testing::named_key(name).public_key().text()));
    return change;
  };
  ASSERT_EQ(submit(propose(with_key(5, "log 14992")), "auditor", {"exchange"}), Code::E_OK);
  ASSERT_EQ(carry_out().size(), 1U);
  EXPECT_EQ(submit(propose(with_key(6, "log 31233")), "auditor", {"exchange"}), Code::E_KEY_REUSED);
}

TEST_F(GovernAtOnce, an_old_proposal_does_not_bring_back_an_id_that_was_used_since) {
  ASSERT_EQ(submit(propose(adding(5, proto::MEMBER_ROLE_VOTER, "bank")), "bank"), Code::E_OK);
  const ShortId old = decision_;
  ASSERT_EQ(submit(propose(adding(5, proto::MEMBER_ROLE_LEARNER, "exchange")), "exchange"), Code::E_OK);
  ASSERT_EQ(carry_out().size(), 1U);
  proto::MemberChange leave;
  leave.add_remove(5);
  ASSERT_EQ(submit(propose(leave), "exchange"), Code::E_OK);
  ASSERT_EQ(carry_out().size(), 1U);
  decision_ = old;
  EXPECT_EQ(vote("exchange", {"exchange-2"}), Code::E_OK);
  EXPECT_EQ(status(), proto::DECISION_STATUS_OPEN);
  EXPECT_EQ(enact("exchange"), Code::E_DUPLICATE);
  chain_.advance_ms(31 * kDayMs);
  EXPECT_EQ(enact("exchange"), Code::E_STATE) << "it has lapsed";
}

TEST_F(GovernAtOnce, who_is_suspended_decides_nothing) {
  ASSERT_EQ(submit(propose(adding(5, proto::MEMBER_ROLE_VOTER, "exchange")), "exchange"), Code::E_OK);
  proto::Org suspension;
  suspension.mutable_suspend()->set_oid(chain_.oid("exchange"));
  suspension.mutable_suspend()->set_reason("under review");
  testing::require_ok(chain_.submit(spec("regulator", testing::kOrg, suspension)));
  EXPECT_EQ(vote("bank"), Code::E_OK);
  EXPECT_EQ(status(), proto::DECISION_STATUS_OPEN) << "the exchange agreed while it could";
}

TEST_F(GovernAtOnce, refuses_changes_that_cannot_be) {
  const auto code = [&](const std::function<void(proto::MemberChange&)>& edit) {
    proto::MemberChange change;
    edit(change);
    return submit(propose(change), "exchange");
  };
  EXPECT_EQ(code([](auto& change) { change.add_remove(9); }), Code::E_NOT_FOUND);
  EXPECT_EQ(code([](auto& change) { change.add_promote(9); }), Code::E_NOT_FOUND);
  EXPECT_EQ(code([](auto& change) { change.add_promote(1); }), Code::E_STATE);
  EXPECT_EQ(code([](auto& change) { change.set_silent(true); }), Code::E_FORMAT);
  EXPECT_EQ(code([](auto& change) {
              change.add_remove(2);
              change.add_remove(1);
            }),
            Code::E_FORMAT);
  EXPECT_EQ(code([](auto& change) {
              for (unsigned id = 1; id <= 3; ++id) change.add_remove(id);
            }),
            Code::E_LIMIT);
  EXPECT_EQ(
      code([&](auto& change) { *change.add_add() = chain_.member(1, proto::MEMBER_ROLE_VOTER, "bank"); }),
      Code::E_DUPLICATE);
  EXPECT_EQ(
      code([&](auto& change) { *change.add_add() = chain_.member(5, proto::MEMBER_ROLE_JOINING, "bank"); }),
      Code::E_FORMAT);
  EXPECT_EQ(code([&](auto& change) {
              *change.add_add() = chain_.member(5, proto::MEMBER_ROLE_LEARNER, "exchange");
              *change.add_add() = chain_.member(6, proto::MEMBER_ROLE_LEARNER, "exchange");
              change.mutable_add(1)->set_transport_key(change.add(0).transport_key());
            }),
            Code::E_KEY_REUSED);
  EXPECT_EQ(submit(propose(adding(5, proto::MEMBER_ROLE_LEARNER, "provider")), "provider"), Code::E_ROLE);
  EXPECT_EQ(submit(propose(adding(5, proto::MEMBER_ROLE_VOTER, "exchange")), "exchange.cdo"), Code::E_POLICY);
}

TEST_F(GovernAtOnce, a_replay_comes_to_the_same_roots) {
  ASSERT_EQ(submit(propose(adding(5, proto::MEMBER_ROLE_VOTER, "exchange")), "exchange", {"bank"}),
            Code::E_OK);
  ASSERT_EQ(carry_out().size(), 2U);
  MemoryStorage state;
  MemoryStorage index;
  EXPECT_EQ(chain_.replay(state, index)->state_root(), chain_.ledger().state_root());
}

// What may follow in the log whatever the state says.
TEST(ConfigurationStep, keeps_the_voters_of_before_in_one_half) {
  TestChain chain(consortium(proto::PROFILE_REHEARSAL));
  const proto::Configuration now = chain.genesis().configuration();
  const auto follows = [](const proto::Configuration& from, const proto::Configuration& to) {
    return check_configuration_step(from, serialise_canonical(to)).has_value();
  };
  proto::MemberChange change;
  *change.add_add() = chain.member(5, proto::MEMBER_ROLE_VOTER, "exchange");
  change.add_remove(1);
  const proto::Configuration next = changed_members(now, change, 0).value();
  const proto::Configuration joint = joint_members(now, next);
  EXPECT_TRUE(follows(now, joint));
  EXPECT_TRUE(follows(joint, next));
  EXPECT_TRUE(follows(now, now));
  EXPECT_FALSE(follows(now, next)) << "one voter of the old set is missing";
  EXPECT_FALSE(follows(joint, now)) << "there is no way back";
  EXPECT_FALSE(follows(joint, joint));
  proto::Configuration other_key = joint;
  other_key.mutable_members(1)->set_node_key(chain.member(9, proto::MEMBER_ROLE_VOTER, "bank").node_key());
  EXPECT_FALSE(follows(now, other_key)) << "a voter's key is replaced with its id only";
  proto::Configuration nobody;
  EXPECT_FALSE(follows(now, nobody));
}

}  // namespace
}  // namespace circula::ledger
