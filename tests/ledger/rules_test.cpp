// By which rules a block executes, and who may bring others.
#include <gtest/gtest.h>

#include "ledger/decisions/resolution.pb.h"
#include "ledger/format/canonical.h"
#include "ledger/format/membership.h"
#include "ledger/format/recovery.h"
#include "ledger/officers.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/record_numbers.h"
#include "tests/ledger/test_chain.h"

namespace circula::ledger {
namespace {

using testing::TestChain;

constexpr std::uint64_t kMonthMs = 30 * testing::kDayMs;

BlockEntry entry_of(const TestChain& chain, Ledger& ledger, std::uint64_t height) {
  const auto row = ledger.index().block(height).value();
  const auto entry = ledger.index().entry(row->size_after() - 1).value();
  EXPECT_FALSE(chain.blocks().empty());
  return std::get<BlockEntry>(decode_entry(crypto::as_bytes(entry->entry())).value());
}

TEST(RulesOfBlocks, are_those_of_the_newest_configuration) {
  TestChain chain({.rules = 1});
  chain.execute({});
  chain.step_to_rules_2();
  chain.execute({});
  EXPECT_EQ(entry_of(chain, chain.ledger(), 1).rules, 1);
  EXPECT_EQ(entry_of(chain, chain.ledger(), 2).rules, 2) << "the block that brings them has them already";
  EXPECT_EQ(entry_of(chain, chain.ledger(), 3).rules, 2);

  MemoryStorage state, index;
  const auto again = chain.replay(state, index);
  EXPECT_EQ(again->state_root(), chain.ledger().state_root()) << "both were executed in one open ledger";
  EXPECT_EQ(again->position().log.root(), chain.ledger().position().log.root());
  chain.reopen();
  EXPECT_EQ(chain.ledger().rules().number(), 2);
}

TEST(RulesOfBlocks, stop_a_program_that_does_not_have_them) {
  TestChain chain({.rules = 1});
  chain.execute({});
  chain.step_to_rules_2();
  const Rules* const only[] = {&rules_1()};
  const RuleBook old_book(only);
  MemoryStorage state, index;
  const auto old = Ledger::open(chain.genesis(), state, index, old_book).value();
  ASSERT_TRUE(old->execute(chain.blocks()[0]));
  const Digest root = old->state_root();
  const auto refused = old->execute(chain.blocks()[1]);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::E_FORMAT_VERSION);
  EXPECT_NE(refused.error().detail.text().find("install circula 0.2.0"), std::string::npos)
      << refused.error().detail;
  EXPECT_EQ(old->state_root(), root) << "nothing has changed";

  chain.reopen();
  const auto opened = Ledger::open(chain.genesis(), chain.state(), chain.index(), old_book);
  ASSERT_FALSE(opened);
  EXPECT_EQ(opened.error().code, Code::E_FORMAT_VERSION);
}

TEST(RulesOfBlocks, are_founded_by_genesis_but_not_for_production) {
  TestChain chain({.rules = 2});
  chain.execute({});
  EXPECT_EQ(entry_of(chain, chain.ledger(), 0).rules, 2);
  EXPECT_EQ(entry_of(chain, chain.ledger(), 1).rules, 2);
  proto::Genesis production = chain.genesis().message();
  production.set_profile(proto::PROFILE_PRODUCTION);
  production.set_generated_keys(false);
  const auto refused = Genesis::decode(serialise_canonical(production));
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::E_FORMAT_VERSION);
}

// What a record may expect of is judged by them, so that a kind which later rules add is none of theirs.
TEST(RulesOfBlocks, have_the_subjects_that_they_began_with) {
  constexpr int kLastOfRules1 = 26;
  for (const SubjectKindRow& row : subject_kinds()) {
    EXPECT_EQ(rules_1().has_subjects(row.kind), static_cast<int>(row.kind) <= kLastOfRules1) << row.prefix;
    EXPECT_TRUE(rule_book().newest().has_subjects(row.kind)) << row.prefix;
  }
}

class RulesStep : public ::testing::Test {
 protected:
  [[nodiscard]] const proto::Configuration& now() { return chain_.genesis().configuration(); }
  [[nodiscard]] Code agreed(const std::vector<std::string>& organisations) {
    const auto checked =
        check_agreed_rules(chain_.ledger(), chain_.signed_rules(organisations), chain_.time_ms());
    return checked ? Code::E_OK : checked.error().code;
  }
  [[nodiscard]] static bool follows(const proto::Configuration& one, const proto::Configuration& other) {
    return check_configuration_step(one, serialise_canonical(other)).has_value();
  }

  TestChain chain_{{.rules = 1, .voters = 4, .owners = {"exchange", "exchange-2", "bank", "exchange"}}};
};

TEST_F(RulesStep, takes_officers_of_two_thirds_of_the_voters_and_of_each_regulator_with_a_veto) {
  EXPECT_EQ(agreed({"exchange", "exchange-2", "regulator"}), Code::E_OK) << "three of four voters";
  EXPECT_EQ(agreed({"exchange", "regulator"}), Code::E_QUORUM);
  EXPECT_EQ(agreed({"exchange", "exchange-2", "bank"}), Code::E_POLICY) << "the regulator is missing";
  EXPECT_EQ(agreed({"exchange", "exchange-2", "regulator.cdo"}), Code::E_POLICY) << "no officer";
  proto::RulesInForce rules = chain_.signed_rules({"exchange", "exchange-2", "regulator"});
  rules.set_program("9.9");
  EXPECT_EQ(check_agreed_rules(chain_.ledger(), rules, chain_.time_ms()).error().code, Code::E_SIG);
}

// A leader makes a block of what is agreed, and one that no block can carry would count against it.
TEST_F(RulesStep, is_agreed_in_a_form_that_a_block_can_carry) {
  const proto::RulesInForce rules = chain_.signed_rules({"exchange", "exchange-2", "regulator"});
  const auto refused = [&](const proto::RulesInForce& altered) {
    return check_agreed_rules(chain_.ledger(), altered, chain_.time_ms()).error().code == Code::E_FORMAT;
  };
  proto::RulesInForce altered = rules;
  altered.mutable_approvals()->SwapElements(0, 1);
  EXPECT_TRUE(refused(altered));
  altered = rules;
  *altered.add_approvals() = rules.approvals(2);
  EXPECT_TRUE(refused(altered));
  altered = rules;
  altered.mutable_approvals(0)->mutable_signature()->pop_back();
  EXPECT_TRUE(refused(altered));
}

TEST_F(RulesStep, counts_from_its_time_on_and_for_a_month) {
  const proto::RulesInForce rules = chain_.signed_rules({"exchange", "exchange-2", "regulator"});
  const auto at = [&](std::uint64_t time_ms) {
    const auto checked = check_agreed_rules(chain_.ledger(), rules, time_ms);
    return checked ? Code::E_OK : checked.error().code;
  };
  EXPECT_EQ(at(rules.from_ms() - 1), Code::E_TOO_SOON);
  EXPECT_EQ(at(rules.from_ms()), Code::E_OK);
  EXPECT_EQ(at(rules.from_ms() + kMonthMs - 1), Code::E_OK);
  EXPECT_EQ(at(rules.from_ms() + kMonthMs), Code::E_EXPIRED);
}

TEST_F(RulesStep, changes_nothing_else) {
  const proto::RulesInForce rules = chain_.signed_rules({"exchange", "exchange-2", "regulator"});
  const proto::Configuration next = with_rules(now(), rules);
  EXPECT_TRUE(follows(now(), next));
  EXPECT_FALSE(follows(next, now())) << "nobody goes back";
  proto::Configuration fewer = next;
  fewer.mutable_members()->RemoveLast();
  EXPECT_FALSE(follows(now(), fewer));
  EXPECT_FALSE(follows(now(), with_rules(now(), chain_.signed_rules({"exchange"}, 0))));
  EXPECT_FALSE(follows(next, with_rules(next, chain_.signed_rules({}, 4)))) << "only a plan skips versions";
  proto::RulesInForce unsigned_ones = rules;
  unsigned_ones.clear_approvals();
  EXPECT_FALSE(follows(now(), with_rules(now(), unsigned_ones)));
}

// From rules 2 on a record decides it.
TEST(Resolution, brings_the_next_rules_by_officers_of_the_voters_and_each_regulator_with_a_veto) {
  TestChain chain({.rules = 2, .voters = 3, .owners = {"exchange", "exchange-2", "bank"}});
  proto::Resolution body;
  const auto decided_by = [&](std::vector<std::string> signers) {
    *body.mutable_propose()->mutable_rules() = chain.signed_rules({}, 3);
    testing::RecordSpec record = testing::spec("exchange", testing::kGovern, body, std::move(signers));
    record.version = 2;
    return chain.submit(record).code;
  };
  EXPECT_EQ(decided_by({"regulator"}), Code::E_OK);
  EXPECT_FALSE(chain.ledger().members()->next) << "one of three voters";
  ASSERT_EQ(decided_by({"exchange-2", "regulator"}), Code::E_OK);
  EXPECT_EQ(decided_by({"exchange-2", "regulator"}), Code::E_STATE) << "it is under way";

  const auto members = chain.ledger().members().value();
  ASSERT_TRUE(members.next);
  const proto::Configuration step = next_step(members.now, *members.next);
  EXPECT_TRUE(check_configuration_step(members.now, serialise_canonical(step)));
  chain.configure(step);
  EXPECT_EQ(chain.ledger().rules().number(), 3);
  EXPECT_FALSE(chain.ledger().members()->next) << "carried out";
}

TEST(RulesUpgrades, are_each_observed_by_the_audit) {
  TestChain chain({.rules = 1});
  chain.upgrade_to(3);
  const AuditFindings found = testing::audit_of(chain).value().findings;
  EXPECT_EQ(found.count(), 0U);
  ASSERT_EQ(found.observed().count, TestChain::rules_from(3) - 1);
  EXPECT_EQ(found.observed().kept[1].text, "rules 3 are in force from this block on");
}

TEST(RulesUpgrades, take_a_production_chain_from_rules_1_directly_to_rules_4) {
  TestChain chain({.profile = proto::PROFILE_PRODUCTION, .rules = 1});
  const auto plan = [&](std::uint32_t number) {
    return chain.signed_rules({"exchange", "regulator"}, number);
  };
  for (const std::uint32_t number : {1U, 2U, 3U, 4U, 5U, 6U})
    EXPECT_EQ(check_agreed_rules(chain.ledger(), plan(number), chain.time_ms()).has_value(),
              number >= 3 && number <= 5)
        << number;
  chain.execute({});
  chain.configure(with_rules(chain.genesis().configuration(), plan(4)));
  chain.reopen();  // requires the node secret, which rules 2 introduced
  EXPECT_EQ(entry_of(chain, chain.ledger(), 1).rules, 1);
  EXPECT_EQ(entry_of(chain, chain.ledger(), 2).rules, 4);
  EXPECT_TRUE(chain.ledger().subject(config_key("terms")).value());
  EXPECT_EQ(testing::audit_of(chain).value().findings.count(), 0U);
}

TEST(Resolution, is_no_record_of_rules_1) {
  TestChain chain({.rules = 1});
  proto::Resolution body;
  *body.mutable_propose()->mutable_rules() = chain.signed_rules({}, 2);
  testing::RecordSpec record = testing::spec("exchange", testing::kGovern, body, {"regulator"});
  record.version = 2;
  EXPECT_EQ(chain.submit(record).code, Code::E_TYPE);
}

// Whichever function makes a configuration out of another.
TEST_F(RulesStep, is_repeated_by_each_later_configuration) {
  const proto::Configuration second =
      with_rules(now(), chain_.signed_rules({"exchange", "exchange-2", "regulator"}));
  proto::MemberChange leaves;
  leaves.add_remove(4);
  const proto::Configuration next = changed_members(second, leaves, 0).value();
  const proto::Configuration joint = next_step(second, next);
  ASSERT_TRUE(is_joint(joint));
  const proto::Configuration after = next_step(joint, next);
  const proto::Configuration alone = members_after_loss(second, 1, {2, 3}, 0).value();
  for (const proto::Configuration* one : {&next, &joint, &after, &alone}) {
    EXPECT_EQ(rules_of(*one), 2);
    EXPECT_EQ(one->rules().program(), "0.2.0");
    EXPECT_TRUE(one->rules().approvals().empty());
  }
  EXPECT_TRUE(follows(second, joint));
  EXPECT_TRUE(follows(joint, after));
  proto::Configuration forgets = joint;
  forgets.clear_rules();
  EXPECT_FALSE(follows(second, forgets));
  // A change that was decided before the step is carried out after it.
  const proto::Configuration decided = changed_members(now(), leaves, 0).value();
  EXPECT_EQ(serialise_canonical(next_step(second, decided)), serialise_canonical(joint));
}

}  // namespace
}  // namespace circula::ledger
