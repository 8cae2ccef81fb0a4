#include "services/common/lanes.h"

#include <gtest/gtest.h>
#include <future>

namespace circula::cli::service {
namespace {

TEST(Lanes, a_busy_lane_keeps_its_order_and_delays_no_other) {
  std::promise<void> others_ran;
  std::vector<int> order;
  {
    Lanes lanes(2);
    lanes.post("large", [&] { others_ran.get_future().wait(); });
    for (int n = 0; n < 3; ++n) lanes.post("large", [&, n] { order.push_back(n); });
    lanes.post("small", [&] {
      order.push_back(-1);
      others_ran.set_value();
    });
  }
  EXPECT_EQ(order, (std::vector{-1, 0, 1, 2}));
}

}  // namespace
}  // namespace circula::cli::service
