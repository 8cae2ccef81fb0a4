#include "client/text/columns.h"

#include <gtest/gtest.h>

namespace circula::cli::testing {
namespace {

TEST(Columns, count_a_chinese_character_twice) {
  EXPECT_EQ(display_width(""), 0U);
  EXPECT_EQ(display_width("a…期初（余额）"), 14U);
  EXPECT_EQ(align_right("合计", 6), "  合计");
  EXPECT_EQ(aligned_rows({{"期初", "1"}, {"Total", "2"}, {"a heading"}}),
            "  期初   1\n  Total  2\n  a heading\n");
}

TEST(Columns, wrap_between_words_and_never_before_punctuation) {
  EXPECT_EQ(wrapped("one two three\n  four", 2, 10), "one two\n  three\n    four");
  EXPECT_EQ(wrapped("unbreakable\n\nx", 0, 4), "unbreakable\n\nx");
  EXPECT_EQ(wrapped("签署记录，然后提交。", 0, 8), "签署记\n录，然后\n提交。");
}

}  // namespace
}  // namespace circula::cli::testing
