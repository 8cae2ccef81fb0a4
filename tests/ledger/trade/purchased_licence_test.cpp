// A contract's licence as the basis of a product, and LICENCE version 2.
#include "ledger/trade/purchased_licence.h"
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/licence_safeguards.h"

namespace circula::ledger::testing {
namespace {

class PurchasedLicences : public LicenceSafeguards {
 protected:
  std::string use(const std::string& maker = "buyer", std::uint32_t version = 1) {
    return submit(derivation(maker, licensed(sale.product, version)));
  }
  std::string claim(const ShortId& contract, const std::string& by = "buyer") {
    proto::PurchasedLicence body;
    body.mutable_claim()->set_contract(id_text(contract));
    return submit(title_spec(by, kLicence, 2, body, {}));
  }
  std::string end(const ShortId& contract, const std::string& by = "buyer",
                  const std::string& with = "provider", const std::string& reason = "no longer needed") {
    proto::PurchasedLicence body;
    body.mutable_end()->set_contract(id_text(contract));
    body.mutable_end()->set_reason(reason);
    return submit(title_spec(by, kLicence, 2, body, {with}));
  }
  ShortId bought() {
    const ShortId contract = buy("provider", sale);
    pay("provider", contract);
    return contract;
  }
};
INSTANTIATE_TEST_SUITE_P(Safeguards, PurchasedLicences, ::testing::Values("upgraded"),
                         [](const auto& test) { return test.param; });

TEST_P(PurchasedLicences, from_rules_2_must_be_claimed) {
  const ShortId contract = bought();
  EXPECT_EQ(use(), "E_INPUT_BASIS");
  EXPECT_NE(claim(contract), "E_OK");
  upgrade();
  EXPECT_EQ(use(), "E_INPUT_BASIS");
  EXPECT_EQ(claim(contract, "provider"), "E_POLICY");
  EXPECT_EQ(claim(asset), "E_NOT_FOUND");
  EXPECT_EQ(claim(contract), "E_OK");
  EXPECT_EQ(use(), "E_OK");
}

TEST_P(PurchasedLicences, are_a_basis_only_once_paid_for) {
  upgrade();
  const ShortId contract = buy("provider", sale);
  chain.fund("buyer", 1'000);
  chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  chain.deliver("provider", contract, 1);
  chain.must(chain.accept_spec("buyer", contract, 1));
  EXPECT_EQ(use(), "E_INPUT_BASIS");
  const ShortId event = chain.made_by(chain.exchange_settle_spec("exchange", contract, 1, 1'000));
  EXPECT_EQ(use(), "E_OK");
  chain.must(chain.exchange_refund_spec("provider", event, 1'000));
  EXPECT_EQ(use(), "E_OK") << "the buyer did not sign the refund";
}

TEST_P(PurchasedLicences, are_not_paid_for_by_a_price_of_0) {
  upgrade();
  const ShortId contract = buy("provider", sale);
  chain.fund("buyer", 1'000);
  chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  chain.deliver("provider", contract, 1);
  chain.must(spec("buyer", kRecordDispute, dispute_agree_body(contract, 1, 0), {"provider", "exchange"}));
  EXPECT_EQ(use(), "E_INPUT_BASIS");
}

TEST_P(PurchasedLicences, that_are_free_need_an_accepted_delivery) {
  upgrade();
  const OnSale gift = chain.put_on_sale("provider", "gift", 0, all_to(chain.oid("provider")));
  const ShortId contract = buy("provider", gift, 0);
  chain.deliver("provider", contract, 1);
  EXPECT_EQ(submit(derivation("buyer", licensed(gift.product, 1))), "E_INPUT_BASIS");
  chain.must(chain.accept_spec("buyer", contract, 1));
  EXPECT_EQ(submit(derivation("buyer", licensed(gift.product, 1))), "E_OK");
  EXPECT_EQ(use(), "E_INPUT_BASIS") << "another product";
}

TEST_P(PurchasedLicences, cover_only_their_acts_buyer_version_and_term) {
  upgrade();
  const ShortId to_query = chain.signed_contract(sale, "provider", "buyer", {1'000});
  pay("provider", to_query);
  EXPECT_EQ(use(), "E_INPUT_BASIS");
  EXPECT_EQ(claim(to_query), "E_SCOPE_EXCEEDS");
  EXPECT_EQ(end(to_query), "E_OK");

  proto::Contract body = chain.sign_body(chain.ordered(sale, "buyer"), {1'000});
  body.mutable_sign()->mutable_licence()->add_acts(proto::LICENCE_ACT_DERIVE);
  body.mutable_sign()->mutable_licence()->set_to_s(chain.now_s() + 20 * kDay_s);
  pay("provider", chain.made_by(chain.sign_spec(body, "provider", "buyer")));
  add_version("provider", sale.product, of_asset(asset));
  EXPECT_EQ(use(), "E_OK");
  EXPECT_EQ(use("merchant"), "E_INPUT_BASIS");
  EXPECT_EQ(use("buyer", 2), "E_INPUT_BASIS");
  chain.advance_ms(20 * kDay_s * 1'000);
  EXPECT_EQ(use(), "E_INPUT_BASIS");
}

TEST_P(PurchasedLicences, end_by_agreement_once_the_contract_has_ended) {
  upgrade();
  const std::string title = chain.read<proto::TitleState>(title_key(sale.product))->DebugString();
  const ShortId contract = buy("provider", sale);
  EXPECT_EQ(end(contract), "E_STATE");
  pay("provider", contract);
  const ShortId product = derive("buyer", licensed(sale.product, 1));
  EXPECT_EQ(end(contract, "buyer", "merchant"), "E_POLICY");
  EXPECT_EQ(end(contract, "provider", "merchant"), "E_POLICY");
  EXPECT_EQ(end(contract, "buyer", "provider", ""), "E_FORMAT");
  const ShortId order = freeze(sale.product);
  EXPECT_EQ(end(contract), "E_FROZEN");
  lift(order);

  EXPECT_EQ(end(contract), "E_OK");
  EXPECT_EQ(chain.read<proto::LicenceState>(licence_key(contract))->status(),
            proto::LICENCE_STATUS_TERMINATED);
  EXPECT_EQ(end(contract), "E_LICENCE_INACTIVE");
  EXPECT_EQ(claim(contract), "E_LICENCE_INACTIVE");
  EXPECT_EQ(use(), "E_INPUT_BASIS");
  EXPECT_NO_THROW(list("buyer", product, all_to(chain.oid("buyer"))));
  EXPECT_EQ(chain.read<proto::TitleState>(title_key(sale.product))->DebugString(), title)
      << "the public title must not reveal the buyer";
}

TEST_P(PurchasedLicences, that_are_rescinded_bar_the_buyers_products) {
  upgrade();
  const auto end_at = [&](const ShortId& contract, std::int64_t price_minor) {
    proto::Dispute body = dispute_rule_body(
        chain.made_by(spec("buyer", kRecordDispute, dispute_open_body(contract, 1, 0))), price_minor);
    body.mutable_rule()->set_end_licence(true);
    const ShortId order = freeze(sale.product);
    chain.must(spec("arbitrator", kRecordDispute, body));
    lift(order);
    return chain.read<proto::TitleState>(title_key(sale.product))->barred_size();
  };
  EXPECT_EQ(end_at(bought(), 0), 0) << "a buyer without products stays private";
  const ShortId contract = bought();
  const OnSale derived =
      list("buyer", derive("buyer", licensed(sale.product, 1)), all_to(chain.oid("buyer")));
  const auto order = [&] {
    return submit(chain.order_spec("merchant", derived.listing, 1'000, 1, 1, kDay_s));
  };
  EXPECT_EQ(end_at(bought(), 1), 0);
  EXPECT_EQ(order(), "E_OK");

  EXPECT_EQ(end(contract), "E_OK") << "an earlier end is no escape";
  EXPECT_EQ(end_at(contract, 0), 1);
  EXPECT_EQ(order(), "E_LICENCE_INACTIVE");
  bought();
  EXPECT_EQ(use(), "E_LICENCE_INACTIVE");
  chain.must(licence("provider", "buyer", sale.product, {}));
  EXPECT_EQ(order(), "E_OK");
}

TEST_P(PurchasedLicences, avoid_no_royalty) {
  upgrade();
  bought();
  chain.must(licence("provider", "buyer", sale.product, {.royalty_ppm = 1}));
  const auto keep_all = [&](const ShortId& input) {
    return submit(
        chain.agreement_spec("buyer", derive("buyer", licensed(input, 1)), all_to(chain.oid("buyer"))));
  };
  EXPECT_EQ(keep_all(sale.product), "E_ROYALTY_BELOW") << "the standalone licence takes precedence";

  chain.must(licence("provider", "vendor-b", sale.product, {.royalty_ppm = 1}));
  RevenueAgreement terms = all_to(chain.oid("vendor-b"));
  terms.steps.insert(terms.steps.begin(), RoyaltyStep{ShareBase::kGross, {{product_name(sale.product), 1}}});
  const OnSale derived = list("vendor-b", derive("vendor-b", licensed(sale.product, 1)), terms);
  pay("vendor-b", buy("vendor-b", derived));
  EXPECT_EQ(keep_all(derived.product), "E_ROYALTY_BELOW") << "inherited";
}

TEST_P(PurchasedLicences, yield_to_a_later_sole_licence) {
  upgrade();
  bought();
  chain.must(licence("provider", "merchant", sale.product, {.exclusivity = proto::EXCLUSIVITY_SOLE}));
  EXPECT_EQ(use(), "E_EXCLUSIVE");
}

TEST_P(PurchasedLicences, can_be_claimed_after_eviction_from_the_index) {
  upgrade();
  const ShortId oldest = bought();
  for (int count = 1; count < kPurchasesMax; ++count) buy("provider", sale);
  EXPECT_EQ(use(), "E_OK");
  buy("provider", sale);
  EXPECT_EQ(use(), "E_INPUT_BASIS");
  EXPECT_EQ(claim(oldest), "E_OK");
  EXPECT_EQ(use(), "E_OK");
}

TEST_P(PurchasedLicences, are_not_rescinded_with_an_unstarted_milestone) {
  upgrade();
  bought();
  derive("buyer", licensed(sale.product, 1));
  const ShortId contract = buy("provider", sale);
  chain.fund("buyer", 1'000);
  chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  proto::Dispute body = dispute_rule_body(
      chain.made_by(spec("provider", kRecordDispute, dispute_open_body(contract, 1, 0))), 0);
  body.mutable_rule()->set_end_licence(true);
  chain.must(spec("arbitrator", kRecordDispute, body));
  EXPECT_EQ(chain.read<proto::TitleState>(title_key(sale.product))->barred_size(), 0);
}

}  // namespace
}  // namespace circula::ledger::testing
