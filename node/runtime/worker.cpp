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
    if (doer_ != Doer::kNobody) return;  // who is done looks for more
  }
  wake_.notify_one();
}

bool Worker::stand_in() {
  const Lock lock(mutex_);
  if (doer_ != Doer::kNobody || !tasks_.empty() || stopping_) return false;
  doer_ = Doer::kCaller;
  return true;
}

void Worker::dispatch(Task task) noexcept {
  if (!stand_in()) return post(std::move(task));
  std::exchange(task, nullptr)();
  if (idle_) idle_();
  {
    const Lock lock(mutex_);
    doer_ = Doer::kNobody;
    if (tasks_.empty() && !stopping_) return;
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

// Waits until there are some, or `idle` is due. True when the worker is to stop.
bool Worker::take_tasks(std::vector<Task>& batch, Time due) {
  Lock lock(mutex_);
  if (doer_ == Doer::kOwnThread) doer_ = Doer::kNobody;
  while (doer_ == Doer::kCaller || (!stopping_ && tasks_.empty())) {
    if (period_.count() == 0) {
      lock.wait(wake_);
    } else if (!lock.wait_until(wake_, due)) {
      if (doer_ == Doer::kNobody) break;
      due = std::chrono::steady_clock::now() + period_;  // the caller runs `idle` this time
    }
  }
  doer_ = Doer::kOwnThread;
  batch.swap(tasks_);
  return stopping_;
}

void Worker::run() {
  name_this_thread(name_);
  auto next = std::chrono::steady_clock::now() + period_;
  std::vector<Task> batch;
  while (true) {
    batch.clear();
    const bool last = take_tasks(batch, next);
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
