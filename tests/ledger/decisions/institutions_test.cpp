// Who the chain's institutions are, by decision: whom the members admit, and what they make of an
// organisation.
#include "tests/ledger/institutions.h"

#include "ledger/decisions/matter.h"

namespace circula::ledger {
namespace {

using testing::Institutions;
using testing::OnSale;
using testing::RecordSpec;
using testing::require_ok;
using testing::spec;

const testing::NamedShares kAllToProvider = {{"provider", 1'000'000}};

class Admission : public Institutions {
 protected:
  using Institutions::Institutions;
  // Whose proof of possession is for the code that it then has.
  proto::Proposal registrar(const std::string& name, const std::string& code) {
    return chain_.admission(name, {proto::ORG_KIND_REGISTRAR}, code);
  }
};

TEST_F(Admission, lets_a_registrar_certify) {
  decided(registrar("registrar-9", "R9"));
  const ShortId asset = testing::registered(chain_, "provider", testing::asset_body("Bus GPS"));
  must(spec("registrar-9.cdo", testing::kCertify, testing::notice_body(asset)));
  must(spec("registrar-9.cdo", testing::kCertify,
            testing::issue_body(chain_, asset, kAllToProvider, kAllToProvider, kAllToProvider)));
  EXPECT_TRUE(testing::asset_state(chain_, asset).certificate().starts_with("R9-"));
}

TEST_F(Admission, lets_an_exchange_admit_members_and_list_what_they_sell) {
  decided(chain_.admission("exchange-9", {proto::ORG_KIND_EXCHANGE}));
  member("seller", "exchange-9");
  EXPECT_EQ(org("seller").admitted_by(), oid("exchange-9"));

  OnSale sale;
  sale.product =
      chain_.made_by(chain_.product_spec("seller", chain_.product("seller", "roads"), "roads index"));
  chain_.certify(sale.product, "seller");
  sale.agreement =
      chain_.made_by(chain_.agreement_spec("seller", sale.product, testing::all_to(oid("seller"))));
  RecordSpec listing = chain_.listing_spec("seller", sale, 1'000);
  auto body = parse_canonical<proto::Listing>(listing.body).value();
  body.mutable_list()->set_exchange(oid("exchange-9"));
  listing.body = serialise_canonical(body);
  listing.signers = {"exchange-9"};
  EXPECT_EQ(submit(listing), "E_BANK");
  decided(bank("exchange-9", "", "bank"));
  EXPECT_EQ(submit(listing), "E_OK");
}

TEST_F(Admission, lets_an_exchange_run_a_voter_and_decide) {
  decided(chain_.admission("exchange-9", {proto::ORG_KIND_EXCHANGE}));
  EXPECT_EQ(chain_.propose(release("arbitrator"), {}, "exchange-9").code,
            chain_.ledger().rules().has(Feature::kNodeOperators) ? Code::E_OK : Code::E_ROLE)
      << "no node yet";
  must(add_node(9, "exchange-9", {"exchange-9"}));
  follow_voters();
  proto::Govern body;
  body.mutable_propose()->mutable_members()->add_promote(9);
  must(spec("exchange-2", testing::kGovern, body, {"exchange-9", "bank"}));
  follow_voters();
  EXPECT_EQ(voter_count(chain_.ledger().members()->now), 4U);

  ASSERT_EQ(chain_.propose(release("arbitrator"), {"bank"}, "exchange-9").code, Code::E_OK);
  EXPECT_EQ(chain_.state().status(), proto::DECISION_STATUS_ENACTED) << "three of four voters";
  EXPECT_EQ(org("arbitrator").status(), proto::ORG_STATUS_EXITED);
}

TEST_F(Admission, refuses_what_is_no_institution_or_not_new) {
  EXPECT_EQ(outcome_of(chain_.admission("seller", {proto::ORG_KIND_PROVIDER})), "E_ROLE");
  EXPECT_EQ(outcome_of(chain_.admission("nobody", {proto::ORG_KIND_UNSPECIFIED})), "E_FORMAT");
  proto::Proposal again = registrar("registrar-9", "R9");
  again.mutable_admit()->set_oid(oid("provider"));
  EXPECT_EQ(outcome_of(again), "E_POP") << "its keys have signed for another code";
  *again.mutable_admit() =
      chain_.organisation_entry("late", oid("provider"), {proto::ORG_KIND_REGISTRAR}, "R9");
  EXPECT_EQ(outcome_of(again), "E_ORG_EXISTS");
  decided(release("arbitrator"));
  *again.mutable_admit() =
      chain_.organisation_entry("later", oid("arbitrator"), {proto::ORG_KIND_ARBITRATOR}, "");
  EXPECT_EQ(outcome_of(again), "E_ORG_EXISTS") << "nobody has the code of one that left";
}

TEST_F(Admission, refuses_keys_that_somebody_has) {
  const auto with_keys_of = [&](const std::string& name, unsigned number) {
    proto::Proposal proposal;
    *proposal.mutable_admit() =
        chain_.organisation_entry(name, testing::test_oid(number), {proto::ORG_KIND_REGISTRAR}, "R9");
    return outcome_of(proposal);
  };
  EXPECT_EQ(with_keys_of("node", 801), "E_KEY_REUSED");
  EXPECT_EQ(with_keys_of("provider", 802), "E_KEY_REUSED");
  EXPECT_EQ(with_keys_of("registrar-9", 803), "E_OK");
}

TEST_F(Admission, refuses_a_registrar_code_that_another_one_had) {
  EXPECT_EQ(outcome_of(registrar("registrar-9", "R1")), "E_DUPLICATE") << "of genesis";
  decided(registrar("registrar-9", "R9"));
  EXPECT_EQ(outcome_of(registrar("registrar-10", "R9")), "E_DUPLICATE");
  decided(release("registrar-9", "registrar"), {"registrar"});
  EXPECT_EQ(outcome_of(registrar("registrar-10", "R9")), "E_DUPLICATE") << "its certificates stay";
  decided(standing("registrar-2", {proto::ORG_KIND_REGISTRAR}, "R22"));
  EXPECT_EQ(outcome_of(registrar("registrar-10", "R2")), "E_DUPLICATE");
  EXPECT_EQ(outcome_of(registrar("registrar-10", "R22")), "E_DUPLICATE");
}

TEST_F(Admission, refuses_a_parent_that_nobody_knows) {
  proto::Proposal proposal = registrar("registrar-9", "R9");
  proposal.mutable_admit()->mutable_profile()->set_parent(testing::test_oid(999));
  EXPECT_EQ(outcome_of(proposal), "E_NOT_FOUND");
  proposal.mutable_admit()->mutable_profile()->set_parent(oid("provider"));
  EXPECT_EQ(outcome_of(proposal), "E_OK");
}

// With the waiting periods of production, in which regulators object.
class Vetoes : public Admission {
 protected:
  Vetoes() : Admission(proto::PROFILE_PRODUCTION) {}
  std::vector<std::string> regulators() {
    const auto chain = chain_.read<proto::ChainState>(config_key("chain"));
    std::vector<std::string> names;
    for (const std::string& one : chain->regulators()) names.push_back(chain_.name_of(one));
    std::ranges::sort(names);
    return names;
  }
  std::string veto_by(const std::string& name) {
    require_ok(chain_.propose(release("arbitrator"), {}, "exchange-2"));
    return std::string(ledger::name(chain_.veto(name).code));
  }
};

TEST_F(Vetoes, are_of_admitted_regulators_of_the_whole_chain) {
  decided(chain_.admission("regulator-2", {proto::ORG_KIND_REGULATOR}));
  proto::Proposal of_a_region = chain_.admission("regulator-3", {proto::ORG_KIND_REGULATOR});
  of_a_region.mutable_admit()->mutable_profile()->set_region("3501");
  decided(of_a_region, {"regulator-2"});
  EXPECT_EQ(regulators(), (std::vector<std::string>{"regulator", "regulator-2"}));
  EXPECT_EQ(veto_by("regulator-2"), "E_OK");
  EXPECT_EQ(veto_by("regulator-3"), "E_ROLE");
  EXPECT_EQ(decide(release("arbitrator")).code, Code::E_TOO_SOON) << "regulator-2 may object";
}

TEST_F(Vetoes, come_and_go_with_what_a_regulator_supervises) {
  proto::Proposal narrower = standing("regulator", {proto::ORG_KIND_REGULATOR});
  narrower.mutable_standing()->mutable_after()->set_region("3501");
  decided(narrower);
  EXPECT_TRUE(regulators().empty());
  EXPECT_EQ(veto_by("regulator"), "E_ROLE");
  EXPECT_EQ(submit(spec("regulator", testing::kOrg, testing::suspension(oid("provider")))), "E_SCOPE");

  proto::Proposal wider = standing("regulator", {proto::ORG_KIND_REGULATOR});
  wider.mutable_standing()->mutable_after()->set_region("");
  decided(wider);
  EXPECT_EQ(regulators(), std::vector<std::string>{"regulator"});
  EXPECT_EQ(veto_by("regulator"), "E_OK");
  EXPECT_EQ(submit(spec("regulator", testing::kOrg, testing::suspension(oid("provider")))), "E_OK");
}

TEST_F(Vetoes, end_when_the_regulator_leaves) {
  decided(chain_.admission("regulator-2", {proto::ORG_KIND_REGULATOR}));
  decided(release("regulator-2"), {"regulator-2"});
  EXPECT_EQ(regulators(), std::vector<std::string>{"regulator"});
  EXPECT_EQ(decide(release("arbitrator")).code, Code::E_OK) << "nobody waits for its word";
}

class Standing : public Institutions {};

TEST_F(Standing, frees_a_member_that_becomes_an_institution_from_its_exchange) {
  member("member", "exchange");
  const auto suspend = [&] {
    return submit(spec("exchange", testing::kOrg, testing::suspension(oid("member"))));
  };
  ASSERT_EQ(suspend(), "E_OK");
  must(spec("exchange", testing::kOrg, testing::reinstatement(oid("member"))));

  decided(standing("member", {proto::ORG_KIND_REGISTRAR, proto::ORG_KIND_PROVIDER}, "R9"));
  EXPECT_EQ(org("member").admitted_by(), "");
  EXPECT_EQ(suspend(), "E_SCOPE");
  EXPECT_EQ(submit(spec("member", testing::kOrg, testing::exit_of(oid("member")), {"exchange"})), "E_STATE");
  const ShortId asset = testing::registered(chain_, "provider", testing::asset_body("Bus GPS"));
  EXPECT_EQ(submit(spec("member.cdo", testing::kCertify, testing::notice_body(asset))), "E_OK");
}

// Otherwise its exchange could lift what the regulator of that time had decided.
TEST_F(Standing, of_a_former_regulator_does_not_lift_its_suspensions) {
  member("member", "exchange");
  must(spec("regulator", testing::kOrg, testing::suspension(oid("member"))));
  decided(standing("regulator", {proto::ORG_KIND_AUDITOR}));
  EXPECT_EQ(submit(spec("exchange", testing::kOrg, testing::reinstatement(oid("member")))), "E_ROLE");
}

TEST_F(Standing, of_a_registrar_ends_when_another_one_has_its_titles) {
  const ShortId asset = testing::certified(chain_, "provider", testing::asset_body("Bus GPS"));
  const std::vector<proto::OrgKind> provider = {proto::ORG_KIND_PROVIDER};
  EXPECT_EQ(outcome_of(standing("registrar", provider)), "E_REF");
  EXPECT_EQ(outcome_of(standing("registrar", provider, "", "registrar")), "E_REF");
  EXPECT_EQ(outcome_of(standing("registrar", provider, "", "bank")), "E_ROLE");
  EXPECT_EQ(outcome_of(standing("registrar", provider, "", "registrar-3"), {"registrar-3"}), "E_REF")
      << "its certificates would have no number";
  EXPECT_EQ(outcome_of(standing("registrar", provider, "", "registrar-2")), "E_POLICY")
      << "who takes over signs";
  EXPECT_EQ(outcome_of(standing("registrar", provider, "R1", "registrar-2"), {"registrar-2"}), "E_ROLE");
  decided(standing("registrar", provider, "", "registrar-2"), {"registrar-2"});

  const auto revoke = [&](const std::string& by) {
    return submit(spec(by, testing::kCertify, testing::revoke_body(asset)));
  };
  EXPECT_EQ(revoke("registrar"), "E_ROLE");
  EXPECT_EQ(revoke("registrar-3"), "E_SCOPE");
  EXPECT_EQ(revoke("registrar-2"), "E_OK");
  EXPECT_EQ(outcome_of(standing("registrar", {proto::ORG_KIND_REGISTRAR}, "R11")), "E_STATE")
      << "it never gets its titles back";
}

TEST_F(Standing, of_a_bank_stays_while_it_serves_an_exchange) {
  decided(chain_.admission("bank-2", {proto::ORG_KIND_BANK}));
  const auto drop = [&] { return decide(standing("bank-2", {proto::ORG_KIND_PROVIDER})); };
  decided(bank("exchange", "bank", "bank-2"), {"bank-2"});
  const Error refused = drop();
  EXPECT_EQ(refused.code, Code::E_IN_USE);
  EXPECT_NE(refused.detail.text().find("appoint another bank"), std::string::npos) << refused.detail;
  decided(bank("exchange", "bank-2", "bank"));
  EXPECT_EQ(drop().code, Code::E_OK);
}

TEST_F(Standing, keeps_a_kind_that_lets_it_run_its_nodes) {
  using enum proto::OrgKind;
  EXPECT_EQ(outcome_of(standing("exchange-2", {ORG_KIND_PROVIDER})), "E_STATE") << "it has members";
  must(add_node(9, "auditor", {"auditor"}));
  EXPECT_EQ(outcome_of(standing("auditor", {ORG_KIND_ARBITRATOR})), "E_IN_USE") << "a change is on its way";
  follow_voters();
  EXPECT_EQ(outcome_of(standing("auditor", {ORG_KIND_ARBITRATOR})), "E_IN_USE");
  EXPECT_EQ(outcome_of(standing("auditor", {ORG_KIND_REGULATOR})), "E_OK") << "regulators run such nodes";
}

TEST_F(Standing, is_refused_when_it_is_none) {
  using enum proto::OrgKind;
  EXPECT_EQ(outcome_of(standing("registrar", {ORG_KIND_REGISTRAR}, "R1")), "E_DUPLICATE");
  EXPECT_EQ(outcome_of(standing("provider", {})), "E_FORMAT");
  EXPECT_EQ(outcome_of(standing("provider", {ORG_KIND_UNSPECIFIED})), "E_FORMAT");
  EXPECT_EQ(outcome_of(standing("provider", {ORG_KIND_PROVIDER, ORG_KIND_REGISTRAR})), "E_FORMAT");
  EXPECT_EQ(outcome_of(standing("provider", {ORG_KIND_PROVIDER}, "R9")), "E_ROLE");
  EXPECT_EQ(outcome_of(standing("provider", {ORG_KIND_BUYER}, "", "buyer"), {"buyer"}), "E_REF");
  proto::Proposal nowhere = standing("regulator", {ORG_KIND_REGULATOR});
  nowhere.mutable_standing()->mutable_after()->set_region("00");
  EXPECT_EQ(outcome_of(nowhere), "E_FORMAT");
}

TEST_F(Standing, counts_only_on_the_one_that_it_was_proposed_from) {
  using enum proto::OrgKind;
  const proto::Proposal arbitrator = standing("merchant", {ORG_KIND_ARBITRATOR, ORG_KIND_MERCHANT});
  require_ok(chain_.propose(arbitrator, {}, "exchange-2"));
  decided(standing("merchant", {ORG_KIND_AUDITOR}));
  EXPECT_EQ(decide(arbitrator).code, Code::E_CONFLICT);
  EXPECT_EQ(org("merchant").kinds(0), ORG_KIND_AUDITOR);
}

// Otherwise it could change them whenever the members are about to decide what it is.
TEST_F(Standing, of_an_institution_is_not_for_itself_to_change) {
  proto::Org body;
  body.mutable_update()->set_oid(oid("auditor"));
  *body.mutable_update()->mutable_profile() = org("auditor").profile();
  body.mutable_update()->mutable_profile()->set_name("Auditor of all");
  EXPECT_EQ(submit(spec("auditor", testing::kOrg, body)), "E_OK");
  body.mutable_update()->mutable_profile()->set_region("11");
  EXPECT_EQ(submit(spec("auditor", testing::kOrg, body)), "E_ROLE");
}

}  // namespace
}  // namespace circula::ledger
