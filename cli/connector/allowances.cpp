#include "cli/connector/allowances.h"

#include "crypto/try.h"

namespace circula::cli::connector {

// The ledger's total counts as well, so that losing a log does not renew the budget.
ledger::Result<std::uint64_t> Allowances::left(const std::string& contract, const ledger::Permission& month) {
  if (!logged_)
    return ledger::error(ledger::Code::E_UNAVAILABLE, "the connector has not counted this month's calls yet");
  const std::uint64_t used = std::max((*logged_)[contract].billed, month.units) + unlogged_[contract];
  return *month.units_max - std::min(used, *month.units_max);
}

ledger::Result<std::uint64_t> Allowances::remaining(const std::string& contract,
                                                    const ledger::Permission& month) {
  const node::Lock lock(mutex_);
  return left(contract, month);
}

ledger::Result<void> Allowances::take(const std::string& contract, const ledger::Permission& month) {
  const node::Lock lock(mutex_);
  CIRCULA_TRY(const auto calls, left(contract, month));
  if (calls != 0) {
    ++unlogged_[contract];
    return {};
  }
  wants_scan_ = wants_scan_ || unlogged_[contract] != 0;
  return ledger::error(ledger::Code::E_EXCEEDS_HOLD,
                       UserMessage("this month's budget of {} calls is used up", *month.units_max));
}

Allowances::Calls Allowances::unlogged() const {
  const node::Lock lock(mutex_);
  return unlogged_;
}

void Allowances::finish_scan(Scan scan) {
  const auto lines = [](const Logged& logged) { return logged.billed + logged.unbilled; };
  const node::Lock lock(mutex_);
  if (logged_) {
    for (auto& [contract, calls] : unlogged_) {
      const std::uint64_t before = lines((*logged_)[contract]), now = lines(scan[contract]);
      calls -= std::min(calls, now - std::min(now, before));
    }
  }
  logged_ = std::move(scan);
  wants_scan_ = false;
}

bool Allowances::is_scanned() const {
  const node::Lock lock(mutex_);
  return logged_.has_value();
}

bool Allowances::wants_scan() const {
  const node::Lock lock(mutex_);
  return wants_scan_;
}

}  // namespace circula::cli::connector
