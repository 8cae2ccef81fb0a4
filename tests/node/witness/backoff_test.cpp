#include "node/witness/backoff.h"

#include <gmock/gmock.h>

#include "node/witness/add_checkpoint.h"

namespace circula::node {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

TEST(WitnessBackoff, doubles_up_to_a_minute) {
  WitnessBackoff backoff;
  std::vector<std::uint64_t> delays(100);
  for (std::uint64_t& delay : delays) delay = backoff.fail(backoff.until_ms(), 0);
  EXPECT_THAT(std::span(delays).first(8), ElementsAre(1, 2, 4, 8, 16, 32, 60, 60));
  EXPECT_EQ(backoff.until_ms(), (63U + 94 * 60) * 1000);
}

TEST(WitnessBackoff, honours_a_longer_delay_of_up_to_a_day) {
  WitnessBackoff backoff;
  EXPECT_EQ(backoff.fail(500, 3'600), 3'600U);
  EXPECT_EQ(backoff.until_ms(), 3'600'500U);
  EXPECT_EQ(backoff.fail(0, 1), 2U);
  EXPECT_EQ(backoff.fail(0, UINT64_MAX), 86'400U);
}

WitnessResponse response_to(std::uint16_t status, HttpHeaders headers = {}) {
  return AddCheckpoint().interpret(HttpReply{status, std::move(headers), ""}, {}, 0);
}

TEST(AddCheckpoint, reports_the_requested_delay) {
  EXPECT_EQ(response_to(429, {{"retry-after", "3600"}}).retry_after_s, 3'600U);
  EXPECT_EQ(response_to(503, {{"retry-after", "Thu, 01 Jan 1970 00:02:00 GMT"}}).retry_after_s, 120U);
  EXPECT_EQ(response_to(403, {{"retry-after", "60"}}).retry_after_s, 60U);
  EXPECT_EQ(response_to(503).retry_after_s, 0U);
}

TEST(AddCheckpoint, gives_advice_that_fits_the_status) {
  for (const std::uint16_t status : std::array<std::uint16_t, 3>{403, 404, 500})
    EXPECT_THAT(response_to(status).reason, HasSubstr("circula node log-key"));
  EXPECT_THAT(response_to(429).reason, HasSubstr("witnessing.interval_seconds"));
  EXPECT_EQ(response_to(503).reason, "the witness returned HTTP 503");
}

}  // namespace
}  // namespace circula::node
