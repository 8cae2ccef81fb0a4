// Periods and limits of the chain, changed by decisions.
#include <gtest/gtest.h>

#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/proposals.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

struct Bound {
  std::string name;
  std::int64_t founded, max;
};

class Bounds : public ::testing::TestWithParam<Bound> {};

TEST_P(Bounds, hold_a_parameter) {
  DecidedChain chain(proto::PROFILE_PRODUCTION);
  const auto& [name, founded, max] = GetParam();
  EXPECT_EQ(chain.decide(parameter(name, founded, max + 1)).code, Code::E_FORMAT);
  EXPECT_EQ(chain.decide(parameter(name, founded, -1)).code, Code::E_FORMAT);
  EXPECT_EQ(chain.decide(parameter(name, founded, founded)).code, Code::E_DUPLICATE);
  EXPECT_EQ(chain.decide(parameter(name, founded + 1, max)).code, Code::E_CONFLICT);
  EXPECT_EQ(chain.decide(parameter(name, founded, max)).code, Code::E_OK);
  EXPECT_EQ(chain.decide(parameter(name, max, 0)).code, Code::E_OK) << "what it was set to";
}

constexpr auto kDays = static_cast<std::int64_t>(kDayMs);
INSTANTIATE_TEST_SUITE_P(Parameters, Bounds,
                         ::testing::Values(Bound{"notice_working_days", 5, 250},
                                           Bound{"key_recovery_delay_ms", 3 * kDays, 90 * kDays},
                                           Bound{"veto_window_ms", 2 * kDays, 14 * kDays},
                                           Bound{"activation_lead_ms", 7 * kDays, 90 * kDays},
                                           Bound{"stop_max_ms", kDays, 7 * kDays},
                                           Bound{"two_finance_above_minor", 100'000'000, kAmountMax}),
                         [](const auto& bound) { return bound.param.name; });

TEST(Parameters, that_nodes_and_proofs_have_from_genesis_stay_as_they_are) {
  DecidedChain chain(proto::PROFILE_PRODUCTION);
  const auto refusal = [&](const std::string& name) {
    const Error refused = chain.decide(parameter(name, 0, 1));
    EXPECT_EQ(refused.code, Code::E_FORMAT);
    return refused.detail.text();
  };
  EXPECT_EQ(refusal("finality_extra"), "finality_extra is fixed at genesis and cannot be changed");
  EXPECT_EQ(refusal("record_lifetime_max_ms"),
            "record_lifetime_max_ms is fixed at genesis and cannot be changed");
  EXPECT_EQ(refusal("holidays"), "holidays can be changed only by a calendar proposal");
  EXPECT_EQ(refusal("notice"), "unknown parameter \"notice\"");
}

TEST(Parameters, of_titles_limit_the_certificates_that_are_issued_afterwards) {
  DecidedChain chain;
  EXPECT_EQ(chain.decide(parameter("title_days_max", 365, 30)).code, Code::E_CONFLICT);
  ASSERT_EQ(chain.decide(parameter("title_days_max", 1'827, 30)).code, Code::E_OK);
  const ShortId asset = chain.product("provider", "Bus GPS");  // the registrar asks for a year
  EXPECT_EQ(asset_state(chain, asset).valid_to_s(), chain.now_s() + 30 * kDay);
}

TEST(Parameters, count_from_the_next_block_on) {
  DecidedChain chain(proto::PROFILE_PRODUCTION);
  const ShortId first = registered(chain, "provider", asset_body("first"));
  const ShortId second = registered(chain, "provider", asset_body("second"));
  const auto notice = [&](const ShortId& asset) {
    return chain.envelope({spec("registrar.cdo", kCertify, notice_body(asset), {"registrar"})});
  };
  const ExecutedBlock block =
      chain.execute({chain.envelope({decision(parameter("notice_working_days", 5, 1))}), notice(first)});
  for (const RecordOutcome& outcome : block.outcomes) ASSERT_EQ(outcome.error.code, Code::E_OK);
  chain.execute({notice(second)});
  EXPECT_EQ(format_date(day_of(asset_state(chain, first).notice_ends_s())), "2023-04-05")
      << "after five days";
  EXPECT_EQ(format_date(day_of(asset_state(chain, second).notice_ends_s())), "2023-03-30") << "after one";

  MemoryStorage state, index;
  const auto again = chain.replay(state, index);
  EXPECT_EQ(again->state_root(), chain.ledger().state_root());
  EXPECT_EQ(again->position().log.root(), chain.ledger().position().log.root());
  chain.reopen();
  chain.execute({});
  EXPECT_EQ(parameters_of(chain).notice_working_days(), 1U);
}

TEST(Parameters, say_above_which_amount_two_finance_keys_sign) {
  TradeChain chain(DecidedChain::options(proto::PROFILE_REHEARSAL));
  chain.fund("buyer", 5'000);
  EXPECT_EQ(chain.submit_name(chain.payout_spec("buyer", 1'001)), "E_OK");
  chain.must(decision(parameter("two_finance_above_minor", 100'000'000, 1'000)));
  chain.advance_ms(2 * kDayMs);  // payouts of a day count together
  EXPECT_EQ(chain.submit_name(chain.payout_spec("buyer", 1'001)), "E_POLICY");
  EXPECT_EQ(chain.submit_name(chain.payout_spec("buyer", 1'000)), "E_OK");
  RecordSpec by_two = chain.payout_spec("buyer", 1'001);
  by_two.signers.emplace_back("buyer.finance-2");
  EXPECT_EQ(chain.submit_name(by_two), "E_OK");
}

TEST(Parameters, are_decided_by_no_record_of_rules_1) {
  TestChain chain({.rules = 1, .voters = 3, .owners = {"exchange", "exchange-2", "bank"}});
  for (const proto::Proposal& proposal :
       {currency("QQQ", 2), region("9901", "3502"), parameter("notice_working_days", 0, 1),
        calendar(2023, {}, days({"2023-05-01"})), stop(kOrg, chain.time_ms() + 1'000)})
    EXPECT_EQ(outcome(chain, decision(proposal)), "E_TYPE");
  EXPECT_FALSE(chain.ledger().subject(config_key("codes")).value());
}

}  // namespace
}  // namespace circula::ledger::testing
