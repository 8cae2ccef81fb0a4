// Rules 4: a pledged title does not expire while the lender can enforce its claim.
#include "tests/ledger/pledge_records.h"
#include "tests/ledger/upgraded_market.h"

namespace circula::ledger::testing {
namespace {

class LastingCollateral : public UpgradedMarket {
 protected:
  static constexpr Seconds kExtension = 184 * kDay;

  // The debt is due 200 days before the title's end.
  LastingCollateral() {
    accredit(chain, "broker");
    chain.must(spec("broker", kRecordAttest, valuation_body(asset, chain.oid("provider")), {"provider"}));
    id = pledge(end_s - 200 * kDay);
  }
  ShortId pledge(Seconds maturity_s) {
    return chain.made_by(spec("provider.cdo", kRecordPledge,
                              pledge_open_body(asset, 400'000, chain.oid("bank"), maturity_s),
                              {"bank", "registrar"}));
  }
  RecordSpec enforcement() {
    proto::Pledge body =
        pledge_enforce_body(id, chain.read<proto::PledgeState>(pledge_key(id)).value(), chain.oid("buyer"));
    body.mutable_enforce()->set_regulator(chain.oid("regulator"));
    return spec("bank", kRecordPledge, body, {"buyer.cdo", "registrar", "regulator"});
  }
  // Waits until the title has expired.
  Seconds count_extensions() {
    for (int round = 0; round < 10; ++round)
      jump_to(std::max(chain.now_s(), asset_state(chain, asset).valid_to_s()));
    return (asset_state(chain, asset).valid_to_s() - end_s) / kExtension;
  }

  const Seconds end_s = asset_state(chain, asset).valid_to_s();
  ShortId id{};
};

TEST_F(LastingCollateral, can_be_enforced_after_the_titles_original_end) {
  EXPECT_EQ(trial_at(end_s, submission(enforcement())), "E_STATE");
  upgrade();
  jump_to(end_s);
  EXPECT_EQ(submit(spec("provider", kRecordPledge, pledge_release_body(id))), "E_POLICY");
  EXPECT_EQ(tasks_of(pledge_key(id)).tasks.at(0).action, "enforce_pledge");
  EXPECT_EQ(submit(enforcement()), "E_OK");
  EXPECT_EQ(table(chain, asset, 'O').at("buyer"), 400'000U);
  EXPECT_EQ(count_extensions(), 1);
}

TEST_F(LastingCollateral, expires_once_every_debt_is_1096_days_overdue) {
  upgrade();
  chain.keep();
  for (const int days_later : {0, 1}) {
    chain.rewind();
    pledge(end_s + 5 * kExtension + (days_later - 1'097) * kDay);
    EXPECT_EQ(count_extensions(), 5 + days_later);
    EXPECT_EQ(submit(enforcement()), "E_STATE");
  }
}

TEST_F(LastingCollateral, is_not_revived_by_the_upgrade) {
  jump_to(end_s);
  upgrade();
  EXPECT_EQ(submit(enforcement()), "E_STATE");
}

}  // namespace
}  // namespace circula::ledger::testing
