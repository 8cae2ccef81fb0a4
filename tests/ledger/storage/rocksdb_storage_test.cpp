// When tables are merged, and what becomes of a merge that is disturbed.
#include "crypto/try.h"
#include "tests/ledger/storage/numbered_rows.h"

namespace circula::ledger::numbered_rows {
namespace {

constexpr std::uint64_t kMiB = 1 << 20;
constexpr std::uint32_t kTablesOfAMerge = 12;

class Merged : public DerivedStore {
 protected:
  // Tables of so many new rows each, none of which is merged yet.
  void write_tables(std::uint32_t count, std::uint32_t rows) {
    for (; count > 0; --count, rows_ += rows) ASSERT_TRUE(store_->write(numbered(rows_, rows_ + rows)));
  }

  std::uint32_t rows_ = 0;
};

TEST_F(Merged, tables_stay_few_and_a_row_is_written_again_for_each_fourfold_growth) {
  ASSERT_TRUE(open());
  write_tables(1, 200);
  const std::uint64_t bytes = std::filesystem::file_size(tables().front());
  for (int write = 1; write < 256; ++write) {
    write_tables(1, 200);
    work_.finish();
    ASSERT_LE(tables().size(), kTablesOfAMerge + 1);
  }
  EXPECT_LT(store_->bytes_written(), 5 * 256 * bytes);
}

TEST_F(Merged, tables_wait_for_room_but_small_ones_do_not_wait_for_large_ones) {
  disk_.free = kMiB;
  ASSERT_TRUE(open());
  write_tables(kTablesOfAMerge, 1'000);
  work_.run(10);
  EXPECT_EQ(tables().size(), kTablesOfAMerge);
  write_tables(4, 10);
  work_.run(10);
  EXPECT_EQ(tables().size(), kTablesOfAMerge + 1);
  disk_.free = 100 * kMiB;
  write_tables(1, 10);
  work_.finish();
  EXPECT_LE(tables().size(), 3U);
  EXPECT_EQ(count_rows(*store_).value(), rows_);
}

TEST_F(Merged, removals_that_delay_scans_are_merged_away_in_views_alone) {
  for (const auto& [instance, merged] : {std::pair(Instance::kState, 2U), std::pair(Instance::kViews, 1U)}) {
    options_.instance = instance;
    options_.directory = scratch_ / std::to_string(merged);
    ASSERT_TRUE(open());
    ASSERT_TRUE(store_->write(numbered(0, 5'000)));
    WriteBatch batch;
    for (std::uint32_t number = 0; number < 1'000; ++number) batch.remove(key_of(number));
    ASSERT_TRUE(store_->write(batch));
    for (const unsigned expected : {2U, 2U, merged}) {
      EXPECT_EQ(count_rows(*store_).value(), 4'000U);
      work_.finish();
      EXPECT_EQ(tables().size(), expected);
    }
  }
}

// A gigabyte that was freed at once kept syncs waiting for over a second.
TEST_F(Merged, large_tables_are_freed_in_steps_unless_they_have_another_name) {
  ASSERT_TRUE(open());
  write_tables(kTablesOfAMerge, 12'000);
  std::filesystem::create_hard_link(tables().front(), scratch_ / "copy");
  const std::uint64_t bytes = std::filesystem::file_size(scratch_ / "copy");
  ASSERT_EQ(bytes / kMiB, 1U);
  const auto before = store_->snapshot().value();
  work_.finish();
  EXPECT_EQ(tables().size(), 1U);
  EXPECT_EQ(disk_.cut_to.size(), kTablesOfAMerge - 1);
  EXPECT_EQ(std::filesystem::file_size(scratch_ / "copy"), bytes);
  EXPECT_EQ(count_rows(*before).value(), rows_);
}

TEST_F(Merged, damage_gets_no_new_checksum_and_stops_the_store) {
  std::vector<Code> told;
  options_.on_failure = [&](const Error& cause) { told.push_back(cause.code); };
  options_.notes_corruption = true;
  ASSERT_TRUE(open());
  write_tables(kTablesOfAMerge, 200);
  std::string content = test::read_text(tables()[1]);
  content[content.size() / 2] ^= 1;
  test::write_text(tables()[1], content);
  work_.finish();
  EXPECT_EQ(told, std::vector{Code::E_STORAGE_CORRUPT});
  EXPECT_EQ(store_->write(numbered(0, 1)).error().code, Code::E_STORAGE_CORRUPT);
  EXPECT_EQ(open().error().code, Code::E_STORAGE_CORRUPT);
}

// Of opening, a write, the merge that follows, and a scan.
TEST_F(Merged, a_read_that_fails_is_no_corruption_and_loses_nothing) {
  for (const Instance instance : {Instance::kState, Instance::kViews}) {
    options_.instance = instance;
    options_.directory = scratch_ / std::to_string(std::to_underlying(instance));
    ASSERT_TRUE(open());
    rows_ = 0;
    write_tables(kTablesOfAMerge - 1, 1);
    store_.reset();
    const std::string intact = options_.directory + "-intact";
    std::filesystem::rename(options_.directory, intact);
    for (int good_reads = 0; std::exchange(disk_.good_reads, good_reads) < 0; ++good_reads) {
      SCOPED_TRACE(good_reads);
      std::filesystem::remove_all(options_.directory);
      std::filesystem::copy(intact, options_.directory);
      const auto counted = [&]() -> Result<std::uint32_t> {
        CIRCULA_TRY(open());
        CIRCULA_TRY(store_->write(numbered(rows_, rows_ + 200)));
        work_.finish();
        return count_rows(*store_);
      }();
      EXPECT_TRUE(counted ? *counted == rows_ + 200 : counted.error().code == Code::E_STORAGE_FAILED);
      const int left = std::exchange(disk_.good_reads, -1);
      ASSERT_TRUE(open());
      EXPECT_EQ(count_rows(*store_).value() % 200, rows_);
      store_.reset();
      disk_.good_reads = left;
    }
    disk_.good_reads = -1;
  }
}

// Of two writes and the merge between them.
TEST_F(Merged, a_call_that_fails_stops_the_store_and_loses_nothing) {
  for (int good_calls = 0, calls = 1; good_calls < calls; ++good_calls) {
    SCOPED_TRACE(good_calls);
    store_.reset();
    std::filesystem::remove_all(options_.directory);
    ASSERT_TRUE(open());
    rows_ = 0;
    write_tables(kTablesOfAMerge - 1, 1);
    calls = 0;
    disk_.fault = [&](test::Call call, const std::string&) -> std::optional<int> {
      // What has only been read closes without a word.
      return call != test::Call::kClose && calls++ == good_calls ? std::optional(ENOSPC) : std::nullopt;
    };
    for (; rows_ <= kTablesOfAMerge && store_->write(numbered(rows_, rows_ + 1)); ++rows_) work_.finish();
    disk_.fault = nullptr;
    if (good_calls < calls) {
      EXPECT_EQ(store_->get(key_of(0)).error().code, Code::E_DISK_FULL);
      EXPECT_EQ(store_->write(numbered(0, 1)).error().code, Code::E_DISK_FULL);
      calls = good_calls + 2;  // those behind it were not made
    }
    ASSERT_TRUE(open());
    const std::uint32_t found = count_rows(*store_).value();
    EXPECT_TRUE(found == rows_ || found == rows_ + 1) << found;
  }
}

}  // namespace
}  // namespace circula::ledger::numbered_rows
