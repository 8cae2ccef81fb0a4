// The approvals that a key recovery requires.
#include "tests/ledger/governed_chain.h"
#include "tests/ledger/proposals.h"

namespace circula::ledger::testing {
namespace {

class KeyApproval : public GovernedChain {
 protected:
  // The quorum is 3 of 4 voters, and "exchange-2" operates one.
  KeyApproval() : GovernedChain({"exchange", "exchange", "exchange-2", "bank"}) {
    require_ok(chain_.submit(spec(
        "exchange-2", kKey, addition(chain_, "second", chain_.oid("exchange-2"), proto::KEY_USAGE_OFFICER))));
  }
  std::string recover(const std::string& target, Signers approvers = {}) {
    key_ += "+";
    approvers.emplace_back("second");
    return submit("exchange-2", kKey, recovery(chain_, key_, chain_.oid(target)), approvers);
  }
  // Revokes the target's own officer key with the latest recovery key.
  std::string take_over(const std::string& target) { return submit(key_, kKey, revocation(chain_, target)); }

  std::string key_ = "rescue";
};
INSTANTIATE_TEST_SUITE_P(Rules, KeyApproval, ::testing::Values(2U, 3U));

TEST_P(KeyApproval, one_exchange_cannot_take_over_any_organisation) {
  for (const char* target :
       {"bank", "regulator", "registrar", "auditor", "arbitrator", "provider", "exchange"}) {
    EXPECT_EQ(recover(target), refused_if_fixed("E_QUORUM")) << target;
    chain_.move_clock(3 * kDayMs);
    EXPECT_EQ(take_over(target), refused_if_fixed("E_KEY_UNKNOWN")) << target;
  }
}

TEST_P(KeyApproval, an_institution_requires_two_thirds_of_the_voters) {
  EXPECT_EQ(recover("registrar", {"bank", "regulator"}), refused_if_fixed("E_QUORUM"));
  EXPECT_EQ(recover("registrar", {"bank", "exchange.cdo"}), refused_if_fixed("E_QUORUM"));
  ASSERT_EQ(recover("registrar", {"exchange"}), "E_OK");
  EXPECT_EQ(take_over("registrar"), "E_KEY_EXPIRED");
  chain_.move_clock(3 * kDayMs);
  EXPECT_EQ(take_over("registrar"), "E_OK");
}

TEST_P(KeyApproval, all_other_voters_suffice_if_the_quorum_depends_on_the_target) {
  EXPECT_EQ(recover("exchange", {"regulator"}), refused_if_fixed("E_QUORUM"));
  EXPECT_EQ(recover("exchange", {"bank"}), "E_OK");
}

TEST_P(KeyApproval, an_ordinary_member_requires_a_second_institution) {
  proto::Proposal province = chain_.admission("fujian", {proto::ORG_KIND_REGULATOR});
  province.mutable_admit()->mutable_profile()->set_region("35");
  require_ok(chain_.decide(province));
  for (const char* approver : {"buyer", "auditor", "bank.cdo", "fujian"})
    EXPECT_EQ(recover("provider", {approver}), refused_if_fixed("E_QUORUM")) << approver;
  for (const char* approver : {"exchange", "bank", "regulator"})
    EXPECT_EQ(recover("provider", {approver}), "E_OK") << approver;
}

TEST_P(KeyApproval, an_institution_s_key_waits_for_the_veto_window) {
  require_ok(chain_.decide(parameter("key_recovery_delay_ms", 3 * kDayMs, 0)));
  ASSERT_EQ(recover("registrar", {"exchange"}), "E_OK");
  chain_.move_clock(2 * kDayMs - 1'000);
  EXPECT_EQ(take_over("registrar"), refused_if_fixed("E_KEY_EXPIRED"));
}

TEST_P(KeyApproval, a_recovery_that_is_pending_at_the_upgrade_matures_unless_revoked) {
  require_ok(chain_.decide(parameter("activation_lead_ms", 7 * kDayMs, 0)));
  const Signers approvers = is_fixed() ? Signers{"exchange"} : Signers{};
  ASSERT_EQ(recover("bank", approvers), "E_OK");
  const std::string unwanted = key_;
  ASSERT_EQ(recover("registrar", approvers), "E_OK");
  chain_.upgrade_to(3);
  EXPECT_EQ(submit("bank", kKey, revocation(chain_, unwanted)), "E_OK");
  EXPECT_EQ(take_over("registrar"), "E_KEY_EXPIRED");
  chain_.move_clock(3 * kDayMs);
  EXPECT_EQ(submit(unwanted, kKey, revocation(chain_, "bank")), "E_KEY_REVOKED");
  EXPECT_EQ(take_over("registrar"), "E_OK");
  EXPECT_EQ(recover("bank"), "E_QUORUM");
}

TEST(SoleOperator, cannot_recover_an_institution_alone) {
  TestChain chain({.rules = TestChain::rules_from(3)});
  require_ok(chain.submit(
      spec("exchange", kKey, addition(chain, "second", chain.oid("exchange"), proto::KEY_USAGE_OFFICER))));
  const proto::Key body = recovery(chain, "rescue", chain.oid("bank"));
  EXPECT_EQ(outcome(chain, spec("exchange", kKey, body, {"second"})), "E_QUORUM");
  EXPECT_EQ(outcome(chain, spec("exchange", kKey, body, {"second", "regulator"})), "E_OK");
}

}  // namespace
}  // namespace circula::ledger::testing
