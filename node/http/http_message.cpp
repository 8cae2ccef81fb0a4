#include "node/http/http_message.h"

#include <algorithm>
#include <atomic>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <cctype>

#include "ledger/values/text.h"
#include "node/messages/message_json.h"
#include "node/runtime/event_log.h"

namespace circula::node {
namespace {

// The details of these errors contain file paths and row keys.
bool is_storage_error(ledger::Code code) {
  return code == ledger::Code::E_STORAGE_CORRUPT || code == ledger::Code::E_STORAGE_FAILED;
}

}  // namespace

std::string lower_case(std::string_view text) {
  return boost::to_lower_copy(std::string(text), std::locale::classic());
}

std::string_view to_string(Method method) {
  switch (method) {
    case Method::get:
      return "GET";
    case Method::post:
      return "POST";
    case Method::put:
      return "PUT";
    case Method::delete_:
      return "DELETE";
  }
  return "";
}

std::string_view Request::header(const std::string& lower_case_name) const {
  const auto found = headers.find(lower_case_name);
  return found == headers.end() ? std::string_view() : std::string_view(found->second);
}

std::optional<std::string_view> Request::bearer_token() const {
  constexpr std::string_view kScheme = "bearer ";
  const std::string_view authorization = header("authorization");
  if (lower_case(authorization.substr(0, kScheme.size())) != kScheme) return std::nullopt;
  return authorization.substr(kScheme.size());
}

std::string Request::media_type() const {
  const std::string_view type = header("content-type");
  std::string name = lower_case(type.substr(0, type.find(';')));
  while (name.ends_with(' ')) name.pop_back();
  return name;
}

std::optional<std::string> Request::query_value(const std::string& name) const {
  const auto found = query.find(name);
  return found == query.end() ? std::nullopt : std::optional(found->second);
}

Response Response::json(std::uint16_t status, std::string text) {
  return {status, "application/json", std::move(text), {}, nullptr};
}

Response Response::text(std::uint16_t status, std::string text) {
  return {status, "text/plain; charset=utf-8", std::move(text), {}, nullptr};
}

Response Response::bytes(crypto::ByteView body) {
  return {200, "application/octet-stream", std::string(crypto::as_text(body)), {}, nullptr};
}

Response Response::problem(const ledger::Error& error, std::string_view trace) {
  return problem(error, trace, ledger::outcome_row(error.code));
}

Response Response::problem(const ledger::Error& error, std::string_view trace,
                           const ledger::OutcomeRow& row) {
  boost::json::array fields;
  if (!error.field.empty()) fields.emplace_back(ledger::shown_text(error.field));
  boost::json::object problem;
  problem["type"] = "/errors/" + std::string(row.name);
  problem["title"] = row.english;
  problem["status"] = row.http_status;
  // It may quote the request, and JSON with a byte that is no UTF-8 is no JSON.
  put_detail(problem,
             error.detail.empty() ? UserMessage(row.cause) : error.detail.filtered(ledger::shown_text));
  if (is_storage_error(error.code)) {
    log_event(LogLevel::kError, "storage_error", {{"trace", trace}, {"reason", error.detail.text()}});
    put_detail(problem, "this node cannot read its storage; use another node. Its log has the details");
  }
  problem["remedy"] = row.remedy;
  problem["code"] = row.name;
  problem["retryable"] = row.retryable;
  problem["fields"] = std::move(fields);
  problem["trace"] = trace;
  Response response{
      row.http_status, "application/problem+json", boost::json::serialize(problem), {}, nullptr};
  // Without a figure, it is a matter of an election or of a queue that drains.
  if (row.retryable && row.http_status >= 429)
    response.headers.emplace_back("Retry-After", std::to_string(std::max(error.retry_after_s, 1U)));
  if (row.http_status == 401) response.headers.emplace_back("WWW-Authenticate", "Bearer");
  return response;
}

struct Respond::Promise {
  explicit Promise(std::function<void(Response)> function) : sink(std::move(function)) {}
  Promise(const Promise&) = delete;
  Promise& operator=(const Promise&) = delete;
  ~Promise() {
    if (!given) sink(Response::problem(ledger::error(ledger::Code::E_UNAVAILABLE, ""), ""));
  }

  std::function<void(Response)> sink;
  std::atomic<bool> given = false;
};

Respond::Respond(std::function<void(Response)> sink) : promise_(std::make_shared<Promise>(std::move(sink))) {}

void Respond::operator()(Response response) const {
  if (!promise_->given.exchange(true)) promise_->sink(std::move(response));
}

}  // namespace circula::node
