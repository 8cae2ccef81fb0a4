// config/terms: its creation, bounds and switches.
#include <gtest/gtest.h>

#include "ledger/members/genesis_switches.h"
#include "ledger/values/calendar.h"
#include "tests/ledger/attest_records.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/chain_terms.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/proposals.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger::testing {
namespace {

TestChain::Options terms_options(std::uint32_t rules) {
  auto options = DecidedChain::options(proto::PROFILE_PRODUCTION);
  options.rules = rules;
  return options;
}

std::int64_t chain_seconds(const TestChain& chain) {
  return static_cast<std::int64_t>(chain.time_ms() / 1000);
}

TEST(ChainTerms, start_at_genesis_with_the_switches_off) {
  DecidedChain chain(terms_options(3));
  const proto::Terms terms = stored_terms(chain);
  EXPECT_EQ(terms.in_force_since_s(), chain_seconds(chain));
  EXPECT_FALSE(terms.risk_required() || terms.compliance_required());
  EXPECT_EQ(terms.erasure_working_days(), 15U);
}

TEST(ChainTerms, start_with_the_switches_that_genesis_turns_on) {
  auto options = terms_options(3);
  proto::Genesis genesis = DecidedChain(options).genesis().message();
  const int record_types = genesis.active_size();
  add_genesis_switch(genesis, "operation_required");
  add_genesis_switch(genesis, "risk_required");
  options.active.assign(genesis.active().begin(), genesis.active().end());
  DecidedChain chain(options);
  const proto::Terms terms = stored_terms(chain);
  EXPECT_TRUE(terms.risk_required() && terms.operation_required() && !terms.compliance_required());
  EXPECT_EQ(terms.risk_required_since_s(), chain_seconds(chain));
  EXPECT_EQ(chain.read<proto::ChainState>(config_key("chain"))->active_size(), record_types);
  set_term(chain, "risk_required", 0);
  EXPECT_EQ(findings_in(chain), "");
}

TEST(ChainTerms, are_the_only_switches_of_genesis_and_require_rules_3) {
  const auto opens = [](std::uint32_t rules, std::uint32_t field_number) {
    proto::Genesis message = TestChain({.rules = rules}).genesis().message();
    message.mutable_active(0)->set_type(0);
    message.mutable_active(0)->set_version(field_number);
    const Genesis genesis = Genesis::decode(serialise_canonical(message)).value();
    MemoryStorage state, index;
    return Ledger::open(genesis, state, index, rule_book()).has_value();
  };
  EXPECT_TRUE(opens(3, proto::Terms::kRiskRequiredFieldNumber));
  EXPECT_FALSE(opens(2, proto::Terms::kRiskRequiredFieldNumber));
  EXPECT_FALSE(opens(3, proto::Terms::kRiskDaysMaxFieldNumber));
  EXPECT_FALSE(opens(3, UINT32_MAX));
}

TEST(ChainTerms, start_with_the_upgrade_and_survive_later_configurations) {
  DecidedChain chain(terms_options(2));
  EXPECT_EQ(chain.decide(parameter("risk_required", 0, 1)).detail, "unknown parameter \"risk_required\"");
  EXPECT_FALSE(chain.read<proto::Terms>(config_key("terms")));
  const std::int64_t upgraded_s = chain_seconds(chain) + 7 * kSecondsPerDay;  // the activation lead
  chain.upgrade_to(3);
  chain.move_clock(kDayMs);
  turn_on(chain, "risk_required");

  proto::Govern learner;
  *learner.mutable_propose()->mutable_members()->add_add() =
      chain.member(9, proto::MEMBER_ROLE_LEARNER, "regulator");
  chain.must(spec("exchange", kGovern, learner, {"regulator"}));
  chain.configure(chain.read<proto::NextVoters>(config_key("voters/next")).value().configuration());
  EXPECT_EQ(stored_terms(chain).in_force_since_s(), upgraded_s);
  EXPECT_TRUE(stored_terms(chain).risk_required());
  EXPECT_EQ(findings_in(chain), "");
}

TEST(ChainTerms, record_when_each_switch_was_last_turned_on) {
  DecidedChain chain(terms_options(3));
  turn_on(chain, "risk_required");
  const std::int64_t first_s = chain_seconds(chain);
  ASSERT_EQ(chain.propose(parameter("compliance_required", 0, 1), {"bank"}).code, Code::E_OK);
  chain.move_clock(5 * kDayMs);  // the first block after the veto window
  EXPECT_EQ(stored_terms(chain).compliance_required_since_s(), chain_seconds(chain));
  EXPECT_EQ(stored_terms(chain).risk_required_since_s(), first_s);
  set_term(chain, "risk_required", 0);
  EXPECT_EQ(stored_terms(chain).risk_required_since_s(), 0);
  turn_on(chain, "risk_required");
  EXPECT_EQ(stored_terms(chain).risk_required_since_s(), chain_seconds(chain));
  EXPECT_EQ(findings_in(chain), "");
}

TEST(ChainTerms, change_only_within_their_bounds) {
  DecidedChain chain(terms_options(3));
  for (const auto& [name, now, most] : {std::tuple("erasure_working_days", 15, 250),
                                        {"assessor_years_max", 3, 10},
                                        {"export_contract_persons", 100'000, 1'000'000'000},
                                        {"valuation_days_max", 366, 3'653}}) {
    EXPECT_EQ(chain.decide(parameter(name, now, 0)).code, Code::E_FORMAT) << name;
    EXPECT_EQ(chain.decide(parameter(name, now, most + 1)).code, Code::E_FORMAT) << name;
    EXPECT_EQ(chain.decide(parameter(name, now, most)).code, Code::E_OK) << name;
    EXPECT_EQ(chain.decide(parameter(name, now, 1)).code, Code::E_CONFLICT) << name;
  }
  EXPECT_EQ(chain.decide(parameter("risk_required", 0, 2)).code, Code::E_FORMAT);
  EXPECT_EQ(chain.decide(parameter("risk_required", 0, 0)).code, Code::E_DUPLICATE);
  EXPECT_EQ(chain.decide(parameter("risk_required_since_s", 0, 1)).code, Code::E_FORMAT);
  EXPECT_EQ(findings_in(chain), "");
}

TEST(ChainTerms, limit_the_validity_of_new_attestations_only) {
  DecidedChain chain(terms_options(3));
  const auto days_left = [&](const char* assessor) {
    const SubjectKey key = attested_key(proto::ATTESTATION_KIND_CREDENTIAL,
                                        credential_scope(chain.oid(assessor), proto::ACTIVITY_RISK));
    return day_of(chain.read<proto::AttestationState>(key).value().to_s()) - day_of(chain_seconds(chain));
  };
  accredit(chain, "broker");
  set_term(chain, "credential_days_max", 30);
  accredit(chain, "merchant");
  EXPECT_EQ(days_left("broker"), 1'827);
  EXPECT_EQ(days_left("merchant"), 30);
}

}  // namespace
}  // namespace circula::ledger::testing
