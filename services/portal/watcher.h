// The portal's background work on the ledger: tasks, reminders, summaries, news for buyers and approved applications.
//
// Thread rule: a thread of its own; the public functions from any.
#pragma once

#include <atomic>

#include "node/runtime/worker.h"
#include "services/portal/task_list.h"

namespace circula::cli::portal {

class Watcher {
 public:
  Watcher(Site& site, const NodeClient& model);

  [[nodiscard]] std::uint64_t sweeps() const { return sweeps_; }
  // The wall-clock time up to which every cause has been noticed; 0 before the first sweep.
  [[nodiscard]] std::int64_t followed_until_ms() const { return followed_until_ms_; }
  [[nodiscard]] bool is_store_usable() const { return is_store_usable_; }

 private:
  void tick();
  void maintain_store();
  [[nodiscard]] Result<void> poll();
  void follow_feed();
  [[nodiscard]] Result<void> keep_house();
  [[nodiscard]] Result<void> finish_erasures();
  [[nodiscard]] Result<void> sweep();

  Site& site_;
  Nodes nodes_;  // with a longer timeout than a member's request has
  NodeClient policy_source_;
  TaskList tasks_{site_, nodes_, TaskList::Of::kTasks}, duties_{site_, nodes_, TaskList::Of::kDuties};
  TaskList reminders_{site_, nodes_, TaskList::Of::kReminders};
  std::int64_t reminded_hour_ = 0;  // of the ledger's time
  std::int64_t ledger_ms_ = 0;
  std::string height_;
  std::uint64_t next_poll_ms_ = 0, next_sweep_ms_ = 0, next_housekeeping_ms_ = 0, next_maintenance_ms_ = 0;
  bool is_failing_ = false;     // until the next poll
  bool has_read_feed_ = false;  // to its end, at the last poll
  int sweeps_owed_ = 0;
  TaskList* sweeping_ = nullptr;
  std::int64_t sweep_began_ms_ = 0;
  std::uint64_t sweep_busy_ms_ = 0;
  std::atomic<std::uint64_t> sweeps_ = 0;
  std::atomic<std::int64_t> followed_until_ms_ = 0;
  std::atomic<bool> is_store_usable_ = true;
  node::Worker worker_;
};

}  // namespace circula::cli::portal
