// When queued notices are sent, retried and dropped (docs/reference/portal.md, "Delivery").
#pragma once

#include "services/portal/store.h"
#include "services/portal/transfer.h"

namespace circula::cli::portal {

inline constexpr std::int64_t kChannelGapMs = 4000;  // 15 messages a minute; the robots allow 20

// Records the result of sending these notices as one message.
void record_attempt(Sql& sql, std::int64_t channel, const std::vector<std::int64_t>& notices,
                    const std::optional<SendFailure>& failure);
// Ends the delays that failures have caused, for one party or for all.
void retry_now(Sql& sql, const std::optional<std::string>& party);
// Drops the notices that have waited too long, and the removed and personal channels that have none left.
void drop_undeliverable(Sql& sql, const Config& config);

// The recipient that holds an organisation's removed channels until they have been told.
[[nodiscard]] inline std::string owner_of_removed_channels(const std::string& oid) {
  return "removed:" + oid;
}

}  // namespace circula::cli::portal
