// The webhooks of WeCom's, DingTalk's and Feishu's group robots. Messages are plain text, which all three have.
#pragma once

#include "services/portal/transfer.h"

namespace circula::cli::portal {

// WeCom's limit, which is the smallest.
inline constexpr std::size_t kRobotTextBytesMax = 2048;

// E_SCOPE unless the URL is at an origin that the operator lists for this kind.
[[nodiscard]] Result<void> check_webhook(const Config& config, std::string_view kind, const std::string& url);

// A name in which no robot finds a mention or a tag.
[[nodiscard]] std::string inert_name(std::string name);

struct RobotRequest {
  std::string url, body;
};
[[nodiscard]] RobotRequest robot_request(std::string_view kind, const std::string& url,
                                         const std::string& secret, const std::string& text,
                                         std::int64_t time_ms);
// The robots report most errors with HTTP 200.
[[nodiscard]] std::optional<SendFailure> robot_failure(std::string_view kind, const HttpAnswer& answer);

}  // namespace circula::cli::portal
