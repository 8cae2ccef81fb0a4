// Rules 3: a reversed sale cannot use up a tier without the consent of the payees who lose by it.
#include "tests/ledger/audit_sample.h"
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

  // One sale fills the first tier.
  TieredStep tiers(const std::string& payee, std::int64_t first_ppm, std::int64_t last_ppm,
                   ShareBase base = ShareBase::kGross) {
    return {"tiers", oid(payee), base, TierPeriod::kNone, {{500, first_ppm}, {std::nullopt, last_ppm}}};
  }
  void list(const std::vector<RevenueStep>& steps, const std::string& title = "roads") {
    RevenueAgreement terms = all_to(oid("provider"));
    terms.steps.insert(terms.steps.begin(), steps.begin(), steps.end());
    sale_ = chain_.put_on_sale("provider", title, 1'000, terms);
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

TEST_F(TierRefunds, a_rising_rate_requires_the_later_payees) {
  list({FixedStep{oid("buyer"), 10}, tiers("merchant", 50'000, 400'000), FixedStep{oid("backer"), 700}});
  const RecordSpec refund = sell();
  EXPECT_EQ(submit(also_signed_by(refund, {"merchant"})), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(refund, {"backer"})), "E_OK");
}

TEST_F(TierRefunds, sales_in_the_last_tier_require_no_approval_with_any_base_or_rounding) {
  for (const ShareBase base : {ShareBase::kGross, ShareBase::kNet, ShareBase::kRemaining}) {
    list({TaxStep{oid("tax"), 130'000}, FixedStep{oid("exchange"), 100},
          tiers("backer", 400'000, 50'500, base), FixedStep{oid("merchant"), 10}},
         "roads " + std::to_string(static_cast<int>(base)));
    EXPECT_EQ(submit(sell()), "E_POLICY");
    EXPECT_EQ(submit(sell()), "E_OK");
    EXPECT_EQ(submit(sell()), "E_OK");
  }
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

}  // namespace
}  // namespace circula::ledger::testing
