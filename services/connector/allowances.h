// The connector's own count of the calls to one API in one month. It enforces the budgets without reading a log, and
// shows when the logs lack calls. Only a logged failure is released, so keeping calls open gains a buyer nothing.
//
// A call is stored once the gateway has been answered. A kill can therefore leave the count too low until the next scan,
// but never so high that complete logs would seem to lack a call.
// Thread rule: any thread.
#pragma once

#include <map>
#include <string>

#include "ledger/entitlements.h"
#include "node/runtime/mutex.h"
#include "services/connector/admission_file.h"

namespace circula::cli::connector {

// Calls from this time on may still be running at `now_s`: those of the last 10 to 11 minutes.
[[nodiscard]] constexpr ledger::Seconds recent_from(ledger::Seconds now_s) { return (now_s / 60 - 10) * 60; }

class Allowances {
 public:
  struct Logged {
    std::uint64_t billed = 0, unbilled = 0;
    std::uint64_t recent = 0;  // of both
  };
  struct Admitted {
    std::uint64_t calls = 0, recent = 0;

    // Excuses only recent calls that have no line yet. Take the numbers after the scan, or new lines could hide lost ones.
    [[nodiscard]] std::uint64_t missing_from(const Logged& logged) const;
  };
  using Calls = std::map<std::string, Admitted>;  // by contract
  using Scan = std::map<std::string, Logged>;

  // While the file is unusable, calls are counted in memory.
  explicit Allowances(std::string path);

  // Reserves one call. E_EXCEEDS_HOLD.
  [[nodiscard]] ledger::Result<void> take(const std::string& contract, const ledger::Permission& month);
  // The gateway has been told to pass on a reserved call, and to log it with this time.
  void confirm(const std::string& contract, ledger::Seconds time_s);
  [[nodiscard]] std::uint64_t remaining(const std::string& contract, const ledger::Permission& month);

  [[nodiscard]] Calls admitted(ledger::Seconds now_s) const;
  // Releases failed calls, and adds calls that only the logs know of.
  void finish_scan(const Scan& scan);
  // Whether a call was refused that a scan might admit.
  [[nodiscard]] bool wants_scan() const;
  // Makes the counts durable. After an error, admitted() may lack the calls from before a restart.
  [[nodiscard]] ledger::Result<void> save();

 private:
  struct Tally {
    Admissions stored;
    std::uint64_t unconfirmed = 0;
    std::uint64_t only_on_ledger = 0;  // unverified, and therefore not stored
    std::uint64_t scanned = 0;         // lines
    std::map<ledger::Seconds, std::uint64_t> recent_by_minute;

    [[nodiscard]] std::uint64_t left(const ledger::Permission& month);
  };

  [[nodiscard]] ledger::Result<void> load() CIRCULA_REQUIRES(mutex_);

  const std::string path_;
  mutable node::Mutex mutex_;
  std::optional<AdmissionFile> file_ CIRCULA_GUARDED_BY(mutex_);
  std::map<std::string, Tally> tallies_ CIRCULA_GUARDED_BY(mutex_);
  bool is_written_ CIRCULA_GUARDED_BY(mutex_) = true;
  bool is_synced_ CIRCULA_GUARDED_BY(mutex_) = true;
  bool wants_scan_ CIRCULA_GUARDED_BY(mutex_) = false;
};

}  // namespace circula::cli::connector
