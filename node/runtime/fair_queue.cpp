#include "node/runtime/fair_queue.h"

#include <algorithm>

#include "node/runtime/worker.h"

namespace circula::node {

FairQueue::FairQueue(const std::string& thread_name, unsigned threads, std::size_t capacity)
    : capacity_(capacity) {
  while (threads_.size() < threads) {
    threads_.emplace_back([this, thread_name] {
      name_this_thread(thread_name.c_str());
      for (;;) {
        const Task task = take();
        if (!task.run) return;
        task.run();
      }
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

FairQueue::Task FairQueue::take() {
  Lock lock(mutex_);
  while (!stopping_ && backlogs_.empty()) lock.wait(wake_);
  if (stopping_) return {};
  std::list<Task>& tasks = backlogs_.front().tasks;
  Task task = std::move(tasks.front());
  tasks.pop_front();
  --counters_.waiting;
  tasks.empty() ? backlogs_.pop_front() : backlogs_.splice(backlogs_.end(), backlogs_, backlogs_.begin());
  return task;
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
