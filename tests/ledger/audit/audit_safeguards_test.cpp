// Planted violations of the safeguards of rules 4.
#include "ledger/audit/audit_effects.h"
#include "ledger/duties/seizure.h"
#include "ledger/members/identity.h"
#include "ledger/members/outage.h"
#include "ledger/members/suspension.h"
#include "ledger/money/deposit.h"
#include "ledger/money/posting.h"
#include "ledger/pledges/encumbrance.h"
#include "ledger/trade/lending.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/duties/duty_market.h"
#include "tests/ledger/edited_book.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/pledge_records.h"

namespace circula::ledger::testing {
namespace {

class PlantedSafeguards : public ::testing::Test {
 protected:
  // Writes the effect, and leaves the subject's fields as they are.
  template <class State, class Fields>
  void plant(const SubjectKey& key, std::uint16_t type, const Fields& effect,
             std::vector<std::string> signers = {}) {
    chain.plant(
        [=](Execution& execution) { execution.change(key, type, effect, execution.must_read<State>(key)); },
        std::move(signers));
  }
  void expect_found(const std::string& text) { EXPECT_THAT(chain.findings(), ::testing::HasSubstr(text)); }
  OnSale offer() { return chain.put_on_sale("provider", "roads", 1'000, all_to(chain.oid("provider"))); }
  proto::RegSeize seizure() {
    chain.fund("provider", 100);
    return seizure_body(chain, chain.made_by(plain_freeze_spec(chain.oid("provider"))), 10);
  }
  void move_money(const ShortId& id, const proto::RegSeize& seize, std::uint16_t type) {
    const SubjectKey key = seizure_key(id);
    auto state = chain.read<proto::SeizureState>(key).value_or(proto::SeizureState());
    state.set_regulator(chain.oid("regulator"));
    *state.mutable_seize() = seize;
    const auto deed = [=](Execution& execution) {
      Postings postings(execution, {seize.exchange(), "CNY"}, proto::MONEY_CAUSE_UNSPECIFIED, {});
      postings.seize(seize.from(), seize.amount_minor(), key, {}).value();
      postings.credit(seize.to(), seize.amount_minor(), key);
      postings.commit().value();
      execution.change(key, type, state, state);
    };
    chain.plant(deed, {"regulator", "regulator.cdo", "broker"});
  }

  PlantedChain chain{proto::PROFILE_PRODUCTION, 4};
};

TEST_F(PlantedSafeguards, a_certificate_for_a_sister_company) {
  const ShortId title = registered(chain, "provider", asset_body("roads"));
  for (const char* child : {"registrar", "provider"}) {
    proto::Org body;
    body.mutable_update()->set_oid(chain.oid(child));
    body.mutable_update()->mutable_profile()->set_name(child);
    body.mutable_update()->mutable_profile()->set_parent(chain.oid("department"));
    chain.must(spec(child, kOrg, body, {"department"}));
  }
  chain.plant(
      [&](Execution& execution) { write_planted_certificate(execution, title, chain.oid("registrar")); });
  expect_found("I27 * the registrar is affiliated with an applicant");
}

TEST_F(PlantedSafeguards, a_seizure_without_notice) {
  move_money({}, seizure(), kEffectSeized);
  expect_found("I30 * was carried out before the end of its notice period");
}

TEST_F(PlantedSafeguards, a_seizure_in_the_last_second_of_its_notice) {
  const proto::RegSeize seize = seizure();
  const ShortId id = chain.made_by(seizure_spec(seize));
  chain.set_time_ms(ledger_ms(chain.read<proto::SeizureState>(seizure_key(id))->notice_ends_s() - 1));
  move_money(id, seize, kEffectSeized);
  expect_found("I30 * was carried out before the end of its notice period");
}

TEST_F(PlantedSafeguards, an_announcement_that_moves_money) {
  move_money({}, seizure(), kEffectSeizureAnnounced);
  expect_found("I30 * does not match the shares or money that moved");
}

TEST_F(PlantedSafeguards, a_correction_signed_by_another_exchange) {
  proto::FundsIn body = chain.funds_body("buyer", 100);
  body.set_exchange(chain.oid("exchange-2"));
  const ShortId id = chain.made_by(spec("bank.finance", kFundsIn, body));
  proto::DepositCorrection effect;
  effect.set_deposit(id_text(id));
  plant<proto::DepositState>(deposit_key(id), kEffectDepositCorrected, effect, {"bank.finance"});
  expect_found("I39 * the exchange did not sign the correction");
}

TEST_F(PlantedSafeguards, deemed_acceptance_in_a_grace_period) {
  const ShortId id = started_delivery(chain, offer(), "buyer");
  chain.must(chain.complete_spec("provider", id, 1));
  chain.advance_ms(kDayMs);
  chain.plant(
      [](Execution& execution) { record_outage(execution, execution.time_s() - kDay, execution.time_s()); });
  chain.must(chain.accept_spec("buyer", id, 1));
  proto::MilestonesDeemed effect;
  effect.add_milestones(1);
  plant<proto::ContractState>(contract_key(id), effect_number::kMilestonesDeemed, effect);
  expect_found("I46 * a delivery was deemed accepted during an outage");
}

TEST_F(PlantedSafeguards, a_global_suspension_by_an_exchange) {
  chain.must(spec("regulator", kOrg, suspension(chain.oid("buyer"))));
  EXPECT_EQ(findings_in(chain), "");
  proto::OrgStatusChanged effect;
  effect.set_status(proto::ORG_STATUS_SUSPENDED);
  effect.set_by(chain.oid("exchange"));
  plant<proto::OrgState>(org_key(chain.oid("buyer")), kEffectOrgStatus, effect);
  expect_found("I48 * the member was suspended everywhere without a regulator");
}

TEST_F(PlantedSafeguards, a_purchase_order_of_a_suspended_member) {
  const ShortId id = chain.ordered(offer(), "buyer");
  chain.plant([&](Execution& execution) { suspend_at_exchange(execution, chain.oid("buyer"), "fraud"); });
  proto::OrderPlaced effect;
  effect.set_buyer(chain.oid("buyer"));
  plant<proto::OrderState>(order_key(id), effect_number::kOrderPlaced, effect);
  expect_found("I48 * the buyer was suspended at the exchange");
}

TEST(MissingSafeguards, let_a_pledged_title_expire) {
  Family faulty = kEncumbranceFamily;
  faulty.guards = {};
  const EditedBook rules(kEncumbranceFamily, faulty);
  TradeChain chain({.rules = 4, .book = &rules.book()});
  const ShortId title = chain.product("provider", "roads");
  accredit(chain, "broker");
  chain.must(spec("broker", kRecordAttest, valuation_body(title, chain.oid("provider")), {"provider"}));
  chain.must(spec("provider.cdo", kRecordPledge,
                  pledge_open_body(title, 1, chain.oid("bank"), chain.now_s() + 30 * kDay),
                  {"bank", "registrar"}));
  chain.advance_ms(365 * kDayMs);
  chain.execute({});
  EXPECT_THAT(findings_in(chain), ::testing::ContainsRegex("I20.*expired while it secured a debt"));
}

TEST(MissingSafeguards, let_a_licensor_revoke_an_exclusive_licence) {
  RecordType records[] = {kLendingFamily.records[0]};
  // The licensee's signature is checked after the licence has ended.
  records[0].execute = [](Execution& execution, ByteView body) {
    (void)kLendingFamily.records[0].execute(execution, body);
    return Result<void>();
  };
  Family faulty = kLendingFamily;
  faulty.records = records;
  const EditedBook rules(kLendingFamily, faulty);
  TradeChain chain({.rules = 4, .book = &rules.book()});
  proto::Licence body = licence_body(chain, chain.product("provider", "roads"), "buyer");
  body.mutable_grant()->mutable_terms()->set_exclusivity(proto::EXCLUSIVITY_SOLE);
  chain.must(spec("provider", kLicence,
                  taken_back_body(chain.made_by(spec("provider", kLicence, body, {"buyer"})))));
  EXPECT_THAT(findings_in(chain), ::testing::ContainsRegex("I47.*ended a sole or exclusive licence alone"));
}

}  // namespace
}  // namespace circula::ledger::testing
