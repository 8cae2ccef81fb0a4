#include "ledger/storage/background_work.h"

#include <pthread.h>

#include <chrono>

namespace circula::ledger {

BackgroundThreads::BackgroundThreads(const char* name, int count) {
  while (std::ssize(threads_) < count) threads_.emplace_back([this, name] { run(name); });
}

BackgroundThreads::~BackgroundThreads() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wake_.notify_all();
}

void BackgroundThreads::schedule(Job job) {
  {
    const std::lock_guard lock(mutex_);
    jobs_.push_back(job);
  }
  wake_.notify_one();
}

void BackgroundThreads::finish() {
  std::unique_lock lock(mutex_);
  idle_.wait(lock, [this] { return jobs_.empty() && running_ == 0; });
}

void BackgroundThreads::run(const char* name) {
  pthread_setname_np(pthread_self(), name);
  std::unique_lock lock(mutex_);
  while (true) {
    wake_.wait(lock, [this] { return stopping_ || !jobs_.empty(); });
    if (jobs_.empty()) return;
    const Job job = jobs_.front();
    jobs_.pop_front();
    ++running_;
    lock.unlock();
    job.function(job.argument);
    lock.lock();
    if (--running_ == 0) idle_.notify_all();
  }
}

std::uint64_t BackgroundThreads::now_us() {
  const auto since_start = std::chrono::steady_clock::now().time_since_epoch();
  return static_cast<std::uint64_t>(
      std::chrono::duration_cast<std::chrono::microseconds>(since_start).count());
}

void BackgroundThreads::sleep_us(std::uint64_t duration_us) {
  std::this_thread::sleep_for(std::chrono::microseconds(duration_us));
}

}  // namespace circula::ledger
