// Rules 3: a sham sale cannot use up a tier without the consent of the payees who lose by it.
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
        FixedStep{oid("backer"), 700}});
  const RecordSpec refund = sell();
  EXPECT_EQ(submit(refund), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(refund, {"backer"})), "E_OK");
}

TEST_F(TierRefunds, a_rate_that_rises_and_returns_counts_as_rising) {
  TieredStep peak = tiers("provider", 50'000, 50'000);
  peak.tiers = {{1'000, 50'000}, {2'000, 400'000}, {std::nullopt, 50'000}};
  list({peak, FixedStep{oid("backer"), 700}});
  EXPECT_EQ(submit(sell()), "E_POLICY");
}

TEST_F(TierRefunds, a_constant_rate_requires_no_approval) {
  list({tiers("backer", 50'000, 50'000)});
  EXPECT_EQ(submit(sell()), "E_OK");
}

TEST_F(TierRefunds, a_version_that_continues_a_pinned_counter_requires_the_pinned_payees) {
  list({tiers("backer", 400'000, 50'000)});
  const ShortId contract = chain_.signed_contract(sale_, "provider", "buyer", {1'000});
  const auto next_version = [&](std::uint32_t number, const char* counter,
                                const std::vector<std::string>& by) {
    TieredStep own = tiers("provider", 0, 0);
    own.id = counter;
    chain_.advance_ms(1'000);
    return submit(chain_.by_cdos(
        kAgreement, chain_.version_body(sale_.agreement, sale_.product, number, terms({own})), by));
  };
  EXPECT_EQ(next_version(2, "tiers", {"provider"}), "E_COSIGN");
  EXPECT_EQ(next_version(2, "other", {"provider"}), "E_OK");
  EXPECT_EQ(next_version(3, "tiers", {"provider"}), "E_COSIGN");
  EXPECT_EQ(next_version(3, "tiers", {"provider", "backer"}), "E_OK");
  (void)chain_.settle_whole("provider", "buyer", contract, 1, 1'000);
  EXPECT_EQ(next_version(4, "tiers", {"provider"}), "E_OK");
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
