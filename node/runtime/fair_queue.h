// A bounded task queue with its own threads, shared fairly between clients.
//
// Invariants
//  1. Clients are served round-robin; the tasks of one client start in order.
//  2. At most `capacity` tasks wait. Beyond that, the client with the most waiting tasks loses its newest one,
//     so one client cannot lock others out.
//  3. If there are several threads, no client occupies all of them.
//
// Thread rule: any thread, but a task must not call stop(). No task is called or destroyed under the lock.
#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "node/runtime/mutex.h"

namespace circula::node {

class FairQueue {
 public:
  struct Task {
    std::function<void()> run;
    std::function<void()> reject;  // called instead of `run`, from post()
  };
  struct Counters {
    std::size_t waiting = 0;
    std::uint64_t rejected = 0;
  };

  FairQueue(const std::string& thread_name, unsigned threads, std::size_t capacity);
  ~FairQueue() { stop(); }

  void post(const std::string& client, Task task);
  // Waits for running tasks. Waiting and later tasks are destroyed without being called.
  void stop();
  [[nodiscard]] Counters counters() const;

 private:
  struct Backlog {
    std::string client;
    std::list<Task> tasks;  // never empty
  };

  // Blocks until a task may start, and runs it. False after stop().
  [[nodiscard]] bool run_next();
  [[nodiscard]] std::list<Backlog>::iterator next_backlog() CIRCULA_REQUIRES(mutex_);

  const std::size_t capacity_;
  const unsigned threads_per_client_;
  mutable Mutex mutex_;
  std::list<Backlog> backlogs_ CIRCULA_GUARDED_BY(mutex_);         // the first is served next
  std::multiset<std::string> running_ CIRCULA_GUARDED_BY(mutex_);  // the client of each running task
  Counters counters_ CIRCULA_GUARDED_BY(mutex_);
  bool stopping_ CIRCULA_GUARDED_BY(mutex_) = false;
  std::condition_variable wake_;
  std::vector<std::thread> threads_;
};

}  // namespace circula::node
