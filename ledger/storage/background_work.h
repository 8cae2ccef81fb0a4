// Where a store merges its tables, and by which clock it waits: the seam at which the simulator takes a store's threads
// away from it.
//
// Whoever runs the work may do so at any later moment, but a write of LevelDB waits for it when the write buffer is
// full for a second time, and a store's destructor always does.
//
// Threads: all functions from any thread.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <mutex>
#include <thread>
#include <vector>

namespace circula::ledger {

class BackgroundWork {
 public:
  struct Job {
    void (*function)(void*);
    void* argument;
  };

  virtual ~BackgroundWork() = default;

  virtual void schedule(Job job) = 0;
  virtual void finish() = 0;  // returns when no job is left
  virtual std::uint64_t now_us() = 0;
  virtual void sleep_us(std::uint64_t duration_us) = 0;
};

// Production: threads of its own and the monotonic clock. The destructor finishes what was scheduled.
class BackgroundThreads final : public BackgroundWork {
 public:
  BackgroundThreads(const char* name, int count);  // `name`: as the system shows them
  ~BackgroundThreads() override;
  BackgroundThreads(const BackgroundThreads&) = delete;
  BackgroundThreads& operator=(const BackgroundThreads&) = delete;

  void schedule(Job job) override;
  void finish() override;
  std::uint64_t now_us() override;
  void sleep_us(std::uint64_t duration_us) override;

 private:
  void run(const char* name);

  std::mutex mutex_;  // guards jobs_, running_ and stopping_
  std::condition_variable wake_, idle_;
  std::deque<Job> jobs_;
  int running_ = 0;
  bool stopping_ = false;
  std::vector<std::jthread> threads_;  // last: they use all of the above
};

}  // namespace circula::ledger
