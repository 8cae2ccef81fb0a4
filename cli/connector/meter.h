// Counts the gateway's logs, enforces the budgets of metered contracts, and submits their totals.
//
// The logs are the only record of calls, so a kill loses no count. A count that the logs may not support is reported
// and never submitted, because a final count cannot be changed.
// Thread rule: allowances() from any thread; the rest runs on a thread of its own.
#pragma once

#include "cli/connector/allowances.h"
#include "cli/connector/site.h"
#include "cli/connector/token.h"
#include "cli/metering/call_counter.h"
#include "node/runtime/worker.h"

namespace circula::cli::connector {

class Meter {
 public:
  explicit Meter(Site& site);

  // For the month that contains `time_s`.
  [[nodiscard]] std::shared_ptr<Allowances> allowances(const std::string& title, Seconds time_s);

 private:
  struct Schedule {
    Seconds counted_s = 0;  // by the chain's clock
    std::uint64_t scanned_ms = 0;
    bool has_failed = false;
  };

  void poll();
  [[nodiscard]] Result<void> count_running(const ApiConfig& api, Seconds now_s, bool submits,
                                           std::vector<Problem>& problems);
  [[nodiscard]] Result<void> close_previous(const ApiConfig& api, Seconds now_s,
                                            std::vector<Problem>& problems);
  [[nodiscard]] Result<std::vector<MeteredContract>> running_contracts(const ApiConfig& api,
                                                                       ledger::Period month);
  [[nodiscard]] Result<void> submit_counts(std::span<const MeteredContract> contracts, CallCounts& counts,
                                           const CountingRules& rules, std::vector<Problem>& problems);

  Site& site_;
  Uplink uplink_;
  std::map<std::string, Schedule> schedules_;  // by title
  node::Mutex mutex_;
  std::map<std::pair<Seconds, std::string>, std::shared_ptr<Allowances>> allowances_
      CIRCULA_GUARDED_BY(mutex_);
  node::Worker worker_;
};

}  // namespace circula::cli::connector
