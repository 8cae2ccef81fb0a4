#include "cli/metering/call_counter.h"

#include <fmt/core.h>

#include "cli/metering/log_file.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<void> count_log_line(const std::string& path, const LogLine& line, const CountingRules& rules,
                            CallCounts& counts) {
  const auto skip = [&](SkippedLines& lines) {
    if (lines.count++ == 0) lines.first = fmt::format("{}:{}", path, line.number);
    return Result<void>();
  };
  const auto call = parse_log_line(line.text, rules.layout);
  if (!call) {
    if (rules.skips_unreadable || (!line.is_terminated && !rules.is_final)) return skip(counts.unreadable);
    return error(Code::E_FORMAT, fmt::format("{}:{}: {}; {}", path, line.number, call.error().detail,
                                             "--skip-unreadable leaves such lines out"));
  }
  if (!rules.month.contains(call->time)) return skip(counts.other_months);
  if (!rules.billable.test(call->status)) return skip(counts.not_billable);
  const auto found = rules.contracts.find(call->key);
  if (found == rules.contracts.end())
    return skip(call->key.empty() ? counts.without_key : counts.unknown_key);
  ContractCalls& contract = counts.by_contract[found->second];
  ++contract.calls;
  contract.lines.update(line.text).update("\n");
  if (rules.extract != nullptr && found->second == rules.selected_contract)
    *rules.extract << line.text << '\n';
  return {};
}

}  // namespace

Result<HttpStatuses> parse_statuses(std::span<const std::string> patterns) {
  HttpStatuses statuses;
  for (const std::string& pattern : patterns) {
    HttpStatuses matched;
    for (std::size_t code = 100; code < 600; ++code)
      matched[code] = pattern == std::to_string(code) || pattern == std::to_string(code / 100) + "xx";
    if (matched.none())
      return error(Code::E_USAGE,
                   fmt::format("--status takes HTTP status codes such as 2xx or 304, not \"{}\"", pattern));
    statuses |= matched;
  }
  return statuses;
}

Result<CallCounts> count_calls(std::span<const std::string> paths, const CountingRules& rules) {
  CallCounts counts;
  std::map<std::size_t, std::string> by_checksum;
  for (const std::string& path : paths) {
    std::size_t checksum = 0;
    const auto count = [&](const LogLine& line) {
      checksum += std::hash<std::string_view>()(line.text);
      return count_log_line(path, line, rules, counts);
    };
    CIRCULA_TRY(read_log_lines(path, count));
    if (checksum != 0 && !by_checksum.emplace(checksum, path).second)
      return error(Code::E_USAGE, fmt::format("{} and {} contain the same calls; leave one of them out",
                                              by_checksum.at(checksum), path));
  }
  return counts;
}

}  // namespace circula::cli
