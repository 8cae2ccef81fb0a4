// Rules 4: a seizure takes effect after a notice period.
#include "tests/ledger/upgraded_market.h"

namespace circula::ledger::testing {
namespace {

// The regional regulator has frozen provider's 100 fen.
class SeizureNotices : public UpgradedMarket {
 protected:
  SeizureNotices() {
    admit_regional_regulator();
    set_parameter("notice_working_days", 0, 5);
    chain.fund("provider", 100);
    order = chain.made_by(plain_freeze_spec(chain.oid("provider"), "fujian"));
  }
  RecordSpec seize(std::int64_t minor, const std::string& by = "fujian") {
    return seizure_spec(seizure_body(chain, order, minor), by);
  }
  proto::SeizureState state(const ShortId& id) {
    return chain.read<proto::SeizureState>(seizure_key(id)).value();
  }
  // Announces a seizure, submits the record in the last second, and returns the code that stopped the seizure.
  std::string stopped_by(const RecordSpec& record) {
    upgrade();
    const ShortId id = chain.made_by(seize(100));
    idle_until(end_s - 1);
    chain.must(record);
    idle_until(end_s);
    EXPECT_EQ(chain.available("provider"), 100);
    EXPECT_EQ(state(id).seized_at_s(), 0);
    EXPECT_TRUE(tasks_of(seizure_key(id)).tasks.empty());
    return state(id).stopped_with();
  }

  const Seconds end_s = parse_time("2026-03-10").value();
  ShortId order{};
};

TEST_F(SeizureNotices, keep_the_property_frozen_and_move_it_at_their_end) {
  chain.must(seize(10));
  EXPECT_EQ(chain.available("broker"), 10);
  upgrade();
  const ShortId id = chain.made_by(seize(60));
  chain.must(seizure_spec(seizure_body(chain, chain.made_by(plain_freeze_spec(id_text(asset))))));
  idle_until(end_s - 1);
  EXPECT_EQ(chain.available("broker"), 10);
  EXPECT_FALSE(table(chain, asset, 'O').contains("broker"));
  EXPECT_EQ(submit(chain.payout_spec("provider", 1)), "E_FROZEN");
  const std::vector<Task> tasks = tasks_of(seizure_key(id)).tasks;
  EXPECT_EQ(tasks.at(0).actors, std::vector{chain.oid("provider")});
  EXPECT_EQ(tasks.at(1).action, "review_seizure");
  EXPECT_EQ(tasks.at(1).due_ms, ledger_ms(end_s));
  idle_until(end_s);
  EXPECT_EQ(state(id).seized_at_s(), end_s);
  EXPECT_EQ(chain.available("broker"), 70);
  EXPECT_EQ(table(chain, asset, 'O').at("broker"), 1'000'000U);
}

TEST_F(SeizureNotices, stop_when_a_superior_lifts_the_freeze) {
  EXPECT_EQ(stopped_by(lifting_spec(order)), "E_STATE");
  order = chain.made_by(plain_freeze_spec(chain.oid("provider"), "fujian"));
  EXPECT_EQ(submit(seize(100)), "E_SCOPE");
}

TEST_F(SeizureNotices, stop_when_a_superior_adds_its_freeze) {
  EXPECT_EQ(stopped_by(plain_freeze_spec(chain.oid("provider"))), "E_SCOPE");
}

TEST_F(SeizureNotices, stop_when_their_regulator_is_suspended) {
  EXPECT_EQ(stopped_by(spec("regulator", kOrg, suspension(chain.oid("fujian")))), "E_ORG_SUSPENDED");
}

TEST_F(SeizureNotices, require_the_regulators_own_freeze_and_take_money_only_once) {
  EXPECT_EQ(trial(seize(1, "regulator")), "E_OK");
  upgrade();
  EXPECT_EQ(submit(seize(1, "regulator")), "E_SCOPE");
  EXPECT_EQ(submit(seize(101)), "E_FUNDS");
  const ShortId one = chain.made_by(seize(60)), other = chain.made_by(seize(60));
  idle_until(end_s);
  EXPECT_EQ(state(one).stopped_with() + state(other).stopped_with(), "E_FUNDS");
  EXPECT_EQ(chain.available("broker"), 60);
}

TEST_F(SeizureNotices, outlast_an_outage) {
  upgrade();
  chain.must(seize(100));
  jump_to(end_s);
  idle_until(chain.read<proto::Outage>(config_key("outage")).value().grace_until_s() - 1);
  EXPECT_EQ(chain.available("broker"), 0);
  idle_until(chain.now_s() + 1);
  EXPECT_EQ(chain.available("broker"), 100);
}

TEST_F(SeizureNotices, outlast_a_suspension_of_the_custodian) {
  upgrade();
  chain.must(seize(60));
  chain.must(spec("regulator", kOrg, suspension(chain.oid("broker"))));
  EXPECT_EQ(submit(seize(1)), "E_ORG_SUSPENDED");
  idle_until(end_s);
  EXPECT_EQ(chain.available("broker"), 60);
}

}  // namespace
}  // namespace circula::ledger::testing
