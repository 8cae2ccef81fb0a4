// Rules 4: signatures bind the state that the signers reviewed, whatever creation time the drafter chose.
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/pledge_records.h"
#include "tests/ledger/trade_records.h"
#include "tests/ledger/upgraded_market.h"
#include "tests/ledger/usage_records.h"

namespace circula::ledger::testing {
namespace {

// The parameter is the number of seconds by which a draft is postdated.
class ReviewedDrafts : public UpgradedMarket, public ::testing::WithParamInterface<int> {
 protected:
  // Signs the draft, and submits it after the change.
  std::string withheld(RecordSpec draft, const RecordSpec& change) {
    const Seconds created_s = chain.now_s() + GetParam();
    draft = chain.reviewed({draft}).front();
    draft.created_at_ms = created_s * 1'000;
    chain.set_time_ms(ledger_ms(created_s - GetParam() / 2));
    chain.must(change);
    chain.set_time_ms(ledger_ms(created_s));
    const Error result = chain.submit(draft);
    return std::string(name(result.code)) + (result.field.empty() ? "" : " " + result.field);
  }
  void expect_outdated(const RecordSpec& draft, const RecordSpec& change) {
    EXPECT_EQ(trial_at(chain.now_s(), [&] { return withheld(draft, change); }), "E_OK");
    upgrade();
    EXPECT_EQ(withheld(draft, change), "E_CONFLICT expects");
    EXPECT_EQ(submit(draft), "E_OK") << "a new draft";
  }
  RevenueAgreement tiered(std::int64_t first_ppm, Seconds from_s = 0) {
    RevenueAgreement terms = all_to(chain.oid("provider"));
    terms.steps.insert(terms.steps.begin(), TieredStep{"tiers",
                                                       chain.oid("vendor-b"),
                                                       ShareBase::kGross,
                                                       TierPeriod::kNone,
                                                       {{5'000, first_ppm}, {std::nullopt, 50'000}}});
    terms.effective_from_s = from_s;
    return terms;
  }
  RecordSpec second_version(const OnSale& offer, const RevenueAgreement& terms) {
    return chain.by_cdos(kAgreement, chain.version_body(offer.agreement, offer.product, 2, terms),
                         chain.signers_of("provider", terms));
  }
  RecordSpec settlement(const OnSale& offer) {
    const ShortId contract = started_delivery(chain, offer, "buyer");
    chain.must(chain.complete_spec("provider", contract, 1));
    chain.must(chain.accept_spec("buyer", contract, 1));
    return chain.exchange_settle_spec("exchange", contract, 1, 1'000);
  }
};
INSTANTIATE_TEST_SUITE_P(Postdated, ReviewedDrafts, ::testing::Values(0, 600),
                         ::testing::PrintToStringParamName());

TEST_P(ReviewedDrafts, a_transfer_binds_exclusive_licences) {
  expect_outdated(transfer(asset), licence(asset));
}

TEST_P(ReviewedDrafts, a_pledge_binds_exclusive_licences) {
  accredit(chain, "broker");
  chain.must(spec("broker", kRecordAttest, valuation_body(asset, chain.oid("provider")), {"provider"}));
  const proto::Pledge body = pledge_open_body(asset, 400'000, chain.oid("bank"), chain.now_s() + 30 * kDay);
  expect_outdated(spec("provider.cdo", kRecordPledge, body, {"bank", "registrar"}), licence(asset));
}

TEST_P(ReviewedDrafts, a_transfer_binds_product_versions) {
  proto::ProductDescription next = description("next", {of_asset(asset)});
  next.set_kind(proto::PRODUCT_KIND_DATASET);
  expect_outdated(transfer(sale.product),
                  spec("provider.cdo", kProduct, version_body(sale.product, 2, next)));
}

TEST_P(ReviewedDrafts, a_transfer_binds_agreement_versions) {
  chain.advance_ms(1'000);
  expect_outdated(transfer(sale.product), second_version(sale, all_to(chain.oid("merchant"))));
}

TEST_P(ReviewedDrafts, an_exclusive_licence_binds_the_products_retirement) {
  const ShortId product = chain.made_by(chain.product_spec("provider", asset, "index"));
  chain.certify(product, "provider");
  expect_outdated(licence(product), spec("provider.cdo", kProduct, retire_body(product)));
}

TEST_P(ReviewedDrafts, the_end_of_an_agreement_binds_its_versions) {
  OnSale unlisted;
  unlisted.product = chain.product("provider", "rails");
  const RevenueAgreement terms = all_to(chain.oid("merchant"));
  unlisted.agreement = chain.made_by(chain.agreement_spec("provider", unlisted.product, terms));
  chain.advance_ms(1'000);
  proto::Agreement body;
  body.mutable_end()->set_agreement(id_text(unlisted.agreement));
  body.mutable_end()->set_effective_to_s(chain.now_s() + kDay);
  expect_outdated(chain.by_cdos(kAgreement, body, {"provider", "merchant"}), second_version(unlisted, terms));
}

TEST_P(ReviewedDrafts, an_amendment_binds_the_schedule) {
  const ShortId contract = chain.signed_contract(sale, "provider", "buyer", {1'000});
  const auto amendment = [&](std::int64_t minor) {
    proto::Contract body;
    body.mutable_amend()->set_contract(id_text(contract));
    *body.mutable_amend()->mutable_milestones() = chain.sign_body(contract, {minor}).sign().milestones();
    body.mutable_amend()->set_total_minor(minor);
    return chain.sign_spec(body, "provider", "buyer");
  };
  expect_outdated(amendment(3'000), amendment(2'000));
}

TEST_P(ReviewedDrafts, a_report_binds_the_one_that_it_replaces) {
  for (const char* assessor : {"broker", "merchant"}) accredit(chain, assessor);
  const proto::Attest body = valuation_body(asset, chain.oid("provider"));
  expect_outdated(spec("broker", kRecordAttest, body, {"provider"}),
                  spec("merchant", kRecordAttest, body, {"provider"}));
}

TEST_P(ReviewedDrafts, a_termination_binds_the_start_of_a_delivery) {
  const ShortId contract = chain.signed_contract(sale, "provider", "buyer", {1'000});
  chain.fund("buyer", 1'000);
  chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  expect_outdated(chain.terminate_spec({"buyer", "provider", "exchange"}, contract),
                  chain.start_spec("provider", contract, 1));
}

TEST_P(ReviewedDrafts, an_agreed_price_binds_the_completion_of_a_delivery) {
  const ShortId contract = started_delivery(chain, sale, "buyer");
  expect_outdated(spec("buyer", kRecordDispute, dispute_agree_body(contract, 1, 0), {"provider", "exchange"}),
                  chain.complete_spec("provider", contract, 1));
}

TEST_P(ReviewedDrafts, an_agreed_price_binds_counted_calls) {
  const OnSale metered = metered_sale(chain, all_to(chain.oid("provider")));
  const ShortId contract =
      chain.made_by(chain.sign_spec(monthly_sign_body(chain, metered, {1'000}), "provider", "buyer"));
  chain.fund("buyer", 1'000);
  chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  chain.must(count_spec("provider", contract, 1, 0));
  expect_outdated(spec("buyer", kRecordDispute, dispute_agree_body(contract, 1, 0), {"provider", "exchange"}),
                  count_spec("provider", contract, 1, 60'000));
}

TEST_P(ReviewedDrafts, a_withdrawal_binds_the_replies) {
  const ShortId contract = started_delivery(chain, sale, "buyer");
  const ShortId id = chain.made_by(spec("buyer", kRecordDispute, dispute_open_body(contract, 1, 0)));
  expect_outdated(spec("buyer", kRecordDispute, dispute_withdraw_body(id), {"provider"}),
                  spec("provider", kRecordDispute, dispute_reply_body(id)));
}

TEST_P(ReviewedDrafts, a_version_binds_the_counters_whose_tiers_it_changes) {
  const OnSale offer = chain.put_on_sale("provider", "rails", 1'000, tiered(50'000));
  expect_outdated(second_version(offer, tiered(400'000, chain.now_s() + kDay)), settlement(offer));
}

TEST_P(ReviewedDrafts, survive_changes_that_do_not_concern_them) {
  upgrade();
  EXPECT_EQ(withheld(transfer(sale.product), licence(sale.product, proto::EXCLUSIVITY_NONE)), "E_OK");
  const OnSale offer = chain.put_on_sale("provider", "rails", 1'000, tiered(400'000));
  EXPECT_EQ(withheld(second_version(offer, tiered(400'000, chain.now_s() + kDay)), settlement(offer)),
            "E_OK");
}

class ReviewedDigests : public UpgradedMarket {};

TEST_F(ReviewedDigests, are_unknown_before_the_upgrade_and_required_after_it) {
  const std::vector unbound = chain.reviewed({transfer(sale.product), transfer(asset)});
  RecordSpec invented = unbound[0];
  invented.expects["reviewed/" + std::string(64, '0')] = 0;
  EXPECT_EQ(submit(invented), "E_REF");
  upgrade();
  EXPECT_EQ(submit(invented), "E_CONFLICT");
  EXPECT_EQ(submit(unbound[0]), "E_CONFLICT") << "the product has an agreement";
  EXPECT_EQ(submit(unbound[1]), "E_OK") << "the asset has nothing to bind";
  const RecordSpec bound = chain.reviewed({transfer(sale.product)}).front();
  invented.expects.insert(bound.expects.begin(), bound.expects.end());
  EXPECT_EQ(submit(invented), "E_CONFLICT") << "a draft cannot offer alternatives";
  EXPECT_EQ(submit(bound), "E_OK");
}

}  // namespace
}  // namespace circula::ledger::testing
