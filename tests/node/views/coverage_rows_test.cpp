#include "node/views/coverage_rows.h"

#include <gtest/gtest.h>

#include <random>
#include <set>

#include "ledger/storage/memory_storage.h"
#include "tests/ledger/counted_reads.h"

namespace circula::node::views {
namespace {

std::multiset<std::string> paged_coverage_items(const ledger::WriteBehind& rows, const CoverageGroup& group,
                                                ledger::Seconds now) {
  std::multiset<std::string> keys;
  CoverageItems page;
  do {
    page = coverage_items(rows, group, page.next, 2, now).value();
    keys.insert(page.keys.begin(), page.keys.end());
  } while (!page.next.empty());
  return keys;
}

// A rebuild visits subjects in key order, so the times of updates are not ascending.
TEST(CoverageRows, match_a_recount_after_any_updates_and_expiries) {
  ledger::MemoryStorage storage;
  ledger::WriteBehind rows(storage);
  const CoverageGroup groups[] = {{"GB 1", CoverageFigure::kClaimed},
                                  {"GB 1", CoverageFigure::kAttested},
                                  {"GB 10", CoverageFigure::kClaimed}};
  std::map<std::string, CoverageEnds> model;
  std::mt19937 random(1);
  const auto below = [&random](unsigned bound) { return static_cast<ledger::Seconds>(random() % bound); };
  for (ledger::Seconds now = 100; now < 500; now += below(2)) {
    const std::string changed = "asset/" + std::to_string(below(12));
    model[changed] = {{groups[below(3)], now - 3 + below(12)}, {groups[below(3)], now + below(12)}};
    ASSERT_TRUE(put_coverage(rows, changed, model[changed], now - below(10)));
    CoverageTotals totals = coverage_totals(rows, CoverageBy::kStandard, {}, 10, now).value();
    for (const CoverageGroup& group : groups) {
      std::multiset<std::string> expected;
      for (const auto& [key, ends] : model) {
        if (ends.contains(group) && ends.at(group) > now) expected.insert(key);
      }
      ASSERT_EQ(totals.by_code[group.code][group.figure], expected.size()) << now;
      ASSERT_EQ(paged_coverage_items(rows, group, now), expected) << now;
    }
  }
}

TEST(CoverageRows, totals_read_no_more_rows_on_a_larger_ledger) {
  const auto rows_read = [](std::uint64_t assets) {
    ledger::MemoryStorage storage;
    ledger::testing::CountedReads counted(storage);
    ledger::WriteBehind rows(counted);
    for (ledger::Seconds n = 0; n < static_cast<ledger::Seconds>(assets); ++n)
      EXPECT_TRUE(put_coverage(rows, "asset/" + std::to_string(n),
                               {{{"GB 1", CoverageFigure::kClaimed}, 100 + n}}, 1));
    EXPECT_TRUE(rows.flush());
    static_assert(ledger::kSubjectRows == 's', "CountedReads counts the rows with this prefix");
    const auto before = counted.subjects;
    CoverageTotals totals = coverage_totals(rows, CoverageBy::kStandard, {}, 10, 104).value();
    EXPECT_EQ(totals.by_code["GB 1"][CoverageFigure::kClaimed], assets - 5);
    return counted.subjects - before;
  };
  EXPECT_EQ(rows_read(2'000), rows_read(20));
}

}  // namespace
}  // namespace circula::node::views
