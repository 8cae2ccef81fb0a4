// The calls that each metered contract has used: the billable ones in the last scan of the logs, plus the admitted ones
// that no scan has found yet. Only the log releases a failed call, so keeping calls open gains a buyer nothing.
//
// Thread rule: any thread.
#pragma once

#include <map>
#include <string>

#include "ledger/entitlements.h"
#include "node/runtime/mutex.h"

namespace circula::cli::connector {

// For one API and month.
class Allowances {
 public:
  struct Logged {
    std::uint64_t billed = 0, unbilled = 0;
  };
  using Calls = std::map<std::string, std::uint64_t>;  // by contract
  using Scan = std::map<std::string, Logged>;

  // Counts one call. E_EXCEEDS_HOLD; E_UNAVAILABLE before the first scan.
  [[nodiscard]] ledger::Result<void> take(const std::string& contract, const ledger::Permission& month);
  [[nodiscard]] ledger::Result<std::uint64_t> remaining(const std::string& contract,
                                                        const ledger::Permission& month);

  // The admitted calls that no scan has found yet.
  [[nodiscard]] Calls unlogged() const;
  void finish_scan(Scan scan);
  [[nodiscard]] bool is_scanned() const;
  // Whether a call was refused that a scan might admit.
  [[nodiscard]] bool wants_scan() const;

 private:
  [[nodiscard]] ledger::Result<std::uint64_t> left(const std::string& contract,
                                                   const ledger::Permission& month) CIRCULA_REQUIRES(mutex_);

  mutable node::Mutex mutex_;
  std::optional<Scan> logged_ CIRCULA_GUARDED_BY(mutex_);
  Calls unlogged_ CIRCULA_GUARDED_BY(mutex_);
  bool wants_scan_ CIRCULA_GUARDED_BY(mutex_) = false;
};

}  // namespace circula::cli::connector
