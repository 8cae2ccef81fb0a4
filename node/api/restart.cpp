#include "node/api/restart.h"

#include "ledger/values/calendar.h"

namespace circula::node::api {
namespace {

// By then a month end has compared the books with the bank.
constexpr std::uint64_t kRecentRestartMs = 45 * ledger::kSecondsPerDay * 1000;

}  // namespace

UserMessage Restart::summary() const {
  return UserMessage("the chain restarted after block {} of {}, and later records may be lost", height - 1,
                     ledger::format_time_ms(last_time_ms));
}

std::optional<Restart> last_restart(const Backend& backend) {
  const NodeStatus status = backend.status();
  if (status.restart_height == 0) return std::nullopt;
  const auto block = backend.index().block(status.restart_height);
  if (!block || !*block) return std::nullopt;
  Restart restart{status.restart_height, (*block)->time_ms(), backend.genesis().message().time_ms()};
  if (const auto last = backend.index().block(restart.height - 1); last && *last)
    restart.last_time_ms = (*last)->time_ms();
  restart.is_recent = status.ledger_time_ms < restart.time_ms + kRecentRestartMs;
  restart.holds_payouts = restart.is_recent && status.reconciled_restart != restart.height;
  return restart;
}

}  // namespace circula::node::api
