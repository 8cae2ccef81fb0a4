// One line of a gateway's access log: a default text format, a JSON object, or the format of --log-format.
//
// Callers of the API control parts of each line, so no user name, address or header may make it unreadable.
// Errors never quote a whole line, which can contain an API key.
#pragma once

#include <string>
#include <string_view>

#include "ledger/values/calendar.h"
#include "readers/logs/log_format.h"

namespace circula::cli {

// The part of a line that identifies the contract.
struct ContractKey {
  enum class Source : std::uint8_t { kDefault, kNone, kUser, kQuery, kPath, kExtra, kField };
  Source source = Source::kDefault;  // the field "contract" if there is one, else the user
  std::string name = {};
  std::size_t position = 0;  // from 1
};

// "user", "query:NAME", "path:N", "extra:N", "json:NAME" or "var:NAME"; empty for the default. E_USAGE.
[[nodiscard]] Result<ContractKey> parse_contract_key(std::string_view text);

struct LogLayout {
  ContractKey key = {};
  std::string time_field = {};  // empty for the usual names
  std::string status_field = {};
  std::optional<ledger::Seconds> time_zone = {};
  std::optional<LogFormat> format = {};
};

struct LoggedCall {
  ledger::Seconds time = 0;
  unsigned status = 0;  // below 1000; 0 if no response was sent
  // Each is empty if the line has none. The key can still contain escapes.
  std::string key = {}, method = {}, request_id = {};
  bool is_json = false;
  bool has_second_request = false;  // after an interrupted write
  // The field of an Istio line that extra:N selects in release 0.4.0. It applies if `key` has no contract.
  std::string former_key = {};
};

// No call if the line is a diagnostic message, which containers write to the same log. E_FORMAT.
[[nodiscard]] Result<std::optional<LoggedCall>> parse_log_line(std::string_view line,
                                                               const LogLayout& layout);

// Whether an unreadable line after a diagnostic message is part of that message, and cannot be a damaged request.
[[nodiscard]] bool continues_diagnostic(std::string_view line);

}  // namespace circula::cli
