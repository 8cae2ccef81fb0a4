#include "node/runtime/fair_queue.h"

#include <algorithm>

#include "node/runtime/worker.h"

namespace circula::node {

FairQueue::FairQueue(const std::string& thread_name, unsigned threads, std::size_t capacity)
    : capacity_(capacity), threads_per_client_(std::max(threads, 2U) - 1) {
  while (threads_.size() < threads) {
    threads_.emplace_back([this, thread_name] {
      name_this_thread(thread_name.c_str());
      while (run_next()) continue;
    });
  }
}

void FairQueue::post(const std::string& client, Task task) {
  Task rejected;
  {
    const Lock lock(mutex_);
    if (stopping_) return;
    auto own = std::ranges::find(backlogs_, client, &Backlog::client);
    if (own == backlogs_.end()) own = backlogs_.insert(own, Backlog{client, {}});
    own->tasks.push_back(std::move(task));
    if (counters_.waiting < capacity_) {
      ++counters_.waiting;
    } else {
      auto longest =
          std::ranges::max_element(backlogs_, {}, [](const Backlog& one) { return one.tasks.size(); });
      if (longest->tasks.size() == own->tasks.size()) longest = own;
      rejected = std::move(longest->tasks.back());
      longest->tasks.pop_back();
      if (longest->tasks.empty()) backlogs_.erase(longest);
      ++counters_.rejected;
    }
  }
  rejected.reject ? rejected.reject() : wake_.notify_one();
}

std::list<FairQueue::Backlog>::iterator FairQueue::next_backlog() {
  auto next = backlogs_.begin();
  while (next != backlogs_.end() && running_.count(next->client) >= threads_per_client_) ++next;
  return next;
}

bool FairQueue::run_next() {
  Task task;
  std::multiset<std::string>::iterator running;
  {
    Lock lock(mutex_);
    while (!stopping_ && next_backlog() == backlogs_.end()) lock.wait(wake_);
    if (stopping_) return false;
    const auto next = next_backlog();
    running = running_.insert(next->client);
    task = std::move(next->tasks.front());
    next->tasks.pop_front();
    --counters_.waiting;
    backlogs_.splice(backlogs_.end(), backlogs_, next);
    if (next->tasks.empty()) backlogs_.pop_back();
  }
  task.run();
  const Lock lock(mutex_);
  running_.erase(running);
  return true;
}

void FairQueue::stop() {
  std::list<Backlog> dropped;
  {
    const Lock lock(mutex_);
    stopping_ = true;
    dropped.swap(backlogs_);
    counters_.waiting = 0;
  }
  wake_.notify_all();
  for (std::thread& thread : threads_) thread.join();
  threads_.clear();
}

FairQueue::Counters FairQueue::counters() const {
  const Lock lock(mutex_);
  return counters_;
}

}  // namespace circula::node
