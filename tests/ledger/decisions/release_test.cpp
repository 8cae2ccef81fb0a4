// How an institution leaves by decision: when it may, who goes on with what it did, and what becomes of the
// money and the deals at an exchange that has left.
#include "ledger/decisions/matter.h"
#include "tests/ledger/institutions.h"

namespace circula::ledger {
namespace {

using testing::all_to;
using testing::certified;
using testing::data_digest;
using testing::Institutions;
using testing::kCertify;
using testing::kDayMs;
using testing::kOrg;
using testing::OnSale;
using testing::RecordSpec;
using testing::require_ok;
using testing::spec;

// "exchange" has the founders' trade, and can be replaced by "exchange-2".
class Leaving : public Institutions {
 protected:
  using Institutions::Institutions;

  // Of provider's, at the exchange, which takes 2 % of its sales.
  OnSale on_sale() {
    RevenueAgreement terms = all_to(oid("provider"));
    terms.steps.insert(terms.steps.begin(),
                       PercentStep{oid("exchange"), 20'000, ShareBase::kGross, 0, {}, {}});
    return chain_.put_on_sale("provider", "roads", 1'000, terms);
  }
  void delist(const OnSale& sale) {
    proto::Listing body;
    body.mutable_delist()->set_listing(testing::id_text(sale.listing));
    must(spec("exchange", testing::kListing, body));
  }
  ShortId contract(const OnSale& sale) { return chain_.signed_contract(sale, "provider", "buyer", {1'000}); }
  // Everything that the organisation has at the exchange.
  void pay_out(const std::string& name) { chain_.pay_out(name, chain_.available(name)); }
  proto::Proposal exchange_leaves() const { return release("exchange", "exchange-2"); }
  // What keeps it; empty: nothing does.
  std::string refusal(const proto::Proposal& proposal, const std::vector<std::string>& also = {}) {
    const Error outcome = decide(proposal, also);
    return outcome.code == Code::E_OK ? "" : std::string(name(outcome.code)) + ": " + outcome.detail.text();
  }
  RecordSpec funds(const std::string& name, const std::string& exchange, std::int64_t amount_minor) {
    proto::FundsIn body = chain_.funds_body(name, amount_minor);
    body.set_exchange(oid(exchange));
    return spec("bank.finance", testing::kFundsIn, body);
  }
};

#define EXPECT_SAYS(text, part) EXPECT_NE((text).find(part), std::string::npos) << (text)

TEST_F(Leaving, waits_for_listings_and_for_the_money_of_members) {
  const OnSale sale = on_sale();
  EXPECT_SAYS(refusal(exchange_leaves()), "E_OPEN_ITEMS: the organisation still has rights, listings");
  delist(sale);
  chain_.fund("buyer", 500);
  EXPECT_SAYS(refusal(exchange_leaves()), "E_OPEN_ITEMS: the exchange's members still have CNY balances");
  const ShortId payout = chain_.order_payout("buyer", 500);
  EXPECT_SAYS(refusal(exchange_leaves()), "E_OPEN_ITEMS: the exchange's members still have CNY balances")
      << "it is on its way";
  must(chain_.paid_spec(payout, "paid"));
  chain_.feed_guarantee_fund(700);
  EXPECT_EQ(refusal(exchange_leaves()), "") << "the fund is its own";
}

TEST_F(Leaving, waits_for_held_money) {
  const OnSale sale = on_sale();
  const ShortId deal = contract(sale);
  chain_.fund("buyer", 1'000);
  must(chain_.hold_spec("buyer", deal, 1, 1'000));
  delist(sale);
  EXPECT_SAYS(refusal(exchange_leaves()), "E_OPEN_ITEMS: the exchange's members still have CNY balances");
  must(chain_.release_spec("buyer", deal, 1));
  pay_out("buyer");
  EXPECT_EQ(refusal(exchange_leaves()), "");
}

TEST_F(Leaving, waits_until_it_owes_nothing) {
  const OnSale sale = on_sale();
  chain_.fund("buyer", 1'000);
  const ShortId event = chain_.settle_whole("provider", "buyer", contract(sale), 1, 1'000);
  delist(sale);
  pay_out("exchange");
  must(chain_.exchange_refund_spec("provider", event, 1'000));
  EXPECT_EQ(chain_.balance(AccountKind::kOwed, "exchange"), 20);
  pay_out("buyer");
  EXPECT_SAYS(refusal(exchange_leaves()), "pay its debts");
  chain_.fund("exchange", 20);
  pay_out("buyer");
  EXPECT_EQ(refusal(exchange_leaves()), "");
}

TEST_F(Leaving, waits_until_rights_and_nodes_are_others) {
  const ShortId asset = certified(chain_, "provider", testing::asset_body("Bus GPS"));
  const auto pass = [&](const std::string& from, const std::string& to) {
    must(chain_.by_cdos(testing::kRights,
                        testing::transfer_body(chain_, asset, from, {{to, 1'000'000}}, 1'000'000),
                        {from, to, "registrar"}));
  };
  pass("provider", "arbitrator");
  EXPECT_SAYS(refusal(release("arbitrator")), "E_OPEN_ITEMS: the organisation still has rights");
  pass("arbitrator", "provider");
  EXPECT_EQ(refusal(release("arbitrator")), "");

  EXPECT_SAYS(refusal(release("exchange-2", "exchange"), {"exchange"}),
              "E_IN_USE: the organisation still runs node 1");
  must(add_node(9, "auditor", {"auditor"}));
  EXPECT_SAYS(refusal(release("auditor")), "E_IN_USE: the organisation still runs node 9");
}

TEST_F(Leaving, of_a_bank_waits_until_another_one_serves_its_exchanges) {
  decided(chain_.admission("bank-2", {proto::ORG_KIND_BANK}));
  decided(bank("exchange", "bank", "bank-2"), {"bank-2"});
  must(spec("regulator", kOrg, testing::suspension(oid("exchange"))));
  EXPECT_SAYS(refusal(release("bank-2")), "appoint another bank") << "a suspended exchange comes back";
  must(spec("regulator", kOrg, testing::reinstatement(oid("exchange"))));
  decided(exchange_leaves());
  EXPECT_SAYS(refusal(release("bank-2")), "appoint another bank") << "its members may owe something there";
  decided(bank("exchange", "bank-2", "bank"));
  EXPECT_EQ(refusal(release("bank-2")), "");
  EXPECT_EQ(refusal(bank("exchange", "bank", "bank-2")).substr(0, 7), "E_STATE");
}

TEST_F(Leaving, needs_somebody_who_does_the_same) {
  EXPECT_SAYS(refusal(release("exchange")), "E_REF: the successor must be another exchange");
  EXPECT_SAYS(refusal(release("exchange", "registrar"), {"registrar"}), "E_ROLE");
  EXPECT_SAYS(refusal(release("registrar")), "E_REF: the successor must be another registrar");
  EXPECT_SAYS(refusal(release("arbitrator", "registrar"), {"registrar"}),
              "E_REF: there are no duties to hand over");
  EXPECT_SAYS(refusal(release("registrar", "registrar-2")), "E_POLICY") << "it has not signed";
  must(spec("regulator", kOrg, testing::suspension(oid("registrar-2"))));
  EXPECT_SAYS(refusal(release("registrar", "registrar-2")), "E_ORG_SUSPENDED");
}

TEST_F(Leaving, hands_the_titles_and_applications_of_a_registrar_on) {
  const auto apply = [&](const std::string& title) {
    return testing::registered(chain_, "provider", testing::asset_body(title));
  };
  const ShortId title = certified(chain_, "provider", testing::asset_body("roads"));
  const ShortId noticed = apply("bridges"), refused = apply("ferries");
  for (const ShortId& one : {noticed, refused})
    must(spec("registrar.cdo", kCertify, testing::notice_body(one)));
  decided(release("registrar", "registrar-2"), {"registrar-2"});

  const testing::NamedShares all = {{"provider", 1'000'000}};
  const auto issue = [&](const std::string& by) {
    return submit(spec(by, kCertify, testing::issue_body(chain_, noticed, all, all, all)));
  };
  EXPECT_EQ(issue("registrar"), "E_STATE");
  EXPECT_EQ(issue("registrar-3"), "E_SCOPE");
  EXPECT_EQ(issue("registrar-2"), "E_OK");
  EXPECT_TRUE(testing::asset_state(chain_, noticed).certificate().starts_with("R2-"));
  EXPECT_EQ(submit(spec("registrar-2", kCertify, testing::refuse_body(refused))), "E_OK");

  // And on: what the first one certified is the third one's.
  decided(chain_.admission("registrar-9", {proto::ORG_KIND_REGISTRAR}, "R9"));
  decided(release("registrar-2", "registrar-9"), {"registrar-9"});
  const RecordSpec revoke = spec("registrar-3", kCertify, testing::revoke_body(title));
  EXPECT_EQ(submit(revoke), "E_SCOPE");
  for (const ShortId& one : {title, noticed})
    EXPECT_EQ(submit(spec("registrar-9", kCertify, testing::revoke_body(one))), "E_OK");
}

TEST_F(Leaving, hands_the_members_of_an_exchange_on) {
  member("seller", "exchange");
  EXPECT_EQ(submit(funds("seller", "exchange-2", 100)), "E_CROSS_EXCHANGE");
  decided(exchange_leaves());
  EXPECT_EQ(submit(spec("exchange", kOrg, testing::suspension(oid("seller")))), "E_STATE");
  EXPECT_EQ(submit(spec("exchange-2", kOrg, testing::suspension(oid("seller")))), "E_OK");
  EXPECT_EQ(submit(spec("exchange-2", kOrg, testing::reinstatement(oid("seller")))), "E_OK");
  EXPECT_EQ(submit(funds("seller", "exchange-2", 100)), "E_OK");

  proto::Org update;
  update.mutable_update()->set_oid(oid("seller"));
  update.mutable_update()->mutable_profile()->set_name("Seller");
  EXPECT_EQ(submit(spec("seller", kOrg, update)), "E_POLICY");
  EXPECT_EQ(submit(spec("seller", kOrg, update, {"exchange-2"})), "E_OK");

  must(spec("exchange-2", testing::kKey,
            testing::addition(chain_, "second", oid("exchange-2"), proto::KEY_USAGE_OFFICER)));
  EXPECT_EQ(submit(spec("exchange-2", testing::kKey, testing::recovery(chain_, "new", oid("seller")),
                        {"second", "bank"})),
            "E_OK");
  const RecordSpec exit = spec("seller", kOrg, testing::exit_of(oid("seller")), {"exchange-2"});
  EXPECT_EQ(submit(exit), "E_OPEN_ITEMS");
  proto::Payout payout;
  *payout.mutable_order() = parse_canonical<proto::Payout>(chain_.payout_spec("seller", 100).body)->order();
  payout.mutable_order()->set_exchange(oid("exchange-2"));
  const ShortId ordered = chain_.made_by(spec("seller.finance", testing::kPayout, payout));
  must(chain_.paid_spec(ordered, "paid"));
  EXPECT_EQ(submit(exit), "E_OK");
}

TEST_F(Leaving, is_not_needed_to_replace_a_suspended_exchange) {
  if (chain_.ledger().rules().number() < 3) chain_.upgrade_to(3);
  member("seller", "exchange");
  chain_.fund("exchange", 1);
  chain_.fund("seller", 100);
  const proto::Proposal handover =
      standing("exchange", {proto::ORG_KIND_EXCHANGE}, org("exchange").registrar_code(), "exchange-2");
  EXPECT_SAYS(refusal(handover), "E_STATE: only a suspended exchange");
  must(spec("regulator", kOrg, testing::suspension(oid("exchange"))));
  decided(handover);
  EXPECT_SAYS(refusal(handover), "has been replaced");
  pay_out("seller");
  must(spec("regulator", kOrg, testing::reinstatement(oid("exchange"))));
  EXPECT_EQ(submit(spec("exchange", kOrg, testing::suspension(oid("seller")))), "E_SCOPE");
  EXPECT_EQ(submit(spec("seller", kOrg, testing::exit_of(oid("seller")), {"exchange-2"})), "E_OK");
  pay_out("exchange");
  EXPECT_EQ(refusal(exchange_leaves()), "");
}

// Exchange, exchange-8, exchange-9: members of the first are the last one's, and have had accounts at each.
TEST_F(Leaving, follows_one_successor_after_the_other) {
  member("seller", "exchange");
  decided(chain_.admission("exchange-8", {proto::ORG_KIND_EXCHANGE}));
  decided(chain_.admission("exchange-9", {proto::ORG_KIND_EXCHANGE}));
  for (const char* one : {"exchange-8", "exchange-9"}) decided(bank(one, "", "bank"));
  decided(release("exchange", "exchange-8"), {"exchange-8"});
  decided(release("exchange-8", "exchange-9"), {"exchange-9"});
  for (const char* one : {"exchange", "exchange-8", "exchange-9"})
    EXPECT_EQ(submit(funds("seller", one, 100)), "E_OK") << one;
  EXPECT_EQ(submit(funds("seller", "exchange-2", 100)), "E_CROSS_EXCHANGE");
  EXPECT_EQ(submit(spec("exchange-2", kOrg, testing::suspension(oid("seller")))), "E_SCOPE");
  EXPECT_EQ(submit(spec("exchange-9", kOrg, testing::suspension(oid("seller")))), "E_OK");
  EXPECT_SAYS(refusal(release("exchange-9", "exchange-8")), "E_STATE") << "who left takes nothing over";
}

TEST_F(Leaving, is_not_needed_to_drop_the_fee_of_a_replaced_exchange) {
  if (chain_.ledger().rules().number() < 3) chain_.upgrade_to(3);
  const ShortId title = chain_.product("provider", "Bus GPS");
  RevenueAgreement terms = all_to(oid("provider"));
  const ShortId agreement = chain_.agree("provider", title, terms);
  const RecordSpec without_fee =
      chain_.by_cdos(testing::kAgreement, chain_.version_body(agreement, title, 3, terms), {"provider"});
  terms.steps.insert(terms.steps.begin(), FixedStep{oid("exchange"), 1});
  chain_.advance_ms(2'000);
  must(chain_.by_cdos(testing::kAgreement, chain_.version_body(agreement, title, 2, terms),
                      {"provider", "exchange"}));
  chain_.advance_ms(2'000);
  must(spec("regulator", kOrg, testing::suspension(oid("exchange"))));
  EXPECT_EQ(submit(without_fee), "E_ORG_SUSPENDED");
  decided(standing("exchange", {proto::ORG_KIND_EXCHANGE}, org("exchange").registrar_code(), "exchange-2"));
  EXPECT_EQ(submit(without_fee), "E_OK");
}

TEST_F(Leaving, leaves_what_members_owe_one_another_payable) {
  const OnSale sale = on_sale();
  chain_.fund("buyer", 1'000);
  const ShortId event = chain_.settle_whole("provider", "buyer", contract(sale), 1, 1'000);
  delist(sale);
  for (const char* one : {"provider", "exchange"}) pay_out(one);
  must(chain_.exchange_refund_spec("provider", event, 1'000));
  chain_.fund("exchange", 20);
  pay_out("buyer");
  decided(exchange_leaves());
  EXPECT_EQ(chain_.balance(AccountKind::kDue, "buyer"), 980);

  chain_.fund("provider", 1'000);
  EXPECT_EQ(chain_.available("provider"), 20);
  EXPECT_EQ(chain_.available("buyer"), 980);
  for (const char* one : {"provider", "buyer"}) pay_out(one);
  EXPECT_EQ(chain_.open_items("buyer"), 0U);
  EXPECT_EQ(chain_.check_books(), "");
}

// The contract is still one of the old exchange: its bank has the money, and the successor does what an
// exchange does.
TEST_F(Leaving, leaves_signed_contracts_to_the_successor) {
  const OnSale sale = on_sale();
  const ShortId deal = contract(sale), ended = contract(sale);
  delist(sale);
  decided(exchange_leaves());
  chain_.fund("buyer", 2'000);
  for (const ShortId& one : {deal, ended}) {
    must(chain_.hold_spec("buyer", one, 1, 1'000));
    chain_.deliver("provider", one, 1);
    must(chain_.accept_spec("buyer", one, 1));
  }
  EXPECT_EQ(submit(chain_.exchange_settle_spec("exchange", deal, 1, 1'000)), "E_STATE");
  EXPECT_EQ(submit(chain_.exchange_settle_spec("bank", deal, 1, 1'000)), "E_POLICY");
  const ShortId event = chain_.made_by(chain_.exchange_settle_spec("exchange-2", deal, 1, 1'000));
  EXPECT_EQ(chain_.available("provider"), 980);
  EXPECT_EQ(chain_.balance(AccountKind::kSuspense, "exchange"), 20) << "the fee of one that has left waits";

  EXPECT_EQ(submit(chain_.terminate_spec({"provider", "buyer"}, ended)), "E_POLICY");
  EXPECT_EQ(submit(chain_.terminate_spec({"provider", "buyer", "exchange-2"}, ended)), "E_OK");
  EXPECT_EQ(submit(chain_.refund_spec("provider", "exchange-2", event, 1'000)), "E_OK");
  EXPECT_EQ(chain_.available("buyer"), 2'000);
  EXPECT_EQ(chain_.check_books(), "");
}

// Both sides alone could else end what its payees have earned.
TEST_F(Leaving, gives_a_side_of_a_deal_no_say_for_its_payees) {
  const OnSale sale = on_sale();
  const ShortId deal = chain_.signed_contract(sale, "provider", "exchange-2", {1'000});
  delist(sale);
  decided(exchange_leaves());
  chain_.fund("exchange-2", 1'000);
  must(chain_.hold_spec("exchange-2", deal, 1, 1'000));
  chain_.deliver("provider", deal, 1);
  must(chain_.accept_spec("exchange-2", deal, 1));
  EXPECT_EQ(submit(chain_.terminate_spec({"provider", "exchange-2"}, deal)), "E_POLICY");
  EXPECT_EQ(submit(chain_.exchange_settle_spec("exchange-2", deal, 1, 1'000)), "E_POLICY");
  EXPECT_EQ(submit(chain_.exchange_settle_spec("provider", deal, 1, 1'000)), "E_POLICY") << "too soon";
  move_clock(10 * kDayMs);
  const ShortId event = chain_.made_by(chain_.exchange_settle_spec("provider", deal, 1, 1'000));
  EXPECT_EQ(submit(chain_.refund_spec("provider", "exchange-2", event, 1'000)), "E_STATE")
      << "exchange has left";
}

TEST_F(Leaving, keeps_the_guarantee_fund_from_the_successor) {
  const OnSale sale = on_sale();
  chain_.fund("buyer", 1'000);
  const ShortId event = chain_.settle_whole("provider", "buyer", contract(sale), 1, 1'000);
  delist(sale);
  for (const char* one : {"provider", "exchange"}) pay_out(one);
  chain_.feed_guarantee_fund(5'000);
  decided(exchange_leaves());
  must(chain_.refund_spec("provider", "exchange-2", event, 1'000));
  EXPECT_EQ(chain_.balance(AccountKind::kFund, "exchange"), 5'000);
  EXPECT_EQ(chain_.balance(AccountKind::kDue, "buyer"), 1'000);
}

// Nothing new begins at an exchange that has left: the buyer orders again, where the product is listed next.
TEST_F(Leaving, ends_orders_without_a_contract) {
  const OnSale sale = on_sale();
  const ShortId order = chain_.ordered(sale, "buyer");
  const ShortId open = chain_.made_by(chain_.order_spec("buyer", sale.listing, 1'000, 1, 1, 86'400));
  delist(sale);
  decided(exchange_leaves());
  RecordSpec sign = chain_.sign_spec(chain_.sign_body(order, {1'000}), "provider", "buyer");
  sign.signers = {"buyer", "exchange-2"};
  const Error refused = chain_.submit(sign);
  EXPECT_EQ(refused.code, Code::E_STATE);
  EXPECT_SAYS(refused.detail.text(), "is no longer a member");
  EXPECT_EQ(submit(chain_.order_accept_spec("provider", open)), "E_STATE");
  move_clock(6 * kDayMs);
  for (const ShortId& one : {order, open})
    EXPECT_EQ(chain_.read<proto::OrderState>(order_key(one))->status(), proto::ORDER_STATUS_EXPIRED);
}

// The exchange once signed for its fee, and nobody could change the agreement without it.
TEST_F(Leaving, leaves_agreements_that_paid_it_a_fee_to_their_parties) {
  const OnSale sale = on_sale();
  delist(sale);
  decided(exchange_leaves());
  const auto next = [&](const std::string& fee_to) {
    RevenueAgreement terms = all_to(oid("provider"));
    if (!fee_to.empty())
      terms.steps.insert(terms.steps.begin(), PercentStep{oid(fee_to), 20'000, ShareBase::kGross, 0, {}, {}});
    return chain_.version_body(sale.agreement, sale.product, 2, terms);
  };
  chain_.advance_ms(1'000);
  EXPECT_EQ(submit(chain_.by_cdos(testing::kAgreement, next("exchange"), {"provider"})), "E_STATE");
  EXPECT_EQ(submit(chain_.by_cdos(testing::kAgreement, next("exchange-2"), {"provider"})), "E_COSIGN");
  RevenueAgreement guaranteed = all_to(oid("provider"));
  guaranteed.guarantees = {{oid("provider"), oid("vendor-b"), 100}};
  guaranteed.guaranteed_at = oid("exchange");
  const Error refused = chain_.submit(
      chain_.by_cdos(testing::kAgreement, chain_.version_body(sale.agreement, sale.product, 2, guaranteed),
                     {"provider", "vendor-b"}));
  EXPECT_EQ(refused.code, Code::E_STATE);
  EXPECT_SAYS(refused.detail.text(), "use its successor, " + oid("exchange-2"));
  EXPECT_EQ(submit(chain_.by_cdos(testing::kAgreement, next("exchange-2"), {"provider", "exchange-2"})),
            "E_OK");
}

// With the veto window of production, so that decisions count while others write records.
class Races : public Leaving {
 protected:
  Races() : Leaving(proto::PROFILE_PRODUCTION) {}
  // Decided, if no regulator objects.
  void open(const proto::Proposal& proposal, std::vector<std::string> signers) {
    signers.emplace_back("bank");
    require_ok(chain_.propose(proposal, std::move(signers), "exchange-2"));
    ASSERT_EQ(chain_.state().status(), proto::DECISION_STATUS_OPEN);
  }
  // One block with these records, each in an envelope of its own.
  std::vector<std::string> block(const std::vector<RecordSpec>& records) {
    std::vector<EnvelopePtr> bodies;
    for (const RecordSpec& one : records) bodies.push_back(chain_.envelope({one}));
    std::vector<std::string> codes;
    for (const auto& outcome : chain_.execute(bodies).outcomes) codes.emplace_back(name(outcome.error.code));
    return codes;
  }
  RecordSpec notice(const std::string& by, const ShortId& asset) {
    return spec(by + ".cdo", kCertify, testing::notice_body(asset));
  }
  using Codes = std::vector<std::string>;
};

TEST_F(Races, end_for_a_registrar_with_the_veto_window) {
  std::vector<ShortId> assets;
  for (const char* title : {"roads", "bridges", "ferries"})
    assets.push_back(testing::registered(chain_, "provider", testing::asset_body(title)));
  open(release("registrar", "registrar-2"), {"registrar-2"});
  chain_.advance_ms(2 * kDayMs - 1);
  EXPECT_EQ(block({notice("registrar", assets[0])}), Codes{"E_OK"});
  chain_.advance_ms(1);
  EXPECT_EQ(block({notice("registrar", assets[1]), notice("registrar-2", assets[1]),
                   spec("registrar-2", kCertify, testing::refuse_body(assets[0]))}),
            (Codes{"E_STATE", "E_OK", "E_OK"}));
}

TEST_F(Races, are_decided_by_the_order_in_a_block) {
  member("seller", "exchange");
  open(exchange_leaves(), {});
  proto::Resolution vote;
  vote.mutable_vote()->set_decision(std::string(chain_.decision().text()));
  RecordSpec agree = spec("regulator", testing::kGovern, vote);
  agree.version = 2;
  const auto suspend = [&](const std::string& by) {
    return spec(by, kOrg, testing::suspension(oid("seller")));
  };
  const auto reinstate = [&](const std::string& by) {
    return spec(by, kOrg, testing::reinstatement(oid("seller")));
  };
  EXPECT_EQ(block({suspend("exchange-2"), suspend("exchange"), agree, reinstate("exchange"),
                   reinstate("exchange-2")}),
            (Codes{"E_SCOPE", "E_OK", "E_OK", "E_STATE", "E_OK"}));
}

TEST_F(Races, give_a_registrar_code_to_the_first) {
  open(chain_.admission("registrar-8", {proto::ORG_KIND_REGISTRAR}, "R9"), {});
  const ShortId first = chain_.decision();
  chain_.advance_ms(1);
  open(chain_.admission("registrar-9", {proto::ORG_KIND_REGISTRAR}, "R9"), {});
  move_clock(3 * kDayMs);
  EXPECT_EQ(chain_.state().status(), proto::DECISION_STATUS_OPEN);
  EXPECT_EQ(chain_.enact("exchange-2").code, Code::E_DUPLICATE);
  EXPECT_EQ(chain_.read<proto::ResolutionState>(resolution_key(first))->status(),
            proto::DECISION_STATUS_ENACTED);
  EXPECT_EQ(org("registrar-8").registrar_code(), "R9");
  EXPECT_FALSE(chain_.read<proto::OrgState>(org_key(oid("registrar-9"))));
}

TEST_F(Races, end_decisions_about_who_has_left) {
  open(standing("arbitrator", {proto::ORG_KIND_ARBITRATOR, proto::ORG_KIND_AUDITOR}), {});
  const ShortId about = chain_.decision();
  open(release("registrar", "registrar-2"), {"registrar-2"});
  const ShortId to = chain_.decision();
  decided(release("arbitrator"));
  decided(release("registrar-2", "registrar"), {"registrar"});
  move_clock(3 * kDayMs);
  for (const ShortId& one : {about, to})
    EXPECT_EQ(chain_.read<proto::ResolutionState>(resolution_key(one))->status(),
              proto::DECISION_STATUS_OPEN);
  EXPECT_EQ(org("registrar").status(), proto::ORG_STATUS_ACTIVE);
}

TEST_F(Races, keep_the_nodes_of_who_has_left_out) {
  proto::Govern body;
  *body.mutable_propose()->mutable_members()->add_add() =
      chain_.member(9, proto::MEMBER_ROLE_VOTER, "exchange");
  must(spec("exchange-2", testing::kGovern, body, {"exchange", "bank"}));
  EXPECT_FALSE(chain_.ledger().members()->next) << "a regulator may object";
  decided(exchange_leaves());
  move_clock(3 * kDayMs);
  EXPECT_FALSE(chain_.ledger().members()->next);
}

}  // namespace
}  // namespace circula::ledger
