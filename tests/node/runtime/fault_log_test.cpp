#include "node/runtime/fault_log.h"

#include <gtest/gtest.h>

#include <thread>

namespace circula::node {
namespace {

void exhaust_memory_on_another_thread() {
  install_fault_handlers(LogFormat::kJson, 7);
  std::thread([] { throw std::bad_alloc(); }).join();
}

TEST(FaultHandlers, exit_with_22_when_memory_is_exhausted) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");
  EXPECT_EXIT(exhaust_memory_on_another_thread(), ::testing::ExitedWithCode(22),
              R"("event":"node_stops","node":7,"code":22)");
}

}  // namespace
}  // namespace circula::node
