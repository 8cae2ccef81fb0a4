// Rules 4: neutral node operators, and proposals of exchanges without a node.
#include "ledger/approvals/approval.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/institutions.h"
#include "tests/ledger/proposals.h"

namespace circula::ledger::testing {
namespace {

// "exchange" has no node.
class NodeOperators : public ::testing::Test {
 protected:
  void TearDown() override { EXPECT_EQ(findings_in(chain), ""); }

  void admit_operator() {
    chain.upgrade_to(4);
    require_ok(chain.decide(chain.admission("cloud", {proto::ORG_KIND_NODE_OPERATOR}), {"bank"}));
  }
  // Returns whether the change was enacted, and carries it out.
  bool changes(const proto::MemberChange& change, const std::string& author,
               std::vector<std::string> signers) {
    proto::Govern body;
    *body.mutable_propose()->mutable_members() = change;
    chain.must(spec(author, kGovern, body, std::move(signers)));
    const Members members = chain.ledger().members().value();
    if (!members.next) return false;
    const proto::Configuration step = next_step(members.now, *members.next);
    chain.configure(step);
    if (is_joint(step)) chain.configure(members_after(step));
    return true;
  }
  proto::MemberChange node(unsigned id, const std::string& owner,
                           proto::MemberRole role = proto::MEMBER_ROLE_LEARNER) {
    proto::MemberChange change;
    *change.add_add() = chain.member(id, role, owner);
    return change;
  }

  DecidedChain chain{
      TestChain::Options{.rules = 3, .voters = 3, .owners = {"exchange-2", "exchange-2", "bank"}}};
};

TEST_F(NodeOperators, run_voters_and_admit_learners_except_those_of_exchanges) {
  EXPECT_FALSE(changes(node(9, "auditor"), "auditor", {"bank"}));
  admit_operator();
  ASSERT_TRUE(
      changes(node(4, "cloud", proto::MEMBER_ROLE_VOTER), "cloud", {"exchange-2", "bank", "regulator"}));
  EXPECT_FALSE(changes(node(5, "auditor"), "auditor", {}));
  EXPECT_TRUE(changes(node(5, "auditor"), "auditor", {"cloud"}));
  EXPECT_FALSE(changes(node(6, "exchange"), "exchange", {"cloud"}));
  EXPECT_TRUE(changes(node(6, "exchange"), "exchange", {"exchange-2"}));
  require_ok(chain.propose(parameter("notice_working_days", 0, 40), {"regulator"}, "exchange-2"));
  EXPECT_EQ(chain.state().status(), proto::DECISION_STATUS_OPEN);
  require_ok(chain.vote("cloud"));
  EXPECT_EQ(chain.state().status(), proto::DECISION_STATUS_ENACTED);
}

TEST_F(NodeOperators, approve_a_key_recovery_only_if_they_run_a_voter) {
  admit_operator();
  admit(chain, "member", test_oid(500));
  chain.must(
      spec("exchange", kKey, addition(chain, "second", chain.oid("exchange"), proto::KEY_USAGE_OFFICER)));
  const RecordSpec record =
      spec("exchange", kKey, recovery(chain, "new", test_oid(500)), {"second", "cloud"});
  EXPECT_EQ(chain.submit_name(record), "E_QUORUM");
  ASSERT_TRUE(
      changes(node(4, "cloud", proto::MEMBER_ROLE_VOTER), "cloud", {"exchange-2", "bank", "regulator"}));
  EXPECT_EQ(chain.submit_name(record), "E_OK");
}

TEST_F(NodeOperators, are_not_admitted_by_an_exchange_and_admit_nobody) {
  admit_operator();
  proto::Org body = registration(chain, "newcomer", test_oid(500));
  EXPECT_EQ(chain.submit_name(spec("cloud", kOrg, body)), "E_ROLE");
  body.mutable_register_()->set_kinds(0, proto::ORG_KIND_NODE_OPERATOR);
  EXPECT_EQ(chain.submit_name(spec("exchange", kOrg, body)), "E_ROLE");
}

TEST_F(NodeOperators, an_exchange_without_a_node_proposes_but_does_not_vote) {
  const proto::Proposal proposal = parameter("notice_working_days", 0, 40);
  proto::Govern removal;
  removal.mutable_propose()->mutable_members()->add_remove(3);
  EXPECT_EQ(chain.propose(proposal).code, Code::E_ROLE);
  EXPECT_EQ(chain.submit_name(spec("exchange", kGovern, removal)), "E_ROLE");
  chain.upgrade_to(4);
  EXPECT_FALSE(changes(removal.propose().members(), "exchange", {"bank", "regulator"}));
  EXPECT_EQ(chain.propose(proposal, {}, "provider").code, Code::E_ROLE);
  EXPECT_EQ(chain.propose(proposal, {}, "exchange.cdo").code, Code::E_POLICY);
  require_ok(chain.propose(proposal, {"bank", "regulator"}));
  EXPECT_EQ(chain.vote("exchange").code, Code::E_ROLE);
  EXPECT_EQ(chain.enact().code, Code::E_QUORUM);
  require_ok(chain.vote("exchange-2"));
  EXPECT_EQ(parameters_of(chain).notice_working_days(), 40U);
}

class AddedValues : public ::testing::TestWithParam<std::uint32_t> {
 protected:
  static void expect_unknown_before_rules_4(const Error& found, const std::string& detail) {
    EXPECT_EQ(found.code == Code::E_FORMAT, GetParam() < 4) << found.detail;
    EXPECT_EQ(found.detail.text().find(detail) != std::string::npos, GetParam() < 4) << found.detail;
  }
  static Error decoded(const proto::Genesis& message) {
    const auto genesis = Genesis::decode(serialise_canonical(message));
    return genesis ? Error{} : genesis.error();
  }

  const std::string unknown_kind = "14 is not a value of OrgKind";
  TestChain chain{{.rules = GetParam(), .has_outages = true}};
};
INSTANTIATE_TEST_SUITE_P(Rules, AddedValues, ::testing::Values(1U, 2U, 3U, 4U));

TEST_P(AddedValues, are_unknown_in_an_earlier_genesis) {
  proto::Genesis with_kind = chain.genesis().message(), with_gap = with_kind;
  with_kind.mutable_organisations(0)->add_kinds(proto::ORG_KIND_NODE_OPERATOR);
  expect_unknown_before_rules_4(decoded(with_kind), unknown_kind);
  with_gap.mutable_parameters()->set_outage_after_ms(60'000);
  expect_unknown_before_rules_4(decoded(with_gap), "field number 15 is unknown in Parameters");
}

TEST_P(AddedValues, are_unknown_in_earlier_records_and_inboxes) {
  proto::Org body = registration(chain, "cloud", test_oid(500));
  body.mutable_register_()->set_kinds(0, proto::ORG_KIND_NODE_OPERATOR);
  const RecordSpec record = spec("exchange", kOrg, body, {"bank"});
  expect_unknown_before_rules_4(chain.submit(record), unknown_kind);
  if (GetParam() < 2) return;
  expect_unknown_before_rules_4(chain.submit(decision(parameter("outage_after_ms", 1'800'000, 60'000))),
                                "unknown parameter");
  if (GetParam() < 3) return;
  const Bytes draft = chain.record_bytes(record);
  const Bytes signed_bytes = envelope_signing_bytes(chain.genesis().chain_id(), {crypto::leaf_hash(draft)});
  proto::Approval request;
  request.mutable_ask()->set_draft(std::string(crypto::as_text(draft)));
  proto::EnvelopeSignature& signature = *request.mutable_ask()->add_signatures();
  signature.set_public_key(public_key(chain, "exchange"));
  signature.set_signature(std::string(chain.key("exchange").sign(signed_bytes).text()));
  expect_unknown_before_rules_4(chain.submit(spec("exchange", kRecordApproval, request)), unknown_kind);
}

}  // namespace
}  // namespace circula::ledger::testing
