// Rules 4: an exchange's suspension applies only at that exchange.
#include "tests/ledger/clearing_records.h"
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/upgraded_market.h"

namespace circula::ledger::testing {
namespace {

class LocalSuspensions : public UpgradedMarket {
 protected:
  LocalSuspensions() {
    (void)chain.organisation_entry("member", member, {proto::ORG_KIND_PROVIDER}, "");
    admit(chain, "member", member);
    chain.must(spec("member", kKey, addition(chain, "member.cdo", member, proto::KEY_USAGE_CDO)));
    chain.must(spec("member", kKey, addition(chain, "member.finance", member, proto::KEY_USAGE_FINANCE)));
    chain.fund("member", 5'000);
  }
  void suspend(const std::string& by = "exchange") { chain.must(spec(by, kOrg, suspension(member))); }
  void reinstate(const std::string& by = "exchange") { chain.must(spec(by, kOrg, reinstatement(member))); }
  RecordSpec purchase(const std::string& buyer = "member") {
    return chain.order_spec(buyer, sale.listing, 1'000, 1, 1, kDay);
  }
  OnSale offer() { return chain.put_on_sale("member", "rails", 1'000, all_to(member)); }
  void expect_all(const std::vector<RecordSpec>& records, const std::string& code) {
    for (const RecordSpec& record : records)
      EXPECT_EQ(trial(record), code) << record.type << " by " << record.author;
  }

  const std::string member = test_oid(500);
};

TEST_F(LocalSuspensions, spare_other_business_unless_they_are_older_or_a_regulators) {
  const OnSale own = offer();
  for (const char* exchange : {"exchange", "exchange-2"})
    chain.must(spec(exchange, kRecordClearing, clearing_join_body(10'000), {"bank"}));
  auto listing = parse_canonical<proto::Listing>(chain.listing_spec("member", own, 1'000).body).value();
  listing.mutable_list()->set_exchange(chain.oid("exchange-2"));
  const std::vector elsewhere{
      chain.asset_spec("member", "ports"), spec("member.cdo", kListing, listing, {"exchange-2"}),
      spec("provider", kLicence, licence_body(chain, asset, "member"), {"member"}),
      spec("member", kContract, chain.contract_body("member", "buyer", own.product, own.agreement, {1'000}),
           {"buyer"})};
  suspend();
  expect_all(elsewhere, "E_ORG_SUSPENDED");
  upgrade();
  expect_all(elsewhere, "E_ORG_SUSPENDED");
  reinstate();
  suspend();
  expect_all(elsewhere, "E_OK");
  suspend("regulator");
  expect_all(elsewhere, "E_ORG_SUSPENDED");
  reinstate("regulator");
  EXPECT_EQ(submit(purchase()), "E_OK");
}

TEST_F(LocalSuspensions, stop_the_member_its_counterparties_and_agents_at_the_exchange) {
  upgrade();
  const ShortId contract = chain.signed_contract(sale, "provider", "member", {400, 600});
  chain.must(chain.hold_spec("member", contract, 1, 400));
  proto::MandateTerms for_buyer = mandate_terms(chain, "buyer");
  for_buyer.set_agent(member);
  proto::Listing discount;
  discount.mutable_price()->set_listing(id_text(offer().listing));
  discount.mutable_price()->set_price_minor(900);
  const std::vector records{
      purchase(),
      chain.payout_spec("member", 1),
      chain.hold_spec("member", contract, 2, 600),
      spec("member.cdo", kListing, discount, {"exchange"}),
      chain.order_accept_spec("provider", chain.made_by(purchase())),
      chain.sign_spec(chain.sign_body(chain.ordered(sale, "member"), {1'000}), "provider", "member"),
      chain.start_spec("provider", contract, 1),
      as_agent(chain, chain.made_by(mandate_spec(chain, mandate_terms(chain, "member"))), purchase()),
      as_agent(chain, chain.made_by(mandate_spec(chain, for_buyer)), purchase("buyer"))};
  suspend();
  expect_all(records, "E_ORG_SUSPENDED");
  reinstate();
  expect_all(records, "E_OK");
}

TEST_F(LocalSuspensions, let_the_member_defend_its_money) {
  upgrade();
  const ShortId contract = started_delivery(chain, sale, "member");
  chain.must(chain.complete_spec("provider", contract, 1));
  suspend();
  EXPECT_EQ(submit(chain.accept_spec("member", contract, 1)), "E_ORG_SUSPENDED");
  EXPECT_EQ(submit(chain.reject_spec("member", contract, 1)), "E_OK");
  EXPECT_EQ(submit(spec("member", kRecordDispute, dispute_open_body(contract, 1, 0))), "E_OK");
}

TEST_F(LocalSuspensions, do_not_put_a_seller_in_default) {
  const ShortId contract = chain.signed_contract(offer(), "member", "buyer", {1'000});
  chain.fund("buyer", 1'000);
  chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  chain.must(chain.start_spec("member", contract, 1));
  go_to("2026-05-01");
  upgrade();
  suspend();
  const RecordSpec termination = chain.terminate_spec({"buyer"}, contract);
  EXPECT_EQ(submit(termination), "E_ORG_SUSPENDED");
  reinstate();
  idle_until(chain.now_s() + 11 * kDay - 1);
  EXPECT_EQ(submit(termination), "E_TOO_SOON");
  chain.advance_ms(1'000);
  EXPECT_EQ(submit(termination), "E_OK");
}

TEST_F(LocalSuspensions, prevent_a_guarantee_that_would_divert_the_members_money) {
  upgrade();
  RevenueAgreement terms = all_to(member);
  terms.steps = {SplitStep{{part(member, 900'000), part(chain.oid("merchant"), 100'000)}}};
  terms.guarantees = {{chain.oid("merchant"), member, 500}};
  terms.guaranteed_at = chain.oid("exchange");
  const RecordSpec guarantee = chain.agreement_spec("member", chain.product("member", "rails"), terms);
  EXPECT_EQ(trial(guarantee), "E_OK");
  suspend();
  EXPECT_EQ(submit(guarantee), "E_ORG_SUSPENDED");
}

}  // namespace
}  // namespace circula::ledger::testing
