#include "node/runtime/worker.h"

#include <pthread.h>

#include <utility>

namespace circula::node {

void name_this_thread(const char* name) { pthread_setname_np(pthread_self(), name); }

Worker::Worker(const char* name, Task idle, std::chrono::milliseconds period)
    : name_(name), idle_(std::move(idle)), period_(period), thread_([this] { run(); }) {}

void Worker::post(Task task) {
  {
    const Lock lock(mutex_);
    tasks_.push_back(std::move(task));
  }
  wake_.notify_one();
}

void Worker::stop() {
  {
    const Lock lock(mutex_);
    stopping_ = true;
  }
  wake_.notify_one();
  if (thread_.joinable()) thread_.join();
}

std::size_t Worker::depth() const {
  const Lock lock(mutex_);
  return tasks_.size();
}

void Worker::run() {
  name_this_thread(name_);
  auto next = std::chrono::steady_clock::now() + period_;
  std::vector<Task> batch;
  while (true) {
    batch.clear();
    bool last = false;
    {
      Lock lock(mutex_);
      while (!stopping_ && tasks_.empty()) {
        if (period_.count() == 0) {
          lock.wait(wake_);
        } else if (!lock.wait_until(wake_, next)) {
          break;
        }
      }
      batch.swap(tasks_);
      last = stopping_;
    }
    for (Task& task : batch) {
      std::exchange(task, nullptr)();
      // However much waits, what is due does not.
      if (const auto now = std::chrono::steady_clock::now(); idle_ && period_.count() > 0 && next <= now) {
        idle_();
        next = now + period_;
      }
    }
    if (idle_) idle_();
    if (last && batch.empty()) return;
    const auto now = std::chrono::steady_clock::now();
    if (period_.count() > 0 && next <= now) next = now + period_;
  }
}

}  // namespace circula::node
