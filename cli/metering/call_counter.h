// Counts a month's billable calls by contract. Memory depends on the number of contracts, not on the logs.
#pragma once

#include <bitset>
#include <map>
#include <ostream>

#include "cli/metering/log_line.h"
#include "crypto/hash.h"

namespace circula::cli {

using HttpStatuses = std::bitset<1000>;
// Codes such as "304", and classes such as "2xx". E_USAGE.
[[nodiscard]] Result<HttpStatuses> parse_statuses(std::span<const std::string> patterns);

// Contract ids by the key in the log.
using ContractsByKey = std::map<std::string, std::string, std::less<>>;

struct CountingRules {
  ledger::Period month;
  HttpStatuses billable;
  ContractsByKey contracts = {};
  LogLayout layout = {};
  bool skips_unreadable = false;
  bool is_final = false;  // an incomplete last line is an error only then
  std::string selected_contract = {};
  std::ostream* extract = nullptr;  // receives the selected contract's lines
};

struct ContractCalls {
  std::uint64_t calls = 0;
  // Of this contract's lines alone, so that they can be disclosed without those of other customers.
  crypto::Sha256 lines;
};

struct SkippedLines {
  std::uint64_t count = 0;
  std::string first;  // "access.log:17"
};

struct CallCounts {
  std::map<std::string, ContractCalls> by_contract;
  SkippedLines other_months, not_billable, without_key, unknown_key, unreadable;
};

// E_FILE, E_FORMAT; E_USAGE if two files have the same lines.
[[nodiscard]] Result<CallCounts> count_calls(std::span<const std::string> paths, const CountingRules& rules);

}  // namespace circula::cli
