// A regulator cannot prevent its own removal, and an emergency stop cannot disable supervision.
#include "ledger/assets/reg_order.pb.h"
#include "tests/ledger/asset_records.h"
#include "tests/ledger/governed_chain.h"
#include "tests/ledger/proposals.h"

namespace circula::ledger::testing {
namespace {

class RegulatorLimits : public GovernedChain {
 protected:
  proto::Proposal release_of(const std::string& name) {
    proto::Proposal proposal;
    proposal.mutable_release()->set_oid(chain_.oid(name));
    return proposal;
  }
  std::string veto(const std::string& regulator) { return std::string(name(chain_.veto(regulator).code)); }
  bool is_enacted() { return chain_.state().status() == proto::DECISION_STATUS_ENACTED; }
  void suspend(const std::string& name) {
    require_ok(chain_.submit(spec("regulator", kOrg, suspension(chain_.oid(name)))));
  }
};
INSTANTIATE_TEST_SUITE_P(Rules, RegulatorLimits, ::testing::Values(2U, 3U));

TEST_P(RegulatorLimits, no_veto_on_its_own_release) {
  require_ok(chain_.propose(release_of("regulator"), {"bank"}));
  EXPECT_FALSE(is_enacted()) << "the veto window still runs";
  EXPECT_EQ(veto("regulator"), refused_if_fixed("E_SCOPE"));
  chain_.move_clock(2 * kDayMs);
  EXPECT_EQ(is_enacted(), is_fixed());
}

TEST_P(RegulatorLimits, no_veto_on_its_own_scope) {
  proto::Proposal proposal;
  proto::StandingChange& change = *proposal.mutable_standing();
  change.set_oid(chain_.oid("regulator"));
  change.mutable_before()->add_kinds(proto::ORG_KIND_REGULATOR);
  *change.mutable_after() = change.before();
  change.mutable_after()->set_region("35");
  require_ok(chain_.propose(proposal, {"bank"}));
  EXPECT_EQ(veto("regulator"), refused_if_fixed("E_SCOPE"));
}

// An organisation cannot be released while it operates a node.
TEST_P(RegulatorLimits, no_veto_on_removing_only_its_own_nodes) {
  ASSERT_EQ(submit("exchange", kGovern, learners("regulator", 9, 1), {"regulator"}), "E_OK");
  apply_change();
  const auto veto_removal = [&](const std::vector<unsigned>& nodes) {
    const Digest id = chain_.submit_for_id(spec("exchange", kGovern, removal(nodes), {"bank"}));
    proto::Govern body;
    body.mutable_veto()->set_decision(std::string(id.text().substr(0, ShortId::kSize)));
    return submit("regulator", kGovern, body);
  };
  EXPECT_EQ(veto_removal({9}), refused_if_fixed("E_SCOPE"));
  EXPECT_EQ(veto_removal({2, 9}), "E_OK");
  EXPECT_EQ(veto_removal({}), "E_OK");
}

TEST_P(RegulatorLimits, a_proposal_from_before_the_upgrade_can_be_vetoed_only_by_another_regulator) {
  require_ok(chain_.decide(chain_.admission("ministry", {proto::ORG_KIND_REGULATOR})));
  ASSERT_EQ(submit("regulator", kOrg, suspension(chain_.oid("ministry"))), "E_OK")
      << "so that the upgrade need not wait";
  require_ok(chain_.propose(release_of("regulator")));
  chain_.upgrade_to(3);
  EXPECT_EQ(veto("regulator"), "E_SCOPE");
  EXPECT_EQ(veto("ministry"), "E_ORG_SUSPENDED");
  ASSERT_EQ(submit("regulator", kOrg, reinstatement(chain_.oid("ministry"))), "E_OK");
  EXPECT_EQ(veto("ministry"), "E_OK");
}

TEST_P(RegulatorLimits, suspending_voters_does_not_break_the_quorum) {
  require_ok(chain_.propose(release_of("regulator"), {}, "exchange-2"));
  suspend("exchange-2");
  suspend("bank");
  EXPECT_EQ(chain_.vote("bank").code, is_fixed() ? Code::E_OK : Code::E_ORG_SUSPENDED);
  chain_.move_clock(2 * kDayMs);
  EXPECT_EQ(is_enacted(), is_fixed());
  EXPECT_EQ(submit("exchange-2", kGovern, learners("exchange-2", 9, 1)), "E_ORG_SUSPENDED");
  EXPECT_EQ(submit("exchange-2", kOrg, registration(chain_, "member", test_oid(500))), "E_ORG_SUSPENDED");
}

TEST_P(RegulatorLimits, revoking_a_voter_s_last_officer_key_requires_the_other_voters) {
  suspend("bank");
  EXPECT_EQ(submit("regulator", kKey, revocation(chain_, "bank"), {"exchange"}),
            refused_if_fixed("E_QUORUM"));
  EXPECT_EQ(submit("regulator", kKey, revocation(chain_, "bank"), {"exchange", "exchange-2"}),
            is_fixed() ? "E_OK" : "E_KEY_REVOKED");
}

class StopExemptions : public GovernedChain {};
INSTANTIATE_TEST_SUITE_P(Rules, StopExemptions, ::testing::Values(2U, 3U));

TEST_P(StopExemptions, keep_supervision_working_even_under_a_stop_from_before_the_upgrade) {
  constexpr std::uint16_t kRegOrderType = 33;
  require_ok(chain_.decide(parameter("activation_lead_ms", 7 * kDayMs, 0)));
  const std::uint64_t until_ms = chain_.time_ms() + kDayMs;
  require_ok(chain_.decide(stop(kOrg, until_ms)));
  require_ok(chain_.decide(stop(kKey, until_ms)));
  EXPECT_EQ(name(chain_.decide(stop(kRegOrderType, until_ms)).code), refused_if_fixed("E_TYPE"));
  const auto expect_supervision = [&](const std::string& member, const std::string& code) {
    proto::RegOrder order;
    order.mutable_freeze()->set_organisation(chain_.oid(member));
    order.mutable_freeze()->set_reason("inquiry");
    *order.mutable_freeze()->mutable_document() = data_digest("order");
    EXPECT_EQ(submit("regulator", kRegOrderType, order), code);
    EXPECT_EQ(submit(member, kKey, revocation(chain_, member + ".finance")), code);
    EXPECT_EQ(submit("regulator", kOrg, suspension(chain_.oid(member))), code);
    EXPECT_EQ(submit("regulator", kOrg, reinstatement(chain_.oid(member))), code);
  };
  expect_supervision("buyer", is_fixed() ? "E_OK" : "E_STOPPED");
  chain_.upgrade_to(3);
  expect_supervision("provider", "E_OK");
  EXPECT_EQ(submit("bank", kKey, addition(chain_, "new", chain_.oid("bank"), proto::KEY_USAGE_CDO)),
            "E_STOPPED");
  EXPECT_EQ(submit("exchange", kOrg, registration(chain_, "member", test_oid(500))), "E_STOPPED");
}

}  // namespace
}  // namespace circula::ledger::testing
