// One line of a gateway's access log: nginx's combined format, or a JSON object.
//
// Callers of the API control parts of each line, so no user name, address or header may make it unreadable.
// Errors never quote a line, which can contain an API key.
#pragma once

#include <string>
#include <string_view>

#include "cli/shell/command.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

// The part of a line that identifies the contract.
struct ContractKey {
  enum class Source : std::uint8_t { kDefault, kNone, kUser, kQuery, kPath, kExtra, kJson };
  Source source = Source::kDefault;  // the user, or the JSON field "contract"
  std::string name = {};
  std::size_t position = 0;  // from 1
};

// "user", "query:NAME", "path:N", "extra:N" or "json:NAME"; empty for the default. E_USAGE.
[[nodiscard]] Result<ContractKey> parse_contract_key(std::string_view text);

struct LogLayout {
  ContractKey key = {};
  std::string time_field = {};  // of JSON lines; empty for the usual names
  std::string status_field = {};
};

struct LoggedCall {
  ledger::Seconds time = 0;
  unsigned status = 0;  // below 1000
  std::string key;      // empty if the call has none
};

// E_FORMAT.
[[nodiscard]] Result<LoggedCall> parse_log_line(std::string_view line, const LogLayout& layout);

}  // namespace circula::cli
