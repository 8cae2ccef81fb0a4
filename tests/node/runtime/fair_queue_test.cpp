#include "node/runtime/fair_queue.h"

#include <gtest/gtest.h>

#include <atomic>
#include <latch>

namespace circula::node {
namespace {

TEST(FairQueue, serves_clients_in_turn_and_rejects_from_the_longest_backlog) {
  std::latch started(1), released(1), finished(4);
  std::string ran, rejected;
  FairQueue queue("test", 1, 4);
  const auto block = [&] {
    started.count_down();
    released.wait();
  };
  queue.post("a", {block, {}});
  started.wait();
  for (const std::string name : {"a1", "a2", "a3", "a4", "a5", "b1", "c1", "b2"}) {
    const auto run = [&, name] {
      ran += name;
      finished.count_down();
    };
    queue.post(name.substr(0, 1), {run, [&, name] { rejected += name; }});
  }
  EXPECT_EQ(rejected, "a5a4a3b2");
  EXPECT_EQ(queue.counters().waiting, 4U);
  EXPECT_EQ(queue.counters().rejected, 4U);
  released.count_down();
  finished.wait();
  queue.stop();  // the thread sanitizer cannot see a latch's wait inside libstdc++
  EXPECT_EQ(ran, "a1b1c1a2");
}

TEST(FairQueue, keeps_one_thread_from_a_client_that_could_occupy_all) {
  std::latch started(2), released(1), other_ran(1), finished(5);
  FairQueue queue("test", 3, 8);
  const auto block = [&, begun = std::make_shared<std::atomic<int>>()] {
    if (++*begun <= 2) started.count_down();
    released.wait();
    finished.count_down();
  };
  for (int n = 0; n < 5; ++n) queue.post("a", {block, {}});
  started.wait();
  queue.post("b", {[&] { other_ran.count_down(); }, {}});
  other_ran.wait();
  EXPECT_EQ(queue.counters().waiting, 3U);
  released.count_down();
  finished.wait();
}

// Tasks own the API context, which owns the queue.
TEST(FairQueue, keeps_no_task_after_stop) {
  const auto owned = std::make_shared<int>();
  FairQueue queue("test", 0, 4);
  queue.post("a", {[owned] {}, {}});
  EXPECT_EQ(owned.use_count(), 2);
  queue.stop();
  queue.post("a", {[owned] {}, {}});
  EXPECT_EQ(owned.use_count(), 1);
}

}  // namespace
}  // namespace circula::node
