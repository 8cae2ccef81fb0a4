#include "cli/metering/log_line.h"

#include <fmt/core.h>
#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/json.hpp>
#include <charconv>
#include <cmath>

namespace circula::cli {
namespace {

using KeySource = ContractKey::Source;

constexpr std::size_t kCombinedTimeLength = std::string_view("01/Mar/2026:08:00:00 +0800").size();

std::optional<std::uint64_t> logged_number(std::string_view text) {
  std::uint64_t number = 0;
  const auto [end, fault] = std::from_chars(text.begin(), text.end(), number);
  return fault == std::errc() && end == text.end() ? std::optional(number) : std::nullopt;
}

// Removes the text up to the separator, and the separator.
std::string_view cut_log_text(std::string_view& rest, char separator) {
  const std::string_view first = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(rest.size(), first.size() + 1));
  return first;
}

std::string_view cut_log_field(std::string_view& rest) {
  if (!rest.starts_with('"')) return cut_log_text(rest, ' ');
  std::size_t end = 1;
  while (end < rest.size() && rest[end] != '"') end += rest[end] == '\\' ? 2U : 1U;
  const std::string_view field = rest.substr(1, end - 1);
  rest.remove_prefix(std::min(rest.size(), end + 2));
  return field;
}

// Rewrites nginx's local time, and variants of ISO 8601, for parse_time().
std::string as_rfc_3339(std::string_view text) {
  constexpr std::string_view kMonths = "JanFebMarAprMayJunJulAugSepOctNovDec";
  if (text.size() == kCombinedTimeLength && text[2] == '/') {
    const std::size_t month = kMonths.find(text.substr(3, 3));
    if (month == std::string_view::npos || month % 3 != 0) return {};
    return fmt::format("{}-{:02}-{}T{}{}:{}", text.substr(7, 4), month / 3 + 1, text.substr(0, 2),
                       text.substr(12, 8), text.substr(21, 3), text.substr(24));
  }
  const std::size_t zone = text.find_first_not_of("0123456789., ", 19);
  if (zone == std::string_view::npos) return {};
  std::string offset(text.substr(zone));
  if (offset.size() == 5) offset.insert(3, 1, ':');
  return fmt::format("{}T{}{}", text.substr(0, 10), text.substr(11, 8), offset);
}

Result<LoggedCall> logged_call(std::string_view time, std::string_view status, std::string_view key) {
  const auto code = logged_number(status);
  if (!code || status.size() > 3)
    return error(Code::E_FORMAT, "no HTTP status was found; name its JSON field with --status-field");
  LoggedCall call{0, static_cast<unsigned>(*code), std::string(key == "-" ? "" : key)};
  // Unix time in seconds, milliseconds, microseconds or nanoseconds.
  const std::string_view whole = time.substr(0, time.find('.'));
  if (whole.size() >= 10 && whole.size() % 3 == 1 && logged_number(whole)) {
    call.time = static_cast<ledger::Seconds>(logged_number(whole.substr(0, 10)).value_or(0));
  } else if (const auto parsed = ledger::parse_time(as_rfc_3339(time))) {
    call.time = *parsed;
  } else {
    return error(Code::E_FORMAT,
                 "no valid time with a UTC offset was found; name its JSON field with --time-field");
  }
  return call;
}

// Like nginx's $arg_NAME, takes the first parameter of that name in any case, without decoding it.
std::string_view key_in_request(std::string_view request, const ContractKey& key) {
  if (!request.starts_with('/')) {
    cut_log_text(request, ' ');
    request.remove_prefix(std::min(request.size(), request.find_first_not_of(' ')));
  }
  std::string_view query = request.substr(0, request.find_first_of(" #"));
  std::string_view path = cut_log_text(query, '?');
  if (key.source == KeySource::kPath) {
    // The gateway would serve "/a/../b" to b, so it must not be billed to a.
    if (path.find("..") != std::string_view::npos || boost::icontains(path, "%2e")) return {};
    for (std::size_t at = 0; at < key.position; ++at) cut_log_text(path, '/');
    return cut_log_text(path, '/');
  }
  while (!query.empty()) {
    const std::string_view pair = cut_log_text(query, '&');
    const std::size_t equals = pair.find('=');
    if (equals != std::string_view::npos && boost::iequals(pair.substr(0, equals), key.name))
      return pair.substr(equals + 1);
  }
  return {};
}

Result<LoggedCall> parse_combined_line(std::string_view line, const ContractKey& key) {
  // A user name can contain spaces and brackets, but its quotes are escaped.
  const std::size_t end = line.find("] \"");
  if (end == std::string_view::npos || end < kCombinedTimeLength + 2 ||
      line[end - kCombinedTimeLength - 1] != '[')
    return error(Code::E_FORMAT, "the line is neither in the combined log format nor a JSON object");
  std::string_view user = line.substr(0, end - kCombinedTimeLength - 2), rest = line.substr(end + 2);
  cut_log_text(user, ' ');
  cut_log_text(user, ' ');
  const std::string_view request = cut_log_field(rest);
  const std::string_view status = cut_log_field(rest);
  std::string_view value;
  if (key.source == KeySource::kDefault || key.source == KeySource::kUser) value = user;
  if (key.source == KeySource::kQuery || key.source == KeySource::kPath) value = key_in_request(request, key);
  if (key.source == KeySource::kExtra) {
    // The size, the referrer and the user agent come first.
    for (std::size_t at = 0; at < 3 + key.position; ++at) value = cut_log_field(rest);
  }
  return logged_call(line.substr(end - kCombinedTimeLength, kCombinedTimeLength), status, value);
}

// Dots in the name lead into nested objects.
std::string logged_value(const boost::json::object& line, std::string_view name) {
  const boost::json::object* object = &line;
  while (object != nullptr && !object->contains(name)) {
    const boost::json::value* inner = object->if_contains(cut_log_text(name, '.'));
    object = inner == nullptr ? nullptr : inner->if_object();
  }
  if (object == nullptr) return {};
  const boost::json::value& value = object->at(name);
  if (value.is_string()) return std::string(value.get_string());
  if (value.is_double()) return fmt::format("{:.0f}", std::floor(value.get_double()));
  return value.is_number() ? boost::json::serialize(value) : std::string();
}

std::string logged_value(const boost::json::object& line, std::string_view chosen,
                         std::initializer_list<std::string_view> usual) {
  if (!chosen.empty()) return logged_value(line, chosen);
  for (const std::string_view name : usual) {
    if (std::string value = logged_value(line, name); !value.empty()) return value;
  }
  return {};
}

Result<LoggedCall> parse_json_line(std::string_view text, const LogLayout& layout) {
  boost::json::parse_options options;
  options.allow_invalid_utf8 = true;  // nginx copies the bytes of headers
  boost::json::error_code fault;
  boost::json::monotonic_resource memory;
  const boost::json::value parsed = boost::json::parse(text, fault, &memory, options);
  if (fault) return error(Code::E_FORMAT, "the line is not valid JSON; in nginx, use escape=json");
  const boost::json::object& line = parsed.get_object();
  const ContractKey& key = layout.key;
  std::string value;
  if (key.source == KeySource::kDefault || key.source == KeySource::kJson)
    value = logged_value(line, key.name, {"contract"});
  if (key.source == KeySource::kUser) value = logged_value(line, {}, {"remote_user", "user"});
  if (key.source == KeySource::kQuery || key.source == KeySource::kPath)
    value =
        key_in_request(logged_value(line, {}, {"request_uri", "request", "request.uri", "uri", "path"}), key);
  return logged_call(
      logged_value(line, layout.time_field,
                   {"time", "timestamp", "@timestamp", "time_iso8601", "time_local", "msec", "ts",
                    "started_at", "start_time"}),
      logged_value(line, layout.status_field, {"status", "response.status", "status_code", "response_code"}),
      value);
}

}  // namespace

Result<ContractKey> parse_contract_key(std::string_view text) {
  constexpr std::size_t kPositionMax = 64;
  if (text.empty()) return ContractKey{};
  if (text == "user") return ContractKey{KeySource::kUser};
  std::string_view name = text;
  const std::string_view source = cut_log_text(name, ':');
  const std::size_t position = logged_number(name).value_or(0);
  if (!name.empty() && (source == "query" || source == "json"))
    return ContractKey{source == "json" ? KeySource::kJson : KeySource::kQuery, std::string(name)};
  if (position >= 1 && position <= kPositionMax && (source == "path" || source == "extra"))
    return ContractKey{source == "path" ? KeySource::kPath : KeySource::kExtra, {}, position};
  return error(Code::E_USAGE, fmt::format("--contract-key must be user, query:NAME, path:N, extra:N or "
                                          "json:NAME, with N from 1 to 64, not \"{}\"",
                                          text));
}

Result<LoggedCall> parse_log_line(std::string_view line, const LogLayout& layout) {
  return line.starts_with('{') ? parse_json_line(line, layout) : parse_combined_line(line, layout.key);
}

}  // namespace circula::cli
