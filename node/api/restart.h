// The chain's last recovery, after which acknowledged records may be missing (docs/operations/runbook.md).
#pragma once

#include "node/api/backend.h"

namespace circula::node::api {

struct Restart {
  std::uint64_t height = 0, time_ms = 0;  // of the recovery block
  std::uint64_t last_time_ms = 0;         // of the block before it
  bool is_recent = false;                 // so that members are told
  bool holds_payouts = false;

  [[nodiscard]] UserMessage summary() const;
};

// Nothing if there was none, or if the node has yet to fetch its blocks.
[[nodiscard]] std::optional<Restart> last_restart(const Backend& backend);

}  // namespace circula::node::api
