#include "services/portal/notice_queue.h"

#include <fmt/format.h>

#include "node/runtime/event_log.h"
#include "services/portal/call.h"
#include "services/portal/notices.h"

namespace circula::cli::portal {
namespace {

constexpr std::int64_t kServerRetryMsMax = 30'000;
constexpr std::int64_t kChannelRetryMsMax = 660'000;  // DingTalk blocks a robot for 10 minutes
constexpr std::int64_t kNoticeRetryMsMax = 4 * kDayMs, kNoticeLifetimeMs = 30 * kDayMs;
constexpr std::int64_t kAddressRetriesMax = 2, kRemovedRetriesMax = 7;

std::int64_t backoff_ms(const SendFailure& failure, std::int64_t doublings) {
  return (failure.is_permanent ? kHourMs : kChannelGapMs) << std::min<std::int64_t>(doublings, 20);
}

std::int64_t channel_delay_ms(const SendFailure& failure, std::int64_t earlier_failures) {
  if (failure.scope == SendFailure::Scope::kMessage) return kChannelGapMs;
  const std::int64_t delay_ms = backoff_ms(failure, earlier_failures);
  if (failure.scope != SendFailure::Scope::kChannel) return std::min(delay_ms, kServerRetryMsMax);
  return std::min(delay_ms, failure.is_permanent ? kDayMs : kChannelRetryMsMax);
}

void reschedule(Sql& sql, std::int64_t channel) {
  sql.run(
      "UPDATE channels SET due_ms = max(not_before_ms, (SELECT min(ifnull(retry_ms, 0)) "
      "FROM notices LEFT JOIN refused_notices USING (id) WHERE channel = ?1)) WHERE id = ?1",
      channel);
}

void log_dropped(std::int64_t channel, int count) {
  node::log_event(node::LogLevel::kWarn, "notices_dropped", {{"channel", channel}, {"count", count}});
}

// A refusal counts against a notice only if it was sent alone.
void set_aside(Sql& sql, std::int64_t channel, const std::vector<std::int64_t>& notices,
               const SendFailure& failure) {
  for (const std::int64_t id : notices)
    sql.run("INSERT OR IGNORE INTO refused_notices SELECT id, 0, 0 FROM notices WHERE id = ?", id);
  if (notices.size() != 1) return;
  const std::int64_t id = notices.front();
  const std::int64_t delay_ms =
      backoff_ms(failure, 2 * sql.number("SELECT refusals FROM refused_notices WHERE id = ?", id));
  if (delay_ms > kNoticeRetryMsMax)
    return log_dropped(channel, sql.run("DELETE FROM notices WHERE id = ?", id));
  sql.run("UPDATE refused_notices SET refusals = refusals + 1, retry_ms = ? WHERE id = ?",
          now_ms() + delay_ms, id);
}

}  // namespace

void record_attempt(Sql& sql, std::int64_t channel, const std::vector<std::int64_t>& notices,
                    const std::optional<SendFailure>& failure) {
  if (!failure) {
    for (const std::int64_t id : notices) sql.run("DELETE FROM notices WHERE id = ?", id);
    sql.run("UPDATE channels SET failures = 0, error = '', not_before_ms = ? WHERE id = ?",
            now_ms() + kChannelGapMs, channel);
    return reschedule(sql, channel);
  }
  if (!failure->may_have_arrived) {
    for (const std::int64_t id : notices)
      sql.run("UPDATE notices SET maybe_sent = maybe_sent - 1 WHERE id = ?", id);
  }
  if (failure->scope == SendFailure::Scope::kMessage) set_aside(sql, channel, notices, *failure);
  // Failures with another cause, such as an outage, do not lengthen the delay.
  const std::string reason = failure->reason.text();
  const std::int64_t earlier =
      sql.number("SELECT failures FROM channels WHERE id = ? AND error = ?", channel, reason);
  sql.run("UPDATE channels SET failures = ?, error = ?, not_before_ms = ? WHERE id = ?", earlier + 1, reason,
          now_ms() + channel_delay_ms(*failure, earlier), channel);
  reschedule(sql, channel);
  // A new notice is tried at once, until the address has been refused repeatedly.
  if (failure->is_permanent && earlier < kAddressRetriesMax)
    sql.run("UPDATE channels SET not_before_ms = ? WHERE id = ?", now_ms() + kChannelGapMs, channel);
  // Members remove addresses that no longer work.
  if (failure->scope <= SendFailure::Scope::kChannel &&
      (failure->is_permanent || earlier >= kRemovedRetriesMax))
    sql.run("DELETE FROM channels WHERE id = ? AND party GLOB ?", channel, owner_of_removed_channels("*"));
}

void retry_now(Sql& sql, const std::optional<std::string>& party) {
  sql.run(
      "UPDATE refused_notices SET retry_ms = 0 WHERE id IN (SELECT notices.id FROM notices "
      "JOIN channels ON channels.id = channel WHERE party = ifnull(?, party))",
      party);
  sql.run("UPDATE channels SET not_before_ms = 0 WHERE failures > 0 AND party = ifnull(?, party)", party);
  sql.run("UPDATE channels SET due_ms = not_before_ms WHERE due_ms > ? AND party = ifnull(?, party)",
          now_ms(), party);
}

void drop_undeliverable(Sql& sql, const Config& config) {
  std::map<std::int64_t, int> dropped;
  for (auto row = sql.query(
           "DELETE FROM notices WHERE created_ms < ? AND (SELECT failures > 0 OR NOT instr(?, kind) "
           "FROM channels WHERE id = channel) RETURNING channel",
           now_ms() - kNoticeLifetimeMs, fmt::to_string(fmt::join(config.channel_kinds(), ",")));
       row.executeStep();)
    ++dropped[number_in(row, "channel")];
  for (const auto& [channel, count] : dropped) {
    log_dropped(channel, count);
    reschedule(sql, channel);
  }
  sql.run("DELETE FROM channels WHERE party GLOB ? AND due_ms IS NULL", owner_of_removed_channels("*"));
  sql.run(
      "DELETE FROM recipients WHERE party IN (SELECT party FROM channels WHERE party GLOB ? AND due_ms IS "
      "NULL)",
      kPersonRecipients);
}

}  // namespace circula::cli::portal
