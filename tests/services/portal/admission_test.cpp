#include <gmock/gmock.h>

#include "crypto/encoding.h"
#include "services/common/body_pool.h"
#include "services/connector/token.h"
#include "services/portal/config.h"
#include "services/portal/quota.h"
#include "services/portal/site.h"
#include "services/portal/token.h"
#include "tests/ledger/test_chain.h"
#include "tests/paths.h"

namespace circula::cli::portal {
namespace {

TEST(PortalTokens, are_valid_for_one_portal_and_one_hour_and_never_at_a_connector) {
  const crypto::SigningKey key = ledger::testing::named_key("buyer");
  const crypto::Digest chain = crypto::sha256("chain");
  const std::string audience = crypto::to_hex(chain.view());
  const Seconds before_s = service::wall_seconds();
  const std::string token = sign_token(audience, key).value();
  const Seconds after_s = service::wall_seconds();
  EXPECT_EQ(verify_token(token, audience, before_s + kTokenLifetimeMax - 1).value().key, key.public_key());
  EXPECT_FALSE(verify_token(token, audience, after_s + kTokenLifetimeMax));
  EXPECT_FALSE(verify_token(token, audience, before_s - service::kClockSkewSeconds - 1));
  EXPECT_FALSE(verify_token(token, "https://other.example", after_s));
  EXPECT_THAT(connector::verify_token(token, chain).error().detail, ::testing::HasSubstr("typ"));
  const connector::Token access{"ct-0123456789abcdefghjkmnpqr0", connector::Scope::kAccess, after_s,
                                after_s + 60};
  EXPECT_FALSE(verify_token(connector::sign_token(access, chain, key).value(), audience, after_s));
}

TEST(PortalQuota, counts_each_client_in_its_own_window) {
  Quota quota(2, std::chrono::minutes(1), "too many");
  EXPECT_TRUE(quota.take("a", 1000));
  EXPECT_TRUE(quota.take("a", 2000));
  EXPECT_EQ(quota.take("a", 31'000).error().retry_after_s, 30U);
  EXPECT_TRUE(quota.take("b", 31'000));
  EXPECT_TRUE(quota.take("a", 61'000));
}

TEST(PortalBodies, leave_room_for_others_and_return_with_their_requests) {
  service::BodyPool pool(kDocumentBytesMax, 4);
  std::vector<std::shared_ptr<void>> held;
  for (const char* payer : {"", "a", "b", "c"}) {
    EXPECT_TRUE(held.emplace_back(pool.reserve(payer, kDocumentBytesMax))) << payer;
    EXPECT_FALSE(pool.reserve(payer, kDocumentBytesMax)) << payer;
  }
  EXPECT_FALSE(pool.reserve("d", 1));
  held.pop_back();
  EXPECT_TRUE(pool.reserve("c", kDocumentBytesMax));
}

TEST(PortalConfig, of_the_packages_enables_every_channel) {
  EXPECT_EQ(read_config({}, paths::source("scripts/packaging/portal.toml")).value().channel_kinds().size(),
            4U);
}

TEST(PortalConfig, names_the_setting_at_fault) {
  const std::string mail = "[mail]\nurl = 'smtp://mail.example:587'\n",
                    sender = mail + "from = 'a@example.org'\n";
  EXPECT_EQ(parse_config(sender, "/").value().channel_kinds(), std::vector<std::string>{"mail"});
  for (const auto& [text, field] : std::vector<std::pair<std::string, std::string>>{
           {mail, "mail.from"},
           {sender + "user = 'a'", "mail.user"},
           {sender + "password = 'a'", "mail.password"},
           {"mail.from = 'a@example.org'", "mail.url"},
           {"mail.url = 'smtp://a:secret@mail.example'", "mail.url"},
           {"robots.wecom = ['http://robot.example']", "robots.wecom"},
           {"robots.wecom = 'https://robot.example'", "robots.wecom"},
           {"public_node = 'https://node.example/v1'", "public_node"},
           {"[[bank_accounts]]\ncurrency = 'CNY'", "bank_accounts[0]"},
           {"[[bank_accounts]]\ncurrency = 'CNY'\nbank = 'b'\nholder = 'h'\nnumber = 1",
            "bank_accounts[0].number"},
           {"[[bank_accounts]]\ncurrency = 'RMB'\nbank = 'b'\nholder = 'h'\nnumber = '1'",
            "bank_accounts[0].currency"}}) {
    const auto config = parse_config(text, "/");
    ASSERT_FALSE(config) << text;
    EXPECT_EQ(config.error().field, field) << text;
  }
}

}  // namespace
}  // namespace circula::cli::portal
