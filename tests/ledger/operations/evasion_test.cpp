// Attempts to take public data out of an operation's caps, its reservation or a regulator's `end`.
#include "tests/ledger/control_records.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/operations/operation_fixture.h"
#include "tests/ledger/share_records.h"

namespace circula::ledger::testing {
namespace {

class OperationEvasions : public RegionalOperations {
 protected:
  // Makes `sale` a listed product that "buyer" has derived from the operator's.
  void buy_and_derive() {
    list();
    proto::Contract body = chain.sign_body(chain.ordered(sale, "buyer"), {50});
    body.mutable_sign()->mutable_licence()->add_acts(proto::LICENCE_ACT_DERIVE);
    chain.fund("buyer", 50);
    (void)chain.settle_whole("merchant", "buyer", chain.made_by(chain.sign_spec(body, "merchant", "buyer")),
                             1, 50);
    sale.product = chain.made_by(derivation("buyer", proto::INPUT_BASIS_LICENCE));
    chain.certify(sale.product, "buyer");
    sale.agreement = chain.agree("buyer", sale.product, all_to(chain.oid("buyer")));
    sale.listing = chain.made_by(chain.listing_spec("buyer", sale, 900));
  }
  RecordSpec derivation(const std::string& maker, proto::InputBasis basis) {
    return operated_product_spec(chain, maker, sale.product, basis, 1);
  }
  RecordSpec licence_to(const std::string& name) {
    return spec("buyer", kLicence, licence_body(chain, sale.product, name), {name});
  }
  RecordSpec move(const ShortId& title, const std::string& from, const std::string& to) {
    return spec(from + ".cdo", kRights, transfer_body(chain, title, from, {{to, 1}}, 1),
                {to + ".cdo", "registrar"});
  }
  RecordSpec deregistration() {
    proto::TitleUpdate body;
    body.mutable_deregister()->set_subject(id_text(op.asset));
    return spec("department", 7, body);
  }
  ShortId second_title(const std::string& data, const std::string& applicant = "department") {
    const ShortId twin = registered(chain, applicant, public_asset_body(data));
    chain.must(chain.notice_spec(twin));
    wait_until(chain.now_s() + 30 * kDay);
    const NamedShares all{{applicant, 1'000'000}};
    proto::TitleDecision issue;
    *issue.mutable_issue()->mutable_issue() = issue_body(chain, twin, all, all, all).issue();
    issue.mutable_issue()->set_beside_because("another period");
    chain.must(title_spec("registrar", kCertify, 2, issue));
    return twin;
  }
  std::string certify_twin(const std::string& applicant, const proto::AssetRegister& body,
                           const std::string& cosigner = "exchange") {
    const ShortId twin = registered(chain, applicant, body);
    chain.must(chain.notice_spec(twin));
    wait_until(chain.now_s() + 30 * kDay);
    const NamedShares all{{applicant, 1'000'000}};
    return submit(
        spec("registrar.cdo", kCertify, issue_body(chain, twin, all, all, all), {"registrar", cosigner}));
  }
};

TEST_F(OperationEvasions, by_a_new_operator_or_title_need_the_regulator_that_ended_the_operation) {
  chain.must(by("regulator", operation_end_body(op.id)));
  accredit(chain, "provider");
  const ShortId id = chain.made_by(authorise("provider"));
  EXPECT_EQ(submit(jointly(operation_add_body(id, op.asset), "provider")), "E_POLICY");
  chain.must(approval(chain.made_by(deregistration())));
  const ShortId twin = resource("Company register");
  RecordSpec record = jointly(operation_add_body(id, twin), "provider");
  record.signers.emplace_back("fujian");
  EXPECT_EQ(submit(record), "E_POLICY");
  record.signers.back() = "regulator";
  EXPECT_EQ(submit(record), "E_OK");
  chain.must(by("department", operation_end_body(id)));
  EXPECT_EQ(submit(jointly(operation_add_body(chain.made_by(authorise("merchant")), twin))), "E_OK");
}

TEST_F(OperationEvasions, by_a_new_licence_do_not_revive_derivatives) {
  buy_and_derive();
  const auto uses = [&] {
    return std::vector{submit(chain.order_spec("provider", sale.listing, 900, 1, 1, kDay)),
                       submit(licence_to("provider")), submit(derivation("buyer", proto::INPUT_BASIS_OWN))};
  };
  EXPECT_THAT(uses(), ::testing::Each("E_OK"));
  chain.must(by("department", operation_end_body(op.id)));
  chain.must(jointly(operation_add_body(chain.made_by(authorise("merchant")), op.asset)));
  EXPECT_THAT(uses(), ::testing::Each("E_LICENCE_INACTIVE"));
}

TEST_F(OperationEvasions, by_a_buyer_do_not_return_derivatives_to_the_operator) {
  buy_and_derive();
  EXPECT_EQ(submit(move(sale.product, "buyer", "merchant")), "E_REDEVELOP");
  EXPECT_EQ(submit(licence_to("merchant")), "E_REDEVELOP");
  EXPECT_EQ(submit(derivation("merchant", proto::INPUT_BASIS_LICENCE)), "E_REDEVELOP");
  EXPECT_EQ(submit(move(sale.product, "buyer", "provider")), "E_OK");
}

TEST_F(OperationEvasions, by_a_free_order_get_no_commercial_licence) {
  list();
  const ShortId placed = chain.made_by(order(0, "public-interest"));
  chain.must(chain.order_accept_spec("merchant", placed));
  proto::Contract body = chain.sign_body(placed, {0});
  const auto sign = [&] { return submit(chain.sign_spec(body, "merchant", "buyer")); };
  proto::LicenceTerms& terms = *body.mutable_sign()->mutable_licence();
  terms.set_purposes(0, "public-interest");
  terms.add_purposes("research");
  EXPECT_EQ(sign(), "E_PURPOSE");
  terms.mutable_purposes()->RemoveLast();
  for (const auto act :
       {proto::LICENCE_ACT_DERIVE, proto::LICENCE_ACT_REDISTRIBUTE, proto::LICENCE_ACT_OPERATE}) {
    terms.set_acts(1, act);
    EXPECT_EQ(sign(), "E_SCOPE_EXCEEDS");
  }
  terms.set_acts(1, proto::LICENCE_ACT_PROCESS);
  EXPECT_EQ(sign(), "E_OK");
}

TEST_F(OperationEvasions, by_a_reported_deal_need_the_department) {
  const auto body = chain.contract_body("merchant", "buyer", sale.product, sale.agreement, {999'900});
  EXPECT_EQ(submit(spec("merchant", kContract, body, {"buyer"})), "E_POLICY");
  EXPECT_EQ(submit(spec("merchant", kContract, body, {"buyer", "department"})), "E_OK");
}

TEST_F(OperationEvasions, by_deregistration_leave_the_data_reserved) {
  EXPECT_EQ(submit(deregistration()), "E_IN_USE");
  chain.must(by("department", operation_end_body(op.id)));
  chain.must(approval(chain.made_by(deregistration())));
  EXPECT_EQ(certify_twin("department", asset_body("Company register")), "E_PUBLIC_ASSET");
  EXPECT_EQ(certify_twin("provider", public_asset_body("Company register")), "E_PUBLIC_ASSET");
  EXPECT_THAT(direct_uses(resource("Company register")), ::testing::Each("E_PUBLIC_ASSET"));
}

TEST_F(OperationEvasions, by_a_false_claim_do_not_block_the_owner_of_the_data) {
  chain.must(spec("registrar.cdo", kCertify, revoke_body(op.asset), {"registrar"}));
  EXPECT_EQ(certify_twin("provider", asset_body("Company register")), "E_OK");
}

TEST_F(OperationEvasions, by_a_custodian_can_only_return_seized_shares) {
  for (const auto& [title, owner] : {std::pair(op.asset, "department"), {sale.product, "merchant"}}) {
    const ShortId recall = chain.made_by(recall_spec(title));
    proto::RegSeize body = seizure_body(chain, recall);
    body.set_from(chain.oid(owner));
    chain.must(seizure_spec(body));
    chain.must(lifting_spec(recall));
    EXPECT_EQ(submit(transfer(title, "broker")), "E_PUBLIC_ASSET");
    RecordSpec back = move(title, "broker", owner);
    EXPECT_EQ(submit(back), "E_OK");
    back.signers.pop_back();
    EXPECT_EQ(submit(approval(chain.made_by(back))), "E_OK");
  }
}

TEST_F(OperationEvasions, by_revocation_release_neither_the_applicant_nor_barred_data) {
  chain.must(by("regulator", operation_end_body(op.id)));
  chain.must(spec("registrar.cdo", kCertify, revoke_body(op.asset), {"registrar"}));
  EXPECT_EQ(certify_twin("department", asset_body("Company register"), "regulator"), "E_PUBLIC_ASSET");
  EXPECT_EQ(certify_twin("merchant", asset_body("Company register"), "fujian"), "E_PUBLIC_ASSET");
  EXPECT_EQ(certify_twin("provider", asset_body("Company register"), "regulator"), "E_OK");
}

TEST_F(OperationEvasions, by_revoking_a_decoy_leave_the_departments_twin_reserved) {
  chain.must(spec("registrar.cdo", kCertify, revoke_body(op.asset), {"registrar"}));
  EXPECT_THAT(direct_uses(resource("Company register")), ::testing::Each("E_PUBLIC_ASSET"));
}

TEST_F(OperationEvasions, by_a_later_application_do_not_block_an_earlier_one) {
  const ShortId earlier = registered(chain, "provider", asset_body("Roads"));
  chain.must(chain.notice_spec(earlier));
  wait_until(chain.now_s() + 30 * kDay);
  op.asset = resource("Roads");
  chain.must(jointly(operation_add_body(op.id, op.asset)));
  chain.must(by("department", operation_end_body(op.id)));
  chain.must(approval(chain.made_by(deregistration())));
  EXPECT_EQ(certify_twin("buyer", asset_body("Roads")), "E_PUBLIC_ASSET");
  const NamedShares all{{"provider", 1'000'000}};
  EXPECT_EQ(submit(spec("registrar.cdo", kCertify, issue_body(chain, earlier, all, all, all), {"registrar"})),
            "E_OK");
}

TEST_F(OperationEvasions, by_another_department_keep_the_applicants_regulator_and_credential) {
  for (const char* name : {"tax", "provider"}) accredit(chain, name);
  const ShortId id =
      chain.made_by(spec("tax", kRecordOperation,
                         operation_authorise_body(chain.oid("provider"), at("2025-01-01")), {"provider"}));
  chain.must(spec("regulator", kRecordAttest,
                  attest_revoke_body(proto::ATTESTATION_KIND_CREDENTIAL,
                                     credential_scope(chain.oid("department"), proto::ACTIVITY_DEPARTMENT))));
  RecordSpec record =
      spec("tax", kRecordOperation, operation_add_body(id, op.asset), {"provider", "department"});
  EXPECT_EQ(submit(record), "E_CRED");
  record.signers.emplace_back("regulator");
  EXPECT_EQ(submit(record), "E_OK");
  EXPECT_EQ(submit(by("fujian", operation_end_body(id))), "E_OK");
}

TEST_F(OperationEvasions, by_a_peer_regulator_do_not_lift_the_bar_on_a_second_title) {
  accredit(chain, "tax");
  const ShortId first = certified(chain, "tax", public_asset_body("Roads"));
  const auto authorise_elsewhere = [&] {
    return chain.made_by(spec("tax", kRecordOperation,
                              operation_authorise_body(chain.oid("merchant"), at("2025-01-01")),
                              {"merchant"}));
  };
  const ShortId ended = authorise_elsewhere();
  chain.must(spec("tax", kRecordOperation, operation_add_body(ended, first), {"merchant"}));
  chain.must(by("tax", operation_end_body(ended)));
  chain.must(jointly(operation_add_body(op.id, second_title("Roads"))));
  chain.must(by("fujian", operation_end_body(op.id)));
  const RecordSpec add =
      spec("tax", kRecordOperation, operation_add_body(authorise_elsewhere(), first), {"merchant"});
  EXPECT_THAT(chain.submit(add).detail, ::testing::HasSubstr("stopped an earlier use"));
  EXPECT_EQ(submit(also_signed_by(add, {"fujian"})), "E_OK");
}

TEST_F(OperationEvasions, by_ending_first_or_a_standby_operation_are_barred_until_a_superior_signs) {
  cap(50 * kMicrosPerMinor);
  accredit(chain, "provider");
  const ShortId ended = chain.made_by(authorise("provider"));
  chain.must(jointly(operation_add_body(ended, op.asset), "provider"));
  chain.must(by("department", operation_end_body(ended)));
  EXPECT_EQ(submit(by("fujian", operation_end_body(ended))), "E_OK");
  const auto uses = [&] {
    return std::vector{submit(operated_product_spec(chain, "merchant", op.asset)),
                       submit(chain.listing_spec("merchant", sale, 50))};
  };
  EXPECT_THAT(uses(), ::testing::Each("E_LICENCE_INACTIVE"));
  const ShortId approved = chain.made_by(authorise("provider"));
  chain.must(spec("department", kRecordOperation, operation_add_body(approved, op.asset),
                  {"provider", "regulator"}));
  EXPECT_EQ(submit(by("fujian", operation_end_body(approved))), "E_SCOPE");
  EXPECT_EQ(submit(by("fujian", operation_end_body(ended))), "E_STATE");
  EXPECT_THAT(uses(), ::testing::Each("E_OK"));
}

TEST_F(OperationEvasions, by_a_custodian_of_right_u_make_no_derivative) {
  const ShortId freeze = chain.made_by(plain_freeze_spec(id_text(sale.product)));
  proto::RegSeize body = seizure_body(chain, freeze);
  body.set_from(chain.oid("merchant"));
  body.set_right(proto::RIGHT_KIND_USE);
  chain.must(seizure_spec(body));
  chain.must(lifting_spec(freeze));
  EXPECT_EQ(submit(derivation("broker", proto::INPUT_BASIS_RIGHT)), "E_PUBLIC_ASSET");
}

TEST_F(OperationEvasions, by_a_second_title_need_the_holders_and_lenders_of_the_first) {
  const ShortId sold = resource("Roads");
  const ShortId twin = second_title("Roads");
  chain.must(spec("department.cdo", kRights,
                  transfer_body(chain, sold, "department", {{"buyer", 1'000'000}}, 1'000'000),
                  {"buyer.cdo", "registrar"}));
  const auto add = [&] { return also_signed_by(jointly(operation_add_body(op.id, twin)), {"buyer"}); };
  EXPECT_EQ(submit(jointly(operation_add_body(op.id, twin))), "E_NO_RIGHT");
  const ShortId pledged = chain.made_by(pledge(sold, "buyer"));
  EXPECT_EQ(submit(add()), "E_ENCUMBERED");
  chain.must(spec("bank", kRecordPledge, pledge_release_body(pledged)));
  const ShortId freeze = chain.made_by(plain_freeze_spec(id_text(sold)));
  EXPECT_EQ(submit(add()), "E_FROZEN");
  chain.must(lifting_spec(freeze));
  EXPECT_EQ(submit(add()), "E_OK");
}

TEST_F(OperationEvasions, by_a_later_credential_need_the_holders_of_a_government_bodys_title) {
  const ShortId sold = certified(chain, "tax", public_asset_body("Roads"));
  chain.must(spec("tax.cdo", kRights, transfer_body(chain, sold, "tax", {{"buyer", 1'000'000}}, 1'000'000),
                  {"buyer.cdo", "registrar"}));
  const RecordSpec add = jointly(operation_add_body(op.id, second_title("Roads")));
  EXPECT_EQ(submit(add), "E_NO_RIGHT");
  EXPECT_EQ(submit(also_signed_by(add, {"buyer"})), "E_OK");
}

TEST_F(OperationEvasions, by_a_reported_deal_do_not_sell_barred_data) {
  accredit(chain, "provider");
  const ShortId other = chain.made_by(authorise("provider"));
  chain.must(jointly(operation_add_body(other, op.asset), "provider"));
  chain.must(by("regulator", operation_end_body(other)));
  const auto body = chain.contract_body("merchant", "buyer", sale.product, sale.agreement, {100});
  EXPECT_EQ(submit(spec("merchant", kContract, body, {"buyer", "department"})), "E_LICENCE_INACTIVE");
}

TEST_F(OperationEvasions, through_another_operations_product_do_not_sell_barred_data) {
  buy_and_derive();
  for (const char* name : {"buyer", "provider"}) accredit(chain, name);
  const ShortId roads = resource("Roads");
  chain.must(jointly(operation_add_body(chain.made_by(authorise("buyer")), roads), "buyer"));
  const ShortId combined =
      chain.made_by(altered<proto::Product>(derivation("buyer", proto::INPUT_BASIS_OWN), [&](auto& body) {
        auto& inputs = *body.mutable_register_()->mutable_description()->mutable_inputs();
        proto::ProductInput& added = *inputs.Add();
        added.set_subject(id_text(roads));
        added.set_basis(proto::INPUT_BASIS_LICENCE);
        for (proto::ProductInput& input : inputs) input.set_weight_ppm(500'000);
        if (added.subject() < inputs[0].subject()) inputs.SwapElements(0, 1);
      }));
  chain.certify(combined, "buyer");
  const ShortId agreement = chain.agree("buyer", combined, all_to(chain.oid("buyer")));
  const auto report = [&] {
    return submit(spec("buyer", kContract,
                       chain.contract_body("buyer", "vendor-b", combined, agreement, {100}),
                       {"vendor-b", "department"}));
  };
  EXPECT_EQ(report(), "E_OK");

  const ShortId other = chain.made_by(authorise("provider"));
  chain.must(jointly(operation_add_body(other, op.asset), "provider"));
  chain.must(by("regulator", operation_end_body(other)));
  EXPECT_EQ(report(), "E_LICENCE_INACTIVE");
}

TEST_F(OperationEvasions, by_a_resources_regulator_end_only_that_resource) {
  for (const char* name : {"tax", "provider"}) accredit(chain, name);
  const ShortId id =
      chain.made_by(spec("tax", kRecordOperation,
                         operation_authorise_body(chain.oid("provider"), at("2025-01-01")), {"provider"}));
  const ShortId own = certified(chain, "tax", public_asset_body("Invoices"));
  chain.must(spec("tax", kRecordOperation, operation_add_body(id, own), {"provider"}));
  chain.must(spec("tax", kRecordOperation, operation_add_body(id, op.asset), {"provider", "department"}));
  EXPECT_EQ(submit(by("fujian", operation_end_body(id))), "E_OK");
  EXPECT_EQ(submit(by("fujian", operation_end_body(id))), "E_STATE");
  EXPECT_NE(submit(operated_product_spec(chain, "provider", op.asset)), "E_OK");
  EXPECT_EQ(submit(operated_product_spec(chain, "provider", own)), "E_OK");
}

TEST_F(OperationEvasions, by_a_change_of_class_need_the_holders_of_right_o) {
  const ShortId sold = certified(chain, "department", asset_body("Roads"));
  chain.must(spec("department.cdo", kRights,
                  transfer_body(chain, sold, "department", {{"buyer", 1'000'000}}, 1'000'000),
                  {"buyer.cdo", "registrar"}));
  chain.must(jointly(operation_add_body(op.id, second_title("Roads"))));
  proto::TitleUpdate change;
  change.mutable_change()->set_subject(id_text(sold));
  *change.mutable_change()->mutable_description() = asset_state(chain, sold).description();
  change.mutable_change()->mutable_description()->set_asset_class(proto::ASSET_CLASS_PUBLIC);
  const RecordSpec answer = approval(chain.made_by(spec("department", 7, change)));
  EXPECT_EQ(submit(answer), "E_NO_RIGHT");
  EXPECT_EQ(submit(also_signed_by(answer, {"buyer"})), "E_OK");
}

TEST_F(OperationEvasions, by_a_copy_end_when_it_is_grouped_with_the_resource) {
  const ShortId copy = resource("Company register, salted");
  const auto group = [&](const ShortId& title, const ShortId& with) {
    proto::TitleDecision body;
    body.mutable_group()->set_subject(id_text(title));
    body.mutable_group()->set_data(asset_state(chain, with).description().content().digest());
    return submit(title_spec("registrar", kCertify, 2, body));
  };
  EXPECT_EQ(group(op.asset, copy), "E_PUBLIC_ASSET");
  EXPECT_EQ(group(copy, op.asset), "E_OK");
  EXPECT_EQ(submit(transfer(copy)), "E_PUBLIC_ASSET");

  proto::TitleUpdate request;
  request.mutable_deregister()->set_subject(id_text(copy));
  chain.must(approval(chain.made_by(spec("department", 7, request))));
  EXPECT_EQ(certify_twin("department", asset_body("Company register, salted")), "E_PUBLIC_ASSET");
  EXPECT_EQ(submit(transfer(second_title("Company register, salted"))), "E_PUBLIC_ASSET");
}

TEST_F(OperationEvasions, by_a_reported_deal_cannot_saturate_the_years_income) {
  (void)op.sell(chain, kAmountMax / 2);
  EXPECT_THAT([&] { (void)op.sell(chain, 1); },
              ::testing::ThrowsMessage<std::exception>(::testing::HasSubstr("E_AMOUNT")));
}

TEST_F(OperationEvasions, by_a_reported_deal_need_the_departments_credential) {
  chain.must(spec("regulator", kRecordAttest,
                  attest_revoke_body(proto::ATTESTATION_KIND_CREDENTIAL,
                                     credential_scope(chain.oid("department"), proto::ACTIVITY_DEPARTMENT))));
  const auto body = chain.contract_body("merchant", "buyer", sale.product, sale.agreement, {100});
  EXPECT_EQ(submit(spec("merchant", kContract, body, {"buyer", "department"})), "E_CRED");
}

TEST_F(OperationEvasions, by_losing_the_credential_leave_a_companys_second_title_reserved) {
  chain.must(department_credential_spec(chain.oid("provider")));
  const ShortId twin = second_title("Company register", "provider");
  chain.must(spec("regulator", kRecordAttest,
                  attest_revoke_body(proto::ATTESTATION_KIND_CREDENTIAL,
                                     credential_scope(chain.oid("provider"), proto::ACTIVITY_DEPARTMENT))));
  EXPECT_EQ(submit(transfer(twin, "provider")), "E_PUBLIC_ASSET");
}

TEST_F(OperationEvasions, by_a_second_title_need_the_holders_of_a_title_without_right_o) {
  accredit(chain, "tax");
  proto::TitleApplication application =
      application_body(chain, "Roads", {"tax"}, proto::TITLE_BASIS_PUBLISHED);
  *application.mutable_description() = public_asset_body("Roads").description();
  application.mutable_description()->mutable_rights_claimed()->Truncate(2);
  const ShortId first = chain.made_by(title_spec("tax.cdo", kAssetRegister, 2, application));
  chain.must(chain.notice_spec(first));
  wait_until(chain.now_s() + 30 * kDay);
  const NamedShares all{{"tax", 1'000'000}};
  chain.must(spec("registrar", kCertify, issue_body(chain, first, all, all, {})));
  const RecordSpec add = jointly(operation_add_body(op.id, second_title("Roads")));
  EXPECT_EQ(submit(add), "E_NO_RIGHT");
  EXPECT_EQ(submit(also_signed_by(add, {"tax"})), "E_OK");
}

TEST_F(OperationEvasions, by_a_share_of_right_u_do_not_survive_the_withdrawal_of_a_resource) {
  accredit(chain, "tax");
  const ShortId id =
      chain.made_by(spec("tax", kRecordOperation,
                         operation_authorise_body(chain.oid("merchant"), at("2025-01-01")), {"merchant"}));
  const ShortId roads = resource("Roads");
  proto::Rights share = transfer_body(chain, roads, "department", {{"merchant", 1}}, 1);
  share.mutable_transfer()->set_right(proto::RIGHT_KIND_USE);
  chain.must(spec("department.cdo", kRights, share, {"merchant.cdo", "registrar"}));
  for (const ShortId& asset : {roads, certified(chain, "tax", public_asset_body("Invoices"))})
    chain.must(spec("tax", kRecordOperation, operation_add_body(id, asset), {"merchant", "department"}));
  sale.product = chain.made_by(operated_product_spec(chain, "merchant", roads));
  chain.certify(sale.product, "merchant");
  sale.agreement = chain.agree("merchant", sale.product, all_to(chain.oid("merchant")));
  chain.must(by("tax", price_cap_body(id, sale.product, 50 * kMicrosPerMinor)));
  sale.listing = chain.made_by(chain.listing_spec("merchant", sale, 50));
  EXPECT_EQ(submit(order(50)), "E_OK");
  chain.must(by("fujian", operation_end_body(id)));
  EXPECT_EQ(submit(order(50)), "E_LICENCE_INACTIVE");
}

TEST_F(OperationEvasions, an_earlier_licence_or_share_does_not_cancel_the_royalty) {
  const ShortId asset = resource("Tax register");
  chain.must(spec("department", kLicence, licence_body(chain, asset, "merchant"), {"merchant"}));
  proto::Rights share = transfer_body(chain, asset, "department", {{"merchant", 1}}, 1);
  share.mutable_transfer()->set_right(proto::RIGHT_KIND_USE);
  chain.must(spec("department.cdo", kRights, share, {"merchant.cdo", "registrar"}));
  proto::AuthorisedOperation addition = operation_add_body(op.id, asset);
  addition.mutable_add()->set_royalty_ppm(200'000);
  chain.must(jointly(addition));
  EXPECT_EQ(submit(operated_product_spec(chain, "merchant", asset, proto::INPUT_BASIS_RIGHT)),
            "E_INPUT_BASIS");
  const ShortId product = chain.made_by(operated_product_spec(chain, "merchant", asset));
  EXPECT_EQ(chain.read<proto::TitleState>(title_key(product))->licensed(0).royalty_ppm(), 200'000U);
}

}  // namespace
}  // namespace circula::ledger::testing
