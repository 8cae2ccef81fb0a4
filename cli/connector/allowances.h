// The calls that each metered contract has used: those in the last scan of the logs, plus those admitted since that
// scan began. Only the logs are billed, so a failed call is released by the next scan.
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
  using Calls = std::map<std::string, std::uint64_t, std::less<>>;  // by contract

  // Counts one call. E_EXCEEDS_HOLD; E_UNAVAILABLE before the first scan.
  [[nodiscard]] ledger::Result<void> take(const std::string& contract, const ledger::Permission& month);
  [[nodiscard]] ledger::Result<std::uint64_t> remaining(const std::string& contract,
                                                        const ledger::Permission& month);

  // The calls admitted so far, which a scan that starts now replaces.
  [[nodiscard]] Calls begin_scan();
  void finish_scan(const Calls& admitted_before, Calls logged);
  [[nodiscard]] bool is_scanned() const;
  // Whether a call was refused that a scan might admit.
  [[nodiscard]] bool wants_scan() const;

 private:
  [[nodiscard]] ledger::Result<std::uint64_t> left(const std::string& contract,
                                                   const ledger::Permission& month) CIRCULA_REQUIRES(mutex_);

  mutable node::Mutex mutex_;
  std::optional<Calls> logged_ CIRCULA_GUARDED_BY(mutex_);
  Calls admitted_ CIRCULA_GUARDED_BY(mutex_);
  bool wants_scan_ CIRCULA_GUARDED_BY(mutex_) = false;
};

}  // namespace circula::cli::connector
