#include <gmock/gmock.h>

#include "tests/ledger/controls/controlled_deals.h"

namespace circula::ledger::testing {
namespace {

using ::testing::HasSubstr;

class Mandates : public ControlledDeals {
 protected:
  void grant() { mandate = chain.made_by(mandate_spec(chain, terms)); }
  RecordSpec by_agent(const RecordSpec& record, std::vector<std::string> signers = {}) {
    return as_agent(chain, mandate, record, std::move(signers));
  }
  std::string refusal(const RecordSpec& record) {
    const Error outcome = chain.submit(record);
    EXPECT_EQ(name(outcome.code), "E_DELEGATION");
    return outcome.detail.text();
  }
  std::int64_t used() { return chain.read<proto::MandateState>(mandate_key(mandate))->used_minor(); }
  RecordSpec report(const ShortId& product, std::int64_t total_minor) {
    return spec("provider", kContract,
                chain.contract_body("provider", "buyer", product, sale.agreement, {total_minor}));
  }

  proto::MandateTerms terms = mandate_terms(chain, "buyer");
  ShortId mandate = chain.made_by(mandate_spec(chain, terms));
};

TEST_F(Mandates, limit_each_deal_and_their_sum_permanently) {
  EXPECT_THAT(refusal(by_agent(order(5'000'001))), HasSubstr("limit per deal"));
  const ShortId first = chain.made_by(by_agent(order(5'000'000)));
  EXPECT_EQ(chain.read<proto::OrderState>(order_key(first))->buyer(), chain.oid("buyer"));
  chain.must(by_agent(order(5'000'000)));
  EXPECT_THAT(refusal(by_agent(order(2'000'001))), HasSubstr("20,000.01 CNY exceeds"));
  chain.must(by_agent(order(2'000'000)));
  proto::Order body;
  body.mutable_cancel()->set_order(id_text(first));
  chain.must(by_agent(spec("", kOrder, body)));
  EXPECT_EQ(used(), 12'000'000);
}

TEST_F(Mandates, charge_only_new_commitments_that_succeed) {
  EXPECT_EQ(submit(by_agent(chain.order_spec("buyer", sale.listing, 0, 1, 9'000'000, kDay))), "E_AMOUNT");
  EXPECT_EQ(submit(by_agent(chain.order_spec("buyer", sale.listing, 1, 2, 7, kDay))), "E_PRICE_CHANGED");
  const std::vector<std::string> others{"provider", "exchange"};
  const ShortId id = chain.made_by(by_agent(contract(4'000'000), others));
  EXPECT_EQ(used(), 0);
  chain.must(by_agent(amendment(id, 5'000'000), others));
  EXPECT_THAT(refusal(by_agent(amendment(id, 5'000'001), others)), HasSubstr("limit per deal"));
  chain.must(by_agent(amendment(id, 1), others));
  chain.must(by_agent(chain.terminate_spec({"buyer"}, id), {"provider"}));
  chain.must(by_agent(report(sale.product, 7), {"provider"}));
  chain.must(by_agent(chain.accept_spec("buyer", delivered(), 1)));
  EXPECT_EQ(used(), 1'000'007);
  EXPECT_THAT(refusal(by_agent(amendment(chain.made_by(contract(5'000'001)), 1), others)),
              HasSubstr("limit per deal"));
}

TEST_F(Mandates, are_charged_in_an_audit_only_for_the_increase_of_an_old_contract) {
  terms.set_total_limit_minor(5'000'000);
  const ShortId id = chain.made_by(contract(4'000'000));
  grant();
  chain.must(by_agent(order(4'000'000)));
  chain.must(by_agent(amendment(id, 5'000'000), {"provider", "exchange"}));
  EXPECT_EQ(used(), 5'000'000);
}

TEST_F(Mandates, let_an_agent_sell_and_deliver) {
  terms.set_principal(chain.oid("provider"));
  grant();
  proto::Order rejection;
  rejection.mutable_reject()->set_order(id_text(chain.made_by(order(5))));
  chain.must(by_agent(spec("", kOrder, rejection)));
  const ShortId placed = chain.made_by(order(1'000));
  chain.must(by_agent(chain.order_accept_spec("provider", placed)));
  const ShortId id =
      chain.made_by(by_agent(spec("", kContract, chain.sign_body(placed, {1'000})), {"buyer", "exchange"}));
  EXPECT_EQ(chain.read<proto::ContractState>(contract_key(id))->seller(), chain.oid("provider"));
  chain.fund("buyer", 1'000);
  chain.must(chain.hold_spec("buyer", id, 1, 1'000));
  chain.must(by_agent(chain.start_spec("provider", id, 1)));
  chain.must(by_agent(chain.complete_spec("provider", id, 1)));
  EXPECT_EQ(submit(by_agent(chain.accept_spec("buyer", id, 1))), "E_POLICY");
  EXPECT_EQ(used(), 1'000);
}

TEST_F(Mandates, cover_only_their_types_products_and_currency) {
  EXPECT_THAT(refusal(by_agent(chain.payout_spec("buyer", 1))), HasSubstr("record type"));
  EXPECT_THAT(refusal(by_agent(mandate_spec(chain, terms), {"broker"})), HasSubstr("record type"));
  terms.mutable_record_types()->Truncate(1);
  terms.add_products(id_text(chain.product("provider", "rivers")));
  terms.set_currency("USD");
  grant();
  EXPECT_THAT(refusal(by_agent(contract(1), {"provider", "exchange"})), HasSubstr("record type"));
  EXPECT_THAT(refusal(by_agent(order(1))), HasSubstr("product"));
  terms.add_products(id_text(sale.product));
  grant();
  EXPECT_THAT(refusal(by_agent(order(1))), HasSubstr("currency"));
}

TEST_F(Mandates, never_cover_important_data) {
  proto::AssetRegister body = asset_body("grid");
  body.mutable_description()->set_grade(5);
  EXPECT_THAT(refusal(by_agent(report(registered(chain, "provider", body), 1), {"provider"})),
              HasSubstr("important data"));
}

TEST_F(Mandates, work_only_for_their_parties_and_with_the_required_usage) {
  RecordSpec record = by_agent(order(1));
  record.on_behalf = chain.oid("merchant");
  EXPECT_EQ(refusal(record), "the delegation does not exist");
  record = by_agent(order(1), {"broker"});
  record.author = "merchant";
  EXPECT_EQ(refusal(record), "the delegation does not exist");
  record = by_agent(contract(1), {"provider", "exchange", "broker"});
  record.author = "broker.finance";
  EXPECT_EQ(submit(record), "E_POLICY");
}

TEST_F(Mandates, reveal_nothing_about_the_deals_of_others) {
  const ShortId foreign = chain.ordered(sale, "merchant", 9'000'000);
  EXPECT_EQ(refusal(by_agent(chain.order_accept_spec("buyer", foreign))),
            refusal(by_agent(chain.order_accept_spec("buyer", ShortId{}))));
}

TEST_F(Mandates, exclude_deals_with_the_agent_or_its_relatives) {
  proto::Org update;
  update.mutable_update()->set_oid(chain.oid("broker"));
  *update.mutable_update()->mutable_profile() =
      chain.read<proto::OrgState>(org_key(chain.oid("broker")))->profile();
  update.mutable_update()->mutable_profile()->set_parent(chain.oid("provider"));
  chain.must(spec("broker", kOrg, update, {"provider", "exchange"}));
  EXPECT_THAT(refusal(by_agent(order(1))), HasSubstr("not independent"));
  terms.set_principal(chain.oid("provider"));
  grant();
  EXPECT_EQ(submit(by_agent(chain.order_accept_spec("provider", chain.made_by(order(1))))), "E_OK");
  const ShortId own = chain.made_by(chain.order_spec("broker", sale.listing, 1, 1, 1, kDay));
  EXPECT_THAT(refusal(by_agent(chain.order_accept_spec("provider", own))), HasSubstr("not independent"));
}

TEST_F(Mandates, exclude_acting_for_both_sides) {
  const ShortId placed = chain.made_by(by_agent(order(1)));
  terms.set_principal(chain.oid("provider"));
  grant();
  EXPECT_THAT(refusal(by_agent(chain.order_accept_spec("provider", placed))), HasSubstr("already acts"));
  chain.must(chain.order_accept_spec("provider", placed));
  EXPECT_THAT(refusal(by_agent(spec("", kContract, chain.sign_body(placed, {1})), {"buyer", "exchange"})),
              HasSubstr("already acts"));
}

TEST_F(Mandates, are_subject_to_the_policies_of_principal_and_agent) {
  chain.must(policy_spec("buyer", {"record_type: 16 min_amount_minor: 100 cdo_keys: 1",
                                   "record_type: 4 min_amount_minor: 12000000 cdo_keys: 1"}));
  EXPECT_EQ(submit(mandate_spec(chain, terms)), "E_POLICY");
  EXPECT_EQ(submit(by_agent(order(99))), "E_OK");
  EXPECT_EQ(submit(by_agent(order(100))), "E_POLICY");
  EXPECT_EQ(submit(by_agent(order(100), {"buyer.cdo"})), "E_OK");
  chain.must(policy_spec("broker", {"record_type: 16 cdo_keys: 1 officer_keys: 1"}));
  EXPECT_EQ(submit(by_agent(order(1))), "E_POLICY");
  EXPECT_EQ(submit(by_agent(order(1), {"broker"})), "E_OK");
  EXPECT_EQ(used(), 200);
}

TEST_F(Mandates, give_a_suspended_principal_only_its_own_defences) {
  const ShortId deal = delivered();
  chain.must(spec("regulator", kOrg, suspension(chain.oid("buyer"))));
  EXPECT_EQ(submit(by_agent(order(1))), "E_ORG_SUSPENDED");
  EXPECT_EQ(submit(by_agent(chain.reject_spec("buyer", deal, 1))), "E_OK");
  EXPECT_EQ(submit(mandate_revocation("buyer", mandate)), "E_OK");
}

TEST_F(Mandates, are_unusable_by_a_suspended_agent) {
  const ShortId deal = delivered();
  chain.must(spec("regulator", kOrg, suspension(chain.oid("broker"))));
  EXPECT_EQ(submit(by_agent(chain.reject_spec("buyer", deal, 1))), "E_ORG_SUSPENDED");
}

TEST_F(Mandates, end_by_revocation_or_expiry) {
  EXPECT_EQ(submit(mandate_revocation("merchant", mandate)), "E_POLICY");
  EXPECT_EQ(submit(mandate_revocation("buyer.finance", mandate)), "E_POLICY");
  chain.must(mandate_revocation("broker.cdo", mandate));
  EXPECT_EQ(submit(mandate_revocation("buyer", mandate)), "E_STATE");
  EXPECT_THAT(refusal(by_agent(order(1))), HasSubstr("revoked"));
  grant();
  chain.set_time_ms(chain.time_ms() + 30 * kDayMs - 1);
  chain.must(by_agent(order(1)));
  chain.advance_ms(1);
  EXPECT_THAT(refusal(by_agent(order(1))), HasSubstr("expired"));
}

TEST_F(Mandates, are_validated) {
  const auto with = [&](const auto& change) {
    proto::MandateTerms changed = terms;
    change(changed);
    return submit(mandate_spec(chain, changed));
  };
  EXPECT_EQ(with([](auto& t) { t.clear_record_types(); }), "E_FORMAT");
  EXPECT_EQ(with([](auto& t) { t.add_record_types(proto::MANDATE_TYPE_ORDER); }), "E_FORMAT");
  EXPECT_EQ(with([](auto& t) { t.set_currency("ABC"); }), "E_CURRENCY");
  EXPECT_EQ(with([](auto& t) { t.set_deal_limit_minor(0); }), "E_AMOUNT");
  EXPECT_EQ(with([](auto& t) { t.set_total_limit_minor(1); }), "E_AMOUNT");
  EXPECT_EQ(with([&](auto& t) { t.set_to_s(chain.now_s()); }), "E_TERMS");
  EXPECT_EQ(with([](auto& t) { t.set_agent(t.principal()); }), "E_TERMS");
  EXPECT_EQ(with([](auto& t) { t.add_products(std::string(16, 'x')); }), "E_NOT_FOUND");
  for (const char* only : {"buyer", "broker"}) {
    RecordSpec record = mandate_spec(chain, terms);
    record.author = only;
    record.signers.clear();
    EXPECT_EQ(submit(record), "E_POLICY");
  }
  while (terms.products_size() < 33) terms.add_products(id_text(sale.product));
  EXPECT_EQ(submit(mandate_spec(chain, terms)), "E_LIMIT");
}

}  // namespace
}  // namespace circula::ledger::testing
