// Record 32 OPERATION, the restrictions on public data, and planted violations of I34.
#include <gmock/gmock.h>
#include <google/protobuf/text_format.h>

#include "ledger/audit/audit_effects.h"
#include "ledger/decisions/resolution.pb.h"
#include "ledger/money/payout_request.pb.h"
#include "ledger/operations/operation_year.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/operations/operation_fixture.h"
#include "tests/ledger/usage_records.h"

namespace circula::ledger::testing {
namespace {

TEST_F(Operations, need_both_credentials_and_both_signatures) {
  EXPECT_EQ(submit(authorise("provider")), "E_CRED");
  EXPECT_EQ(submit(authorise("buyer", 0)), "E_TERMS");
  RecordSpec record = authorise("merchant");
  record.author = "provider";
  EXPECT_EQ(submit(record), "E_CRED");
  EXPECT_EQ(submit(by("department", operation_authorise_body(chain.oid("merchant"), at("2025-01-01")))),
            "E_POLICY");
  EXPECT_EQ(submit(by("department", operation_authorise_body(chain.oid("department"), at("2025-01-01")))),
            "E_REF");
  EXPECT_EQ(submit(altered<proto::AuthorisedOperation>(
                authorise("merchant"), [](auto& body) { body.mutable_authorise()->clear_purposes(); })),
            "E_FORMAT");
  EXPECT_EQ(tasks(operation_key(chain.made_by(authorise("merchant")))), "add_resource department;");
}

TEST_F(Operations, last_at_most_five_years) {
  wait_until(at("2024-02-29") + 3600);
  EXPECT_EQ(submit(authorise("merchant", at("2029-03-01") + 1)), "E_TERMS");
  const ShortId id = chain.made_by(authorise("merchant", at("2029-03-01")));
  const ShortId asset = resource("Permits");
  const ShortId grant = chain.made_by(jointly(operation_add_body(id, asset)));
  EXPECT_EQ(chain.read<proto::GrantState>(grant_key(grant))->terms().to_s(),
            asset_state(chain, asset).valid_to_s());
}

TEST_F(Operations, add_only_public_resources_with_their_holders_consent) {
  const auto add = [&](const ShortId& asset) { return jointly(operation_add_body(op.id, asset)); };
  EXPECT_EQ(submit(add(chain.product("department", "Canteen"))), "E_PUBLIC_ASSET");
  EXPECT_EQ(submit(add(sale.product)), "E_PUBLIC_ASSET");
  EXPECT_EQ(submit(add(op.asset)), "E_DUPLICATE");
  const ShortId asset = certified(chain, "provider", public_asset_body("Roads"));
  RecordSpec record = add(asset);
  EXPECT_EQ(submit(record), "E_PUBLIC_ASSET");
  accredit(chain, "provider");
  EXPECT_EQ(submit(record), "E_NO_RIGHT");
  EXPECT_EQ(submit(jointly(operation_add_body(op.id, asset), "provider")), "E_POLICY");
  record.signers.emplace_back("provider");
  const ShortId pledged = chain.made_by(pledge(asset, "provider"));
  EXPECT_EQ(submit(record), "E_ENCUMBERED");
  chain.must(spec("bank", kRecordPledge, pledge_release_body(pledged)));
  EXPECT_EQ(submit(record), "E_OK");
}

TEST_F(Operations, have_at_most_16_resources_and_256_products) {
  for (int count = 2; count <= 17; ++count)
    EXPECT_EQ(submit(jointly(operation_add_body(op.id, resource(std::to_string(count))))),
              count <= 16 ? "E_OK" : "E_LIMIT");
  for (int count = 2; count <= 257; ++count)
    ASSERT_EQ(submit(operated_product_spec(chain, "merchant", op.asset)), count <= 256 ? "E_OK" : "E_LIMIT");
  EXPECT_EQ(submit(by("department", operation_end_body(op.id))), "E_OK");
}

TEST_F(Operations, restore_a_revoked_licence_by_adding_the_resource_again) {
  list();
  chain.must(spec("department", kLicence, taken_back_body(op.grant)));
  EXPECT_EQ(submit(order(50)), "E_LICENCE_INACTIVE");
  EXPECT_EQ(submit(operated_product_spec(chain, "merchant", op.asset)), "E_PUBLIC_ASSET");
  chain.must(jointly(operation_add_body(op.id, op.asset)));
  EXPECT_EQ(submit(order(50)), "E_OK");
  EXPECT_EQ(state().resources_size(), 1);
}

class OperationsOfAnyTitle : public Operations, public ::testing::WithParamInterface<std::uint32_t> {
 protected:
  OperationsOfAnyTitle() : Operations({.rules = GetParam()}) {}
};

TEST_P(OperationsOfAnyTitle, reserve_a_resource_even_after_they_end) {
  chain.must(by("department", operation_end_body(op.id)));
  EXPECT_THAT(direct_uses(op.asset), ::testing::Each("E_PUBLIC_ASSET"));
}

INSTANTIATE_TEST_SUITE_P(CertifiedUnderRules, OperationsOfAnyTitle, ::testing::Values(1U, 2U, 3U),
                         ::testing::PrintToStringParamName());

TEST_F(Operations, reserve_other_resources_only_if_required) {
  EXPECT_THAT(direct_uses(resource("Permits")), ::testing::Each("E_OK"));
  const ShortId asset = resource("Fines");
  RecordSpec request = transfer(resource("Tolls"));
  request.signers.pop_back();
  const ShortId pending = chain.made_by(request);
  turn_on(chain, "operation_required");
  EXPECT_THAT(direct_uses(asset), ::testing::Each("E_PUBLIC_ASSET"));
  EXPECT_EQ(submit(approval(pending)), "E_PUBLIC_ASSET");
  EXPECT_EQ(submit(transfer(chain.product("department", "Canteen"))), "E_OK");
  EXPECT_EQ(submit(transfer(certified(chain, "provider", public_asset_body("Roads")), "provider")), "E_OK");
  EXPECT_EQ(submit(jointly(operation_add_body(op.id, asset))), "E_OK");
}

TEST_F(Operations, if_required_restrict_a_department_even_without_its_credential) {
  proto::Attest brief = credential_body(chain.oid("department"));
  brief.set_to_s(chain.now_s() + 1);
  chain.must(spec("regulator", kRecordAttest, brief));
  turn_on(chain, "operation_required");
  wait_until(chain.now_s() + 1);
  const ShortId asset = resource("Permits");
  EXPECT_EQ(submit(transfer(asset)), "E_PUBLIC_ASSET");
  const auto scope = credential_scope(chain.oid("department"), proto::ACTIVITY_DEPARTMENT);
  chain.must(spec("regulator", kRecordAttest, attest_revoke_body(proto::ATTESTATION_KIND_CREDENTIAL, scope)));
  EXPECT_EQ(submit(transfer(asset)), "E_PUBLIC_ASSET");

  const RecordSpec by_company =
      transfer(certified(chain, "merchant", public_asset_body("Roads")), "merchant");
  EXPECT_EQ(submit(by_company), "E_PUBLIC_ASSET");
  chain.must(spec("regulator", kRecordAttest,
                  attest_revoke_body(proto::ATTESTATION_KIND_CREDENTIAL,
                                     credential_scope(chain.oid("merchant"), proto::ACTIVITY_DEPARTMENT))));
  EXPECT_EQ(submit(by_company), "E_OK");
}

TEST_F(Operations, if_required_spare_earlier_contracts_and_pledges) {
  const ShortId asset = resource("Permits");
  const ShortId deal = chain.contract(
      "department", "buyer", asset, chain.agree("department", asset, all_to(chain.oid("department"))), {100});
  const ShortId id = chain.made_by(pledge(asset));
  turn_on(chain, "operation_required");
  wait_until(chain.now_s() + kDay);
  EXPECT_EQ(submit(chain.settle_spec("department", "buyer", chain.settle_body(deal, 1, 100))), "E_OK");
  const auto body =
      pledge_enforce_body(id, *chain.read<proto::PledgeState>(pledge_key(id)), chain.oid("buyer"));
  EXPECT_EQ(submit(spec("bank", kRecordPledge, body, {"buyer.cdo", "registrar", "department.cdo"})), "E_OK");
}

TEST_F(Operations, if_required_pay_departments_only_to_registered_accounts) {
  for (const char* name : {"department", "provider"}) chain.fund(name, 300);
  const RecordSpec payout = chain.payout_spec("department", 100);
  EXPECT_EQ(submit(payout), "E_OK");
  turn_on(chain, "operation_required");
  EXPECT_EQ(submit(payout), "E_PUBLIC_ASSET");
  EXPECT_EQ(submit(chain.payout_spec("provider", 100)), "E_OK");
  const auto describe = [&](auto& account) {
    account.set_payee(chain.oid("department"));
    account.set_exchange(chain.oid("exchange"));
    account.set_currency("CNY");
    *account.mutable_account() = data_digest("account of department", true);
  };
  proto::PayoutRequest body;
  describe(*body.mutable_register_());
  body.mutable_register_()->set_bank_name("Treasury");
  body.mutable_register_()->set_last_four("0001");
  chain.must(title_spec("department", kPayout, 2, body));
  describe(*body.mutable_confirm());
  chain.must(title_spec("bank.finance", kPayout, 2, body));
  wait_until(chain.now_s() + 7 * kDay);
  EXPECT_EQ(submit(payout), "E_OK");
}

TEST_F(Operations, keep_the_rights_to_a_product_with_the_operator) {
  EXPECT_EQ(submit(transfer(sale.product, "merchant")), "E_PUBLIC_ASSET");
  EXPECT_EQ(submit(pledge(sale.product, "merchant")), "E_PUBLIC_ASSET");
  EXPECT_EQ(submit(spec("merchant", kLicence, licence_body(chain, sale.product, "buyer"), {"buyer"})),
            "E_PUBLIC_ASSET");
  const ShortId second = chain.made_by(operated_product_spec(chain, "merchant", op.asset));
  chain.must(chain.notice_spec(second));
  wait_until(chain.now_s() + 30 * kDay);
  const NamedShares shared{{"merchant", 500'000}, {"buyer", 500'000}};
  EXPECT_EQ(submit(spec("registrar.cdo", kCertify, issue_body(chain, second, shared, shared, shared),
                        {"registrar"})),
            "E_PUBLIC_ASSET");
}

TEST_F(Operations, keep_a_product_within_one_operation_and_one_unit) {
  const ShortId other = resource("Permits");
  chain.must(jointly(operation_add_body(chain.made_by(authorise("merchant")), other)));
  const auto made_of = [](std::initializer_list<ShortId> assets,
                          proto::ProductUnit unit = proto::PRODUCT_UNIT_FILE) {
    std::vector<proto::ProductInput> inputs;
    for (const ShortId& asset : assets)
      inputs.emplace_back(of_asset(asset)).set_basis(proto::INPUT_BASIS_LICENCE);
    proto::ProductDescription made = description("Credit check", inputs);
    made.set_kind(proto::PRODUCT_KIND_DATASET);
    made.set_unit(unit);
    return made;
  };
  const auto make = [&](const proto::Product& body) { return submit(spec("merchant.cdo", kProduct, body)); };
  EXPECT_EQ(make(product_body(made_of({op.asset, other}))), "E_PUBLIC_ASSET");
  EXPECT_EQ(make(version_body(sale.product, 2, made_of({other}))), "E_PUBLIC_ASSET");
  EXPECT_EQ(make(version_body(sale.product, 2, made_of({op.asset}, proto::PRODUCT_UNIT_ROW))),
            "E_PRICE_GUIDE");
  EXPECT_EQ(make(version_body(sale.product, 2, made_of({op.asset}))), "E_OK");
  const ShortId own = chain.made_by(chain.product_spec("merchant", chain.product("merchant", "Own"), "Own"));
  EXPECT_EQ(make(version_body(own, 2, made_of({op.asset}))), "E_PUBLIC_ASSET");
}

TEST_F(Operations, leave_further_development_to_independent_buyers) {
  EXPECT_EQ(submit(operated_product_spec(chain, "merchant", sale.product, proto::INPUT_BASIS_OWN, 1)),
            "E_REDEVELOP");
  list();
  proto::Contract body = chain.sign_body(chain.ordered(sale, "buyer"), {50});
  body.mutable_sign()->mutable_licence()->add_acts(proto::LICENCE_ACT_DERIVE);
  chain.fund("buyer", 50);
  (void)chain.settle_whole("merchant", "buyer", chain.made_by(chain.sign_spec(body, "merchant", "buyer")), 1,
                           50);
  const RecordSpec derived =
      operated_product_spec(chain, "buyer", sale.product, proto::INPUT_BASIS_LICENCE, 1);
  EXPECT_FALSE(chain.read<proto::OperatedState>(operated_key(chain.made_by(derived))));
  proto::Org subsidiary = registration(chain, "subsidiary", test_oid(500));
  subsidiary.mutable_register_()->mutable_profile()->set_parent(chain.oid("merchant"));
  chain.must(spec("exchange", kOrg, subsidiary, {"merchant"}));
  chain.must(
      spec("subsidiary", kKey, addition(chain, "subsidiary.cdo", test_oid(500), proto::KEY_USAGE_CDO)));
  EXPECT_EQ(submit(operated_product_spec(chain, "subsidiary", sale.product, proto::INPUT_BASIS_LICENCE, 1)),
            "E_REDEVELOP");
}

TEST_F(Operations, let_only_the_department_cap_their_own_products) {
  EXPECT_EQ(tasks(operated_key(sale.product)), "set_price_cap department;");
  proto::AuthorisedOperation body = price_cap_body(op.id, sale.product, 1);
  EXPECT_EQ(submit(by("merchant", body)), "E_POLICY");
  EXPECT_EQ(submit(by("department", price_cap_body(op.id, op.asset, 1))), "E_REF");
  EXPECT_EQ(submit(by("department", price_cap_body(op.id, sale.product, -1))), "E_AMOUNT");
  EXPECT_EQ(submit(by("department", body)), "E_OK");
  EXPECT_EQ(tasks(operated_key(sale.product)), "");
  body.mutable_price_cap()->set_currency("USD");
  EXPECT_EQ(submit(by("department", body)), "E_CURRENCY");
}

TEST_F(Operations, cap_listings_orders_and_amendments) {
  EXPECT_THAT(chain.submit(chain.listing_spec("merchant", sale, 1)).detail,
              ::testing::HasSubstr("has no price cap"));
  cap(49'999'999);
  EXPECT_THAT(chain.submit(chain.listing_spec("merchant", sale, 50)).detail,
              ::testing::HasSubstr("cap of 0.49999999 CNY"));
  list();
  proto::Listing change;
  change.mutable_price()->set_listing(id_text(sale.listing));
  change.mutable_price()->set_price_minor(51);
  EXPECT_EQ(submit(spec("merchant", kListing, change, {"exchange"})), "E_PRICE_GUIDE");

  const ShortId deal = contract();
  const auto amend = [&](std::int64_t total_minor) {
    proto::Contract body;
    body.mutable_amend()->set_contract(id_text(deal));
    *body.mutable_amend()->mutable_milestones() = chain.sign_body({}, {total_minor}).sign().milestones();
    body.mutable_amend()->set_total_minor(total_minor);
    return submit(chain.sign_spec(body, "merchant", "buyer"));
  };
  EXPECT_EQ(amend(51), "E_PRICE_GUIDE");
  EXPECT_EQ(amend(49), "E_OK");

  cap(40 * kMicrosPerMinor);
  EXPECT_EQ(submit(order(50)), "E_PRICE_GUIDE");
  EXPECT_EQ(submit(order(0, "public-governance")), "E_OK");
  change.mutable_suspend()->set_listing(id_text(sale.listing));
  chain.must(spec("merchant", kListing, change));
  change.mutable_resume()->set_listing(id_text(sale.listing));
  EXPECT_EQ(submit(spec("merchant", kListing, change, {"exchange"})), "E_PRICE_GUIDE");
}

TEST_F(Operations, cap_every_tier_of_a_tariff) {
  const RecordSpec listing = with_tariff(chain.listing_spec("merchant", sale, 0), weather_tariff());
  cap(69'999);
  EXPECT_EQ(submit(listing), "E_PRICE_GUIDE");
  cap(70'000);
  sale.listing = chain.made_by(listing);
  RecordSpec change = tariff_change_spec(sale.listing, tariff_with({{10, 1}, {0, 70'001}}));
  change.author = "merchant";
  EXPECT_EQ(submit(change), "E_PRICE_GUIDE");
  EXPECT_EQ(submit(order(150'000)), "E_OK");
  cap(69'999);
  EXPECT_EQ(submit(order(150'000)), "E_PRICE_GUIDE");
  complete_free_deal();
}

TEST_F(Operations, sell_only_for_their_purposes_and_free_for_public_ones) {
  cap(50 * kMicrosPerMinor);
  const RecordSpec listing = chain.listing_spec("merchant", sale, 50);
  EXPECT_EQ(submit(altered<proto::Listing>(
                listing, [](auto& body) { body.mutable_list()->add_purposes("training"); })),
            "E_PURPOSE");
  sale.listing = chain.made_by(
      altered<proto::Listing>(listing, [](auto& body) { body.mutable_list()->clear_purposes(); }));
  EXPECT_EQ(submit(order(50, "training")), "E_PURPOSE");
  EXPECT_EQ(submit(order(50, "")), "E_PURPOSE");
  EXPECT_EQ(submit(order(50, "public-interest")), "E_AMOUNT");
  EXPECT_EQ(submit(order(0)), "E_AMOUNT");
  proto::Contract body = chain.sign_body(chain.ordered(sale, "buyer"), {50});
  body.mutable_sign()->mutable_licence()->add_purposes("training");
  EXPECT_EQ(submit(chain.sign_spec(body, "merchant", "buyer")), "E_PURPOSE");
  complete_free_deal();
  sale = chain.put_on_sale("provider", "Ordinary", 50, all_to(chain.oid("provider")));
  EXPECT_EQ(submit(order(0, "public-interest")), "E_PURPOSE");
}

TEST_F(Operations, trade_in_one_currency) {
  const ShortId asset = resource("Permits");
  const ShortId id = chain.made_by(altered<proto::AuthorisedOperation>(
      authorise("merchant"), [](auto& body) { body.mutable_authorise()->set_currency("USD"); }));
  chain.must(jointly(operation_add_body(id, asset)));
  sale.product = chain.made_by(operated_product_spec(chain, "merchant", asset));
  chain.certify(sale.product, "merchant");
  sale.agreement = chain.agree("merchant", sale.product, all_to(chain.oid("merchant")));
  EXPECT_EQ(submit(chain.listing_spec("merchant", sale, 0)), "E_CURRENCY");
  EXPECT_EQ(
      submit(spec("merchant", kContract,
                  chain.contract_body("merchant", "buyer", sale.product, sale.agreement, {1}), {"buyer"})),
      "E_CURRENCY");
  EXPECT_EQ(submit(by("regulator", revenue_cap_body(id, 2023))), "E_CURRENCY");
}

TEST_F(Operations, stop_sales_when_they_end_but_not_signed_contracts) {
  list();
  const ShortId deal = contract(), accepted = chain.ordered(sale, "buyer");
  EXPECT_EQ(submit(by("merchant", operation_end_body(op.id))), "E_POLICY");
  chain.must(by("regulator", operation_end_body(op.id)));
  EXPECT_EQ(submit(by("department", operation_end_body(op.id))), "E_STATE");
  EXPECT_EQ(chain.read<proto::GrantState>(grant_key(op.grant))->ended_at_s(), chain.now_s());
  (void)chain.settle_whole("merchant", "buyer", deal, 1, 50);
  EXPECT_EQ(year().settled_minor(), 50);
  EXPECT_EQ(tasks(operation_key(op.id)), "department 2023 by 2024-03-31;");
  // A new operation does not revive the product.
  chain.must(spec("department", kRecordOperation,
                  operation_add_body(chain.made_by(authorise("merchant")), op.asset),
                  {"merchant", "regulator"}));
  EXPECT_EQ(submit(order(0, "public-interest")), "E_LICENCE_INACTIVE");
  EXPECT_EQ(submit(chain.sign_spec(chain.sign_body(accepted, {50}), "merchant", "buyer")),
            "E_LICENCE_INACTIVE");
}

TEST_F(Operations, stop_sales_without_a_credential_and_on_expiry) {
  list();
  chain.must(spec("regulator", kRecordAttest,
                  attest_revoke_body(proto::ATTESTATION_KIND_CREDENTIAL,
                                     credential_scope(chain.oid("merchant"), proto::ACTIVITY_OPERATOR))));
  EXPECT_EQ(submit(order(50)), "E_CRED");
  EXPECT_EQ(submit(operated_product_spec(chain, "merchant", op.asset)), "E_CRED");
  accredit(chain, "merchant");
  wait_until(state().to_s() - 1);
  EXPECT_EQ(submit(order(50)), "E_OK");
  wait_until(state().to_s());
  EXPECT_EQ(submit(order(50)), "E_LICENCE_INACTIVE");
}

TEST_F(Operations, follow_the_worked_example) {
  chain.must(by("regulator", revenue_cap_body(op.id, 2023)));
  EXPECT_EQ(year().revenue_cap().profit_minor(), 58'050'000);
  EXPECT_EQ(year().revenue_cap().cap_minor(), 856'533'000);
  const ShortId event = op.sell(chain, 950'000'000);
  EXPECT_EQ(revenue_excess(year()), 93'467'000);
  EXPECT_TRUE(is_beyond_tolerance(year()));
  chain.must(chain.refund_spec("merchant", "buyer", event, 93'467'000 - 85'653'300));
  EXPECT_FALSE(is_beyond_tolerance(year())) << "exactly 10%";
  list(1);
  (void)chain.settle_whole("merchant", "buyer", contract(1), 1, 1);
  const SubjectKey key = operation_year_key(op.id, 2023);
  EXPECT_EQ(tasks(key), "");
  wait_until(at("2024-01-01"));
  EXPECT_EQ(tasks(key), "adjust_price_caps department;");
  cap(1);
  EXPECT_EQ(tasks(key), "");
}

TEST_F(Operations, count_refunds_and_rulings_in_the_year_of_their_record) {
  wait_until(at("2024-01-01") - 1);
  list(10'000);
  const ShortId deal = contract(10'000);
  const ShortId event = chain.settle_whole("merchant", "buyer", deal, 1, 10'000);
  wait_until(at("2024-01-01"));
  chain.must(chain.exchange_refund_spec("merchant", event, 1'000));
  const ShortId dispute = chain.made_by(spec("buyer", kRecordDispute, dispute_open_body(deal, 1, 6'000)));
  chain.must(spec("arbitrator", kRecordDispute, dispute_rule_body(dispute, 7'500)));
  EXPECT_EQ(year().settled_minor(), 10'000);
  EXPECT_EQ(year().refunded_minor(), 0);
  EXPECT_EQ(year(2024).settled_minor(), 0);
  EXPECT_EQ(year(2024).refunded_minor(), 2'500);
}

TEST_F(Operations, check_and_round_the_revenue_cap) {
  EXPECT_EQ(submit(by("department", revenue_cap_body(op.id, 2023))), "E_SCOPE");
  for (const std::uint32_t outside : {2022U, 2025U})
    EXPECT_EQ(submit(by("regulator", revenue_cap_body(op.id, outside))), "E_TERMS");
  const auto with = [&](const char* costs) {
    proto::AuthorisedOperation body = revenue_cap_body(op.id, 2023);
    EXPECT_TRUE(
        google::protobuf::TextFormat::ParseFromString(costs, body.mutable_revenue_cap()->mutable_costs()));
    const std::string code = submit(by("regulator", body));
    return code == "E_OK" ? std::to_string(year().revenue_cap().cap_minor()) : code;
  };
  EXPECT_EQ(with("margin_ppm: 60001"), "E_RATE");
  EXPECT_EQ(with("bond_yield_ppm: 4294967295 margin_ppm: 1"), "E_RATE");
  for (const char* costs : {"tax_minor: -1", "subsidies_minor: 1", "deduction_minor: 1",
                            "cost_minor: 9000000000000000 tax_minor: 1"})
    EXPECT_EQ(with(costs), "E_AMOUNT") << costs;
  EXPECT_EQ(with("cost_minor: 10 margin_ppm: 49999"), "10");
  EXPECT_EQ(with("cost_minor: 10 margin_ppm: 50000 deduction_minor: 3"), "8");
  EXPECT_TRUE(is_beyond_tolerance(year())) << "a shortfall";
}

TEST_F(Operations, require_a_report_on_each_year_by_31_March) {
  const auto report = [&](const char* author, std::uint32_t number) {
    return submit(spec(author, kRecordAttest, year_report_body(op.id, number)));
  };
  const SubjectKey key = operation_key(op.id);
  wait_until(at("2024-01-01") - 1);
  EXPECT_EQ(tasks(key), "");
  EXPECT_EQ(report("department", 2023), "E_TOO_SOON");
  wait_until(at("2024-01-01"));
  EXPECT_EQ(tasks(key), "department 2023 by 2024-03-31;");
  EXPECT_EQ(report("merchant", 2023), "E_ROLE");
  EXPECT_EQ(report("department", 2022), "E_TERMS");
  EXPECT_EQ(report("department", 2023), "E_OK");
  wait_until(at("2027-01-01"));
  EXPECT_EQ(tasks(key), "department 2024 by 2025-03-31;");
  chain.must(
      spec("regulator", kRecordAttest,
           attest_revoke_body(proto::ATTESTATION_KIND_YEAR_REPORT, year_report_body(op.id, 2023).scope())));
  EXPECT_THAT(tasks(key), ::testing::StartsWith("department 2023"));
}

TEST_F(RegionalOperations, respect_jurisdiction_and_rank) {
  const proto::AuthorisedOperation body = revenue_cap_body(op.id, 2023);
  EXPECT_EQ(submit(by("guangdong", body)), "E_SCOPE");
  EXPECT_EQ(submit(by("guangdong", operation_end_body(op.id))), "E_SCOPE");
  EXPECT_EQ(submit(by("fujian", body)), "E_OK");
  EXPECT_EQ(submit(by("regulator", body)), "E_OK");
  EXPECT_EQ(submit(by("fujian", body)), "E_SCOPE");
  accredit(chain, "fujian");
  EXPECT_EQ(submit(by("fujian", revenue_cap_body(chain.made_by(authorise("fujian")), 2023))), "E_RELATED");
}

class PlantedOperation : public Operations {
 protected:
  PlantedOperation() : Operations({.rules = TestChain::rules_from(3), .book = &book_of_deeds()}) { list(); }
  void TearDown() override { forget_deeds(); }

  template <class Fields, class State>
  void expect_found(const std::string& text, const SubjectKey& key, std::uint16_t type, const Fields& effect,
                    const State& fields) {
    const auto finding = ::testing::ContainsRegex("I34[^\n]*" + text);
    EXPECT_THAT(findings_in(chain), ::testing::Not(finding));
    set_next_deed([=](Execution& execution) { execution.change(key, type, effect, fields); });
    proto::Resolution body;
    body.mutable_enact()->set_decision(id_text({}));
    chain.must(title_spec("exchange", kGovern, 2, body));
    EXPECT_THAT(findings_in(chain), finding);
  }
  void expect_order_found(const RecordSpec& record) {
    proto::OrderPlaced placed;
    *placed.mutable_place() = parse_canonical<proto::Order>(record.body, Code::E_FORMAT)->place();
    expect_found("exceeds the price cap", order_key(op.id), effect_number::kOrderPlaced, placed,
                 proto::OrderState());
  }
};

TEST_F(PlantedOperation, exceeds_a_price_cap) { expect_order_found(order(51)); }
TEST_F(PlantedOperation, charges_for_a_public_purpose) { expect_order_found(order(1, "public-interest")); }

TEST_F(PlantedOperation, misstates_a_year_or_loses_a_product) {
  chain.must(by("regulator", revenue_cap_body(op.id, 2023)));
  const SubjectKey key = operation_year_key(op.id, 2023);
  proto::OperationYearState wrong = year();
  wrong.mutable_revenue_cap()->set_cap_minor(856'533'001);
  expect_found("does not follow", key, kEffectRevenueCap, wrong.revenue_cap(), wrong);
  wrong.set_refunded_minor(1);
  expect_found("differs", key, kEffectOperationIncome, proto::OperationIncome(), wrong);
  proto::ProductVersionMade made;
  *made.mutable_description() = description("Stray", {of_asset(op.asset)});
  expect_found("outside its operations", product_key(op.id, 1), effect_number::kProductVersionMade, made,
               made);
}

}  // namespace
}  // namespace circula::ledger::testing
