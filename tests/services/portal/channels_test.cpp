#include <gmock/gmock.h>
#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "services/portal/mail.h"
#include "services/portal/robots.h"
#include "services/portal/task_notices.h"

namespace circula::cli::portal {
namespace {

using ::testing::HasSubstr;

TEST(PortalMail, keeps_any_name_out_of_the_header_syntax) {
  std::string subject = "x\r\nBcc: a@b.c";
  for (int n = 0; n < 40; ++n) subject += "数";
  const std::string message =
      mail_message({"\"A\" <a@b.c>", "from@example.org", "to@example.org", subject, ".\n.\n", "1", 0});
  EXPECT_THAT(message, ::testing::StartsWith("Date: Thu, 01 Jan 1970 00:00:00 +0000\r\n"));
  EXPECT_EQ(message.find("a@b.c"), std::string::npos);
  std::string decoded;
  const std::size_t end = message.find("Message-ID");
  for (std::size_t at = message.find("Subject"); (at = message.find("?B?", at)) < end; ++at) {
    const std::size_t size = message.find("?=", at + 3) - at - 3;
    const std::string word(crypto::as_text(crypto::from_base64(message.substr(at + 3, size)).value()));
    EXPECT_LE(("Subject: =?UTF-8?B?" + message.substr(at + 3, size) + "?=").size(), 76U);
    EXPECT_NE(static_cast<unsigned char>(word.front()) & 0xC0, 0x80) << "a word starts inside a character";
    decoded += word;
  }
  EXPECT_EQ(decoded, subject);
}

TEST(PortalMail, accepts_only_one_plain_address) {
  for (const char* good : {"a@example.org", "li.wei+data@mail.example.com.cn"})
    EXPECT_TRUE(is_mail_address(good)) << good;
  for (const char* bad : {"", "a", "a@localhost", "a@b.c,d@e.f", "a@b.c\r\nDATA", "A <a@b.c>", "a%b@c.d",
                          "a..b@c.d", "a@b.c\n"})
    EXPECT_FALSE(is_mail_address(bad)) << bad;
}

// The signatures were computed with Python's hmac.
TEST(PortalRobots, sign_as_each_service_specifies) {
  constexpr std::int64_t kTimeMs = 1'800'000'000'123;
  EXPECT_EQ(
      robot_request("dingtalk", "https://d/send?access_token=t", "SECa", "x", kTimeMs).url,
      "https://d/"
      "send?access_token=t&timestamp=1800000000123&sign=bxVV6%2FIkwEljr2DqMzX7BmqIFhpbGrKTmyuVMVeow58%3D");
  EXPECT_EQ(
      robot_request("feishu", "https://f/hook", "SECa", "x", kTimeMs).body,
      R"({"msg_type":"text","content":{"text":"x"},"timestamp":"1800000000","sign":"X+U0n5qVyPa50Ezqx8OBW9LeAQfGpi+xkkmTOL7Xfnk="})");
}

TEST(PortalRobots, succeed_only_with_an_explicit_result) {
  EXPECT_FALSE(robot_failure("wecom", {200, R"({"errcode":0})"}));
  EXPECT_FALSE(robot_failure("feishu", {200, R"({"StatusCode":0})"}));
  const auto refused = robot_failure("dingtalk", {200, R"({"errcode":130101,"errmsg":"too fast"})"}).value();
  EXPECT_THAT(refused.reason, HasSubstr("130101: too fast"));
  EXPECT_FALSE(refused.may_have_arrived);
  EXPECT_TRUE(robot_failure("feishu", {200, R"({"errcode":0})"}).value().may_have_arrived);
  EXPECT_TRUE(robot_failure("wecom", {504, "<html>"}).value().may_have_arrived);
  EXPECT_FALSE(robot_failure("wecom", {302, ""}).value().may_have_arrived);
}

TEST(PortalRobots, are_reached_only_at_listed_origins) {
  const Config config = parse_config("robots.wecom = ['https://robot.example']", "/").value();
  EXPECT_TRUE(check_webhook(config, "wecom", "https://robot.example/send?key=1"));
  EXPECT_FALSE(check_webhook(config, "feishu", "https://robot.example/send"));
  for (const char* url : {"https://robot.example.other.example/", "https://robot.example@other.example/",
                          "http://robot.example/", "https://robot.example:8443/",
                          "https://robot.example\\@other.example/", "https://robot.example/a b"})
    EXPECT_FALSE(check_webhook(config, "wecom", url)) << url;
}

TEST(PortalReminders, come_three_days_and_one_day_before_a_deadline) {
  constexpr std::int64_t kDueMs = 100 * kDayMs;
  EXPECT_EQ(next_reminder_ms(kDueMs, 0), kDueMs - 3 * kDayMs);
  EXPECT_EQ(next_reminder_ms(kDueMs, kDueMs - 3 * kDayMs - kHourMs), kDueMs - kDayMs);
  EXPECT_EQ(next_reminder_ms(kDueMs, kDueMs - kDayMs), 0);
  EXPECT_EQ(next_reminder_ms(0, kDueMs), 0);
}

}  // namespace
}  // namespace circula::cli::portal
