// Few numbered rows are looked up and many are scanned, with the same answers.
#include "ledger/state/log_index.h"

#include <gtest/gtest.h>

#include "ledger/storage/memory_storage.h"
#include "tests/ledger/counted_reads.h"

namespace circula::ledger::testing {
namespace {

using Numbers = std::vector<std::uint64_t>;

// Has the rows of kFirst to kEnd, across a byte of their numbers, but for kGap.
class NumberedRows : public ::testing::Test {
 protected:
  static constexpr std::uint64_t kFirst = 250;
  static constexpr std::uint64_t kGap = 260;
  static constexpr std::uint64_t kEnd = 264;

  NumberedRows() {
    IndexWriter writer;
    for (const std::uint64_t number : there(0, kEnd)) {
      writer.add_entry(number, {});
      writer.add_history(key, {number, number, {}});
    }
    EXPECT_TRUE(storage.write(writer.rows()));
  }
  static Numbers there(std::uint64_t begin, std::uint64_t end) {
    Numbers numbers;
    for (std::uint64_t number = std::max(begin, kFirst); number < std::min(end, kEnd); ++number) {
      if (number != kGap) numbers.push_back(number);
    }
    return numbers;
  }
  [[nodiscard]] Numbers history(std::uint64_t begin, std::uint64_t end) const {
    const std::vector<HistoryRow> rows = index.history(key, begin, end).value();
    Numbers numbers;
    for (const HistoryRow& row : rows) numbers.push_back(row.seq);
    return numbers;
  }
  [[nodiscard]] Numbers entries(std::uint64_t begin, std::uint64_t end, std::size_t most = SIZE_MAX) const {
    Numbers numbers;
    const auto visit = [&](std::uint64_t number, const proto::IndexedEntry&) {
      numbers.push_back(number);
      return numbers.size() < most;
    };
    EXPECT_TRUE(index.entries(begin, visit, end));
    return numbers;
  }

  const SubjectKey key = "asset/1";
  MemoryStorage storage;
  CountedReads counted{storage};
  const LogIndex index{counted};
};

TEST_F(NumberedRows, of_every_range_are_those_that_are_there) {
  for (std::uint64_t begin = kFirst - 3; begin < kEnd + 3; ++begin) {
    for (std::uint64_t end = begin - 1; end < kEnd + 3; ++end) {
      EXPECT_EQ(history(begin, end), there(begin, end)) << begin << " to " << end;
      EXPECT_EQ(entries(begin, end), there(begin, end)) << begin << " to " << end;
    }
  }
}

TEST_F(NumberedRows, end_when_the_reader_has_enough) {
  EXPECT_EQ(entries(kFirst, kFirst + 5, 2), there(kFirst, kFirst + 2));
}

TEST_F(NumberedRows, of_a_short_history_are_not_sought_in_every_file) {
  EXPECT_EQ(history(kFirst, kFirst + 8).size(), 8U);
  EXPECT_EQ(counted.scans, 0U);
}

TEST(FirstEvent, is_read_from_its_entry_and_missing_until_a_snapshot_is_backfilled) {
  proto::IndexedEntry entry;
  IndexWriter writer;
  for (const auto& [subject, seq] : {std::pair{"asset/1", 0U}, {"asset/2", 0U}, {"asset/2", 1U}}) {
    const Bytes effect{static_cast<std::uint8_t>(entry.effects_size())};
    entry.add_effects()->set_subject(subject);
    entry.mutable_effects()->rbegin()->set_effect(std::string(effect.begin(), effect.end()));
    writer.add_history(subject, {seq, 7, effect});
  }
  writer.add_entry(7, entry);
  writer.add_subject("asset/3");
  MemoryStorage storage;
  ASSERT_TRUE(storage.write(writer.rows()));
  const LogIndex index(storage);

  const std::vector<HistoryRow> rows = index.history("asset/2", 0, 9).value();
  ASSERT_EQ(rows.size(), 2U);
  EXPECT_EQ(rows[0].leaf(), (HistoryRow{0, 7, {1}}.leaf()));
  EXPECT_EQ(rows[1].leaf(), (HistoryRow{1, 7, {2}}.leaf()));
  EXPECT_TRUE(index.history("asset/3", 0, 1).value().empty());
  EXPECT_EQ(index.subjects("asset/", "", 9).value().size(), 3U);
}

}  // namespace
}  // namespace circula::ledger::testing
