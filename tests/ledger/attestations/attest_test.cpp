#include <gmock/gmock.h>

#include "ledger/audit/audit_assessors.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/tasks.h"
#include "tests/ledger/attest_records.h"
#include "tests/ledger/chain_terms.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/proposals.h"
#include "tests/ledger/security_records.h"
#include "tests/ledger/trade_records.h"

namespace circula::ledger::testing {
namespace {

// "broker" and "merchant" are accredited, and "provider" holds an asset and a product.
class Attestations : public ::testing::Test {
 protected:
  static constexpr auto kCredential = proto::ATTESTATION_KIND_CREDENTIAL;
  static constexpr auto kQuality = proto::ATTESTATION_KIND_QUALITY;
  static constexpr auto kCompliance = proto::ATTESTATION_KIND_COMPLIANCE;
  static constexpr auto kValuation = proto::ATTESTATION_KIND_VALUATION;

  Attestations() {
    accredit(chain, "broker");
    accredit(chain, "merchant");
  }

  static TestChain::Options options() {
    return {.rules = TestChain::rules_from(3),
            .time_ms = ledger_ms(parse_time("2026-03-02").value()),
            .scopes = {{"department", {"35", ""}}}};
  }
  std::string attest(const std::string& issuer, const proto::Attest& body,
                     std::vector<std::string> signers = {}) {
    return outcome(chain, spec(issuer, kRecordAttest, body, std::move(signers)));
  }
  std::string assess(const proto::Attest& body) { return attest("broker", body, {"provider"}); }
  template <class Alter>
  std::string assess(proto::Attest body, Alter alter) {
    alter(body);
    return assess(body);
  }
  std::string revoke(const std::string& author, const proto::Attest& issued) {
    return attest(author, attest_revoke_body(kind_in(issued), issued.scope()));
  }
  std::string revoke_credential(const std::string& author, const std::string& assessor) {
    return attest(author, attest_revoke_body(kCredential,
                                             credential_scope(chain.oid(assessor), proto::ACTIVITY_QUALITY)));
  }
  static proto::AttestationKind kind_in(const proto::Attest& body) {
    return static_cast<proto::AttestationKind>(body.op_case());
  }
  proto::AttestationState stored(const proto::Attest& body) {
    return chain.read<proto::AttestationState>(attested_key(kind_in(body), body.scope())).value();
  }
  std::int64_t now_s() const { return static_cast<std::int64_t>(chain.time_ms() / 1000); }

  void give(const std::string& to, std::uint32_t ppm) {
    require_ok(chain.submit(with_registrar(
        chain, chain.by_cdos(kRights, transfer_body(chain, asset, "provider", {{to, ppm}}, ppm),
                             {"provider", to}))));
  }
  void set_parent(const std::string& child, const std::string& parent) {
    proto::Org body;
    body.mutable_update()->set_oid(chain.oid(child));
    proto::OrgProfile& profile = *body.mutable_update()->mutable_profile();
    profile = chain.read<proto::OrgState>(org_key(chain.oid(child)))->profile();
    profile.set_parent(chain.oid(parent));
    require_ok(chain.submit(spec(child, kOrg, body, {parent, "regulator"})));
  }
  void make_regulator(const std::string& name, const std::string& region) {
    proto::Proposal proposal;
    proto::StandingChange& change = *proposal.mutable_standing();
    change.set_oid(chain.oid(name));
    *change.mutable_before()->mutable_kinds() = chain.read<proto::OrgState>(org_key(change.oid()))->kinds();
    change.mutable_after()->add_kinds(proto::ORG_KIND_REGULATOR);
    change.mutable_after()->set_region(region);
    RecordSpec record = decision(proposal);
    record.signers = {"regulator", name};
    require_ok(chain.submit(record));
  }
  // The actors of the renewal task.
  std::vector<std::string> reminded(const proto::Attest& body) {
    const SubjectKey key = attested_key(kind_in(body), body.scope());
    const auto read = [this](const SubjectKey& subject) { return chain.ledger().subject(subject); };
    const auto found = find_tasks(chain.genesis(), read, chain.time_ms(), std::span(&key, 1), "").value();
    return found.front().tasks.empty() ? std::vector<std::string>() : found.front().tasks.front().actors;
  }

  MarketChain chain{options()};
  ShortId asset = chain.product("provider", "Bus GPS");
  ShortId product = chain.sold("provider", description("Bus index", {of_asset(asset)}));
  proto::Attest quality = attest_body(kQuality, title_scope(asset));
  proto::Attest valuation = valuation_body(asset, chain.oid("provider"));
};

TEST(AttestationFormat, state_and_kinds_mirror_the_record) {
  const auto& record = *proto::Attest::descriptor();
  for (int at = 0; at < record.field_count(); ++at) {
    const auto& field = *record.field(at);
    if (field.name() == "revoke") continue;
    const auto* mirrored = proto::AttestationState::descriptor()->FindFieldByNumber(field.number());
    ASSERT_NE(mirrored, nullptr) << field.name();
    EXPECT_EQ(mirrored->DebugString(), field.DebugString());
    if (field.containing_oneof() == nullptr) continue;
    EXPECT_EQ(attestation_name(static_cast<proto::AttestationKind>(field.number())), field.name());
  }
}

TEST(AttestationUpgrade, titles_of_rules_1_can_be_assessed_from_rules_3) {
  TestChain chain(TestChain::Options{.rules = 1});
  const ShortId asset = certified(chain, "provider", asset_body("Bus GPS"));
  const RecordSpec record =
      spec("broker", kRecordAttest, valuation_body(asset, chain.oid("provider")), {"provider"});
  chain.step_to_rules_2();
  EXPECT_EQ(outcome(chain, record), "E_TYPE");
  chain.upgrade_to(3);
  accredit(chain, "broker");
  EXPECT_EQ(outcome(chain, record), "E_OK");
}

TEST_F(Attestations, a_holder_without_right_o_cannot_displace_its_assessments) {
  give("vendor-b", 1'000'000);
  EXPECT_EQ(assess(quality), "E_POLICY");
  const proto::Attest compliance = attest_body(kCompliance, title_scope(asset));
  EXPECT_EQ(assess(compliance), "E_OK");
  EXPECT_EQ(attest("merchant", compliance, {"vendor-b"}), "E_OK");
  EXPECT_EQ(assess(compliance), "E_POLICY");
}

TEST_F(Attestations, an_assessor_cannot_retaliate_for_losing_its_credential) {
  ASSERT_EQ(assess(quality), "E_OK");
  ASSERT_EQ(revoke_credential("regulator", "broker"), "E_OK");
  EXPECT_EQ(revoke("broker", quality), "E_CRED");
  EXPECT_EQ(revoke("regulator", quality), "E_OK");
}

TEST_F(Attestations, keys_contain_the_scope) {
  proto::AttestationScope scope = title_scope(product, 2);
  scope.set_standard("GB/T 36344-2018");
  const SubjectKey key = attested_key(proto::ATTESTATION_KIND_CONFORMITY, scope);
  EXPECT_EQ(key, attestation_key(product, "conformity", 2, "GB_T~36344-2018"));
  EXPECT_TRUE(is_subject_key(key));
  EXPECT_EQ(attested_key(kValuation, valuation.scope()),
            filing_key(asset, "valuation", chain.oid("provider")));
}

TEST_F(Attestations, only_a_regulator_with_jurisdiction_accredits) {
  make_regulator("auditor", "44");
  proto::Attest body = credential_body(chain.oid("department"));
  EXPECT_EQ(attest("exchange", body), "E_ROLE");
  EXPECT_EQ(attest("auditor", body), "E_SCOPE");
  EXPECT_EQ(attest("regulator.finance", body), "E_POLICY");
  EXPECT_EQ(attest("regulator", credential_body(chain.oid("regulator"))), "E_RELATED");
  EXPECT_EQ(attest("regulator", credential_body(test_oid(999))), "E_NOT_FOUND");
  body.mutable_credential()->add_activities(proto::ACTIVITY_QUALITY);
  EXPECT_EQ(attest("regulator", body), "E_FORMAT");
  body.mutable_credential()->clear_activities();
  EXPECT_EQ(attest("regulator", body), "E_FORMAT");
}

TEST_F(Attestations, only_a_superior_regulator_overrides_another) {
  make_regulator("auditor", "35");
  make_regulator("arbitrator", "35");
  const proto::Attest body = credential_body(chain.oid("department"));
  ASSERT_EQ(attest("auditor", body), "E_OK");
  EXPECT_EQ(attest("auditor", body), "E_OK");
  EXPECT_EQ(attest("arbitrator", body), "E_SCOPE");
  EXPECT_EQ(revoke_credential("arbitrator", "department"), "E_SCOPE");
  ASSERT_EQ(revoke_credential("regulator", "department"), "E_OK");
  EXPECT_EQ(revoke_credential("auditor", "department"), "E_STATE");
  EXPECT_EQ(attest("auditor", body), "E_POLICY");
  EXPECT_EQ(attest("regulator", body), "E_OK");
  EXPECT_EQ(attest("auditor", body), "E_SCOPE");
}

TEST_F(Attestations, a_credential_covers_one_activity_until_it_ends) {
  EXPECT_EQ(attest("buyer", quality, {"provider"}), "E_CRED");
  ASSERT_EQ(assess(quality), "E_OK");
  ASSERT_EQ(revoke_credential("regulator", "broker"), "E_OK");
  EXPECT_EQ(assess(quality), "E_CRED");
  EXPECT_TRUE(is_in_force(stored(quality), now_s()));
  EXPECT_EQ(assess(valuation), "E_OK");

  proto::Attest brief = credential_body(chain.oid("broker"));
  brief.set_to_s(now_s() + kDay);
  ASSERT_EQ(attest("regulator", brief), "E_OK");
  chain.set_time_ms(ledger_ms(brief.to_s()));
  EXPECT_EQ(assess(valuation), "E_CRED");
}

TEST_F(Attestations, officer_and_cdo_sign_the_appointment) {
  const proto::Attest body = attest_body(proto::ATTESTATION_KIND_CDO, organisation_scope(chain.oid("buyer")));
  EXPECT_EQ(attest("buyer", body), "E_POLICY");
  EXPECT_EQ(attest("buyer.cdo", body), "E_POLICY");
  EXPECT_EQ(attest("broker", body, {"broker.cdo"}), "E_ROLE");
  EXPECT_EQ(attest("buyer", body, {"buyer.cdo"}), "E_OK");
  EXPECT_EQ(revoke("buyer", body), "E_OK");
}

TEST_F(Attestations, a_majority_of_one_right_is_the_client) {
  EXPECT_THAT(chain.submit(spec("broker", kRecordAttest, quality)).detail,
              ::testing::HasSubstr(chain.oid("provider")));
  give("vendor-b", 500'000);
  EXPECT_EQ(attest("broker", quality, {"vendor-b"}), "E_POLICY");
  give("vendor-b", 1);
  EXPECT_EQ(attest("broker", quality, {"vendor-b"}), "E_OK");
  EXPECT_THAT(stored(quality).clients(), ::testing::ElementsAre(chain.oid("vendor-b")));
}

TEST_F(Attestations, applicants_are_the_clients_until_the_title_ends) {
  const ShortId applied = registered(chain, "vendor-b", asset_body("Taxi GPS"));
  const proto::Attest body = attest_body(kCompliance, title_scope(applied));
  EXPECT_EQ(assess(body), "E_POLICY");
  EXPECT_EQ(attest("broker", body, {"vendor-b"}), "E_OK");
  require_ok(chain.submit(spec("registrar", kCertify, refuse_body(applied))));
  EXPECT_EQ(attest("broker", body, {"vendor-b"}), "E_STATE");
}

TEST_F(Attestations, each_holder_has_its_own_valuation) {
  const proto::Attest small = valuation_body(asset, chain.oid("vendor-b"), 1);
  ASSERT_EQ(assess(valuation), "E_OK");
  EXPECT_EQ(attest("broker", small, {"vendor-b"}), "E_NO_RIGHT");
  give("vendor-b", 1);
  EXPECT_EQ(assess(small), "E_POLICY");
  EXPECT_EQ(attest("broker", small, {"vendor-b"}), "E_OK");
  EXPECT_EQ(stored(valuation).valuation().value_minor(), 300'000'000);
}

TEST_F(Attestations, the_assessor_is_independent_of_every_holder) {
  accredit(chain, "provider");
  EXPECT_EQ(attest("provider", valuation), "E_RELATED");
  set_parent("broker", "provider");
  EXPECT_EQ(assess(valuation), "E_RELATED") << "a subsidiary";
  set_parent("broker", "buyer");
  set_parent("vendor-b", "buyer");
  EXPECT_EQ(assess(valuation), "E_OK");
  give("vendor-b", 1);
  EXPECT_EQ(assess(valuation), "E_RELATED") << "a sister company of a minority holder";
  set_parent("vendor-b", "broker");
  EXPECT_EQ(assess(valuation), "E_RELATED") << "its parent";
}

TEST_F(Attestations, a_holder_cannot_remove_or_replace_poor_scores) {
  ASSERT_EQ(assess(quality), "E_OK");
  EXPECT_EQ(revoke("provider", quality), "E_ROLE");
  EXPECT_EQ(revoke("merchant", quality), "E_ROLE");
  EXPECT_EQ(assess(quality), "E_OK");
  chain.set_time_ms(ledger_ms(stored(quality).to_s() - 30 * kDay - 1));
  EXPECT_EQ(attest("merchant", quality, {"provider"}), "E_STATE");
  chain.advance_ms(1000);
  EXPECT_EQ(attest("merchant", quality, {"provider"}), "E_OK");
  ASSERT_EQ(revoke("merchant", quality), "E_OK");
  EXPECT_EQ(assess(quality), "E_OK");
}

TEST_F(Attestations, a_regulators_revocation_lasts_until_it_signs) {
  make_regulator("auditor", "65");
  ASSERT_EQ(assess(quality), "E_OK");
  EXPECT_EQ(revoke("auditor", quality), "E_ROLE");
  ASSERT_EQ(revoke("broker", quality), "E_OK");
  EXPECT_EQ(revoke("regulator", quality), "E_OK") << "the issuer cannot pre-empt it";
  EXPECT_EQ(revoke("broker", quality), "E_STATE");
  EXPECT_EQ(assess(quality), "E_POLICY");
  EXPECT_EQ(attest("merchant", quality, {"provider", "auditor"}), "E_POLICY");
  EXPECT_EQ(attest("broker", quality, {"provider", "regulator.finance"}), "E_POLICY");
  EXPECT_EQ(attest("broker", quality, {"provider", "regulator"}), "E_OK");
  EXPECT_EQ(assess(quality), "E_OK");
}

TEST_F(Attestations, a_former_holders_regulator_loses_control_of_an_assessment) {
  make_regulator("auditor", "44");
  relocate(chain, "provider", "440300");
  ASSERT_EQ(assess(quality), "E_OK");
  ASSERT_EQ(revoke("auditor", quality), "E_OK");
  ASSERT_EQ(attest("broker", quality, {"provider", "auditor"}), "E_OK");
  give("buyer", 500'000);
  EXPECT_EQ(revoke("auditor", quality), "E_ROLE");
}

TEST_F(Attestations, a_former_co_holders_regulator_cannot_revoke_an_assessment) {
  make_regulator("auditor", "44");
  relocate(chain, "buyer", "440300");
  give("buyer", 500'000);
  ASSERT_EQ(attest("broker", quality, {"provider", "buyer"}), "E_OK");
  require_ok(chain.submit(with_registrar(
      chain, chain.by_cdos(kRights, transfer_body(chain, asset, "buyer", {{"provider", 500'000}}, 500'000),
                           {"buyer", "provider"}))));
  EXPECT_EQ(revoke("auditor", quality), "E_ROLE");
}

TEST_F(Attestations, a_refused_revocation_does_not_reveal_a_filing) {
  RecordSpec probe = spec("buyer", kRecordAttest, attest_revoke_body(kValuation, valuation.scope()));
  probe.expects[attested_key(kValuation, valuation.scope())] = 0;
  const Error absent = chain.submit(probe);
  ASSERT_EQ(assess(valuation), "E_OK");
  const Error present = chain.submit(probe);
  EXPECT_EQ(present.code, absent.code);
  EXPECT_EQ(present.detail, absent.detail);
}

TEST_F(Attestations, a_valuation_lasts_366_days_from_its_base_date) {
  valuation.set_from_s(parse_time("2025-12-31").value());
  ASSERT_EQ(assess(valuation), "E_OK");
  const std::int64_t end_s = parse_time("2027-01-01").value();
  EXPECT_TRUE(is_in_force(stored(valuation), end_s - 1));
  EXPECT_FALSE(is_in_force(stored(valuation), end_s));
  for (const std::int64_t to_s : {end_s + 1, now_s(), std::int64_t{-1}})
    EXPECT_EQ(assess(valuation, [&](auto& body) { body.set_to_s(to_s); }), "E_TIME") << to_s;
  for (const std::int64_t from_s : {now_s() + 1, now_s() - 366 * kDay, INT64_MIN})
    EXPECT_EQ(assess(valuation, [&](auto& body) { body.set_from_s(from_s); }), "E_TIME") << from_s;
}

TEST_F(Attestations, validate_a_valuation) {
  proto::ValuationClaim& claim = *valuation.mutable_valuation();
  const auto ranged = [&](std::int64_t low, std::int64_t value, std::int64_t high) {
    claim.set_low_minor(low);
    claim.set_value_minor(value);
    claim.set_high_minor(high);
    return assess(valuation);
  };
  EXPECT_EQ(ranged(0, 0, 0), "E_AMOUNT");
  EXPECT_EQ(ranged(6, 5, 7), "E_AMOUNT");
  EXPECT_EQ(ranged(3, 5, 4), "E_AMOUNT");
  EXPECT_EQ(ranged(3, 5, INT64_MAX), "E_AMOUNT");
  EXPECT_EQ(ranged(5, 5, 5), "E_OK");
  claim.mutable_methods()->RemoveLast();
  EXPECT_EQ(assess(valuation), "E_FORMAT");
  valuation.set_note("no comparable sales");
  EXPECT_EQ(assess(valuation), "E_OK");
  claim.set_currency("RMB");
  EXPECT_EQ(assess(valuation), "E_CURRENCY");
}

TEST_F(Attestations, validate_the_scope_and_the_claim) {
  EXPECT_EQ(assess(quality, [](auto& body) { body.clear_scope(); }), "E_FORMAT");
  EXPECT_EQ(assess(quality, [](auto& body) { body.clear_document(); }), "E_FORMAT");
  EXPECT_EQ(assess(quality, [](auto& body) { body.mutable_scope()->set_year(2026); }), "E_FORMAT");
  EXPECT_EQ(assess(quality, [](auto& body) { body.mutable_scope()->set_subject("short"); }), "E_FORMAT");
  EXPECT_EQ(assess(quality, [](auto& body) { body.set_note("li@mail.example"); }), "E_PI_FIELD");
  EXPECT_EQ(assess(quality, [](auto& body) { body.mutable_quality()->set_accuracy_ppm(1'000'001); }),
            "E_LIMIT");
  for (const auto& scope : {title_scope(asset, 1), title_scope(product, 0), title_scope(product, 2)})
    EXPECT_EQ(assess(attest_body(kQuality, scope)), "E_REF");
  EXPECT_EQ(assess(attest_revoke_body(proto::ATTESTATION_KIND_UNSPECIFIED, quality.scope())), "E_FORMAT");

  proto::Attest conformity =
      attest_body(proto::ATTESTATION_KIND_CONFORMITY, organisation_scope(chain.oid("provider")));
  EXPECT_EQ(chain.submit(spec("broker", kRecordAttest, conformity)).field, "body.scope.standard");
  conformity.mutable_scope()->set_standard("GB_T~36073-2025");
  EXPECT_EQ(assess(conformity), "E_FORMAT");
  conformity.mutable_scope()->set_standard("GB/T 36073-2025");
  EXPECT_EQ(assess(conformity), "E_OK");
  conformity.mutable_conformity()->set_level(11);
  EXPECT_EQ(assess(conformity), "E_LIMIT");
}

TEST_F(Attestations, listing_requires_compliance_of_that_version_once_switched_on) {
  const auto by_both = [](const proto::Listing& body) {
    return spec("provider", kListing, body, {"exchange"});
  };
  proto::Listing offer =
      chain.listing_body(product, chain.agree("provider", product, all_to(chain.oid("provider"))));
  const ShortId listing = chain.create(by_both(offer));
  turn_on(chain, "compliance_required");
  EXPECT_EQ(outcome(chain, spec("buyer", kOrder, chain.order_body(listing))), "E_OK");
  require_ok(chain.submit(by_both(chain.suspend_body(listing))));
  EXPECT_EQ(outcome(chain, by_both(chain.resume_body(listing))), "E_ASSESS_MISSING");
  ASSERT_EQ(assess(attest_body(kCompliance, title_scope(product, 1))), "E_OK");
  EXPECT_EQ(outcome(chain, by_both(chain.resume_body(listing))), "E_OK");

  require_ok(chain.submit(by_both(chain.delist_body(listing))));
  require_ok(chain.submit(
      spec("provider.cdo", kProduct, version_body(product, 2, description("Bus index", {of_asset(asset)})))));
  offer.mutable_list()->set_product_version(2);
  EXPECT_EQ(outcome(chain, by_both(offer)), "E_ASSESS_MISSING");
  const proto::Attest second = attest_body(kCompliance, title_scope(product, 2));
  ASSERT_EQ(assess(second), "E_OK");
  ASSERT_EQ(revoke("broker", second), "E_OK");
  EXPECT_EQ(outcome(chain, by_both(offer)), "E_ASSESS_MISSING");
  ASSERT_EQ(assess(second), "E_OK");
  EXPECT_EQ(outcome(chain, by_both(offer)), "E_OK");
}

TEST_F(Attestations, remind_the_client_during_the_last_30_days) {
  for (proto::Attest* body : {&quality, &valuation}) {
    body->set_to_s(now_s() + 31 * kDay);
    ASSERT_EQ(assess(*body), "E_OK");
  }
  EXPECT_TRUE(reminded(quality).empty());
  chain.advance_ms(kDayMs);
  EXPECT_EQ(reminded(quality), std::vector{chain.oid("provider")});
  EXPECT_EQ(reminded(valuation), std::vector{chain.oid("provider")});
  ASSERT_EQ(revoke("broker", valuation), "E_OK");
  EXPECT_TRUE(reminded(valuation).empty());
  chain.advance_ms(30 * kDayMs);
  EXPECT_TRUE(reminded(quality).empty());
}

TEST_F(Attestations, audit_detects_unaccredited_and_related_assessors) {
  ASSERT_EQ(assess(quality), "E_OK");
  const proto::AttestationState report = stored(quality);
  auto credential =
      chain.read<proto::AttestationState>(attestation_key(chain.oid("broker"), "credential", "quality"))
          .value();
  auto rule = make_assessors_rule();
  const auto finding = [&](const proto::AttestationState& state, std::uint16_t type = kEffectAttested) {
    const Entry entry = RecordEntry{};
    const std::vector<AppliedEffect> effects{
        {attested_key(state.kind(), state.scope()), encode(Effect{type, 0, canonical_text(state)})}};
    AuditFindings findings;
    const AuditedState at_end(chain.ledger());
    rule->entry({UINT64_MAX, 0, chain.time_ms(), entry, nullptr, {}, effects, &at_end}, findings);
    return findings.kept().empty() ? "" : findings.kept().front().text;
  };
  using ::testing::HasSubstr;
  EXPECT_THAT(finding(report), HasSubstr("without a valid credential"));
  EXPECT_EQ(finding(credential), "");

  AuditMemory saved;
  rule->remember(saved);
  const Bytes bytes = saved.take();
  AuditMemory restored(bytes);
  rule = make_assessors_rule();
  rule->remember(restored);
  EXPECT_EQ(finding(report), "");

  give("vendor-b", 1);
  set_parent("vendor-b", "broker");
  EXPECT_THAT(finding(report), HasSubstr("is related to " + chain.oid("vendor-b")));
  EXPECT_EQ(finding(credential, kEffectAttestationRevoked), "");
  EXPECT_THAT(finding(report), HasSubstr("without a valid credential"));
  credential.set_issuer(chain.oid("exchange"));
  EXPECT_THAT(finding(credential), HasSubstr("is not a regulator"));
}

}  // namespace
}  // namespace circula::ledger::testing
