#include "node/budget/budgets.h"

#include <algorithm>
#include <cmath>

namespace circula::node {
namespace {

constexpr double kDaySeconds = 86'400;
constexpr double kHourSeconds = 3'600;

// Without a limit, nothing accumulates.
double drained(double used, std::uint64_t limit, double periods) {
  return limit == 0 ? 0 : std::max(0.0, used - static_cast<double>(limit) * periods);
}

double fraction(double used, std::uint64_t limit) {
  return limit == 0 ? 0 : used / static_cast<double>(limit);
}

// The seconds until `used` has drained to the limit.
double wait_for(double used, std::uint64_t limit, double period_seconds) {
  return (fraction(used, limit) - 1) * period_seconds;
}

UserMessage budget_name(const Payer& account) {
  switch (account.allowance) {
    case Allowance::kAnonymous:
      return UserMessage("the budget of anonymous clients at {}", account.name);
    case Allowance::kSuspended:
      return UserMessage("the allowance of {}, which is suspended or has left,", account.name);
    case Allowance::kInvalidKeys:
      return UserMessage("the allowance for revoked, expired and read-only keys of {}", account.name);
    case Allowance::kReserve:
      return UserMessage("the reserve of {} for revocations, regulatory orders and governance", account.name);
    case Allowance::kMember:
    case Allowance::kInstitution:
      break;
  }
  return UserMessage("the budget of {}", account.name);
}

}  // namespace

void Budgets::configure(BudgetConfig config) {
  const Lock lock(mutex_);
  config_ = std::move(config);
}

std::uint64_t Budgets::envelope_accesses() const {
  const Lock lock(mutex_);
  return config_.envelope_accesses;
}

BudgetLimits Budgets::limits_of(const Payer& account) const {
  if (account.allowance == Allowance::kAnonymous) return config_.member;
  if (!account.has_full_budget()) return BudgetConfig::kSmall;
  if (const auto own = config_.organisations.find(account.name); own != config_.organisations.end())
    return own->second;
  const std::uint64_t factor =
      account.allowance == Allowance::kInstitution ? BudgetConfig::kInstitutionFactor : 1;
  return {config_.member.bytes_per_day * factor, config_.member.seconds_per_hour * factor};
}

Budgets::Usage Budgets::usage_of(const Payer& account, std::uint64_t now_ms) const {
  const auto found = usage_.find(account);
  if (found == usage_.end()) return {.at_ms = now_ms};
  const Usage& last = found->second;
  if (now_ms <= last.at_ms) return last;  // another thread was quicker
  const BudgetLimits limits = limits_of(account);
  const double seconds = static_cast<double>(now_ms - last.at_ms) / 1'000;
  return {drained(last.bytes, limits.bytes_per_day, seconds / kDaySeconds),
          drained(last.seconds, limits.seconds_per_hour, seconds / kHourSeconds), now_ms};
}

ledger::Result<void> Budgets::check_account(const Payer& account, std::size_t bytes,
                                            std::uint64_t now_ms) const {
  const BudgetLimits limits = limits_of(account);
  const Usage usage = usage_of(account, now_ms);
  const double for_bytes =
      bytes == 0 ? 0 : wait_for(usage.bytes + static_cast<double>(bytes), limits.bytes_per_day, kDaySeconds);
  const double for_time = wait_for(usage.seconds, limits.seconds_per_hour, kHourSeconds);
  if (for_bytes <= 0 && for_time <= 0) return {};
  const auto wait_s =
      static_cast<std::uint32_t>(std::min<double>(std::ceil(std::max(for_bytes, for_time)), UINT32_MAX));
  UserMessage detail =
      for_bytes > for_time
          ? UserMessage("{} is exhausted on this node: it allows {} stored bytes a day; retry in {} s",
                        budget_name(account), limits.bytes_per_day, wait_s)
          : UserMessage(
                "{} is exhausted on this node: it allows {} s of processor time an hour; retry in {} s",
                budget_name(account), limits.seconds_per_hour, wait_s);
  return ledger::Error{ledger::Code::E_QUOTA, std::move(detail), {}, wait_s};
}

// The reserve is touched only when the ordinary budget cannot pay.
Payer Budgets::account_of(const Payer& payer, std::size_t bytes, std::uint64_t now_ms) const {
  Payer own{payer.allowance, payer.name};
  if (!payer.has_reserve() || check_account(own, bytes, now_ms)) return own;
  return {Allowance::kReserve, payer.name, payer.reserve};
}

ledger::Result<void> Budgets::check(const Payer& payer, std::size_t bytes, std::uint64_t now_ms) const {
  const Lock lock(mutex_);
  return check_account(account_of(payer, bytes, now_ms), bytes, now_ms);
}

void Budgets::charge(const Payer& payer, std::size_t bytes, std::chrono::nanoseconds time,
                     std::uint64_t now_ms) {
  const Lock lock(mutex_);
  const Payer account = account_of(payer, bytes, now_ms);
  Usage usage = usage_of(account, now_ms);
  usage.bytes += static_cast<double>(bytes);
  usage.seconds += std::chrono::duration<double>(time).count();
  usage_[account] = usage;
  if (usage_.size() < sweep_at_) return;
  for (auto next = usage_.begin(); next != usage_.end();) {
    const Usage left = usage_of(next->first, now_ms);
    next = left.bytes == 0 && left.seconds == 0 ? usage_.erase(next) : std::next(next);
  }
  sweep_at_ = std::max(kSweepFrom, 2 * usage_.size());
}

void Budgets::suspect(const Payer& payer, std::uint64_t now_ms) {
  constexpr std::uint64_t kSuspectedMs = 3'600'000;
  const Lock lock(mutex_);
  std::erase_if(suspected_until_ms_, [now_ms](const auto& entry) { return entry.second <= now_ms; });
  suspected_until_ms_[payer.name] = now_ms + kSuspectedMs;
}

bool Budgets::is_suspected(const Payer& payer, std::uint64_t now_ms) const {
  const Lock lock(mutex_);
  const auto found = suspected_until_ms_.find(payer.name);
  return found != suspected_until_ms_.end() && now_ms < found->second;
}

std::vector<Budgets::Used> Budgets::used(std::uint64_t now_ms) const {
  const Lock lock(mutex_);
  std::vector<Used> all;
  for (const auto& [account, last] : usage_) {
    if (!account.has_full_budget()) continue;
    const BudgetLimits limits = limits_of(account);
    const Usage usage = usage_of(account, now_ms);
    all.push_back({account.name, fraction(usage.bytes, limits.bytes_per_day),
                   fraction(usage.seconds, limits.seconds_per_hour)});
  }
  return all;
}

std::size_t Budgets::accounts() const {
  const Lock lock(mutex_);
  return usage_.size();
}

}  // namespace circula::node
