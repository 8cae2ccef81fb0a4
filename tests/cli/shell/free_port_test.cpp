#include "cli/shell/free_port.h"

#include <gtest/gtest.h>

#include "crypto/ed25519.h"

namespace circula::cli {
namespace {

// Nearly all rows have a cluster of which one node runs. Those that are down want their ports back.
TEST(FreePorts, are_none_of_a_row_that_is_partly_in_use) {
  ASSERT_TRUE(crypto::init());
  constexpr std::uint16_t kFreeFrom = 31'200;
  for (const std::uint16_t in_use : std::initializer_list<std::uint16_t>{0, 7, 15}) {
    std::set<std::uint16_t> taken;
    for (std::uint16_t row = 20'000; row < kFreeFrom; row += 16) taken.insert(row + in_use);
    const std::uint16_t first = take_free_ports(2, taken).value();
    EXPECT_GE(first, kFreeFrom) << in_use;
    EXPECT_TRUE(taken.contains(first) && taken.contains(first + 1));
  }
}

}  // namespace
}  // namespace circula::cli
