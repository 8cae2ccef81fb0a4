// Which runs are merged, and what becomes of a merge that is disturbed.
#include "ledger/runs/merges.h"

#include <numeric>

#include "ledger/runs/run_storage.h"
#include "tests/ledger/runs/numbered_rows.h"

namespace circula::ledger::runs::testing {
namespace {

constexpr std::uint64_t kMiB = 1 << 20;

class Merged : public RunsTest {
 protected:
  // Runs of so many new rows each, none of which is merged yet.
  void write_runs(std::uint32_t runs, std::uint32_t rows) {
    for (; runs > 0; --runs, rows_ += rows) ASSERT_TRUE(store_->write(numbered(rows_, rows_ + rows)));
  }

  std::uint32_t rows_ = 0;
};

// A year of one write a second would be 31 million.
TEST(DueForMerging, keeps_the_runs_few_and_writes_a_row_again_for_each_fourfold_growth) {
  std::vector<std::uint64_t> sizes;
  std::uint64_t merged = 0;
  std::size_t most = 0;
  constexpr std::uint64_t kWrites = 1 << 18;
  for (std::uint64_t write = 0; write < kWrites; ++write) {
    sizes.push_back(kMiB);
    while (const std::size_t due = due_for_merging(sizes, UINT64_MAX)) {
      const auto first = sizes.end() - static_cast<std::ptrdiff_t>(due);
      merged += * first = std::accumulate(first, sizes.end(), std::uint64_t{0});
      sizes.erase(first + 1, sizes.end());
    }
    most = std::max(most, sizes.size());
  }
  EXPECT_LE(most, 3U * 9);
  EXPECT_LE(merged, 9 * kWrites * kMiB);
}

TEST(DueForMerging, leaves_out_the_runs_for_which_there_is_no_room) {
  const std::vector<std::uint64_t> sizes{4 * kMiB, 4 * kMiB, 4 * kMiB, kMiB, kMiB, kMiB, kMiB};
  EXPECT_EQ(due_for_merging(sizes, 64 * kMiB), 7U);
  EXPECT_EQ(due_for_merging(sizes, 63 * kMiB), 4U);
  EXPECT_EQ(due_for_merging(sizes, 15 * kMiB), 0U);
}

TEST_F(Merged, runs_wait_for_room) {
  ASSERT_TRUE(open());
  disk_.free = 1'000;
  write_runs(4, 10);
  work_.run();
  EXPECT_EQ(files(), "1-1 2-2 3-3 4-4");
  disk_.free = kMiB;
  write_runs(1, 10);
  work_.run();
  EXPECT_EQ(files(), "1-5");
}

TEST_F(Merged, small_runs_do_not_wait_for_large_ones) {
  options_.work_bytes = 10'000;
  ASSERT_TRUE(open());
  write_runs(4, 1'000);
  work_.run(1);
  write_runs(4, 1);
  work_.run(1);
  EXPECT_EQ(files(), "1-1 " + file_name({1, 4}) + ".new 2-2 3-3 4-4 5-8");
  EXPECT_EQ(count_rows(*store_).value(), rows_);
  work_.run();
  EXPECT_EQ(files(), "1-4 5-8");
  EXPECT_EQ(count_rows(*store_).value(), rows_);
}

TEST_F(Merged, a_removed_row_stays_away_and_takes_no_room_in_the_end) {
  constexpr std::uint32_t kRows =
      250;  // three times that is more than four small runs weigh, and less than six
  ASSERT_TRUE(open());
  write_runs(1, kRows);
  const auto remove = [&](std::uint32_t begin, std::uint32_t end) {
    WriteBatch batch;
    for (std::uint32_t number = begin; number < end; ++number) batch.remove(key_of(number));
    ASSERT_TRUE(store_->write(batch));
    work_.run();
  };
  for (std::uint32_t number = 0; number < 4; ++number) remove(number, number + 1);
  EXPECT_EQ(files(), "1-1 2-5");
  EXPECT_EQ(count_rows(*store_).value(), kRows - 4);
  EXPECT_EQ(store_->get(key_of(0)).value(), std::nullopt);
  disk_.free = 0;
  for (int times = 0; times < 4; ++times) remove(0, kRows);
  disk_.free = UINT64_MAX;
  remove(0, 1);
  ASSERT_EQ(files(), "1-10");
  EXPECT_LT(std::filesystem::file_size(path_of({1, 10})), 100U);
  ASSERT_TRUE(open());
  EXPECT_EQ(count_rows(*store_).value(), 0U);
  EXPECT_EQ(store_->last(KeyRange::all()).value(), std::nullopt);
}

TEST_F(Merged, a_removal_goes_with_its_row_before_the_oldest_run_is_merged) {
  ASSERT_TRUE(open());
  write_runs(1, 5'000);
  for (int times = 0; times < 2; ++times) {
    write_runs(1, 100);
    WriteBatch batch;
    for (std::uint32_t number = rows_ - 100; number < rows_; ++number) batch.remove(key_of(number));
    batch.remove(key_of(0));
    ASSERT_TRUE(store_->write(batch));
  }
  work_.run();
  ASSERT_EQ(files(), "1-1 2-5");
  EXPECT_LT(std::filesystem::file_size(path_of({2, 5})), 400U);
  EXPECT_EQ(count_rows(*store_).value(), 4'999U);
}

TEST_F(Merged, removals_that_delay_scans_are_merged_away_in_views_alone) {
  for (const auto& [instance, merged] :
       {std::pair(Instance::kState, "1-1 2-2"), std::pair(Instance::kViews, "1-2")}) {
    options_.instance = instance;
    options_.directory = scratch_ / merged;
    ASSERT_TRUE(open());
    ASSERT_TRUE(store_->write(numbered(0, 5'000)));
    WriteBatch batch;
    for (std::uint32_t number = 0; number < 1'000; ++number) batch.remove(key_of(number));
    ASSERT_TRUE(store_->write(batch));
    for (const char* expected : {"1-1 2-2", "1-1 2-2", merged}) {
      EXPECT_EQ(count_rows(*store_).value(), 4'000U);
      work_.run();
      EXPECT_EQ(files(), expected);
    }
  }
}

TEST_F(Merged, runs_stay_readable_for_a_snapshot) {
  ASSERT_TRUE(open());
  write_runs(3, 100);
  const auto before = store_->snapshot().value();
  write_runs(1, 100);
  work_.run();
  EXPECT_EQ(files(), "1-4");
  EXPECT_EQ(count_rows(*before).value(), 300U);
}

// A gigabyte that was freed at once kept syncs waiting for over a second.
TEST_F(Merged, large_runs_are_freed_in_steps_when_nobody_reads_them_any_more) {
  ASSERT_TRUE(open());
  write_runs(1, 20'000);
  const std::uint64_t bytes = std::filesystem::file_size(path_of({1, 1}));
  ASSERT_EQ(bytes / kMiB, 2U);
  auto before = store_->snapshot().value();
  write_runs(4, 20'000);
  std::filesystem::create_hard_link(path_of({2, 2}), scratch_ / "copy");
  const std::uint64_t copied_bytes = std::filesystem::file_size(scratch_ / "copy");
  work_.run();
  EXPECT_EQ(files(), "1-5");
  EXPECT_EQ(count_rows(*before).value(), 20'000U);
  EXPECT_EQ(std::filesystem::file_size(scratch_ / "copy"), copied_bytes);

  disk_.cut_to.clear();
  before.reset();
  write_runs(1, 1);
  work_.run();
  EXPECT_EQ(disk_.cut_to, (std::vector{bytes - kMiB, bytes - 2 * kMiB}));
  EXPECT_EQ(count_rows(*store_).value(), rows_);
}

TEST_F(Merged, by_the_writer_when_nobody_else_does_it) {
  ASSERT_TRUE(open());
  write_runs(RunStorage::kRunsMax + 1, 1);
  EXPECT_EQ(files(), "1-48 49-49");
}

TEST_F(Merged, damage_gets_no_new_checksum_and_stops_the_store) {
  std::vector<Code> told;
  options_.on_failure = [&](const Error& cause) { told.push_back(cause.code); };
  options_.notes_corruption = true;
  ASSERT_TRUE(open());
  write_runs(4, 100);
  std::string content = test::read_text(path_of({2, 2}));
  content[content.size() / 2] ^= 1;
  test::write_text(path_of({2, 2}), content);
  work_.run();
  EXPECT_EQ(told, std::vector{Code::E_STORAGE_CORRUPT});
  EXPECT_EQ(store_->write(numbered(0, 1)).error().code, Code::E_STORAGE_CORRUPT);
  EXPECT_EQ(open().error().code, Code::E_STORAGE_CORRUPT);
  EXPECT_EQ(files(), "1-1 2-2 3-3 4-4 CORRUPT");
}

// Of five writes and the merge between them.
TEST_F(Merged, a_call_that_fails_stops_the_store_and_loses_nothing) {
  for (int good_calls = 0, calls = 1; good_calls < calls; ++good_calls) {
    SCOPED_TRACE(good_calls);
    close();
    std::filesystem::remove_all(options_.directory);
    ASSERT_TRUE(open());
    calls = 0;
    bool was_closing = false;  // what has only been read closes without a word
    disk_.fault = [&](test::Call call, const std::string& path) -> std::optional<int> {
      if (calls++ != good_calls) return std::nullopt;
      was_closing = call == test::Call::kClose && !path.ends_with(".new");
      return ENOSPC;
    };
    std::uint32_t acknowledged = 0;
    while (acknowledged < 5 && store_->write(numbered(acknowledged, acknowledged + 1))) {
      ++acknowledged;
      work_.run();
    }
    disk_.fault = nullptr;
    if (good_calls < calls && !was_closing) {
      EXPECT_EQ(store_->get(key_of(0)).error().code, Code::E_DISK_FULL);
      EXPECT_EQ(store_->write(numbered(0, 1)).error().code, Code::E_DISK_FULL);
      calls = good_calls + 2;  // those behind it were not made
    }
    ASSERT_TRUE(open());
    const std::uint32_t found = count_rows(*store_).value();
    EXPECT_TRUE(found == acknowledged || found == acknowledged + 1) << found;
    EXPECT_EQ(files().find(".new"), std::string::npos);
  }
}

}  // namespace
}  // namespace circula::ledger::runs::testing
