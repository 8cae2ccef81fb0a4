// Rules 3: a sham sale cannot use up a tier or cap without the consent of the payees who lose by it.
#include "ledger/agreements/agreement_terms.h"
#include "ledger/values/apportion.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/institutions.h"

namespace circula::ledger::testing {
namespace {

class TierRefunds : public Institutions {
 protected:
  TierRefunds() {
    member("backer", "exchange");
    chain_.upgrade_to(3);
    chain_.fund("buyer", 10'000);
  }
  void TearDown() override { EXPECT_EQ(findings_in(chain_), ""); }

  TieredStep tiers(const std::string& payee, std::int64_t first_ppm, std::int64_t last_ppm) {
    return {"tiers",
            oid(payee),
            ShareBase::kGross,
            TierPeriod::kNone,
            {{500, first_ppm}, {std::nullopt, last_ppm}}};
  }
  PercentStep percent(const std::string& payee, std::optional<FeeCap> cap = {}) {
    return {oid(payee), 400'000, ShareBase::kRemaining, 0, std::nullopt, std::move(cap)};
  }
  RevenueAgreement terms(const std::vector<RevenueStep>& steps) {
    RevenueAgreement agreement = all_to(oid("provider"));
    agreement.steps.insert(agreement.steps.begin(), steps.begin(), steps.end());
    return agreement;
  }
  void list(const std::vector<RevenueStep>& steps) {
    sale_ = chain_.put_on_sale("provider", "roads", 1'000, terms(steps));
  }
  // Settles a new sale, and returns a record that refunds half of it.
  RecordSpec sell() {
    contract_ = chain_.signed_contract(sale_, "provider", "buyer", {1'000});
    return chain_.exchange_refund_spec("provider",
                                       chain_.settle_whole("provider", "buyer", contract_, 1, 1'000), 500);
  }

  OnSale sale_;
  ShortId contract_;
};

TEST_F(TierRefunds, a_falling_rate_requires_its_payee_or_a_regulator) {
  list({tiers("backer", 400'000, 50'000)});
  const RecordSpec refund = sell();
  EXPECT_EQ(submit(refund), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(refund, {"buyer"})), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(refund, {"backer"})), "E_OK");
  EXPECT_EQ(submit(also_signed_by(refund, {"regulator"})), "E_OK");
  EXPECT_EQ(chain_.available("buyer"), 10'000);
}

TEST_F(TierRefunds, a_rising_rate_requires_even_payees_that_the_sale_paid_nothing) {
  list({RecoupStep{"costs", oid("provider"), kWholePpm, 1'000}, tiers("provider", 0, 500'000),
        percent("backer")});
  const RecordSpec refund = sell();
  EXPECT_EQ(submit(refund), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(refund, {"backer"})), "E_OK");
}

TEST_F(TierRefunds, a_rate_that_rises_and_returns_counts_as_rising) {
  TieredStep peak = tiers("provider", 50'000, 50'000);
  peak.tiers = {{1'000, 50'000}, {2'000, 400'000}, {std::nullopt, 50'000}};
  list({peak, percent("backer")});
  EXPECT_EQ(submit(sell()), "E_POLICY");
}

TEST_F(TierRefunds, a_constant_rate_requires_no_approval) {
  list({tiers("backer", 50'000, 50'000)});
  EXPECT_EQ(submit(sell()), "E_OK");
}

TEST_F(TierRefunds, a_sale_that_helped_to_fill_a_cap_requires_its_payee) {
  list({percent("backer", FeeCap{"cap", 600})});
  const RecordSpec first = sell();
  EXPECT_EQ(submit(first), "E_OK") << "the cap is not full yet";
  sell();
  EXPECT_EQ(submit(sell()), "E_OK") << "this sale paid nothing into it";
  EXPECT_EQ(submit(first), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(first, {"backer"})), "E_OK");
}

TEST_F(TierRefunds, a_full_share_cap_and_a_repaid_claim_require_their_payees) {
  RevenueAgreement capped = all_to(oid("backer"));
  std::get<SplitStep>(capped.steps.back()).payees[0].cap = ShareCap{"cap", 300, oid("provider")};
  capped.steps.insert(capped.steps.begin(), RecoupStep{"costs", oid("merchant"), kWholePpm, 100});
  sale_ = chain_.put_on_sale("provider", "roads", 1'000, capped);
  const RecordSpec refund = sell();
  EXPECT_EQ(submit(also_signed_by(refund, {"backer"})), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(refund, {"merchant"})), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(refund, {"backer", "merchant"})), "E_OK");
}

TEST_F(TierRefunds, reopening_the_sellers_own_claim_requires_the_other_payees) {
  list({RecoupStep{"costs", oid("provider"), kWholePpm, 1'000}, percent("backer")});
  const RecordSpec refund = sell();
  EXPECT_EQ(submit(refund), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(refund, {"backer"})), "E_OK");
}

TEST_F(TierRefunds, a_partial_refund_requires_the_payees_of_fixed_and_bounded_fees) {
  PercentStep bounded = percent("merchant");
  bounded.max_minor = 100;
  list({FixedStep{oid("backer"), 100}, bounded});
  const RecordSpec refund = sell();
  EXPECT_EQ(submit(also_signed_by(refund, {"backer"})), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(refund, {"merchant"})), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(refund, {"backer", "merchant"})), "E_OK");
  EXPECT_EQ(submit(refund), "E_OK") << "this completes the refund";
}

TEST_F(TierRefunds, the_exchanges_own_tiers_require_no_further_signature) {
  list({tiers("exchange", 30'000, 10'000)});
  EXPECT_EQ(submit(sell()), "E_OK");
}

TEST_F(TierRefunds, a_sale_that_left_nothing_for_the_tier_requires_its_payee) {
  list({FixedStep{oid("exchange"), 1'000}, tiers("backer", 400'000, 0)});
  const RecordSpec refund = sell();
  EXPECT_EQ(submit(refund), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(refund, {"backer"})), "E_OK");
}

TEST_F(TierRefunds, an_agreed_price_requires_the_same_approval) {
  list({tiers("backer", 400'000, 50'000)});
  sell();
  must(spec("buyer", kRecordDispute, dispute_open_body(contract_, 1, 0)));
  const RecordSpec agreed =
      spec("buyer", kRecordDispute, dispute_agree_body(contract_, 1, 0), {"provider", "exchange"});
  EXPECT_EQ(submit(agreed), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(agreed, {"backer"})), "E_OK");
  EXPECT_EQ(chain_.available("buyer"), 10'000);
}

class SharedTiers : public TierRefunds {
 protected:
  ShortId pin() { return chain_.signed_contract(sale_, "provider", "buyer", {1'000}); }
  std::string revise(std::uint32_t version, const RevenueAgreement& next,
                     const std::vector<std::string>& by = {"provider"}) {
    chain_.advance_ms(1'000);
    return submit(
        chain_.by_cdos(kAgreement, chain_.version_body(sale_.agreement, sale_.product, version, next), by));
  }

  TieredStep falling_ = tiers("backer", 400'000, 50'000);
  TieredStep flat_ = tiers("provider", 0, 0);
};

TEST_F(SharedTiers, require_the_payees_of_a_pinned_version) {
  list({falling_});
  const ShortId contract = pin();
  EXPECT_EQ(revise(2, terms({flat_})), "E_COSIGN");
  falling_.id = "other";
  EXPECT_EQ(revise(2, terms({falling_})), "E_OK");
  EXPECT_EQ(revise(3, terms({flat_})), "E_COSIGN");
  EXPECT_EQ(revise(3, terms({flat_}), {"provider", "backer"}), "E_OK");
  (void)chain_.settle_whole("provider", "buyer", contract, 1, 1'000);
  EXPECT_EQ(revise(4, terms({flat_})), "E_OK");
}

TEST_F(SharedTiers, require_the_payees_of_a_version_that_can_still_be_pinned) {
  list({falling_});
  RevenueAgreement scheduled = terms({flat_});
  scheduled.effective_from_s = chain_.now_s() + 3'600;
  EXPECT_EQ(revise(2, scheduled), "E_COSIGN");
  EXPECT_EQ(revise(2, terms({flat_})), "E_OK");
}

TEST_F(SharedTiers, require_the_payees_of_the_new_version) {
  list({flat_});
  pin();
  EXPECT_EQ(revise(2, terms({falling_})), "E_COSIGN");
  EXPECT_EQ(revise(2, terms({falling_}), {"provider", "backer"}), "E_OK");
}

TEST_F(SharedTiers, require_the_recipient_of_an_overflow) {
  RevenueAgreement first = terms({tiers("provider", 0, 900'000)});
  std::get<SplitStep>(first.steps.back()).payees[0].cap = ShareCap{"cap", 1, oid("backer")};
  sale_ = chain_.put_on_sale("provider", "roads", 1'000, first);
  pin();
  EXPECT_EQ(revise(2, terms({flat_})), "E_COSIGN");
  EXPECT_EQ(revise(2, terms({flat_}), {"provider", "backer"}), "E_OK");
}

TEST_F(SharedTiers, protect_earlier_and_later_versions_from_a_refund) {
  list({flat_});
  const RecordSpec early = sell();
  EXPECT_EQ(revise(2, terms({falling_})), "E_OK");
  EXPECT_EQ(submit(early), "E_POLICY");
  EXPECT_EQ(revise(3, terms({flat_})), "E_OK");
  EXPECT_EQ(submit(sell()), "E_POLICY");
}

TEST_F(SharedTiers, require_everybody_who_depends_on_a_capped_share) {
  RevenueAgreement capped = all_to(oid("provider"));
  SplitPayee& share = std::get<SplitStep>(capped.steps.back()).payees[0];
  share.cap = ShareCap{"cap", 1'000, oid("buyer")};
  share.advance = Advance{"advance", oid("backer"), 5'000, 400'000};
  share.withhold = Withholding{oid("tax"), 200'000};
  capped.guarantees = {{oid("provider"), oid("merchant"), 1'000}};
  sale_ = chain_.put_on_sale("provider", "roads", 1'000, capped);
  pin();
  const RevenueAgreement next = terms({percent("provider", FeeCap{"cap", 1'000})});
  EXPECT_EQ(revise(2, all_to(oid("provider")), {"provider", "backer"}), "E_OK");
  EXPECT_EQ(revise(3, next, {"provider", "backer", "tax"}), "E_COSIGN");
  EXPECT_EQ(revise(3, next, {"provider", "backer", "merchant"}), "E_COSIGN");
  EXPECT_EQ(revise(3, next, {"provider", "tax", "merchant"}), "E_COSIGN");
  EXPECT_EQ(revise(3, next, {"provider", "backer", "tax", "merchant"}), "E_OK");
}

TEST_F(SharedTiers, cannot_reduce_a_royalty) {
  const OnSale source = chain_.put_on_sale("merchant", "ports", 1'000, all_to(oid("merchant")));
  const RoyaltyStep royalty{ShareBase::kRemaining, {{product_name(source.product), 500'000}}};
  list({tiers("provider", 0, 900'000), royalty});
  EXPECT_EQ(submit(also_signed_by(sell(), {"merchant"})), "E_POLICY") << "a refund requires the regulator";
  pin();
  EXPECT_EQ(revise(2, terms({flat_, royalty})), "E_DUP_ID");
  flat_.id = "other";
  EXPECT_EQ(revise(2, terms({flat_, royalty})), "E_OK");
}

}  // namespace
}  // namespace circula::ledger::testing
