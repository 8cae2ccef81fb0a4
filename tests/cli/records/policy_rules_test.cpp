#include "cli/records/policy_rules.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "client/text/amount.h"
#include "crypto/try.h"

namespace circula::cli::testing {
namespace {

ledger::Result<std::uint64_t> in_yuan(const std::string& text) {
  CIRCULA_TRY(const auto minor, parse_amount(text, "CNY"));
  return static_cast<std::uint64_t>(minor);
}

TEST(PolicyRules, are_rejoined_at_commas_and_count_repeated_usages) {
  const auto rules = parse_policy_rules(
      {"contract:500", "000.00:cdo", "finance", "finance", "rights:grade4:officer", "ORDER:0:cdo"}, in_yuan);
  EXPECT_EQ(boost::json::value(rules.value()), boost::json::parse(R"([
      {"record_type": 17, "min_amount_minor": 50000000, "cdo_keys": 1, "finance_keys": 2},
      {"record_type": 11, "min_grade": 4, "officer_keys": 1},
      {"record_type": 16, "cdo_keys": 1}])"));
}

TEST(PolicyRules, refuse_malformed_text) {
  for (const char* text : {"", "cdo", "contract:", "contract:500", "contract:audit", "contract:grade6:cdo",
                           "contract:1.234:cdo", "contract:-1:cdo", "contract:cdocdo"})
    EXPECT_FALSE(parse_policy_rules({text}, in_yuan)) << text;
  EXPECT_THAT(parse_policy_rules({"contrat:cdo"}, in_yuan).error().detail,
              ::testing::HasSubstr("did you mean \"contract\""));
}

}  // namespace
}  // namespace circula::cli::testing
