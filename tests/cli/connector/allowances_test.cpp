#include "cli/connector/allowances.h"

#include <gtest/gtest.h>

namespace circula::cli::connector {
namespace {

TEST(Allowances, admit_the_budget_across_scans_and_release_failed_calls) {
  Allowances allowances;
  ledger::Permission month{.units_max = 10};
  const auto take = [&](int calls) {
    int admitted = 0;
    while (calls-- > 0) admitted += allowances.take("a", month) ? 1 : 0;
    return admitted;
  };
  EXPECT_EQ(allowances.take("a", month).error().code, ledger::Code::E_UNAVAILABLE);
  allowances.finish_scan({{"a", {4, 1}}});
  EXPECT_EQ(take(5), 5);

  // Of the 5 calls, 2 succeeded, 1 failed and 2 are in progress.
  allowances.finish_scan({{"a", {6, 2}}});
  EXPECT_EQ(allowances.remaining("a", month).value(), 2U);
  EXPECT_EQ(allowances.remaining("b", month).value(), 10U);
  EXPECT_FALSE(allowances.wants_scan());
  EXPECT_EQ(take(5), 2);
  EXPECT_TRUE(allowances.wants_scan());

  allowances.finish_scan({{"a", {6, 2}}});
  EXPECT_EQ(take(1), 0) << "calls that are kept open must not be released";

  allowances.finish_scan({{"a", {10, 2}}});
  EXPECT_EQ(allowances.take("a", month).error().code, ledger::Code::E_EXCEEDS_HOLD);
  EXPECT_FALSE(allowances.wants_scan()) << "a buyer whose budget is really used up must not cause scans";

  month.units = 9;
  allowances.finish_scan({});
  EXPECT_EQ(take(5), 1) << "losing the logs must not renew the budget";
}

}  // namespace
}  // namespace circula::cli::connector
