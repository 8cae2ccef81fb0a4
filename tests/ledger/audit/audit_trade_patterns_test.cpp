// Patterns that break no rule: the audit points at them, and at nothing that a busy market does anyway.
#include <gtest/gtest.h>

#include "ledger/audit/audit_rule.h"
#include "ledger/members/chain_family.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/values/calendar.h"
#include "tests/ledger/test_chain.h"

namespace circula::ledger {
namespace {

constexpr std::int64_t kLimit = 100'000'000;

struct Signed {
  std::string seller, buyer;
  std::int64_t total_minor = 0;
  std::int64_t day = 0;
  std::string exchange = "X";
  std::int64_t decided_limit = -1;  // from the next block on
};

std::string observed(const std::vector<Signed>& deals) {
  testing::TestChain chain;
  AuditFindings found;
  const auto rule = make_trade_patterns();
  const Entry entry = RecordEntry{};
  std::uint64_t height = 0;
  const auto set_limit = [&](std::int64_t limit_minor) {
    proto::ParametersSet effect;
    effect.mutable_parameters()->set_two_finance_above_minor(limit_minor);
    const std::vector<AppliedEffect> effects = {
        {config_key("parameters"), encode(Effect{kEffectParametersSet, 0, effect.SerializeAsString()})}};
    rule->entry({0, height, 0, entry, nullptr, {}, effects}, found);
  };
  set_limit(kLimit);
  std::uint64_t index = 0;
  for (const Signed& deal : deals) {
    ++height;
    if (deal.decided_limit >= 0) set_limit(deal.decided_limit);
    proto::ContractSigned effect;
    effect.mutable_sign()->set_total_minor(deal.total_minor);
    effect.set_seller(deal.seller);
    effect.set_buyer(deal.buyer);
    effect.set_exchange(deal.exchange);
    effect.set_currency("CNY");
    const std::vector<AppliedEffect> effects = {
        {"contract/c" + std::to_string(++index),
         encode(Effect{kEffectContractSigned, 0, effect.SerializeAsString()})}};
    const auto time_ms = static_cast<std::uint64_t>(deal.day * kSecondsPerDay) * 1000;
    rule->entry({index, height, time_ms, entry, nullptr, {}, effects}, found);
  }
  rule->finish(chain.ledger(), found);
  EXPECT_EQ(found.count(), 0U) << "a pattern is no finding";
  std::string patterns;
  for (const AuditFinding& one : found.observed().kept) {
    EXPECT_EQ(one.entry, one.entries.at(0));
    patterns += one.rule;
    for (const std::uint64_t deal : one.entries) patterns += "@" + std::to_string(deal);
    patterns += " ";
  }
  return patterns;
}

TEST(TradePatterns, deals_that_go_round_are_a_ring) {
  EXPECT_EQ(observed({{"a", "b", 1'000}, {"b", "a", 1'005, 3}}), "ring@1@2 ");
  EXPECT_EQ(observed({{"x", "y", 5}, {"a", "b", 1'000}, {"b", "c", 1'000, 3}, {"c", "a", 999, 9}}),
            "ring@2@3@4 ");
}

TEST(TradePatterns, rounds_among_the_same_people_are_as_many_rings) {
  EXPECT_EQ(observed({{"a", "b", 1'000},
                      {"b", "c", 1'000},
                      {"c", "a", 1'000},
                      {"a", "b", 1'000, 5},
                      {"b", "c", 1'000, 5},
                      {"c", "a", 1'000, 5}}),
            "ring@1@2@3 ring@4@5@6 ");
}

TEST(TradePatterns, trade_among_the_same_people_is_none) {
  EXPECT_EQ(observed({{"a", "b", 1'000}, {"b", "a", 1'100}}), "") << "for another price";
  EXPECT_EQ(observed({{"a", "b", 1'000}, {"b", "a", 1'000, 30}}), "") << "a month later";
  EXPECT_EQ(observed({{"a", "b", 1'000}, {"b", "a", 1'000, 0, "Y"}}), "") << "elsewhere";
  EXPECT_EQ(observed({{"a", "b", 1'000}, {"b", "c", 1'000}, {"a", "c", 1'000}}), "") << "all one way";
  EXPECT_EQ(observed({{"a", "b", 0}, {"b", "a", 0}}), "") << "for nothing";
}

TEST(TradePatterns, deals_cut_below_the_approval_limit_are_a_split) {
  EXPECT_EQ(observed({{"a", "b", 90'000'000}, {"a", "b", 90'000'000, 1}, {"a", "b", 60'000'000, 6}}),
            "split@1@2@3 ");
  EXPECT_EQ(observed({{"a", "b", kLimit}, {"a", "b", kLimit, 7}}), "") << "a week apart";
  EXPECT_EQ(observed({{"a", "b", kLimit + 1}, {"a", "b", kLimit}}), "") << "one was approved by two";
  EXPECT_EQ(observed({{"a", "b", kLimit / 2}, {"a", "b", kLimit / 2}}), "") << "not above it together";
  EXPECT_EQ(observed({{"a", "b", kLimit}, {"a", "c", kLimit}}), "");
}

TEST(TradePatterns, follow_the_approval_limit_that_the_members_decide) {
  const Signed ninety{"a", "b", 90'000'000}, nine{"a", "b", 9'000'000};
  Signed decides = nine;
  decides.decided_limit = 10'000'000;
  EXPECT_EQ(observed({nine, nine, nine}), "") << "far below the limit of genesis";
  EXPECT_EQ(observed({decides, nine, nine}), "split@2@3 ") << "from the next block on";
  EXPECT_EQ(observed({ninety, decides, ninety}), "") << "the second one was approved by two";
  Signed lifts = ninety;
  lifts.decided_limit = 0;
  EXPECT_EQ(observed({lifts, ninety, ninety}), "") << "nothing to stay below";
}

}  // namespace
}  // namespace circula::ledger
