#include "ledger/format/recovery.h"

#include <gtest/gtest.h>

#include "ledger/audit/audit.h"
#include "ledger/format/membership.h"
#include "ledger/officers.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger {
namespace {

using testing::AuditSample;
using testing::TestChain;

TestChain::Options three_owners() {
  TestChain::Options options;
  options.voters = 4;
  options.learners = 1;
  options.owners = {"exchange", "exchange-2", "bank", "exchange", "regulator"};
  return options;
}

// Nodes 2 and 4 of four voters are lost after two blocks; node 1 goes on.
class RecoveryTest : public ::testing::Test {
 protected:
  RecoveryTest() {
    next_ = members_after_loss(now(), 1, {2, 4}, 0).value();
    const Block& last = chain().blocks().back();
    header_.height = last.frame.header.height + 1;
    header_.term = last.frame.header.term + 1;
    header_.parent = last.frame.hash;
    header_.time_ms = last.frame.header.time_ms;
    header_.proposer = 1;
    header_.kind = BlockKind::kRecovery;
    sign({"exchange", "bank"});
  }
  TestChain& chain() { return sample_.chain; }
  const proto::Configuration& now() { return chain().genesis().configuration(); }

  void sign(const std::vector<std::string>& officers) {
    const Bytes text =
        recovery_statement(chain().genesis().chain_id(), header_.height, header_.parent, next_);
    std::map<std::string, std::string> signatures;  // ascending by key, as a block has them
    for (const std::string& officer : officers) {
      const crypto::SigningKey& key = chain().key(officer);
      signatures[std::string(key.public_key().text())] = key.sign(text).text();
    }
    next_.mutable_recovery()->clear_approvals();
    for (const auto& [key, signature] : signatures) {
      proto::RecoveryApproval& approval = *next_.mutable_recovery()->add_approvals();
      approval.set_officer(key);
      approval.set_signature(signature);
    }
  }
  Code officers() {
    const auto found = recovery_officers(chain().ledger(), header_.height, header_.parent, next_);
    return found ? Code::E_OK : found.error().code;
  }
  Block block() {
    return {make_frame(header_, {}, serialise_canonical(next_), chain().genesis().chain_id(),
                       chain().key("node")),
            {}};
  }
  // As a node judges the block; empty: valid.
  std::string fault() {
    const ParentLink parent{header_.height - 1, header_.term - 1, header_.parent, header_.time_ms};
    const auto good = check_block(block(), parent, proto::CLOCK_WALL, {now(), now()});
    return good ? "" : good.error().field;
  }

  AuditSample sample_{2, three_owners()};
  proto::Configuration next_;
  BlockHeader header_;
};

TEST_F(RecoveryTest, the_survivor_votes_alone_and_who_is_left_follows) {
  ASSERT_EQ(next_.members_size(), 3);
  EXPECT_EQ(next_.members(0).role(), proto::MEMBER_ROLE_VOTER);
  EXPECT_EQ(next_.members(1).node_id(), 3U);
  EXPECT_EQ(next_.members(1).role(), proto::MEMBER_ROLE_LEARNER);
  EXPECT_EQ(next_.members(2).role(), proto::MEMBER_ROLE_LEARNER);
  EXPECT_EQ(lost_nodes(next_.recovery()), "2, 4");
  EXPECT_EQ(fault(), "");
}

TEST_F(RecoveryTest, is_for_a_lost_majority_alone) {
  EXPECT_FALSE(members_after_loss(now(), 1, {2}, 0)) << "three of four go on by themselves";
  EXPECT_FALSE(members_after_loss(now(), 1, {1, 2}, 0)) << "the survivor is lost";
  EXPECT_FALSE(members_after_loss(now(), 5, {1, 2}, 0)) << "a learner";
  EXPECT_FALSE(members_after_loss(now(), 1, {2, 3, 9}, 0)) << "nobody is node 9";
}

TEST_F(RecoveryTest, a_block_that_does_more_is_invalid) {
  const proto::Configuration good = next_;
  const auto refused = [&](const std::function<void()>& change) {
    next_ = good;
    change();
    return fault() == "configuration";
  };
  EXPECT_TRUE(refused([&] { next_.mutable_members(1)->set_role(proto::MEMBER_ROLE_VOTER); })) << "two voters";
  EXPECT_TRUE(refused([&] { next_.mutable_members(2)->set_cosign_key(std::string(32, 'k')); }))
      << "another key";
  EXPECT_TRUE(refused([&] { next_.mutable_members()->RemoveLast(); }))
      << "one more is left out, and not named";
  EXPECT_TRUE(refused([&] {
    *next_.add_members() = chain().member(9, proto::MEMBER_ROLE_LEARNER, "exchange");
  })) << "somebody new";
  EXPECT_TRUE(refused([&] { next_.mutable_recovery()->set_final_height(header_.height); }));
  EXPECT_TRUE(refused([&] { next_.mutable_recovery()->mutable_approvals()->RemoveLast(); })) << "one officer";
  EXPECT_TRUE(refused([&] { next_.clear_recovery(); }));
  next_ = good;
  header_.kind = BlockKind::kConfiguration;
  EXPECT_EQ(fault(), "configuration") << "an ordinary change cannot name itself a recovery";
}

TEST_F(RecoveryTest, officers_of_two_organisations_that_run_nodes_sign) {
  EXPECT_EQ(officers(), Code::E_OK);
  sign({"exchange", "regulator"});
  EXPECT_EQ(officers(), Code::E_OK);
  sign({"exchange", "provider"});
  EXPECT_EQ(officers(), Code::E_POLICY) << "it runs no node";
  sign({"exchange", "exchange-2.finance"});
  EXPECT_EQ(officers(), Code::E_POLICY) << "no officer";
  sign({"exchange", "node"});
  EXPECT_EQ(officers(), Code::E_POLICY) << "no record key at all";
  sign({"exchange", "bank"});
  next_.mutable_recovery()->set_final_height(1);
  EXPECT_EQ(officers(), Code::E_SIG) << "they signed something else";
}

TEST(LoneRecovery, needs_rules_5_and_no_other_operator) {
  const auto outcome = [](std::uint32_t rules, const std::string& learner_owner) {
    TestChain chain(
        {.rules = rules, .learners = 1, .voters = 2, .owners = {"exchange", "exchange", learner_owner}});
    const auto second = testing::addition(chain, "second", chain.oid("exchange"), proto::KEY_USAGE_OFFICER);
    testing::require_ok(chain.submit(testing::spec("exchange", testing::kKey, second)));
    // Leaving the other operator's node out of the plan changes nothing.
    proto::Configuration next = members_after_loss(chain.genesis().configuration(), 1, {2, 3}, 0).value();
    const Bytes text = recovery_statement(chain.genesis().chain_id(), 9, {}, next);
    for (const char* officer : {"exchange", "second"}) {
      proto::RecoveryApproval& approval = *next.mutable_recovery()->add_approvals();
      approval.set_officer(std::string(chain.key(officer).public_key().text()));
      approval.set_signature(std::string(chain.key(officer).sign(text).text()));
    }
    const auto found = recovery_officers(chain.ledger(), 9, {}, next);
    return found ? Code::E_OK : found.error().code;
  };
  EXPECT_EQ(outcome(5, "exchange"), Code::E_OK);
  EXPECT_EQ(outcome(5, "regulator"), Code::E_POLICY);
  EXPECT_EQ(outcome(4, "exchange"), Code::E_POLICY);
}

// A recovery is never silent: it breaks no rule, and every audit names it.
TEST_F(RecoveryTest, an_audit_names_it_and_its_officers) {
  sample_.blocks.push_back(encode_block(block()));
  const auto report = sample_.audit();
  ASSERT_TRUE(report) << report.error().detail;
  EXPECT_EQ(sample_.findings(), "none");
  ASSERT_EQ(report->findings.observed().count, 1U);
  const AuditFinding& seen = report->findings.observed().kept[0];
  EXPECT_EQ(seen.rule, "recovery");
  EXPECT_NE(seen.text.find("without nodes 2, 4"), std::string::npos) << seen.text;
  EXPECT_NE(seen.text.find(chain().oid("bank")), std::string::npos) << seen.text;
}

TEST_F(RecoveryTest, an_audit_finds_one_without_its_officers) {
  sign({"exchange", "provider"});
  sample_.blocks.push_back(encode_block(block()));
  EXPECT_EQ(sample_.findings(), "I36");
}

}  // namespace
}  // namespace circula::ledger
