#include "readers/logs/log_line.h"

#include <fmt/core.h>
#include <re2/re2.h>
#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/json.hpp>
#include <cmath>

#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "readers/logs/log_text.h"
#include "readers/logs/log_time.h"
#include "readers/logs/text_log_line.h"

namespace circula::cli {
namespace {

using KeySource = ContractKey::Source;
using ParsedLogLine = Result<std::optional<LoggedCall>>;
using LogFieldNames = std::span<const std::string_view>;
// Looks up a JSON field or a variable of --log-format.
using LogFields = std::function<std::optional<std::string>(std::string_view name)>;

// The names in nginx's variables, and in the JSON of APISIX, Caddy, Envoy, Kong and Traefik.
constexpr std::string_view kLogTimeNames[] = {"time", "timestamp", "@timestamp", "time_iso8601", "time_local",
                                              "msec", "ts",        "started_at", "start_time",   "StartUTC"};
constexpr std::string_view kLogStatusNames[] = {"status",        "response.status",  "status_code",
                                                "response_code", "DownstreamStatus", "statusCode",
                                                "http_status",   "httpStatus"};
constexpr std::string_view kLogCountNames[] = {"count",    "calls",         "hits",
                                               "requests", "request_count", "doc_count"};
constexpr std::string_view kLogUserNames[] = {"remote_user", "user", "user_id", "consumer.username",
                                              "ClientUsername"};
constexpr std::string_view kLogTargetNames[] = {
    "request_uri", "request",      "request.uri", "uri",
    "path",        "request_line", "RequestPath", "x-envoy-origin-path"};
constexpr std::string_view kLogMethodNames[] = {
    "method",        "request_method", "request.method", "http_method", "RequestMethod",
    "requestMethod", "httpMethod",     "verb",           "request",     "request_line"};
constexpr std::string_view kLogRequestIdNames[] = {"request_id",       "request.id",   "req_id",
                                                   "requestId",        "x-request-id", "kong_request_id",
                                                   "apisix_request_id"};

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

std::string logged_text(std::string_view value) { return std::string(value == "-" ? "" : value); }

// Takes a method, or a whole request line.
std::string logged_method(std::string_view request) {
  return logged_text(request.starts_with('/') ? "" : cut_log_text(request, ' '));
}

Result<unsigned> logged_status(std::string_view text) {
  constexpr std::size_t kQuotedMax = 8;
  if (text == "-") return 0U;
  if (const auto code = logged_number(text); code && text.size() <= 3) return static_cast<unsigned>(*code);
  return error(Code::E_FORMAT,
               UserMessage("{} is not an HTTP status; specify the field with --status-field or --log-format",
                           quoted_text(text.substr(0, kQuotedMax))));
}

// The error logs of nginx and its derivatives, Envoy, Traefik and Caddy, and the start scripts of images.
bool is_diagnostic_log_text(std::string_view line) {
  // Threads that share an expression contend for its lock.
  thread_local const RE2 kMessage(
      R"re(^(?:\S+ +\| )?(?:\d\S+Z )?(?:)re"
      R"re((?:[\d/]{10} [\d:]{8}|nginx:) \[[a-z]+\])re"
      R"re(|\[[-\d]{10} [\d:.]+\]\[\d+\]\[[a-z]+\])re"
      R"re(|time="[^"]+" level=|\S*\d{4}-\d\d-\d\dT\S+ (?:\x1b\S+m)?(?:DBG|INF|WRN|ERR)\b)re"
      R"re(|[-/\d]{10}[T ][\d:.]+Z?\t\S*(?i:debug|info|warn|error)\S*\t)re"
      R"re(|\x1b\[0m$|(?:/docker-entrypoint|\d\d-[-\w]+)\.sh: ))re",
      RE2::Latin1);
  return RE2::PartialMatch({line.data(), line.size()}, kMessage);
}

ParsedLogLine parse_text_line(std::string_view text, const LogLayout& layout) {
  const auto line = TextLogLine::split(text);
  if (!line)
    return error(Code::E_FORMAT, "the line is in no known log format; describe it with --log-format");
  const ContractKey& key = layout.key;
  std::string_view value, former;
  if (key.source == KeySource::kDefault || key.source == KeySource::kUser) value = line->user();
  if (key.source == KeySource::kQuery || key.source == KeySource::kPath)
    value = key_in_request(line->request, key);
  if (key.source == KeySource::kExtra) {
    value = line->extra(key.position);
    if (const std::size_t added = line->istio_fields(); added != 0 && key.position > added)
      former = line->extra(key.position - added);
  }
  CIRCULA_TRY(const auto status, logged_status(line->status));
  CIRCULA_TRY(const auto time, parse_log_time(line->time, layout.time_zone));
  return std::optional(LoggedCall{time, status, logged_text(value), logged_method(line->request),
                                  logged_text(line->request_id()), false, line->has_second_request(),
                                  logged_text(former)});
}

std::string logged_field(const LogFields& fields, LogFieldNames usual, std::string_view chosen = {}) {
  for (const std::string_view name : chosen.empty() ? usual : LogFieldNames(&chosen, 1)) {
    if (auto value = fields(name); value && !value->empty()) return *std::move(value);
  }
  return {};
}

std::string key_in_fields(const LogFields& fields, const ContractKey& key) {
  if (key.source == KeySource::kField) return fields(key.name).value_or("");
  if (key.source == KeySource::kDefault) {
    if (auto contract = fields("contract")) return *std::move(contract);
  }
  if (key.source == KeySource::kDefault || key.source == KeySource::kUser)
    return logged_field(fields, kLogUserNames);
  if (key.source != KeySource::kQuery && key.source != KeySource::kPath) return {};
  std::string target = logged_field(fields, kLogTargetNames);
  // nginx's $uri lacks the query.
  if (const auto query = fields("args"); query && target.find_first_of("? ") == std::string::npos)
    target += (target.empty() ? "/?" : "?") + *query;
  return std::string(key_in_request(target, key));
}

// An application may log its own result as "status", beside the HTTP status.
Result<void> check_one_status(const LogFields& fields, unsigned status) {
  for (const std::string_view name : kLogStatusNames) {
    if (const auto other = logged_number(fields(name).value_or("")); other && *other != status)
      return error(Code::E_FORMAT, UserMessage("the line has the status {}, but its field {} is {}; choose "
                                               "the HTTP status with --status-field",
                                               status, name, *other));
  }
  return {};
}

Result<void> check_one_call(const LogFields& fields) {
  for (const std::string_view name : kLogCountNames) {
    if (const auto count = logged_number(fields(name).value_or("")); count && *count != 1)
      return error(Code::E_FORMAT,
                   UserMessage("the field {} is {}, so the line may not be a single call; use a log with one "
                               "line per call, and add a request_id or remove this field",
                               name, *count));
  }
  return {};
}

// `time` is that of a prefix, if the fields lack one.
ParsedLogLine call_in_fields(const LogFields& fields, const LogLayout& layout, bool is_json,
                             std::optional<ledger::Seconds> time = {}) {
  const std::string status = logged_field(fields, kLogStatusNames, layout.status_field);
  if (status.empty())
    return error(Code::E_FORMAT, "the line has no HTTP status; specify its field with --status-field");
  CIRCULA_TRY(const auto code, logged_status(status));
  if (layout.status_field.empty()) {
    CIRCULA_TRY(check_one_status(fields, code));
  }
  std::string request_id = logged_text(logged_field(fields, kLogRequestIdNames));
  if (request_id.empty()) {
    CIRCULA_TRY(check_one_call(fields));
  }
  if (const std::string text = logged_field(fields, kLogTimeNames, layout.time_field); !text.empty()) {
    CIRCULA_TRY(time, parse_log_time(text, layout.time_zone));
  }
  if (!time) return error(Code::E_FORMAT, "the line has no time; specify its field with --time-field");
  return std::optional(LoggedCall{*time, code, logged_text(key_in_fields(fields, layout.key)),
                                  logged_method(logged_field(fields, kLogMethodNames)), std::move(request_id),
                                  is_json});
}

// A list, such as a header in Caddy, is joined. A caller that sends two keys thus matches neither.
std::string logged_json_text(const boost::json::value& value) {
  if (value.is_string()) return std::string(value.get_string());
  if (value.is_double()) return fmt::format("{:.0f}", std::floor(value.get_double()));
  if (value.is_number()) return boost::json::serialize(value);
  if (!value.is_array()) return {};
  std::string joined;
  for (const boost::json::value& item : value.get_array()) {
    const std::string text = logged_json_text(item);
    if (text != joined) joined += joined.empty() ? text : "," + text;
  }
  return joined;
}

// Dots in the name lead into nested objects. The names of headers ignore case.
std::optional<std::string> logged_json_field(const boost::json::object& line, std::string_view name) {
  for (const boost::json::object* object = &line; object != nullptr;) {
    if (const boost::json::value* value = object->if_contains(name)) return logged_json_text(*value);
    if (name.find('.') == std::string_view::npos) break;
    const std::string_view outer = cut_log_text(name, '.');
    const boost::json::value* inner = object->if_contains(outer);
    object = inner == nullptr ? nullptr : inner->if_object();
    if (object == nullptr || outer != "headers") continue;
    for (const auto& header : *object) {
      if (boost::iequals(header.key(), name)) return logged_json_text(header.value());
    }
  }
  return std::nullopt;
}

// Without escape=json, nginx writes \xHH, which JSON lacks.
std::string with_json_escapes(std::string_view text) {
  std::string json;
  while (!text.empty()) {
    const auto byte = escaped_log_byte(text, "\\x");
    const std::string_view piece = text.substr(0, byte ? 4 : text[0] == '\\' ? 2 : 1);
    if (!byte) {
      json += piece;
    } else if ((*byte & 0x80) != 0) {
      json += *byte;
    } else {
      json.append("\\u00").append(piece.substr(2));
    }
    text.remove_prefix(piece.size());
  }
  return json;
}

bool is_diagnostic_log_object(const LogFields& fields, const LogLayout& layout) {
  constexpr std::string_view kMessageNames[] = {"msg", "message"};
  if (!fields("level") || logged_field(fields, kMessageNames).empty()) return false;
  // Caddy repeats a failed request, with its status, in the error log.
  const std::string logger = fields("logger").value_or("");
  if (logger.starts_with("http.log.error") || logger.starts_with("http.handlers.")) return true;
  return logged_field(fields, kLogStatusNames, layout.status_field).empty() &&
         (logger == "admin.api" || logged_field(fields, kLogMethodNames).empty());
}

ParsedLogLine parse_json_line(std::string_view text, const LogLayout& layout,
                              std::optional<ledger::Seconds> time = {}) {
  boost::json::parse_options options;
  options.allow_invalid_utf8 = true;  // nginx copies the bytes of headers
  boost::json::error_code fault;
  boost::json::monotonic_resource memory;
  boost::json::value parsed = boost::json::parse(text, fault, &memory, options);
  if (fault) parsed = boost::json::parse(with_json_escapes(text), fault, &memory, options);
  if (fault) return error(Code::E_FORMAT, "the line is not one complete JSON object");
  const LogFields fields = [&](std::string_view name) {
    return logged_json_field(parsed.get_object(), name);
  };
  if (is_diagnostic_log_object(fields, layout)) return std::optional<LoggedCall>();
  return call_in_fields(fields, layout, true, time);
}

// Caddy's console format has the time, in UTC unless configured otherwise, before the JSON object.
ParsedLogLine parse_caddy_console_line(std::string_view prefix, std::string_view json,
                                       const LogLayout& layout) {
  CIRCULA_TRY(const auto time, parse_log_time(cut_log_text(prefix, '\t'), layout.time_zone.value_or(0)));
  return parse_json_line(json, layout, time);
}

}  // namespace

Result<ContractKey> parse_contract_key(std::string_view text) {
  constexpr std::size_t kPositionMax = 64;
  if (text.empty()) return ContractKey{};
  if (text == "user") return ContractKey{KeySource::kUser};
  std::string_view name = text;
  const std::string_view source = cut_log_text(name, ':');
  if (source == "var" && name.starts_with('$')) name.remove_prefix(1);
  const std::size_t position = logged_number(name).value_or(0);
  if (!name.empty() && (source == "query" || source == "json" || source == "var"))
    return ContractKey{source == "query" ? KeySource::kQuery : KeySource::kField, std::string(name)};
  if (position >= 1 && position <= kPositionMax && (source == "path" || source == "extra"))
    return ContractKey{source == "path" ? KeySource::kPath : KeySource::kExtra, {}, position};
  return error(Code::E_USAGE,
               UserMessage("--contract-key must be user, query:NAME, path:N, extra:N, json:NAME "
                           "or var:NAME, with N from 1 to 64, not \"{}\"",
                           text));
}

Result<std::optional<LoggedCall>> parse_log_line(std::string_view line, const LogLayout& layout) {
  if (const auto values = layout.format ? layout.format->match(line) : std::nullopt) {
    const auto variable = [&](std::string_view name) -> std::optional<std::string> {
      const auto found = values->find(name);
      if (found == values->end()) return std::nullopt;
      return std::string(found->second);
    };
    return call_in_fields(variable, layout, false);
  }
  if (line.starts_with('{')) return parse_json_line(line, layout);
  if (line == "[" || line.starts_with("[{"))
    return error(Code::E_FORMAT,
                 "the log is a JSON array; convert it to one object per line with `jq -c '.[]'`");
  // Syslog, Docker Compose and `kubectl logs --timestamps` put a prefix before a JSON object.
  const std::size_t quote = line.find('"');
  const bool has_json = quote != std::string_view::npos && quote != 0 && line[quote - 1] == '{';
  const std::string_view prefix = has_json ? line.substr(0, quote - 1) : "";
  if (prefix.find("\thttp.log.access") != std::string_view::npos)
    return parse_caddy_console_line(prefix, line.substr(prefix.size()), layout);
  // First, because an error log repeats requests without escaping them.
  if (is_diagnostic_log_text(line)) return std::optional<LoggedCall>();
  if (has_json) return parse_json_line(line.substr(prefix.size()), layout);
  if (layout.format) return error(Code::E_FORMAT, "the line does not match --log-format");
  return parse_text_line(line, layout);
}

// Text without a digit, or YAML such as Istio's configuration. Each can follow the prefix of Docker Compose or kubectl.
bool continues_diagnostic(std::string_view line) {
  static const RE2 kContinuation(
      R"re((?:\S+ +\|)? *(?:\d\S+Z)? *(\D*|(?:- )?[A-Za-z][-\w./]*:(?: .*)?|- \S+))re", RE2::Latin1);
  static const RE2 kRequestPart(R"re(\d\d:\d\d:\d\d| HTTP/| \[\d|"status")re", RE2::Latin1);
  std::string text;
  return RE2::FullMatch({line.data(), line.size()}, kContinuation, &text) &&
         !RE2::PartialMatch(text, kRequestPart);
}

}  // namespace circula::cli
