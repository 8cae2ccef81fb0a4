#include "node/http/retry_after.h"

#include <gtest/gtest.h>

namespace circula::node {
namespace {

constexpr std::int64_t kNoonOfMarch1st2026 = 1'772'366'400;

TEST(RetryAfter, reads_seconds) {
  EXPECT_EQ(retry_after_seconds("3600", kNoonOfMarch1st2026), 3'600U);
  EXPECT_EQ(retry_after_seconds("007", kNoonOfMarch1st2026), 7U);
  EXPECT_EQ(retry_after_seconds(std::string(30, '9'), kNoonOfMarch1st2026), UINT64_MAX);
}

TEST(RetryAfter, reads_every_format_of_an_http_date) {
  for (const char* date :
       {"Sun, 01 Mar 2026 13:00:05 GMT", "Sunday, 01-Mar-26 13:00:05 GMT", "Sun Mar  1 13:00:05 2026"})
    EXPECT_EQ(retry_after_seconds(date, kNoonOfMarch1st2026), 3'605U) << date;
}

TEST(RetryAfter, ignores_past_dates_and_invalid_values) {
  for (const char* value : {"", "-5", "1.5", "10, 20", "soon", "Sun, 01 Mar 2026 11:59:59 GMT",
                            "Sun, 01 Mar 2026 21:00:00 CST", "Sun, 01 Mar 2026 21:00:00 GMT+8"})
    EXPECT_EQ(retry_after_seconds(value, kNoonOfMarch1st2026), 0U) << value;
}

}  // namespace
}  // namespace circula::node
