// Finds pending recoveries of institutions' officer keys (ledger/members/key_recovery.h) and reports them as health findings.
//
// Polls cycle through the organisations a page at a time, so their cost does not grow with the ledger.
// Thread rule: poll() from one thread that may wait for the disk; findings() from any. Crash rule: nothing is stored.
#pragma once

#include <map>
#include <vector>

#include "ledger/members/key_recovery.h"
#include "node/api/backend.h"
#include "node/runtime/mutex.h"

namespace circula::node {

class KeyRecoveryWatch {
 public:
  static constexpr std::uint64_t kPollMs = 1'000;
  static constexpr std::size_t kOrganisationsPerPoll = 256;

  explicit KeyRecoveryWatch(std::size_t page_size = kOrganisationsPerPoll) : page_size_(page_size) {}

  // Does nothing within kPollMs of the previous poll. A failed read is logged, and keeps the earlier findings.
  void poll(const Backend& backend, std::uint64_t now_ms);
  [[nodiscard]] std::vector<Finding> findings(const NodeStatus& status) const;

 private:
  [[nodiscard]] ledger::Result<void> read_page(const Backend& backend);
  [[nodiscard]] ledger::Result<void> inspect(const Backend& backend, const ledger::SubjectKey& key,
                                             const ledger::Subject& organisation,
                                             std::uint64_t ledger_time_ms);

  const std::size_t page_size_;
  std::uint64_t next_poll_ms_ = 0;
  std::uint64_t next_warning_ms_ = 0;
  ledger::SubjectKey after_;

  // An organisation with officer keys that are not valid yet. Adding or revoking one changes its version.
  struct Inspected {
    std::uint64_t version = 0;
    std::vector<ledger::KeyRecovery> recoveries;
  };
  mutable Mutex mutex_;
  std::map<ledger::SubjectKey, Inspected> inspected_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::node
