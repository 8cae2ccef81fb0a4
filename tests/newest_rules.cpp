// A program that links this file founds its test chains on the newest rules.
#include <gtest/gtest.h>

#include "tests/ledger/test_chain.h"
#include "tests/scoped_rules.h"

namespace circula::ledger::testing {

// Replaces the weak definition in tests/ledger/test_chain.cpp.
std::uint32_t default_rules() { return kNewestRules; }

namespace {

TEST(DefaultRules, are_the_newest) {
  const ScopedRules unset(std::nullopt);
  EXPECT_EQ(TestChain().ledger().rules().number(), kNewestRules);
}

TEST(DefaultRules, are_overridden_by_the_environment) {
  const ScopedRules first("1");
  EXPECT_EQ(TestChain().ledger().rules().number(), 1U);
}

}  // namespace
}  // namespace circula::ledger::testing
