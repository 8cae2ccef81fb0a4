#include "services/connector/allowances.h"

#include <utility>

#include "crypto/try.h"

namespace circula::cli::connector {
namespace {

constexpr std::uint64_t excess(std::uint64_t value, std::uint64_t over) {
  return value - std::min(value, over);
}

}  // namespace

std::uint64_t Allowances::Admitted::missing_from(const Logged& logged) const {
  return excess(calls, logged.billed + logged.unbilled + excess(recent, logged.recent));
}

// The ledger's total counts as well, so that losing the store and the logs does not renew the budget.
std::uint64_t Allowances::Tally::left(const ledger::Permission& month) {
  const std::uint64_t used = excess(stored.calls + unconfirmed, stored.unbilled);
  only_on_ledger = std::clamp(only_on_ledger, excess(month.units, used), month.units);
  return excess(*month.units_max, used + only_on_ledger);
}

Allowances::Allowances(std::string path) : path_(std::move(path)) {
  const node::Lock lock(mutex_);
  (void)load();  // save() retries, and reports the error
}

ledger::Result<void> Allowances::load() {
  if (file_) return {};
  std::map<std::string, Admissions> stored;
  CIRCULA_TRY(auto file, AdmissionFile::open(path_, stored));
  file_.emplace(std::move(file));
  for (const auto& [contract, admissions] : stored) {
    Tally& tally = tallies_[contract];
    tally.stored = {tally.stored.calls + admissions.calls, admissions.unbilled};
    tally.only_on_ledger = 0;
  }
  return {};
}

std::uint64_t Allowances::remaining(const std::string& contract, const ledger::Permission& month) {
  const node::Lock lock(mutex_);
  return tallies_[contract].left(month);
}

ledger::Result<void> Allowances::take(const std::string& contract, const ledger::Permission& month) {
  const node::Lock lock(mutex_);
  Tally& tally = tallies_[contract];
  if (tally.left(month) != 0) {
    ++tally.unconfirmed;
    return {};
  }
  wants_scan_ = wants_scan_ || tally.stored.calls > tally.scanned;
  return ledger::error(ledger::Code::E_EXCEEDS_HOLD,
                       UserMessage("this month's budget of {} calls is used up", *month.units_max));
}

void Allowances::confirm(const std::string& contract, ledger::Seconds time_s) {
  const node::Lock lock(mutex_);
  Tally& tally = tallies_[contract];
  --tally.unconfirmed;
  ++tally.stored.calls;
  ++tally.recent_by_minute[time_s - time_s % 60];
  // An hour's margin for a meter whose clock is behind the node's.
  tally.recent_by_minute.erase(tally.recent_by_minute.begin(),
                               tally.recent_by_minute.lower_bound(time_s - 3600));
  if (!file_ || !file_->write(contract, tally.stored)) is_written_ = false;
  is_synced_ = false;
}

Allowances::Calls Allowances::admitted(ledger::Seconds now_s) const {
  const node::Lock lock(mutex_);
  Calls all;
  for (const auto& [contract, tally] : tallies_) {
    Admitted& admitted = all[contract] = {tally.stored.calls};
    for (const auto& [minute_s, calls] : tally.recent_by_minute)
      admitted.recent += minute_s >= recent_from(now_s) ? calls : 0;
  }
  return all;
}

void Allowances::finish_scan(const Scan& scan) {
  const node::Lock lock(mutex_);
  wants_scan_ = false;
  if (!file_) return;  // loading it would add the logged calls a second time
  for (const auto& [contract, logged] : scan) {
    Tally& tally = tallies_[contract];
    tally.scanned = logged.billed + logged.unbilled;
    const std::uint64_t unknown = excess(tally.scanned, tally.stored.calls + tally.unconfirmed);
    tally.stored = {tally.stored.calls + unknown, std::max(tally.stored.unbilled, logged.unbilled)};
    tally.only_on_ledger = excess(tally.only_on_ledger, unknown);
  }
  is_written_ = false;
}

bool Allowances::wants_scan() const {
  const node::Lock lock(mutex_);
  return wants_scan_;
}

ledger::Result<void> Allowances::save() {
  const AdmissionFile* file = nullptr;
  {
    const node::Lock lock(mutex_);
    CIRCULA_TRY(load());
    if (is_written_ && is_synced_) return {};
    if (!is_written_) {
      for (const auto& [contract, tally] : tallies_) {
        CIRCULA_TRY(file_->write(contract, tally.stored));
      }
    }
    is_written_ = is_synced_ = true;
    file = &*file_;
  }
  auto synced = file->sync();
  const node::Lock lock(mutex_);
  is_written_ = is_written_ && synced;  // a failed sync discards the pages
  return synced;
}

}  // namespace circula::cli::connector
