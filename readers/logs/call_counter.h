// Counts a month's billable calls by contract. Memory depends on the number of contracts and files, not on the
// number of calls.
#pragma once

#include <array>
#include <bitset>
#include <map>
#include <ostream>

#include "crypto/hash.h"
#include "readers/logs/contract_keys.h"
#include "readers/logs/log_gaps.h"
#include "readers/logs/log_line.h"

namespace circula::cli {

using HttpStatuses = std::bitset<1000>;
// Codes such as "304", and classes such as "2xx". E_USAGE.
[[nodiscard]] Result<HttpStatuses> parse_statuses(std::span<const std::string> patterns);

// In upper case. E_USAGE.
[[nodiscard]] Result<std::vector<std::string>> parse_methods(std::vector<std::string> methods);

struct CountingRules {
  ledger::Period month;
  HttpStatuses billable;
  ContractsByKey contracts = {};
  LogLayout layout = {};
  std::vector<std::string> methods = {};  // empty for all but OPTIONS
  bool skips_unreadable = false;
  bool allows_overlaps = false;
  bool is_final = false;  // an incomplete last line is an error only then
  std::string selected_contract = {};
  std::ostream* extract = nullptr;  // receives the selected contract's lines
  ledger::Seconds recent_from = ledger::kTimeMax;
};

struct ContractCalls {
  std::uint64_t calls = 0;
  std::array<std::uint64_t, 31> by_day = {};
  // Of this contract's lines alone, so that they can be disclosed without those of other customers.
  crypto::Sha256 lines;
};

struct NotedLines {
  std::uint64_t count = 0;
  std::string first;      // "access.log:17"
  std::string first_key;  // if the line has one
};

struct CallCounts {
  std::map<std::string, ContractCalls, std::less<>> by_contract;
  std::map<std::string, std::uint64_t> unbilled;  // by contract: its calls with other statuses or methods
  std::map<std::string, std::uint64_t> recent;  // by contract: all its calls since CountingRules::recent_from
  NotedLines other_months, not_billable, other_methods, without_key, unknown_key, unreadable, diagnostics,
      holes;
  NotedLines other_case;  // counted, unlike the above
  std::vector<LogTimes> logs;
  std::vector<UserMessage> overlaps;
};

// E_FILE; E_FORMAT, also if the options would leave out a whole file; E_USAGE if two files have the same lines.
[[nodiscard]] Result<CallCounts> count_calls(std::span<const std::string> paths, const CountingRules& rules);

}  // namespace circula::cli
