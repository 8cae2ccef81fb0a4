// What a directory is opened as, by the files in it.
#include "ledger/runs/open_store.h"

#include "tests/ledger/runs/numbered_rows.h"

namespace circula::ledger::runs::testing {
namespace {

namespace fs = std::filesystem;

class OpenStore : public RunsTest {
 protected:
  static constexpr std::uint32_t kRows = 6'000;  // more than two sections

  void fill_a_leveldb() {
    options_.background = nullptr;
    options_.wants_runs = false;
    ASSERT_TRUE(open());
    ASSERT_TRUE(store_->write(numbered(0, kRows)));
    ASSERT_FALSE(move_to_a_run(*store_, options_).value());
    options_.wants_runs = true;
    ASSERT_TRUE(open());
  }
  [[nodiscard]] bool is_leveldb() const { return fs::exists(options_.directory + "/CURRENT"); }
};

TEST_F(OpenStore, takes_runs_for_runs_also_when_nobody_wants_them) {
  ASSERT_TRUE(open());
  ASSERT_TRUE(store_->write(numbered(0, 3)));
  options_.wants_runs = false;
  ASSERT_TRUE(open());
  EXPECT_EQ(count_rows(*store_).value(), 3U);
  EXPECT_EQ(files(), "1-1");
}

TEST_F(OpenStore, removes_what_a_crash_left_of_merges) {
  ASSERT_TRUE(open());
  for (std::uint32_t row = 0; row < 4; ++row) ASSERT_TRUE(store_->write(numbered(row, row + 1)));
  const std::string second = test::read_text(path_of({2, 2}));
  close();
  test::write_text(path_of({2, 2}), second);
  test::write_text(path_of({5, 5}) + ".new", "half a run");
  ASSERT_TRUE(open());
  EXPECT_EQ(files(), "1-4");
  EXPECT_EQ(count_rows(*store_).value(), 4U);
}

TEST_F(OpenStore, refuses_runs_with_a_gap_and_changes_nothing) {
  ASSERT_TRUE(open());
  for (std::uint32_t row = 0; row < 3; ++row) ASSERT_TRUE(store_->write(numbered(row, row + 1)));
  fs::remove(path_of({2, 2}));
  const Error refusal = open().error();
  EXPECT_EQ(refusal.code, Code::E_STORAGE_CORRUPT);
  EXPECT_EQ(refusal.detail.text(), options_.directory + " has no sorted run that begins with write 2");
  EXPECT_EQ(files(), "1-1 3-3");
}

TEST_F(OpenStore, has_all_rows_of_a_leveldb_after_they_were_moved) {
  ASSERT_NO_FATAL_FAILURE(fill_a_leveldb());
  ASSERT_TRUE(move_to_a_run(*store_, options_).value());
  ASSERT_TRUE(open());
  EXPECT_EQ(files(), "1-1");
  EXPECT_EQ(count_rows(*store_).value(), kRows);
  EXPECT_FALSE(move_to_a_run(*store_, options_).value());
}

TEST_F(OpenStore, keeps_a_leveldb_while_there_is_no_room_to_move_it) {
  ASSERT_NO_FATAL_FAILURE(fill_a_leveldb());
  disk_.free = directory_bytes(disk_, options_.directory).value();
  EXPECT_FALSE(move_to_a_run(*store_, options_).value());
  ASSERT_TRUE(open());
  EXPECT_TRUE(is_leveldb());
  EXPECT_EQ(count_rows(*store_).value(), kRows);
}

TEST_F(OpenStore, keeps_a_leveldb_whose_move_was_stopped) {
  ASSERT_NO_FATAL_FAILURE(fill_a_leveldb());
  EXPECT_EQ(move_to_a_run(*store_, options_, [](std::uint64_t) { return false; }).error().code,
            Code::E_UNAVAILABLE);
  EXPECT_EQ(files().find(".run"), std::string::npos);
  ASSERT_TRUE(open());
  EXPECT_TRUE(is_leveldb());
  EXPECT_EQ(count_rows(*store_).value(), kRows);
}

}  // namespace
}  // namespace circula::ledger::runs::testing
