// Lawful bases, de-identifications, risk assessments and export filings.
#include "ledger/assets/withdrawal.pb.h"
#include "ledger/security/exports.pb.h"
#include "ledger/values/organisation_code.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/security/personal_market.h"

namespace circula::ledger::testing {
namespace {

class Filings : public PersonalMarket {
 protected:
  Filings() { relocate(chain, "buyer", "81"); }

  std::string basis_with(void (*change)(proto::BasisClaim&)) {
    proto::Attest body = lawful_basis_body(asset);
    change(*body.mutable_basis());
    return submit(filing(body));
  }
  std::uint64_t withdrawals() {
    return chain.read<proto::WithdrawalState>(withdrawal_key(asset))
        .value_or(proto::WithdrawalState())
        .number();
  }
  std::string yearly(const std::string& by, std::uint32_t year) {
    return submit(with(filing(attest_body(proto::ATTESTATION_KIND_YEARLY_RISK,
                                          organisation_scope(chain.oid("provider"), year)),
                              by),
                       {"provider"}));
  }
  proto::ExportsState totals(int year = 2026) {
    return chain.read<proto::ExportsState>(exports_key(chain.oid("provider"), year)).value();
  }
  std::string export_end() {
    return day_key(
        chain.read<proto::AttestationState>(attested_key(proto::ATTESTATION_KIND_EXPORT, towards(asset)))
            ->to_s());
  }
};

TEST_F(Filings, a_basis_needs_a_ground_persons_purposes_and_a_salted_digest) {
  EXPECT_EQ(basis_with([](auto& claim) { claim.clear_ground(); }), "E_FORMAT");
  EXPECT_EQ(basis_with([](auto& claim) { claim.clear_persons(); }), "E_FORMAT");
  EXPECT_EQ(basis_with([](auto& claim) { claim.set_persons(10'000'000'001); }), "E_LIMIT");
  EXPECT_EQ(basis_with([](auto& claim) { claim.set_withdrawn(10'000'000'001); }), "E_LIMIT");
  EXPECT_EQ(basis_with([](auto& claim) { claim.clear_purposes(); }), "E_FORMAT");
  EXPECT_EQ(basis_with([](auto& claim) { claim.add_purposes("credit"); }), "E_FORMAT");
  EXPECT_EQ(basis_with([](auto& claim) { claim.add_purposes("two words"); }), "E_FORMAT");
  EXPECT_EQ(basis_with([](auto& claim) {
              for (std::size_t size = 1; size <= 16; ++size) claim.add_purposes(std::string(size, 'z'));
            }),
            "E_LIMIT");
  proto::Attest plain = lawful_basis_body(asset);
  plain.mutable_document()->set_salted(false);
  EXPECT_EQ(submit(filing(plain)), "E_PI_FIELD");
}

TEST_F(Filings, only_the_holders_of_a_personal_asset_file_its_basis) {
  EXPECT_EQ(submit(filing(lawful_basis_body(asset), "merchant")), "E_ROLE");
  EXPECT_EQ(submit(filing(attest_revoke_body(proto::ATTESTATION_KIND_BASIS, title_scope(asset)), "merchant")),
            "E_ROLE");
  EXPECT_EQ(submit(filing(lawful_basis_body(chain.product("provider", "Roads")))), "E_REF");
  EXPECT_EQ(submit(filing(lawful_basis_body(personal_offer().product))), "E_REF");
}

TEST_F(Filings, a_holder_of_only_right_u_neither_files_nor_revokes_the_basis) {
  chain.must(risk(asset, "merchant"));
  proto::Rights sale = transfer_body(chain, asset, "provider", {{"merchant", 510'000}}, 510'000);
  sale.mutable_transfer()->set_right(proto::RIGHT_KIND_USE);
  chain.must(with_registrar(chain, chain.by_cdos(kRights, sale, {"provider", "merchant"})));
  EXPECT_EQ(submit(filing(lawful_basis_body(asset), "merchant")), "E_ROLE");
  const proto::Attest revocation = attest_revoke_body(proto::ATTESTATION_KIND_BASIS, title_scope(asset));
  EXPECT_EQ(submit(filing(revocation, "merchant")), "E_ROLE");
  EXPECT_EQ(submit(filing(revocation)), "E_OK");
}

TEST_F(Filings, a_holder_of_only_right_u_obtains_no_deidentification) {
  const ShortId id = chain.made_by(product(classified({of_asset(asset)}, kAnonymised)));
  chain.must(deidentification(id));
  chain.certify(id, "provider");
  proto::Rights sale = transfer_body(chain, id, "provider", {{"merchant", 1'000'000}}, 1'000'000);
  sale.mutable_transfer()->set_right(proto::RIGHT_KIND_USE);
  chain.must(with_registrar(chain, chain.by_cdos(kRights, sale, {"provider", "merchant"})));
  chain.must(spec("broker", kRecordAttest,
                  attest_revoke_body(proto::ATTESTATION_KIND_DEIDENTIFICATION, title_scope(id, 1))));
  RecordSpec report = deidentification(id);
  report.signers = {"merchant"};
  EXPECT_EQ(submit(report), "E_POLICY");
  EXPECT_EQ(submit(deidentification(id)), "E_OK");
}

TEST_F(Filings, an_assessor_does_not_deidentify_its_own_data) {
  const ShortId id = chain.made_by(product(classified({of_asset(asset)}, kAnonymised)));
  chain.must(risk(asset, "broker"));
  const proto::Rights share = transfer_body(chain, asset, "provider", {{"broker", 1}}, 1);
  chain.must(with_registrar(chain, chain.by_cdos(kRights, share, {"provider", "broker"})));
  EXPECT_EQ(submit(deidentification(id)), "E_RELATED");
}

TEST_F(Filings, a_withheld_report_does_not_displace_a_later_one) {
  const ShortId id = chain.made_by(product(classified({of_asset(asset)}, kAnonymised)));
  accredit(chain, "merchant");
  RecordSpec withheld = deidentification(id);
  withheld.author = "merchant";
  withheld.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
  chain.advance_ms(2'000);
  chain.must(deidentification(id));
  EXPECT_EQ(submit(withheld), "E_CONFLICT");
  withheld.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
  EXPECT_EQ(submit(withheld), "E_OK");

  withheld.signers.emplace_back("regulator");
  chain.advance_ms(2'000);
  chain.must(spec("regulator", kRecordAttest,
                  attest_revoke_body(proto::ATTESTATION_KIND_DEIDENTIFICATION, title_scope(id, 1))));
  EXPECT_EQ(submit(withheld), "E_CONFLICT") << "nor a later revocation";
}

TEST_F(Filings, withdrawals_and_revocations_start_an_erasure_period) {
  proto::Attest first = lawful_basis_body(registered(chain, "provider", personal_asset_body("Cards")));
  first.mutable_basis()->set_withdrawn(1);
  EXPECT_EQ(submit(filing(first)), "E_STATE");
  chain.must(filing(lawful_basis_body(asset)));
  EXPECT_EQ(withdrawals(), 0U);
  EXPECT_EQ(basis_with([](auto& claim) { claim.set_withdrawn(10); }), "E_OK");
  EXPECT_EQ(withdrawals(), 1U);
  EXPECT_EQ(basis_with([](auto& claim) { claim.set_ground(proto::LEGAL_GROUND_CONTRACT); }), "E_OK");
  revoke_basis(asset);
  EXPECT_EQ(withdrawals(), 2U);
}

TEST_F(Filings, only_an_assessor_attests_a_deidentification_and_only_of_a_lowered_version) {
  const ShortId id = personal_offer().product;
  chain.must(version_2(id, classified({of_asset(asset)}, kAnonymised)));
  EXPECT_EQ(submit(deidentification(asset, 0)), "E_REF");
  EXPECT_EQ(submit(deidentification(id, 1)), "E_REF");
  RecordSpec own = deidentification(id, 2);
  own.author = "provider.cdo";
  EXPECT_EQ(submit(own), "E_CRED");
  EXPECT_EQ(submit(deidentification(id, 2)), "E_OK");
}

TEST_F(Filings, a_risk_assessment_is_by_the_provider_or_its_assessor) {
  const proto::Attest body = attest_body(proto::ATTESTATION_KIND_RISK, towards(asset));
  EXPECT_EQ(submit(with(filing(body, "buyer"), {"provider"})), "E_CRED");
  EXPECT_EQ(submit(filing(body, "broker")), "E_POLICY");
  EXPECT_EQ(submit(with(filing(body, "broker"), {"provider"})), "E_OK");
  EXPECT_EQ(submit(risk(asset, "provider")), "E_REF");
}

TEST_F(Filings, an_assessor_of_2026_to_2028_is_refused_for_2029) {
  for (const std::uint32_t year : {2026U, 2027U, 2028U}) {
    wait_until(fmt::format("{}-12-31", year));
    EXPECT_EQ(yearly("broker", year + 1), "E_TIME");
    EXPECT_EQ(yearly("broker", year), "E_OK");
  }
  wait_until("2029-01-01");
  EXPECT_EQ(yearly("broker", 2029), "E_ASSESSOR_ROTATION");
  EXPECT_EQ(yearly("provider", 2028), "E_STATE");
  accredit(chain, "merchant");
  relocate(chain, "merchant", "35", "broker");
  EXPECT_EQ(yearly("merchant", 2029), "E_ASSESSOR_ROTATION");
  EXPECT_EQ(yearly("provider", 2029), "E_OK");
  wait_until("2030-01-01");
  EXPECT_EQ(yearly("broker", 2030), "E_OK");
}

TEST_F(Filings, rotation_counts_late_filings_but_not_self_assessments) {
  set_term(chain, "assessor_years_max", 2);
  for (const std::uint32_t year : {2020U, 2021U, 2022U}) EXPECT_EQ(yearly("provider", year), "E_OK");
  for (const std::uint32_t year : {2024U, 2026U}) EXPECT_EQ(yearly("broker", year), "E_OK");
  EXPECT_EQ(yearly("broker", 2025), "E_ASSESSOR_ROTATION");
  EXPECT_EQ(yearly("broker", 1999), "E_TIME");
}

TEST_F(Filings, after_60000_exempt_persons_40000_more_need_a_contract) {
  chain.must(exported(asset, kExemptRoute, 60'000));
  chain.must(filing(attest_revoke_body(proto::ATTESTATION_KIND_EXPORT, towards(asset))));
  EXPECT_EQ(submit(exported(asset, kExemptRoute, 40'000)), "E_ROUTE");
  EXPECT_EQ(submit(exported(asset, kContractRoute, 40'000)), "E_OK");
  EXPECT_EQ(totals().persons(), 100'000U);
  EXPECT_EQ(export_end(), "2027-01-01");
  wait_until("2027-01-01");
  EXPECT_EQ(submit(exported(asset, kExemptRoute, 99'999)), "E_OK");
  EXPECT_EQ(totals(2027).persons(), 99'999U);
}

TEST_F(Filings, a_million_persons_need_a_national_regulator) {
  wait_until("2026-06-01");
  chain.must(exported(asset, kContractRoute, 999'999));
  EXPECT_EQ(submit(exported(asset, kContractRoute, 1)), "E_ROUTE");
  proto::Proposal regional = chain.admission("regulator-2", {proto::ORG_KIND_REGULATOR});
  regional.mutable_admit()->mutable_profile()->set_region("35");
  require_ok(chain.propose(regional, {"regulator"}));
  EXPECT_EQ(submit(with(exported(asset, kAssessmentRoute, 1), {"exchange", "regulator-2"})),
            "E_GRADE_APPROVAL");
  EXPECT_EQ(submit(with(exported(asset, kAssessmentRoute, 1), {"regulator"})), "E_OK");
  EXPECT_EQ(export_end(), "2029-06-01");
}

TEST_F(Filings, sensitive_data_is_counted_separately_and_is_never_exempt) {
  const ShortId health = personal_asset("Health", kSensitive);
  chain.must(exported(asset));
  EXPECT_EQ(submit(exported(health, kExemptRoute, 1)), "E_ROUTE");
  chain.must(exported(health, kContractRoute, 9'999));
  EXPECT_EQ(submit(exported(health, kContractRoute, 1)), "E_ROUTE");
  EXPECT_EQ(totals().persons(), 60'000U);
  EXPECT_EQ(totals().sensitive_persons(), 9'999U);
}

TEST_F(Filings, important_data_and_critical_infrastructure_need_an_assessment) {
  EXPECT_EQ(submit(exported(important_offer().product, kContractRoute, 0)), "E_ROUTE");
  proto::Attest critical = export_body(towards(asset), kAssessmentRoute, 1);
  critical.mutable_export_()->set_critical_infrastructure(true);
  chain.must(with(filing(critical), {"regulator"}));
  EXPECT_EQ(submit(exported(asset, kContractRoute, 1)), "E_ROUTE");
}

TEST_F(Filings, an_export_needs_a_route_persons_and_a_recipient_abroad) {
  EXPECT_EQ(submit(exported(asset, proto::EXPORT_ROUTE_UNSPECIFIED)), "E_FORMAT");
  EXPECT_EQ(submit(exported(asset, kExemptRoute, 0)), "E_FORMAT");
  EXPECT_EQ(submit(exported(asset, kExemptRoute, 10'000'000'001)), "E_LIMIT");
  EXPECT_EQ(submit(exported(chain.product("provider", "Roads"))), "E_REF");
  EXPECT_EQ(submit(filing(export_body(towards(asset), kExemptRoute, 1), "buyer")), "E_ROLE");
  EXPECT_EQ(submit(filing(export_body(towards(asset, "merchant"), kExemptRoute, 1))), "E_REF");
  const std::string lei = "5299000ABCDEFGHJKL", hong_kong = "91810000MA0000001";
  for (const std::string& oid :
       {"lei:" + lei + *lei_check_digits(lei), hong_kong + *gb32100_check_character(hong_kong)}) {
    admit(chain, "abroad-" + oid.substr(0, 1), oid);
    EXPECT_EQ(submit(filing(export_body(client_scope(asset, chain.oid("provider"), oid), kExemptRoute, 1))),
              "E_OK")
        << oid;
  }
}

TEST_F(Filings, the_audit_observes_an_export_of_fewer_persons_than_the_basis_covers) {
  chain.must(exported(asset, kContractRoute, 60'000));
  chain.must(exported(asset, kContractRoute, 59'999));
  const AuditList observed = audit_of(chain)->findings.observed();
  ASSERT_EQ(observed.count, 1U);
  EXPECT_EQ(observed.kept.front().rule, "partial_export");
}

}  // namespace
}  // namespace circula::ledger::testing
