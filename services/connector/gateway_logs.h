// Finds and counts the log files of one API.
//
// Thread rule: one thread.
#pragma once

#include "readers/logs/call_counter.h"
#include "services/connector/config.h"

namespace circula::cli::connector {

class GatewayLogs {
 public:
  // Skips the files that an earlier scan found to end before the month. E_FILE; E_FORMAT, also if files overlap.
  [[nodiscard]] Result<CallCounts> scan(const ApiConfig& api, const CountingRules& rules);

 private:
  // Ordered by age, so that rotation does not change the order of the lines.
  struct Version {
    std::int64_t modified_s = 0, modified_ns = 0;
    std::uint64_t inode = 0;
    std::int64_t bytes = 0;
    friend auto operator<=>(const Version&, const Version&) = default;
  };
  using Files = std::map<Version, std::string>;

  [[nodiscard]] static Result<Files> find(const ApiConfig& api);

  std::map<Version, ledger::Seconds> last_calls_;
};

}  // namespace circula::cli::connector
