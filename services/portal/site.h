// What all parts of a running portal share.
#pragma once

#include <atomic>

#include "node/runtime/worker.h"
#include "services/portal/config.h"
#include "services/portal/nodes.h"
#include "services/portal/quota.h"
#include "services/portal/store.h"

namespace circula::cli::portal {

inline constexpr std::size_t kDocumentBytesMax = std::size_t{20} << 20;
inline constexpr std::size_t kLicenceBytesMax = std::size_t{5} << 20;
inline constexpr std::int64_t kHourMs = 3'600'000, kDayMs = 24 * kHourMs;

struct Site {
  const Config config;  // with every default filled in
  const crypto::Digest chain_id;
  const std::string oid;
  std::atomic<bool> is_exchange;  // as the ledger last reported
  Store& store;
  Nodes nodes;
  std::atomic<std::uint64_t> mail_down_until_ms = 0;  // by the monotonic clock
  node::Worker file_reader{"downloads"};

  Quota address_quota{config.requests_per_minute, std::chrono::minutes(1),
                      "too many requests from this address"};
  // Each request costs the operator some of its budget on the node.
  Quota organisation_quota{config.requests_per_minute / 2, std::chrono::minutes(1),
                           "too many requests from this organisation"};
  Quota visitor_quota{config.requests_per_minute / 10, std::chrono::minutes(1),
                      "too many requests from this address"};
  Quota public_quota{config.requests_per_minute / 2, std::chrono::minutes(1),
                     "too many requests from visitors; sign in, or retry later"};
  Quota application_quota{config.applications_per_day, std::chrono::hours(24),
                          "too many applications from this address"};
  Quota code_quota{(config.requests_per_minute + 9) / 10, std::chrono::hours(1),
                   "too many codes were requested from your network; retry later, or use another network"};
  Quota preference_quota{20, std::chrono::hours(24), "the preferences can change at most 20 times a day"};
};

}  // namespace circula::cli::portal
