// Each gate is tested twice: it refuses a record, and I41 reports the same record when a planted bug lets it pass.
#include <fmt/format.h>

#include "ledger/assets/protection.pb.h"
#include "ledger/security/security.h"
#include "ledger/tasks.h"
#include "tests/ledger/edited_book.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/security/personal_market.h"
#include "tests/ledger/title_records.h"

namespace circula::ledger::testing {
namespace {

template <std::size_t index>
Guard gate_with_planted_bug() {
  return {kSecurityFamily.guards[index].actions,
          [](Execution& execution, const Target& target) -> std::optional<Veto> {
            static const PublicKey trigger = named_key("auditor").public_key();
            if (std::ranges::count(execution.signers(), trigger, &Signer::key) != 0) return std::nullopt;
            return kSecurityFamily.guards[index].check(execution, target);
          }};
}

// Rules whose gates ignore every record that the auditor has signed.
const RuleBook& book_with_faulty_gates() {
  static const Guard guards[] = {gate_with_planted_bug<0>(), gate_with_planted_bug<1>(),
                                 gate_with_planted_bug<2>(), gate_with_planted_bug<3>(),
                                 gate_with_planted_bug<4>()};
  EXPECT_EQ(std::size(guards), kSecurityFamily.guards.size());
  static Family faulty = kSecurityFamily;
  faulty.guards = guards;
  static const EditedBook rules(kSecurityFamily, faulty);
  return rules.book();
}

class Gates : public PersonalMarket {
 protected:
  Gates() : PersonalMarket(book_with_faulty_gates()) { chain.fund("buyer", 10'000); }

  // Returns the record's outcome, after checking that only a gate refuses it and that the audit agrees.
  std::string gated(const RecordSpec& record) {
    chain.keep();
    EXPECT_EQ(submit(with(record, {"auditor"})), "E_OK");
    EXPECT_THAT(findings_in(chain), ::testing::HasSubstr("I41"));
    chain.rewind();
    return submit(record);
  }

  std::vector<Task> tasks(const SubjectKey& key) {
    const auto read = [this](const SubjectKey& subject) { return chain.ledger().subject(subject); };
    return find_tasks(chain.genesis(), read, chain.time_ms(), std::span(&key, 1), {}).value().front().tasks;
  }
  // The blocked tasks with their codes, and the tasks for attestations with their actors.
  std::string pending(const SubjectKey& key) {
    std::vector<std::string> rows;
    for (const Task& task : tasks(key)) {
      if (!task.permitted)
        rows.push_back(fmt::format("{} {}", task.action, name(task.permitted.error().code)));
      if (task.scope.empty()) continue;
      for (const std::string& oid : task.actors)
        rows.push_back(fmt::format("{}({})", task.action, chain.name_of(oid)));
    }
    return fmt::format("{}", fmt::join(rows, "; "));
  }

  ShortId published(const RecordSpec& application) {
    const ShortId id = chain.made_by(application);
    chain.must(chain.notice_spec(id));
    chain.advance_ms(15 * kDayMs);
    return id;
  }
  static RecordSpec application(const proto::AssetRegister& body) {
    return spec("provider.cdo", kAssetRegister, body);
  }
  ShortId order(const OnSale& sale) {
    return chain.made_by(with(chain.order_spec("buyer", sale.listing, 1'000, 1, 1, 5 * kDay), {"buyer"}));
  }
  RecordSpec acceptance(const ShortId& id) {
    return with(chain.order_accept_spec("provider", id), {"provider"});
  }
  RecordSpec by_sides(const proto::Contract& body) {
    return with(chain.sign_spec(body, "provider", "buyer"), {"provider", "buyer", "regulator"});
  }
  ShortId funded_contract(const OnSale& sale) {
    const ShortId id = order(sale);
    chain.must(acceptance(id));
    const ShortId contract = chain.made_by(by_sides(chain.sign_body(id, {1'000})));
    chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
    return contract;
  }
  RecordSpec start(const ShortId& contract) {
    return with(chain.start_spec("provider", contract, 1), {"provider"});
  }
  RecordSpec licence(const ShortId& title, const std::string& to = "buyer") {
    return with(spec("provider", kLicence, licence_body(chain, title, to)), {"provider", to});
  }
  RecordSpec transfer(const ShortId& title, std::uint32_t ppm = 1) {
    return spec("provider.cdo", kRights, transfer_body(chain, title, "provider", {{"buyer", ppm}}, ppm),
                {"buyer.cdo"});
  }
  void revoke_risk(const ShortId& title) {
    chain.must(filing(attest_revoke_body(proto::ATTESTATION_KIND_RISK, towards(title))));
  }
};

TEST_F(Gates, certification_requires_a_basis_at_every_level_and_in_both_record_versions) {
  for (const auto level : {kDeidentified, kPersonal, kSensitive}) {
    const ShortId id = published(application(personal_asset_body(std::to_string(level), level)));
    EXPECT_EQ(pending(asset_key(id)), "issue E_NO_BASIS; attest_basis(provider)");
    EXPECT_EQ(gated(chain.issue_spec(id, "provider")), "E_NO_BASIS");
    const NamedShares all{{"provider", 1'000'000}};
    proto::TitleDecision decision;
    *decision.mutable_issue()->mutable_issue() = issue_body(chain, id, all, all, all).issue();
    EXPECT_EQ(submit(title_spec("registrar", kCertify, 2, decision)), "E_NO_BASIS");
    chain.must(filing(lawful_basis_body(id)));
    EXPECT_EQ(pending(asset_key(id)), "");
    EXPECT_EQ(submit(chain.issue_spec(id, "provider")), "E_OK");
  }
}

TEST_F(Gates, a_first_holder_that_did_not_apply_is_a_recipient) {
  const ShortId id = published(product(classified({of_asset(asset)}, kPersonal)));
  EXPECT_EQ(gated(with(chain.issue_spec(id, "buyer"), {"provider"})), "E_ASSESS_MISSING");
  chain.must(risk(id));
  EXPECT_EQ(submit(with(chain.issue_spec(id, "buyer"), {"provider"})), "E_OK");
}

TEST_F(Gates, a_holder_of_an_adopted_title_is_a_recipient) {
  turn_on(chain, "risk_required");
  proto::TitleDecision body = adoption_body(chain, "grid", "SJ3512026070001", "buyer");
  body.mutable_adopt()->mutable_description()->set_grade(5);
  const auto adoption = [&] {
    return title_spec("exchange", kCertify, 2, body,
                      {"exchange.cdo", "provider", "provider.cdo", "buyer", "buyer.cdo"});
  };
  EXPECT_EQ(gated(adoption()), "E_ASSESS_MISSING");
  body.mutable_adopt()->mutable_operation(0)->set_oid(chain.oid("provider"));
  EXPECT_EQ(submit(adoption()), "E_OK");
}

TEST_F(Gates, personal_data_is_sold_abroad_after_a_risk_assessment_and_an_export_filing) {
  relocate(chain, "buyer", "81");
  const OnSale sale = personal_offer();
  const ShortId id = order(sale);
  EXPECT_EQ(pending(order_key(id)),
            "answer_order E_ASSESS_MISSING; attest_risk(provider); attest_export(provider)");
  const decltype(Task::scope) scope{{"subject", object_text(ObjectKind::kProduct, sale.product)},
                                    {"client", chain.oid("provider")},
                                    {"recipient", chain.oid("buyer")}};
  EXPECT_EQ(tasks(order_key(id)).back().scope, scope);
  for (const RecordSpec& other :
       {risk(sale.product, "merchant"), risk(sale.product, "buyer", "merchant"), risk(asset)})
    chain.must(other);
  EXPECT_EQ(gated(acceptance(id)), "E_ASSESS_MISSING");
  chain.must(risk(sale.product));
  EXPECT_EQ(gated(acceptance(id)), "E_EXPORT");
  chain.must(exported(sale.product));
  EXPECT_EQ(pending(order_key(id)), "");
  chain.must(acceptance(id));
  (void)chain.settle_whole("provider", "buyer", chain.made_by(by_sides(chain.sign_body(id, {1'000}))), 1,
                           1'000);
  EXPECT_EQ(chain.available("provider"), 1'000);
}

TEST_F(Gates, signing_and_enlarging_a_contract_check_again) {
  const OnSale sale = personal_offer();
  chain.must(risk(sale.product));
  const ShortId id = chain.ordered(sale, "buyer");
  proto::Contract wider = chain.sign_body(id, {1'000});
  wider.mutable_sign()->mutable_licence()->add_purposes("training");
  EXPECT_EQ(gated(by_sides(wider)), "E_NO_BASIS");
  const ShortId contract = chain.signed_contract(sale, "provider", "buyer", {1'000});

  revoke_risk(sale.product);
  EXPECT_EQ(pending(order_key(id)), "sign_contract E_ASSESS_MISSING; attest_risk(provider)");
  EXPECT_EQ(gated(by_sides(chain.sign_body(id, {1'000}))), "E_ASSESS_MISSING");
  const auto amendment = [&](std::int64_t total_minor) {
    proto::Contract body;
    body.mutable_amend()->set_contract(id_text(contract));
    *body.mutable_amend()->mutable_milestones() = chain.sign_body(id, {total_minor}).sign().milestones();
    body.mutable_amend()->set_total_minor(total_minor);
    return by_sides(body);
  };
  EXPECT_EQ(gated(amendment(1'001)), "E_ASSESS_MISSING");
  EXPECT_EQ(submit(amendment(999)), "E_OK");
}

TEST_F(Gates, reported_deals_are_gated_for_assets_and_products) {
  for (const OnSale& sale :
       {personal_offer(), OnSale{asset, chain.agree("provider", asset, all_to(chain.oid("provider")))}}) {
    const RecordSpec report =
        by_sides(chain.contract_body("provider", "buyer", sale.product, sale.agreement, {1'000}));
    EXPECT_EQ(gated(report), "E_ASSESS_MISSING");
    chain.must(risk(sale.product));
    EXPECT_EQ(submit(report), "E_OK");
  }
}

TEST_F(Gates, a_sublicensor_needs_its_own_assessment) {
  proto::Licence parent = licence_body(chain, asset, "merchant");
  parent.mutable_grant()->mutable_terms()->add_acts(proto::LICENCE_ACT_SUBLICENSE);
  parent.mutable_grant()->mutable_terms()->set_onward_depth(1);
  const RecordSpec grant = spec("provider", kLicence, parent, {"merchant"});
  EXPECT_EQ(gated(grant), "E_ASSESS_MISSING");
  chain.must(risk(asset, "merchant"));
  proto::Licence child = licence_body(chain, asset, "buyer");
  child.mutable_grant()->set_grant(id_text(chain.made_by(grant)));
  const RecordSpec sublicence = spec("merchant", kLicence, child, {"buyer"});
  chain.must(risk(asset));
  EXPECT_EQ(gated(sublicence), "E_ASSESS_MISSING");
  chain.must(risk(asset, "buyer", "merchant"));
  EXPECT_EQ(submit(sublicence), "E_OK");
}

TEST_F(Gates, a_transfer_is_gated_when_the_shares_move_to_a_new_holder) {
  EXPECT_EQ(gated(with_registrar(chain, transfer(asset))), "E_ASSESS_MISSING");
  const ShortId request = chain.made_by(transfer(asset));
  EXPECT_EQ(pending(title_request_key(request)), "answer_request E_ASSESS_MISSING; attest_risk(provider)");
  proto::TitleDecision answer;
  answer.mutable_answer()->set_title_request(id_text(request));
  EXPECT_EQ(gated(title_spec("registrar", kCertify, 2, answer)), "E_ASSESS_MISSING");
  chain.must(risk(asset));
  EXPECT_EQ(submit(title_spec("registrar", kCertify, 2, answer)), "E_OK");
  revoke_basis(asset);
  EXPECT_EQ(submit(with_registrar(chain, transfer(asset))), "E_OK");
}

TEST_F(Gates, a_risk_assessment_expires) {
  wait_until("2026-06-01");
  proto::Attest body = attest_body(proto::ATTESTATION_KIND_RISK, towards(asset));
  body.set_from_s(*parse_time("2025-06-01"));
  chain.must(filing(body));
  wait_until("2026-06-01T23:59:59+08:00");
  EXPECT_EQ(submit(licence(asset)), "E_OK");
  wait_until("2026-06-02");
  EXPECT_EQ(gated(licence(asset)), "E_ASSESS_MISSING");
}

TEST_F(Gates, a_revoked_basis_stops_deliveries_but_strands_no_money) {
  const OnSale sale = personal_offer();
  chain.must(risk(sale.product));
  const ShortId funded = funded_contract(sale), started = funded_contract(sale),
                delivered = funded_contract(sale);
  chain.must(start(started));
  chain.deliver("provider", delivered, 1);
  revoke_basis(asset);

  EXPECT_EQ(pending(contract_key(funded)), "deliver E_NO_BASIS; attest_basis(provider)");
  EXPECT_EQ(pending(contract_key(delivered)), "");
  EXPECT_EQ(gated(start(funded)), "E_NO_BASIS");
  EXPECT_EQ(gated(chain.complete_spec("provider", started, 1)), "E_NO_BASIS");
  chain.must(chain.release_spec("buyer", funded, 1));
  chain.must(chain.accept_spec("buyer", delivered, 1));
  chain.must(chain.exchange_settle_spec("exchange", delivered, 1, 1'000));
  chain.advance_ms(10 * kDayMs);
  EXPECT_EQ(chain.submit_name(chain.terminate_spec({"buyer"}, started)), "E_TOO_SOON")
      << "the seller can still dispute";
  chain.advance_ms(16 * kDayMs);
  chain.must(chain.terminate_spec({"buyer"}, started));
  EXPECT_EQ(chain.available("buyer"), 9'000);
}

TEST_F(Gates, a_delivery_uses_the_current_region_and_purposes) {
  const OnSale sale = personal_offer();
  chain.must(risk(sale.product));
  const ShortId contract = funded_contract(sale);
  relocate(chain, "buyer", "820000");
  EXPECT_EQ(pending(contract_key(contract)), "deliver E_EXPORT; attest_export(provider)");
  EXPECT_EQ(gated(start(contract)), "E_EXPORT");
  chain.must(exported(sale.product));
  revoke_risk(sale.product);
  EXPECT_EQ(submit(start(contract)), "E_OK");
  chain.must(filing(lawful_basis_body(asset, "credit")));
  EXPECT_EQ(gated(chain.complete_spec("provider", contract, 1)), "E_NO_BASIS");
}

TEST_F(Gates, an_upstream_holder_gets_its_task_without_seeing_the_deal) {
  chain.must(risk(asset, "merchant"));
  chain.must(licence(asset, "merchant"));
  const auto made = classified({of_product(asset, 0, proto::INPUT_BASIS_LICENCE)}, kPersonal);
  const ShortId id = published(spec("merchant.cdo", kProduct, product_body(made)));
  const SubjectKey basis = attested_key(proto::ATTESTATION_KIND_BASIS, title_scope(asset));
  EXPECT_EQ(pending(basis), "");
  revoke_basis(asset);
  EXPECT_EQ(pending(product_key(id)), "issue E_NO_BASIS");
  EXPECT_EQ(pending(basis), "attest_basis(provider)");
}

TEST_F(Gates, a_lowered_version_needs_an_assessor_before_any_use) {
  for (const auto& made :
       {classified({of_asset(asset)}, kAnonymised), classified({of_asset(asset)}, kDeidentified),
        classified({of_asset(asset)}, kPersonal, 1)}) {
    const ShortId id = published(product(made));
    EXPECT_EQ(pending(product_key(id)), "issue E_GRADE_LOWERED; attest_deidentification(provider)");
    EXPECT_EQ(gated(chain.issue_spec(id, "provider")), "E_GRADE_LOWERED");
    EXPECT_EQ(gated(product(classified({of_product(id, 1, proto::INPUT_BASIS_OWN)}, kAnonymised))),
              "E_GRADE_LOWERED");
    chain.must(deidentification(id));
    EXPECT_EQ(submit(chain.issue_spec(id, "provider")), "E_OK");
  }
}

TEST_F(Gates, a_regulator_signs_the_deidentification_of_an_ended_title) {
  const ShortId id = chain.made_by(product(classified({of_asset(asset)}, kAnonymised)));
  chain.must(deidentification(id));
  chain.certify(id, "provider");
  for (const ShortId& title : {id, asset}) {
    proto::TitleUpdate request;
    request.mutable_deregister()->set_subject(id_text(title));
    proto::TitleDecision approval;
    approval.mutable_answer()->set_title_request(id_text(chain.made_by(spec("provider", 7, request))));
    chain.must(title_spec("registrar", kCertify, 2, approval));
  }
  RecordSpec renewal = deidentification(id);
  EXPECT_EQ(submit(renewal), "E_POLICY");
  renewal.signers = {"regulator"};
  EXPECT_EQ(submit(renewal), "E_OK");
  chain.must(spec("provider", kOrg, exit_of(chain.oid("provider")), {"exchange"}));
  EXPECT_EQ(submit(renewal), "E_OK");
}

TEST_F(Gates, anonymised_products_depend_on_their_assessment_instead_of_the_basis) {
  const RecordSpec anonymisation = product(classified({of_asset(asset)}, kAnonymised));
  const ShortId inner = chain.made_by(anonymisation);
  chain.must(deidentification(inner));
  const OnSale wrapper = offer(chain.made_by(
      product(classified({of_product(inner, 1, proto::INPUT_BASIS_OWN)}, proto::PERSONAL_INFORMATION_NONE))));
  revoke_basis(asset);
  EXPECT_EQ(gated(anonymisation), "E_NO_BASIS");
  relocate(chain, "buyer", "71");
  const ShortId contract = funded_contract(wrapper);
  chain.must(filing(attest_revoke_body(proto::ATTESTATION_KIND_DEIDENTIFICATION, title_scope(inner, 1)),
                    "regulator"));
  EXPECT_EQ(gated(acceptance(order(wrapper))), "E_GRADE_LOWERED");
  EXPECT_EQ(gated(start(contract)), "E_GRADE_LOWERED");
}

TEST_F(Gates, a_new_version_cannot_launder_personal_data) {
  const OnSale plain =
      offer(chain.made_by(product(classified({of_asset(chain.product("provider", "Roads"))}, kAnonymised))));
  EXPECT_EQ(submit(version_2(plain.product, classified({of_asset(asset)}, kPersonal))), "E_STATE");
  chain.must(version_2(plain.product, classified({of_asset(asset)}, kAnonymised)));
  EXPECT_EQ(gated(licence(plain.product)), "E_GRADE_LOWERED");
  EXPECT_EQ(submit(acceptance(order(plain))), "E_OK") << "version 1 is unaffected";

  const OnSale personal = personal_offer();
  chain.must(
      version_2(personal.product, classified({of_asset(chain.product("provider", "Rivers"))}, kAnonymised)));
  EXPECT_EQ(gated(licence(personal.product)), "E_ASSESS_MISSING") << "a licence also covers version 1";
  EXPECT_EQ(gated(with_registrar(chain, transfer(personal.product))), "E_ASSESS_MISSING");
}

TEST_F(Gates, a_new_version_needs_a_basis_for_the_purposes_of_current_licences) {
  const ShortId id = personal_offer().product;
  const ShortId cards = personal_asset("Cards", kPersonal, "credit");
  chain.must(risk(id));
  chain.must(licence(id));
  const RecordSpec version = version_2(id, classified({of_asset(asset), of_asset(cards)}, kPersonal));
  EXPECT_EQ(gated(version), "E_NO_BASIS");
  chain.advance_ms(100 * kDayMs);
  EXPECT_EQ(submit(version), "E_OK");
}

TEST_F(Gates, a_derived_asset_inherits_the_level_and_the_basis_of_its_source) {
  const auto derived = [&](proto::AssetRegister body) {
    body.mutable_description()->mutable_sources(0)->set_how(proto::SOURCE_KIND_DERIVED);
    body.mutable_description()->mutable_sources(0)->set_asset(id_text(asset));
    return application(body);
  };
  EXPECT_EQ(submit(derived(asset_body("Copy"))), "E_GRADE_LOWERED");
  EXPECT_EQ(submit(derived(personal_asset_body("Copy", kDeidentified))), "E_GRADE_LOWERED");
  const ShortId copy = published(derived(personal_asset_body("Copy")));
  chain.must(filing(lawful_basis_body(copy)));
  revoke_basis(asset);
  EXPECT_EQ(gated(chain.issue_spec(copy, "provider")), "E_NO_BASIS");
  EXPECT_EQ(gated(derived(personal_asset_body("Another copy"))), "E_NO_BASIS");
}

TEST_F(Gates, the_same_data_cannot_be_reclassified_by_a_change_or_a_second_title) {
  proto::TitleUpdate change;
  change.mutable_change()->set_subject(id_text(asset));
  *change.mutable_change()->mutable_description() = personal_asset_body("Loans", kDeidentified).description();
  EXPECT_EQ(submit(spec("provider", 7, change)), "E_REF");

  const ShortId twin = published(application(asset_body("Loans")));
  const ShortId grouped = published(application(asset_body("Loans, sorted")));
  proto::TitleDecision group;
  group.mutable_group()->set_subject(id_text(grouped));
  group.mutable_group()->set_data(asset_state(chain, asset).description().content().digest());
  chain.must(title_spec("registrar", kCertify, 2, group));
  for (const ShortId& id : {twin, grouped})
    EXPECT_EQ(submit(chain.issue_spec(id, "provider")), "E_GRADE_LOWERED");
  chain.must(spec("registrar", kCertify, revoke_body(asset)));
  EXPECT_EQ(submit(chain.issue_spec(twin, "provider")), "E_OK");
}

TEST_F(Gates, the_switch_gates_important_data_but_spares_signed_contracts) {
  relocate(chain, "buyer", "81");
  const OnSale sale = important_offer();
  const ShortId earlier = funded_contract(sale);
  turn_on(chain, "risk_required");
  EXPECT_EQ(submit(licence(chain.product("provider", "Roads"))), "E_OK") << "general data has no gate";
  EXPECT_EQ(gated(acceptance(order(sale))), "E_ASSESS_MISSING");
  chain.must(risk(sale.product));
  EXPECT_EQ(gated(acceptance(order(sale))), "E_EXPORT");
  chain.must(with(exported(sale.product, kAssessmentRoute, 0), {"regulator"}));
  chain.advance_ms(1000);
  const ShortId later = funded_contract(sale);
  chain.must(filing(attest_revoke_body(proto::ATTESTATION_KIND_EXPORT, towards(sale.product))));
  EXPECT_EQ(gated(start(later)), "E_EXPORT");
  EXPECT_EQ(submit(start(earlier)), "E_OK");
}

TEST_F(Gates, an_exempt_filing_does_not_cover_a_product_that_becomes_important) {
  relocate(chain, "buyer", "81");
  const ShortId id = personal_offer().product;
  chain.must(risk(id));
  chain.must(exported(id));
  chain.must(version_2(id, classified({of_asset(asset)}, kPersonal, 5)));
  EXPECT_EQ(gated(licence(id)), "E_EXPORT");
}

TEST_F(Gates, the_largest_personal_lineage_can_be_sold) {
  std::vector<proto::ProductInput> groups;
  for (int group = 0; group < 16; ++group) {
    std::vector<proto::ProductInput> assets(15);
    for (std::size_t at = 0; at < assets.size(); ++at)
      assets[at] = of_asset(personal_asset(fmt::format("Part {} {}", group, at)));
    const ShortId id = chain.made_by(product(classified(assets, kDeidentified)));
    chain.must(deidentification(id));
    groups.push_back(of_product(id, 1, proto::INPUT_BASIS_OWN));
  }
  const OnSale sale = offer(chain.made_by(product(classified(groups, kDeidentified))));
  EXPECT_EQ(chain.read<proto::ProductVersionState>(product_key(sale.product, 1))->ancestors_size(), 256);
  chain.must(risk(sale.product));
  (void)chain.settle_whole("provider", "buyer", chain.signed_contract(sale, "provider", "buyer", {1'000}), 1,
                           1'000);

  const auto lowered = [&](std::uint32_t version, const ShortId& input) {
    return spec("provider.cdo", kProduct,
                version_body(sale.product, version, classified({of_asset(input)}, kAnonymised)));
  };
  EXPECT_EQ(submit(lowered(2, asset)), "E_LIMIT") << "the 257th upstream title";
  const ShortId part = short_id(
      chain.read<proto::ProductVersionState>(product_key(short_id(groups[0].subject()), 1))->ancestors(0));
  for (std::uint32_t version = 2; version <= 113; ++version) chain.must(lowered(version, part));
  EXPECT_EQ(chain.read<proto::ProtectionState>(protection_key(sale.product))->lowered_versions_size(), 128);
  EXPECT_EQ(submit(lowered(114, part)), "E_LIMIT");
}

TEST(GatesAfterUpgrade, earlier_rules_leave_no_data_that_needs_an_attestation) {
  TradeChain chain({.rules = 2});
  const RecordSpec personal = spec("provider.cdo", kAssetRegister,
                                   personal_asset_body("Loans", proto::PERSONAL_INFORMATION_DEIDENTIFIED));
  EXPECT_EQ(chain.submit_name(personal), "E_NO_BASIS");
  proto::AssetRegister anonymised = asset_body("Trips");
  anonymised.mutable_description()->set_personal_information(proto::PERSONAL_INFORMATION_ANONYMISED);
  const ShortId asset = certified(chain, "provider", anonymised);
  const ShortId earlier = chain.made_by(chain.product_spec("provider", asset, "Index"));
  relocate(chain, "buyer", "81");

  chain.upgrade_to(3);
  EXPECT_EQ(chain.submit_name(personal), "E_OK");
  for (const ShortId& id : {earlier, chain.made_by(chain.product_spec("provider", asset, "Report"))}) {
    chain.certify(id, "provider");
    EXPECT_EQ(chain.submit_name(spec("provider", kLicence, licence_body(chain, id, "buyer"), {"buyer"})),
              "E_OK");
  }
  EXPECT_EQ(findings_in(chain), "");
}

}  // namespace
}  // namespace circula::ledger::testing
