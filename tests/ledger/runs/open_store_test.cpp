// What opening a directory of runs makes of the files in it.
#include "ledger/runs/open_store.h"

#include "tests/ledger/runs/numbered_rows.h"

namespace circula::ledger::runs::testing {
namespace {

namespace fs = std::filesystem;

using OpenStore = RunsTest;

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

TEST_F(OpenStore, refuses_the_format_of_another_release_and_changes_nothing) {
  EXPECT_FALSE(has_other_format(disk_, options_.directory));
  ASSERT_TRUE(open());
  ASSERT_TRUE(store_->write(numbered(0, 3)));
  EXPECT_FALSE(has_other_format(disk_, options_.directory));
  for (const std::string format : {"1", "3"}) {
    test::write_text(options_.directory + "/VERSION", "circula directory\nformat " + format + "\nrules 5\n");
    EXPECT_TRUE(has_other_format(disk_, options_.directory));
    EXPECT_EQ(open().error().code, Code::E_FORMAT_VERSION);
    EXPECT_EQ(files(), "1-1");
  }
}

}  // namespace
}  // namespace circula::ledger::runs::testing
