// Attempts to choose a regulator, or to act beyond one's rank or province.
#include "ledger/assets/objection.pb.h"
#include "tests/ledger/duties/duty_market.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/pledge_records.h"
#include "tests/ledger/security_records.h"

namespace circula::ledger::testing {
namespace {

// The provider and its titles are in Fujian.
class Jurisdiction : public DutyMarket {
 protected:
  static constexpr std::uint16_t kUpdateTitle = 7, kObject = 9;
  using Signers = std::vector<std::string>;

  explicit Jurisdiction(std::uint32_t rules = TestChain::rules_from(3)) : DutyMarket(rules) {
    for (const auto& [name, region] :
         {std::pair("fujian", "35"), {"peer", "35"}, {"xiamen", "3502"}, {"beijing", "11"}}) {
      proto::Proposal proposal = chain.admission(name, {proto::ORG_KIND_REGULATOR});
      proposal.mutable_admit()->mutable_profile()->set_region(region);
      require_ok(chain.decide(proposal));
    }
  }
  std::string update(const std::string& name, const std::string& region, const std::string& parent,
                     const Signers& signers = {}) {
    proto::Org body;
    body.mutable_update()->set_oid(chain.oid(name));
    proto::OrgProfile& profile = *body.mutable_update()->mutable_profile();
    profile.set_name(name);
    profile.set_region(region);
    if (!parent.empty()) profile.set_parent(chain.oid(parent));
    return submit(spec(name, kOrg, body, signers));
  }
  std::string suspend(const std::string& by, const std::string& name = "provider") {
    return submit(spec(by, kOrg, suspension(chain.oid(name))));
  }
  std::string reinstate(const std::string& by) {
    return submit(spec(by, kOrg, reinstatement(chain.oid("provider"))));
  }
  Seconds now_s() { return static_cast<Seconds>(chain.time_ms() / 1000); }
};

TEST_F(Jurisdiction, changes_only_with_a_regulator_of_both_places) {
  for (const char* signer : {"exchange", "beijing", "fujian", "regulator.finance"})
    EXPECT_EQ(update("provider", "11", "", {signer}), "E_POLICY") << signer;
  EXPECT_EQ(submit(plain_freeze_spec(id_text(sale.product), "beijing")), "E_SCOPE");
  EXPECT_EQ(update("provider", "3501", "", {"fujian"}), "E_OK");
  EXPECT_EQ(update("provider", "11", "", {"regulator"}), "E_OK");

  proto::TitleUpdate body;
  body.mutable_change()->set_subject(id_text(asset));
  *body.mutable_change()->mutable_description() = asset_state(chain, asset).description();
  body.mutable_change()->mutable_description()->set_region("11");
  EXPECT_EQ(submit(spec("provider", kUpdateTitle, body, {"beijing"})), "E_POLICY");
  EXPECT_EQ(submit(spec("provider", kUpdateTitle, body, {"regulator"})), "E_OK");
}

TEST_F(Jurisdiction, a_sector_regulator_cannot_move_a_member_out_of_a_province) {
  proto::Proposal proposal = chain.admission("sector", {proto::ORG_KIND_REGULATOR});
  proposal.mutable_admit()->mutable_profile()->clear_region();
  proposal.mutable_admit()->mutable_profile()->set_industry("J");
  require_ok(chain.decide(proposal));
  const auto move = [&](const char* region, const char* industry, const char* regulator) {
    proto::Org body;
    body.mutable_update()->set_oid(chain.oid("provider"));
    proto::OrgProfile& profile = *body.mutable_update()->mutable_profile();
    profile.set_name("provider");
    profile.set_region(region);
    profile.set_industry(industry);
    return submit(spec("provider", kOrg, body, {regulator}));
  };
  ASSERT_EQ(move("3501", "J", "regulator"), "E_OK");
  EXPECT_EQ(move("11", "J", "sector"), "E_POLICY");
  EXPECT_EQ(move("3501", "I", "fujian"), "E_POLICY") << "nor a province out of a sector";
  EXPECT_EQ(move("11", "I", "regulator"), "E_OK");
}

TEST_F(Jurisdiction, a_frozen_member_cannot_exit) {
  const ShortId freeze = chain.made_by(plain_freeze_spec(chain.oid("broker")));
  const proto::Org body = exit_of(chain.oid("broker"));
  EXPECT_EQ(submit(spec("broker", kOrg, body, {"exchange"})), "E_FROZEN");
  chain.must(lifting_spec(freeze));
  EXPECT_EQ(submit(spec("broker", kOrg, body, {"exchange"})), "E_OK");
}

TEST_F(Jurisdiction, a_parent_consents_and_only_a_regulator_removes_it) {
  EXPECT_EQ(update("buyer", "", "arbitrator"), "E_POLICY");
  EXPECT_EQ(update("buyer", "", "broker", {"broker"}), "E_OK");
  EXPECT_EQ(update("buyer", "", "broker"), "E_OK");
  EXPECT_EQ(update("buyer", "", "", {"broker"}), "E_POLICY");
  EXPECT_EQ(update("buyer", "", "", {"regulator"}), "E_OK");
  proto::Org body = registration(chain, "member", test_oid(500));
  body.mutable_register_()->mutable_profile()->set_parent(chain.oid("registrar"));
  EXPECT_EQ(submit(spec("exchange", kOrg, body)), "E_POLICY");
  EXPECT_EQ(submit(spec("exchange", kOrg, body, {"registrar"})), "E_OK");
}

TEST_F(Jurisdiction, suspensions_follow_rank) {
  EXPECT_EQ(suspend("fujian", "peer"), "E_SCOPE");
  EXPECT_EQ(submit(spec("fujian", kKey, revocation(chain, "peer.cdo"))), "E_SCOPE");
  ASSERT_EQ(suspend("fujian"), "E_OK");
  for (const char* other : {"peer", "xiamen"}) {
    EXPECT_EQ(reinstate(other), "E_SCOPE");
    EXPECT_EQ(suspend(other), "E_STATE");
  }
  EXPECT_EQ(suspend("regulator"), "E_OK");
  EXPECT_EQ(reinstate("fujian"), "E_SCOPE");
  EXPECT_EQ(reinstate("regulator"), "E_OK");
  EXPECT_EQ(suspend("xiamen"), "E_OK");
  EXPECT_EQ(reinstate("fujian"), "E_OK");
  EXPECT_EQ(suspend("xiamen"), "E_SCOPE");
  EXPECT_EQ(suspend("fujian", "xiamen"), "E_OK");
}

TEST_F(Jurisdiction, an_overruled_exchange_cannot_repeat_its_sanction) {
  const std::string member = test_oid(500);
  admit(chain, "member", member);
  chain.must(spec("member", kKey, addition(chain, "member.cdo", member, proto::KEY_USAGE_CDO)));
  for (const char* lifter : {"exchange", "regulator"}) {
    chain.must(spec("exchange", kOrg, suspension(member)));
    chain.must(spec(lifter, kOrg, reinstatement(member)));
  }
  EXPECT_EQ(submit(spec("exchange", kOrg, suspension(member))), "E_SCOPE");
  EXPECT_EQ(submit(spec("exchange", kKey, revocation(chain, "member.cdo"))), "E_SCOPE");
  EXPECT_EQ(submit(spec("regulator", kOrg, suspension(member))), "E_OK");
}

TEST_F(Jurisdiction, a_regulator_overrules_an_exchange_that_only_revokes_keys) {
  const std::string member = test_oid(500);
  admit(chain, "member", member);
  for (const char* key : {"member.first", "member.second"})
    chain.must(spec("member", kKey, addition(chain, key, member, proto::KEY_USAGE_FINANCE)));
  chain.must(spec("exchange", kKey, revocation(chain, "member.first")));
  EXPECT_EQ(submit(spec("beijing", kOrg, reinstatement(member))), "E_SCOPE");
  EXPECT_EQ(submit(spec("regulator", kOrg, reinstatement(member))), "E_OK");
  EXPECT_EQ(submit(spec("regulator", kOrg, reinstatement(member))), "E_STATE");
  EXPECT_EQ(submit(spec("exchange", kKey, revocation(chain, "member.second"))), "E_SCOPE");
  EXPECT_EQ(submit(spec("member", kKey, revocation(chain, "member.second"))), "E_OK");
}

TEST_F(Jurisdiction, a_province_and_an_exchange_cannot_revoke_the_last_key) {
  relocate(chain, "buyer", "35");
  for (const auto& [name, approvers] :
       {std::pair("provider", Signers{"regulator"}), {"buyer", {"exchange", "bank"}}}) {
    ASSERT_EQ(suspend("fujian", name), "E_OK");
    EXPECT_EQ(submit(spec("fujian", kKey, revocation(chain, name), {"exchange"})), "E_QUORUM");
    EXPECT_EQ(submit(spec("fujian", kKey, revocation(chain, name), approvers)), "E_OK");
  }
}

TEST_F(Jurisdiction, a_frozen_application_binds_only_its_applicants_and_its_regulators_province) {
  const auto apply = [&](const std::string& applicant, const std::string& region) {
    proto::TitleApplication body = application_body(chain, "ports", {applicant}, proto::TITLE_BASIS_OWN);
    body.mutable_description()->set_region(region);
    return chain.made_by(title_spec(applicant + ".cdo", kAssetRegister, 2, body));
  };
  const auto issue = [&](const std::string& applicant, const std::string& region) {
    const ShortId id = apply(applicant, region);
    chain.must(spec("registrar", kCertify, notice_body(id)));
    const NamedShares all{{applicant, 1'000'000}};
    return submit(spec("registrar", kCertify, issue_body(chain, id, all, all, all)));
  };
  chain.must(plain_freeze_spec(id_text(apply("broker", "11")), "beijing"));
  EXPECT_EQ(issue("broker", "35"), "E_FROZEN");
  EXPECT_EQ(issue("buyer", "11"), "E_FROZEN");
  EXPECT_EQ(issue("provider", "35"), "E_OK");
}

TEST_F(Jurisdiction, over_seizures_and_credentials_follows_the_owner) {
  chain.fund("provider", 1);
  proto::Attest credential = credential_body(chain.oid("provider"));
  credential.mutable_credential()->clear_activities();
  credential.mutable_credential()->add_activities(proto::ACTIVITY_QUALITY);
  chain.must(spec("fujian", kRecordAttest, credential));
  const auto shares = seizure_body(chain, chain.made_by(plain_freeze_spec(id_text(asset), "fujian")));
  const auto money =
      seizure_body(chain, chain.made_by(plain_freeze_spec(chain.oid("provider"), "fujian")), 1);
  relocate(chain, "provider", "11");
  for (const proto::RegSeize& body : {shares, money}) {
    EXPECT_EQ(submit(seizure_spec(body, "fujian")), "E_SCOPE");
    EXPECT_EQ(submit(seizure_spec(body)), "E_OK");
  }
  EXPECT_EQ(submit(spec("beijing", kRecordAttest, credential)), "E_OK");
}

TEST_F(Jurisdiction, a_province_seizes_under_its_citys_freeze) {
  const ShortId order = chain.made_by(plain_freeze_spec(id_text(sale.product), "xiamen"));
  EXPECT_EQ(submit(seizure_spec(seizure_body(chain, order), "fujian")), "E_OK");
}

TEST_F(Jurisdiction, local_freezes_leave_space_for_superiors) {
  for (const auto& [target, limit] : {std::pair(id_text(sale.product), 12), {chain.oid("provider"), 48}}) {
    RecordSpec lifting;
    for (int n = 0; n < limit; ++n)
      lifting = lifting_spec(chain.made_by(plain_freeze_spec(target, "xiamen")));
    EXPECT_EQ(submit(plain_freeze_spec(target, "xiamen")), "E_LIMIT");
    EXPECT_EQ(submit(plain_freeze_spec(target)), "E_OK");
    lifting.author = "fujian";
    EXPECT_EQ(submit(lifting), "E_OK");
  }
}

TEST_F(Jurisdiction, a_province_cannot_release_a_pledge_during_a_national_freeze) {
  accredit(chain, "broker");
  chain.must(spec("broker", kRecordAttest, valuation_body(asset, chain.oid("provider")), {"provider"}));
  const ShortId pledge = chain.made_by(
      spec("provider", kRecordPledge, pledge_open_body(asset, 1'000, chain.oid("buyer"), now_s() + kDay),
           {"provider.cdo", "buyer", "registrar"}));
  const ShortId order = chain.made_by(plain_freeze_spec(id_text(asset)));
  const RecordSpec release = spec("fujian", kRecordPledge, pledge_release_body(pledge, true));
  EXPECT_EQ(submit(release), "E_SCOPE");
  chain.must(lifting_spec(order));
  EXPECT_EQ(submit(release), "E_SCOPE") << "the lender is outside the province";
  relocate(chain, "buyer", "350200");
  EXPECT_EQ(submit(release), "E_OK");
}

TEST_F(Jurisdiction, a_seizure_respects_a_superiors_suspension_and_reinstatement) {
  chain.fund("provider", 5);
  const auto body = seizure_body(chain, chain.made_by(plain_freeze_spec(chain.oid("provider"), "fujian")), 1);
  for (const auto& [by, during, after] :
       {std::tuple("regulator", "E_SCOPE", "E_OK"), {"fujian", "E_OK", "E_SCOPE"}}) {
    ASSERT_EQ(suspend(by), "E_OK");
    EXPECT_EQ(submit(seizure_spec(body, "fujian")), during);
    ASSERT_EQ(reinstate("regulator"), "E_OK");
    EXPECT_EQ(submit(seizure_spec(body, "fujian")), after);
  }
}

TEST_F(Jurisdiction, a_province_cannot_seize_after_a_superior_lifted_its_freeze) {
  chain.fund("provider", 1);
  for (const auto& [target, amount] : {std::pair(id_text(asset), 0), {chain.oid("provider"), 1}}) {
    chain.must(lifting_spec(chain.made_by(plain_freeze_spec(target, "fujian"))));
    const auto body = seizure_body(chain, chain.made_by(plain_freeze_spec(target, "fujian")), amount);
    EXPECT_EQ(submit(seizure_spec(body, "fujian")), "E_SCOPE");
    EXPECT_EQ(submit(seizure_spec(body)), "E_OK");
  }
}

TEST_F(Jurisdiction, upholding_an_overdue_objection_has_the_limits_of_a_seizure) {
  proto::Objection body;
  body.mutable_open()->set_subject(id_text(asset));
  body.mutable_open()->set_ground(proto::ObjectionGround_MAX);
  body.mutable_open()->set_note("ours");
  const ShortId objection = chain.made_by(spec("buyer", kObject, body));
  body.mutable_resolve()->set_objection(id_text(objection));
  body.mutable_resolve()->set_reason("examined");
  body.mutable_resolve()->set_upheld(true);
  *body.mutable_resolve()->mutable_document() = data_digest("ruling");
  go_to("2026-05-01");
  const ShortId order = chain.made_by(plain_freeze_spec(id_text(asset)));
  EXPECT_EQ(submit(spec("fujian", kObject, body)), "E_SCOPE");
  chain.must(lifting_spec(order));
  relocate(chain, "provider", "11");
  EXPECT_EQ(submit(spec("fujian", kObject, body)), "E_SCOPE");
  relocate(chain, "provider", "35");
  EXPECT_EQ(submit(spec("fujian", kObject, body)), "E_OK");
}

TEST_F(Jurisdiction, a_revoked_assessment_is_neither_respelled_nor_revoked_against_a_superior) {
  accredit(chain, "broker");
  proto::AttestationScope scope = organisation_scope(chain.oid("provider"));
  const auto assess = [&](const char* standard, const Signers& signers) {
    scope.set_standard(standard);
    return submit(
        spec("broker", kRecordAttest, attest_body(proto::ATTESTATION_KIND_CONFORMITY, scope), signers));
  };
  ASSERT_EQ(assess("GB/T 36073-2018", {"provider"}), "E_OK");
  const proto::Attest revoke = attest_revoke_body(proto::ATTESTATION_KIND_CONFORMITY, scope);
  chain.must(spec("fujian", kRecordAttest, revoke));
  EXPECT_EQ(assess("GB/T36073-2018", {"provider"}), "E_POLICY");
  EXPECT_EQ(assess("GB/T 36073-2018", {"provider", "regulator"}), "E_OK");
  EXPECT_EQ(submit(spec("fujian", kRecordAttest, revoke)), "E_SCOPE");
  EXPECT_EQ(submit(spec("regulator", kRecordAttest, revoke)), "E_OK");
}

TEST_F(Jurisdiction, a_province_cannot_revoke_a_nationally_approved_export) {
  relocate(chain, "buyer", "81");
  const ShortId personal = registered(chain, "provider", personal_asset_body("passengers"));
  chain.must(consent_spec(personal, 0));
  certify(chain, personal, "provider");
  const auto scope = client_scope(personal, chain.oid("provider"), chain.oid("buyer"));
  chain.must(
      spec("provider", kRecordAttest,
           export_body(scope, proto::EXPORT_ROUTE_ASSESSMENT, lawful_basis_body(personal).basis().persons()),
           {"regulator"}));
  const proto::Attest revoke = attest_revoke_body(proto::ATTESTATION_KIND_EXPORT, scope);
  EXPECT_EQ(submit(spec("fujian", kRecordAttest, revoke)), "E_SCOPE");
  EXPECT_EQ(submit(spec("regulator", kRecordAttest, revoke)), "E_OK");
}

class JurisdictionUpgrade : public Jurisdiction {
 protected:
  JurisdictionUpgrade() : Jurisdiction(2) {}
};

TEST_F(JurisdictionUpgrade, lets_a_regulator_reject_the_objection_of_a_self_declared_subsidiary) {
  ASSERT_EQ(update("buyer", "11", "regulator"), "E_OK");
  proto::Objection body;
  body.mutable_open()->set_subject(id_text(asset));
  body.mutable_open()->set_ground(proto::ObjectionGround_MAX);
  body.mutable_open()->set_note("ours");
  const ShortId objection = chain.made_by(spec("buyer", kObject, body));
  const auto resolve = [&](bool upheld) {
    body.mutable_resolve()->set_objection(id_text(objection));
    body.mutable_resolve()->set_reason("examined");
    body.mutable_resolve()->set_upheld(upheld);
    *body.mutable_resolve()->mutable_document() = data_digest("ruling");
    return submit(spec("regulator", kObject, body));
  };
  go_to("2026-05-01");
  EXPECT_EQ(resolve(false), "E_RELATED");
  chain.upgrade_to(3);
  EXPECT_EQ(resolve(true), "E_RELATED");
  EXPECT_EQ(resolve(false), "E_OK");
}

TEST_F(JurisdictionUpgrade, lets_a_suspended_holder_renew_but_not_deregister) {
  const Seconds ends_s = asset_state(chain, asset).valid_to_s();
  chain.set_time_ms(ledger_ms(ends_s - 5 * kDay));
  ASSERT_EQ(suspend("fujian"), "E_OK");
  proto::TitleUpdate body;
  body.mutable_renew()->set_subject(id_text(asset));
  body.mutable_renew()->set_to_s(ends_s + kDay);
  EXPECT_EQ(submit(spec("provider", kUpdateTitle, body)), "E_ORG_SUSPENDED");
  chain.upgrade_to(3);
  proto::TitleDecision decision;
  decision.mutable_answer()->set_title_request(id_text(chain.made_by(spec("provider", kUpdateTitle, body))));
  chain.must(title_spec("registrar", kCertify, 2, decision));
  EXPECT_EQ(asset_state(chain, asset).valid_to_s(), ends_s + kDay);
  body.mutable_deregister()->set_subject(id_text(asset));
  EXPECT_EQ(submit(spec("provider", kUpdateTitle, body)), "E_ORG_SUSPENDED");
}

}  // namespace
}  // namespace circula::ledger::testing
