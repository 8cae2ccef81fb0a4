#include "node/runtime/worker.h"

#include <gtest/gtest.h>

#include <future>
#include <numeric>

namespace circula::node {
namespace {

using std::chrono::milliseconds;

TEST(Worker, lets_a_caller_do_a_task_and_what_follows_each_batch_when_it_has_nothing_to_do) {
  std::vector<std::thread::id> doers;
  const auto note = [&] { doers.push_back(std::this_thread::get_id()); };
  Worker worker("test", note);
  worker.dispatch(note);
  EXPECT_EQ(doers, std::vector(2, std::this_thread::get_id()));
}

TEST(Worker, keeps_a_dispatched_task_behind_those_that_came_before) {
  std::vector<int> order;
  std::promise<void> begun;
  std::promise<void> released;
  Worker worker("test");
  worker.post([&] {
    begun.set_value();
    released.get_future().wait();
    order.push_back(1);
  });
  begun.get_future().wait();
  worker.dispatch([&] { order.push_back(2); });  // would run at once, or never return
  released.set_value();
  worker.stop();
  EXPECT_EQ(order, (std::vector{1, 2}));
}

TEST(Worker, lets_no_caller_overtake_a_task_for_which_its_thread_is_still_waking_up) {
  for (int trial = 0; trial < 200; ++trial) {
    std::vector<int> order;
    Worker worker("test");
    worker.post([&] { order.push_back(1); });
    worker.dispatch([&] { order.push_back(2); });
    worker.stop();
    ASSERT_EQ(order, (std::vector{1, 2}));
  }
}

TEST(Worker, does_not_do_what_is_due_while_a_caller_stands_in) {
  std::atomic<int> times{0};
  Worker worker(
      "test", [&] { ++times; }, milliseconds(1));
  worker.dispatch([&] {
    const int before = times;
    std::this_thread::sleep_for(milliseconds(20));
    EXPECT_EQ(times, before);
  });
  worker.stop();
}

TEST(Worker, does_on_its_own_thread_what_came_while_a_caller_stood_in) {
  std::promise<std::thread::id> doer;
  Worker worker("test");
  worker.dispatch([&] { worker.dispatch([&] { doer.set_value(std::this_thread::get_id()); }); });
  EXPECT_NE(doer.get_future().get(), std::this_thread::get_id());
}

TEST(Worker, stops_only_when_the_caller_who_stands_in_is_done_and_lets_none_in_afterwards) {
  std::promise<void> begun;
  int done = 0;
  Worker worker("test");
  const std::jthread caller([&] {
    worker.dispatch([&] {
      begun.set_value();
      std::this_thread::sleep_for(milliseconds(20));
      ++done;
    });
  });
  begun.get_future().wait();
  worker.stop();
  EXPECT_EQ(done, 1);
  worker.dispatch([&] { ++done; });
  EXPECT_EQ(done, 1);
}

TEST(Worker, runs_one_task_at_a_time_and_those_of_each_caller_in_order) {
  constexpr int kTasks = 5'000;
  std::atomic<int> running{0};
  const auto alone = [&] {
    EXPECT_EQ(++running, 1);
    std::this_thread::yield();
    --running;
  };
  std::vector<std::vector<int>> done(3);
  Worker worker("test", alone, milliseconds(1));
  {
    std::vector<std::jthread> callers;
    for (std::vector<int>& own : done) {
      callers.emplace_back([&] {
        for (int number = 0; number < kTasks; ++number) {
          const auto task = [&, number] {
            alone();
            own.push_back(number);
          };
          number % 16 == 15 ? worker.post(task) : worker.dispatch(task);
          std::this_thread::yield();
        }
      });
    }
  }
  worker.stop();
  std::vector<int> all(kTasks);
  std::iota(all.begin(), all.end(), 0);
  for (const std::vector<int>& own : done) EXPECT_EQ(own, all);
}

}  // namespace
}  // namespace circula::node
