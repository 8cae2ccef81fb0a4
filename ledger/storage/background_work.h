// Where a store compacts or merges, and by which clock LevelDB waits: the seam at which the simulator takes a store's
// only thread away from it.
//
// A store schedules at most one piece of work at a time, and that piece schedules the next. Whoever runs the work
// may do so at any later moment, but a write of LevelDB waits for it when the write buffer is full for a second
// time, and a store's destructor always does.
//
// Threads: all functions from any thread.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <mutex>
#include <thread>

namespace circula::ledger {

class BackgroundWork {
 public:
  struct Job {
    void (*function)(void*);
    void* argument;
  };

  virtual ~BackgroundWork() = default;

  virtual void schedule(Job job) = 0;
  virtual std::uint64_t now_us() = 0;
  virtual void sleep_us(std::uint64_t duration_us) = 0;
};

// Production: a thread of its own and the monotonic clock. The destructor finishes what was scheduled.
class BackgroundThread final : public BackgroundWork {
 public:
  explicit BackgroundThread(const char* name);  // as the system shows the thread
  ~BackgroundThread() override;
  BackgroundThread(const BackgroundThread&) = delete;
  BackgroundThread& operator=(const BackgroundThread&) = delete;

  void schedule(Job job) override;
  std::uint64_t now_us() override;
  void sleep_us(std::uint64_t duration_us) override;

 private:
  void run(const char* name);

  std::mutex mutex_;  // guards jobs_ and stopping_
  std::condition_variable wake_;
  std::deque<Job> jobs_;
  bool stopping_ = false;
  std::thread thread_;  // last: it uses all of the above
};

}  // namespace circula::ledger
