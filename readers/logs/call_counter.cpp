#include "readers/logs/call_counter.h"

#include <fmt/core.h>
#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>

#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "readers/logs/log_bytes.h"
#include "readers/logs/log_overlaps.h"
#include "readers/logs/parsed_lines.h"

namespace circula::cli {
namespace {

class CallCounter {
 public:
  explicit CallCounter(const CountingRules& rules) : rules_(rules), keys_(rules.contracts) {}

  Result<void> add_file(const std::string& path) {
    counts_.logs.push_back({path});
    files_.emplace_back();
    is_in_diagnostic_ = false;
    CIRCULA_TRY(read_parsed_lines(path, rules_.layout, keys_, std::bind_front(&CallCounter::add_line, this)));
    const FileTally& file = files_.back();
    if (counts_.logs.back().requests == 0 && !file.fault.empty())
      return error(Code::E_FORMAT,
                   UserMessage("{} contains no readable request, and a whole file is never skipped; {}", path,
                               file.fault));
    if (counts_.logs.back().requests == 0 && file.has_diagnostics && rules_.is_final)
      return error(Code::E_FORMAT,
                   UserMessage("{} contains only diagnostic messages; pass access logs only", path));
    if (!file.calls_are_json.has_value() || rules_.allows_overlaps) return {};
    const auto [same, is_new] = by_checksum_.emplace(file.checksum, path);
    if (is_new) return {};
    return error(Code::E_USAGE,
                 UserMessage("{} and {} contain the same calls; leave one of them out", same->second, path));
  }

  Result<CallCounts> finish(std::span<const std::string> paths) {
    counts_.overlaps = overlaps_.finish(paths);
    for (std::size_t at = 0; at < files_.size(); ++at) {
      if (lacks_key_source(files_[at]))
        return error(Code::E_FORMAT,
                     UserMessage("--contract-key finds no key in {}, whose format differs from that of the "
                                 "other logs; choose a source that all of them contain",
                                 paths[at]));
      for (std::size_t other = 0; other < at; ++other) {
        if (is_same_traffic(other, at))
          counts_.overlaps.push_back(
              UserMessage("{} and {} seem to log the same requests in two formats", paths[other], paths[at]));
      }
    }
    return std::move(counts_);
  }

 private:
  struct FileTally {
    std::size_t checksum = 0;
    UserMessage fault;  // of its first unreadable line
    bool has_diagnostics = false;
    std::optional<bool> calls_are_json;   // empty without a counted call
    std::array<bool, 2> lacks_keys = {};  // in billable text lines, and in JSON lines
  };

  // json:NAME finds nothing in a text log, nor extra:N in JSON. --skip-unknown would leave out the whole file.
  [[nodiscard]] bool lacks_key_source(const FileTally& file) const {
    const ContractKey::Source source = rules_.layout.key.source;
    const auto lacks = [&](bool is_json) {
      return file.lacks_keys[is_json] && !has_keys_[is_json] && has_keys_[!is_json];
    };
    return (source == ContractKey::Source::kField || source == ContractKey::Source::kExtra) &&
           (lacks(false) || lacks(true));
  }

  // A gateway can write each request to both a text log and a JSON log.
  [[nodiscard]] bool is_same_traffic(std::size_t one, std::size_t other) const {
    const std::optional<bool> is_json = files_[one].calls_are_json;
    return is_json.has_value() && files_[other].calls_are_json == !*is_json &&
           counts_.logs[one].by_minute == counts_.logs[other].by_minute;
  }

  Result<void> note(NotedLines& lines, const LogLine& line, std::string_view key = {}) const {
    if (lines.count++ == 0)
      lines = {1, fmt::format("{}:{}", counts_.logs.back().path, line.number), std::string(key)};
    return {};
  }

  Result<void> skip_unreadable(const LogLine& line, const Error& fault) {
    if (files_.back().fault.empty()) files_.back().fault = fault.detail;
    if (rules_.skips_unreadable || (!line.is_terminated && !rules_.is_final))
      return note(counts_.unreadable, line);
    if (fault.field == "time-zone") return fault;
    return error(Code::E_FORMAT,
                 UserMessage("{}; {}", fault.detail, "--skip-unreadable leaves such lines out"));
  }

  Result<void> add_line(const LogLine& line, const Result<std::optional<LoggedCall>>& parsed,
                        ContractKeys::Match match) {
    if (line.text.find('\r') != std::string_view::npos) {
      CIRCULA_TRY(check_no_embedded_file(line.text));
      return error(Code::E_FORMAT,
                   "the log is not text, or separates lines with CR alone; convert them to LF");
    }
    if (line.follows_hole) {
      CIRCULA_TRY(note(counts_.holes, line));
    }
    if (!parsed) {
      CIRCULA_TRY(check_no_embedded_file(line.text));
    }
    is_in_diagnostic_ = parsed ? !*parsed : is_in_diagnostic_ && continues_diagnostic(line.text);
    if (is_in_diagnostic_) {
      files_.back().has_diagnostics = true;
      return note(counts_.diagnostics, line);
    }
    if (!parsed) return skip_unreadable(line, parsed.error());
    const LoggedCall& call = **parsed;
    // The second request is never counted: Envoy does not escape headers, so a caller could have written it.
    if (call.has_second_request) {
      CIRCULA_TRY(skip_unreadable(
          line, error(Code::E_FORMAT, "the line contains a second request; insert a line break before it")));
      // A file that has lost all its line breaks is unreadable as a whole.
      if (counts_.logs.back().requests == 0 && !line.is_terminated) return {};
    }
    counts_.logs.back().add(call.time, rules_.month);
    return add_call(line, call, match);
  }

  Result<void> note_unbilled(NotedLines& lines, const LogLine& line, std::string_view id) {
    if (!id.empty()) ++counts_.unbilled[std::string(id)];
    return note(lines, line);
  }

  // `id` comes from keys_. Its address finds the contract without comparing texts.
  ContractCalls& calls_of(std::string_view id) {
    ContractCalls*& known = by_address_[id.data()];
    if (known == nullptr) known = &counts_.by_contract[std::string(id)];
    return *known;
  }

  Result<void> add_call(const LogLine& line, const LoggedCall& call, ContractKeys::Match match) {
    const auto [id, differs_in_case] = match;
    const std::size_t hash = std::hash<std::string_view>()(line.text);
    files_.back().checksum += hash;
    if (!rules_.month.contains(call.time)) return note(counts_.other_months, line);
    if (call.time >= rules_.recent_from && !id.empty()) ++counts_.recent[std::string(id)];
    if (!rules_.billable.test(call.status)) return note_unbilled(counts_.not_billable, line, id);
    if (call.method.empty() && !rules_.methods.empty())
      return error(Code::E_FORMAT, "the line has no HTTP method, so --method cannot be applied");
    if (rules_.methods.empty() ? call.method == "OPTIONS"
                               : std::ranges::count(rules_.methods, call.method) == 0)
      return note_unbilled(counts_.other_methods, line, id);
    (call.key.empty() ? files_.back().lacks_keys : has_keys_)[call.is_json] = true;
    if (id.empty()) return note(call.key.empty() ? counts_.without_key : counts_.unknown_key, line, call.key);

    ContractCalls& contract = calls_of(id);
    files_.back().calls_are_json = call.is_json;
    ++contract.calls;
    ++contract.by_day.at(static_cast<std::size_t>((call.time - rules_.month.from) / ledger::kSecondsPerDay));
    contract.lines.update(line.evidence).update("\n");
    if (rules_.extract != nullptr && id == rules_.selected_contract) *rules_.extract << line.evidence << '\n';
    overlaps_.add(static_cast<std::uint32_t>(files_.size() - 1), line.number, hash, call);
    return differs_in_case ? note(counts_.other_case, line) : Result<void>();
  }

  const CountingRules& rules_;
  ContractKeys keys_;
  CallCounts counts_;
  boost::unordered_flat_map<const void*, ContractCalls*> by_address_;
  std::vector<FileTally> files_;
  std::array<bool, 2> has_keys_ = {};  // like FileTally::lacks_keys, in any file
  std::map<std::size_t, std::string> by_checksum_;
  OverlapFinder overlaps_;
  bool is_in_diagnostic_ = false;
};

}  // namespace

Result<HttpStatuses> parse_statuses(std::span<const std::string> patterns) {
  HttpStatuses statuses;
  for (const std::string& pattern : patterns) {
    HttpStatuses matched;
    for (std::size_t code = 100; code < 600; ++code)
      matched[code] = pattern == std::to_string(code) || pattern == std::to_string(code / 100) + "xx";
    if (matched.none())
      return error(Code::E_USAGE,
                   UserMessage("--status takes HTTP status codes such as 2xx or 304, not \"{}\"", pattern));
    statuses |= matched;
  }
  return statuses;
}

Result<std::vector<std::string>> parse_methods(std::vector<std::string> methods) {
  constexpr std::string_view kMethods[] = {"GET",   "HEAD",   "POST",    "PUT",
                                           "PATCH", "DELETE", "OPTIONS", "QUERY"};
  for (std::string& method : methods) {
    boost::to_upper(method, std::locale::classic());
    if (std::ranges::count(kMethods, method) == 0)
      return error(Code::E_USAGE, UserMessage("--method takes HTTP methods such as GET or POST, not {}",
                                              quoted_text(method)));
  }
  return methods;
}

Result<CallCounts> count_calls(std::span<const std::string> paths, const CountingRules& rules) {
  CallCounter counter(rules);
  for (const std::string& path : paths) {
    CIRCULA_TRY(counter.add_file(path));
  }
  return counter.finish(paths);
}

}  // namespace circula::cli
