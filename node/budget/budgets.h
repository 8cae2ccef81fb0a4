// The stored bytes and processor time that each payer has used on this node (docs/operations/budgets.md).
//
// Usage drains continuously, at the rate of the limit. A cost is known only after the work, so usage can exceed the
// limit by the work that was already admitted; the payer then waits longer.
//
// Thread rule: any thread. Crash rule: nothing is stored, so a restart resets all usage.
#pragma once

#include <chrono>
#include <map>
#include <vector>

#include "node/budget/budget_config.h"
#include "node/budget/payer.h"
#include "node/runtime/mutex.h"

namespace circula::node {

// Charged for each SM2 signature, because verifying one costs every node more than executing a typical record.
inline constexpr std::chrono::microseconds kSm2SignatureTime{700};

class Budgets {
 public:
  explicit Budgets(BudgetConfig config = {}) : config_(std::move(config)) {}

  // Keeps the usage so far.
  void configure(BudgetConfig config);
  [[nodiscard]] std::uint64_t envelope_accesses() const;

  // E_QUOTA, naming the limit and when to retry, unless the payer has time left and room for `bytes`.
  [[nodiscard]] ledger::Result<void> check(const Payer& payer, std::size_t bytes, std::uint64_t now_ms) const;
  void charge(const Payer& payer, std::size_t bytes, std::chrono::nanoseconds time, std::uint64_t now_ms);

  // After unusually expensive records, a payer's envelopes are checked in full for an hour (envelope_work.h).
  void suspect(const Payer& payer, std::uint64_t now_ms);
  [[nodiscard]] bool is_suspected(const Payer& payer, std::uint64_t now_ms) const;

  // An active organisation's usage, as fractions of its limits.
  struct Used {
    std::string oid;
    double bytes = 0;
    double time = 0;
  };
  [[nodiscard]] std::vector<Used> used(std::uint64_t now_ms) const;
  [[nodiscard]] std::size_t accounts() const;

 private:
  struct Usage {
    double bytes = 0;
    double seconds = 0;
    std::uint64_t at_ms = 0;
  };
  static constexpr std::size_t kSweepFrom = 1'024;

  [[nodiscard]] BudgetLimits limits_of(const Payer& account) const CIRCULA_REQUIRES(mutex_);
  [[nodiscard]] Usage usage_of(const Payer& account, std::uint64_t now_ms) const CIRCULA_REQUIRES(mutex_);
  [[nodiscard]] ledger::Result<void> check_account(const Payer& account, std::size_t bytes,
                                                   std::uint64_t now_ms) const CIRCULA_REQUIRES(mutex_);
  [[nodiscard]] Payer account_of(const Payer& payer, std::size_t bytes, std::uint64_t now_ms) const
      CIRCULA_REQUIRES(mutex_);

  mutable Mutex mutex_;
  BudgetConfig config_ CIRCULA_GUARDED_BY(mutex_);
  // Drained accounts are swept whenever the map has doubled, so that many addresses cannot fill the memory.
  std::map<Payer, Usage> usage_ CIRCULA_GUARDED_BY(mutex_);
  std::map<std::string, std::uint64_t> suspected_until_ms_ CIRCULA_GUARDED_BY(mutex_);  // by organisation
  std::size_t sweep_at_ CIRCULA_GUARDED_BY(mutex_) = kSweepFrom;
};

}  // namespace circula::node
