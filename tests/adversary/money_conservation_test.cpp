#include <gtest/gtest.h>

#include "tests/adversary/money_sequence.h"
#include "tests/ledger/sequences.h"

namespace circula::ledger::testing {
namespace {

TEST(MoneyConservation, every_block_matches_the_reference_model) {
  constexpr int kRecords = 50;
  TradeChain chain({.rules = TestChain::rules_from(3)});
  MoneySequence::Seen seen;
  const MoneySequence start(chain, seen);
  chain.keep();
  for (std::uint64_t seed = 1; seed <= kSequences; ++seed) {
    MoneySequence(start).run(seed, kRecords);
    chain.rewind();
  }
  for (const char* name : {"settle",
                           "settle after a silent forum",
                           "bill of 0",
                           "dispute over counts",
                           "ruling before settlement",
                           "ruling after settlement",
                           "agreement before settlement",
                           "agreement after settlement",
                           "withdrawal",
                           "waiver",
                           "refund",
                           "refund to a former member",
                           "lift product",
                           "lift vendor-b",
                           "exit",
                           "cycle paid",
                           "cycle received",
                           "payout returned",
                           "E_DISPUTED",
                           "E_FROZEN",
                           "E_CLAWBACK",
                           "E_LIMIT",
                           "E_LATE",
                           "E_CROSS_EXCHANGE"})
    EXPECT_GT(seen[name], kSeenMin) << name;
  for (const auto& [name, times] : seen) RecordProperty(name, std::to_string(times));
}

}  // namespace
}  // namespace circula::ledger::testing
