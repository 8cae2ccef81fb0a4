#include <gtest/gtest.h>

#include "node/http/header_fields.h"

namespace circula::node {
namespace {

TEST(ByteRanges, are_clipped_to_the_file) {
  EXPECT_EQ(selected_range("bytes=0-0", 10), (ByteRange{0, 1}));
  EXPECT_EQ(selected_range("Bytes=2-", 10), (ByteRange{2, 10}));
  EXPECT_EQ(selected_range("bytes=-3", 10), (ByteRange{7, 10}));
  EXPECT_EQ(selected_range("bytes=-11", 10), (ByteRange{0, 10}));
  EXPECT_EQ(selected_range("bytes=009-99999999999999999999999", 10), (ByteRange{9, 10}));
  EXPECT_EQ(selected_range("bytes=5000000000-", 5'000'000'001), (ByteRange{5'000'000'000, 5'000'000'001}));
}

TEST(ByteRanges, are_empty_beyond_the_file) {
  for (const char* header : {"bytes=10-", "bytes=10-20", "bytes=-0", "bytes=99999999999999999999999-"})
    EXPECT_EQ(selected_range(header, 10), (ByteRange{10, 10})) << header;
}

TEST(ByteRanges, are_ignored_if_malformed_or_several) {
  for (const char* header : {"", "bytes=", "bytes=-", "bytes=5-4", "bytes=0-1,4-5", "bytes=--1", "bytes=+1-",
                             "rows=0-1", "bytes=a-"})
    EXPECT_EQ(selected_range(header, 10), std::nullopt) << header;
}

}  // namespace
}  // namespace circula::node
