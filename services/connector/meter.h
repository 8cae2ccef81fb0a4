// Counts the gateway's logs, checks them against the admitted calls, and submits the totals of metered contracts.
//
// Only the logs show which calls succeeded. A final count cannot be changed, so one that they may not support is reported
// and left to a person.
// Thread rule: allowances() from any thread; the rest runs on threads of its own.
#pragma once

#include "node/runtime/worker.h"
#include "services/connector/allowances.h"
#include "services/connector/gateway_logs.h"
#include "services/connector/site.h"
#include "services/connector/token.h"

namespace circula::cli::connector {

class Meter {
 public:
  explicit Meter(Site& site);

  // For the month that contains `time_s`.
  [[nodiscard]] std::shared_ptr<Allowances> allowances(const std::string& title, Seconds time_s);

 private:
  struct Api {
    GatewayLogs logs;
    Seconds checked_s = 0, submitted_s = 0;  // by the chain's clock
    std::uint64_t scanned_ms = 0;
    bool has_failed = false;
  };
  struct Round {
    const ApiConfig& api;
    GatewayLogs& logs;
    Seconds now_s;
    bool submits_totals;
    std::vector<Problem> problems = {};
  };

  void poll();
  void save();
  [[nodiscard]] Result<void> count_month(Round& round, ledger::Period month);
  [[nodiscard]] Result<std::vector<MeteredContract>> open_contracts(Round& round, ledger::Period month);
  [[nodiscard]] Result<CallCounts> scan(Round& round, std::span<const MeteredContract> contracts,
                                        ledger::Period month);
  [[nodiscard]] Result<void> submit_count_steps(Round& round, std::vector<ContractStep>& steps,
                                                bool are_final);

  Site& site_;
  Uplink uplink_;
  std::map<std::string, Api> apis_;  // by title
  node::Mutex mutex_;
  std::map<std::pair<Seconds, std::string>, std::shared_ptr<Allowances>> allowances_
      CIRCULA_GUARDED_BY(mutex_);
  node::Worker saver_, worker_;  // apart, because a scan can take minutes
};

}  // namespace circula::cli::connector
