#include "services/portal/robots.h"

#include <fmt/format.h>
#include <boost/algorithm/string/replace.hpp>
#include <boost/json.hpp>
#include <boost/url/parse.hpp>

#include "client/nodes/subject_path.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/values/text.h"

namespace circula::cli::portal {
namespace {

// A busy server, and the rate limits of WeCom, DingTalk (two) and Feishu. Any other code may concern the text.
constexpr std::int64_t kBusyCodes[] = {-1, 45009, 130101, 410100, 11232};

std::string robot_signature(std::string_view key, std::string_view text) {
  return crypto::to_base64(crypto::hmac_sha256(crypto::as_bytes(key), crypto::as_bytes(text)).view());
}

}  // namespace

// With the slash after the origin, no URL parser can find another host in it.
Result<void> check_webhook(const Config& config, std::string_view kind, const std::string& url) {
  const auto listed = config.robot_origins.find(kind);
  if (listed == config.robot_origins.end())
    return error(Code::E_SCOPE, UserMessage("the portal's operator has not enabled {}", kind), "address");
  if (std::ranges::none_of(listed->second,
                           [&](const std::string& origin) { return url.starts_with(origin + "/"); }))
    return error(Code::E_SCOPE,
                 UserMessage("a {} webhook must start with {}/", kind,
                             fmt::to_string(fmt::join(listed->second, "/, "))),
                 "address");
  if (const auto parsed = boost::urls::parse_uri(url); parsed && !parsed->has_fragment()) return {};
  return error(Code::E_REQUEST, "the webhook is not a valid URL; copy it again from the robot's settings",
               "address");
}

std::string inert_name(std::string name) {
  for (const auto& [plain, wide] : {std::pair{"<", "＜"}, {">", "＞"}, {"@", "＠"}})
    boost::replace_all(name, plain, wide);
  return name;
}

RobotRequest robot_request(std::string_view kind, const std::string& url, const std::string& secret,
                           const std::string& text, std::int64_t time_ms) {
  if (kind == "feishu") {
    boost::json::object body{{"msg_type", "text"}, {"content", boost::json::object{{"text", text}}}};
    if (!secret.empty()) {
      body["timestamp"] = std::to_string(time_ms / 1000);
      body["sign"] = robot_signature(fmt::format("{}\n{}", time_ms / 1000, secret), "");
    }
    return {url, boost::json::serialize(body)};
  }
  RobotRequest request{url, boost::json::serialize(boost::json::object{
                                {"msgtype", "text"}, {"text", boost::json::object{{"content", text}}}})};
  if (!secret.empty())
    request.url +=
        fmt::format("{}timestamp={}&sign={}", url.find('?') == std::string::npos ? '?' : '&', time_ms,
                    percent_encoded(robot_signature(secret, fmt::format("{}\n{}", time_ms, secret))));
  return request;
}

std::optional<SendFailure> robot_failure(std::string_view kind, const HttpAnswer& answer) {
  if (answer.failure) return answer.failure;
  boost::system::error_code failed;
  const boost::json::value parsed = boost::json::parse(answer.body, failed);
  const boost::json::object& reply = object_in(parsed);
  const bool is_feishu = kind == "feishu";
  const boost::json::value* code = reply.if_contains(is_feishu ? "code" : "errcode");
  if (code == nullptr && is_feishu) code = reply.if_contains("StatusCode");  // its earlier format
  if (code != nullptr && *code == 0 && answer.status == 200) return std::nullopt;
  if (code != nullptr && code->is_int64() && *code != 0)
    return SendFailure{
        UserMessage("the robot refused the message with the code {}: {}", code->get_int64(),
                    ledger::shown_text(text_at(reply, is_feishu ? "msg" : "errmsg").substr(0, 200))),
        false,
        std::ranges::count(kBusyCodes, code->get_int64()) != 0 ? SendFailure::Scope::kChannel
                                                               : SendFailure::Scope::kMessage};
  return SendFailure{UserMessage("the robot's server returned HTTP {} without a result", answer.status),
                     answer.status < 300 || answer.status >= 500};
}

}  // namespace circula::cli::portal
