// A thread that does what it is told, in order. The node's stages (replica, disk, execution) are one each.
//
// Thread rule: post() and dispatch() from any thread. Tasks and `idle` run one at a time, and each sees what those
// before it did. stop() finishes what was posted before it.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <thread>
#include <vector>

#include "node/runtime/mutex.h"

namespace circula::node {

// What profilers and debuggers show; the kernel keeps 15 characters.
void name_this_thread(const char* name);

class Worker {
 public:
  using Task = std::function<void()>;

  // `idle` runs after each batch of tasks, and at least every `period` when one is given.
  explicit Worker(const char* name, Task idle = {}, std::chrono::milliseconds period = {});
  ~Worker() { stop(); }
  Worker(const Worker&) = delete;
  Worker& operator=(const Worker&) = delete;

  // The task runs on the worker's own thread.
  void post(Task task);
  // The same, but when the worker has nothing to do the caller does this task, and `idle`, itself: waking a thread takes
  // longer than a small task. The caller holds no lock, and can afford to wait for whatever these two wait for.
  // What they throw ends the process, as it does on the worker's thread.
  void dispatch(Task task) noexcept;
  void stop();
  [[nodiscard]] std::size_t depth() const;

 private:
  using Time = std::chrono::steady_clock::time_point;

  [[nodiscard]] bool stand_in();
  [[nodiscard]] bool take_tasks(std::vector<Task>& batch, Time due);
  void run();

  const char* name_;
  Task idle_;
  std::chrono::milliseconds period_;
  mutable Mutex mutex_;
  std::vector<Task> tasks_ CIRCULA_GUARDED_BY(mutex_);
  bool stopping_ CIRCULA_GUARDED_BY(mutex_) = false;
  enum class Doer : std::uint8_t { kNobody, kOwnThread, kCaller };
  Doer doer_ CIRCULA_GUARDED_BY(mutex_) = Doer::kNobody;  // who runs tasks now
  std::condition_variable wake_;
  std::thread thread_;
};

}  // namespace circula::node
