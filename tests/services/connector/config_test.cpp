#include "services/connector/config.h"

#include <gmock/gmock.h>

#include "services/connector/address.h"

namespace circula::cli::connector {
namespace {

const std::string kApiTable =
    "[[apis]]\nfor = 'pd-0123456789abcdefghjkmnpqr0'\nurl = 'https://api.example.org'\n";

TEST(ConnectorConfig, resolves_paths_from_its_directory) {
  EXPECT_EQ(parse_config("", "/home").value().store, "/home/connector");
  const Config config = parse_config(
                            "\xEF\xBB\xBFnodes = ['https://a', 'https://b']\r\nhttp.origin = "
                            "'https://Data.example.org:443'\r\n" +
                                kApiTable + "logs = ['calls*', '/var/x']",
                            "/etc")
                            .value();
  EXPECT_EQ(config.nodes, "https://a,https://b");
  EXPECT_EQ(config.origin, "https://data.example.org");
  EXPECT_THAT(config.apis.at(0).logs, ::testing::ElementsAre("/etc/calls*", "/var/x"));
}

TEST(ConnectorConfig, names_the_setting_at_fault) {
  for (const auto& [text, field] : std::vector<std::pair<std::string, std::string>>{
           {"stroe = 'x'", "stroe"},
           {"nodes = 'https://a'", "nodes"},
           {"cache_seconds = 3601", "cache_seconds"},
           {"cache_seconds = 9", "cache_seconds"},
           {"http.origin = 'http://data.example.org'", "http.origin"},
           {"http.origin = 'https://[2001:db8::1]'", "http.origin"},
           {"http.origin = 'https://" + std::string(47, 'a') + ".org'", "http.origin"},
           {"http.certificate = 'c.pem'", "http.certificate"},
           {"http.certificate = 'c.pem'\nhttp.private_key = 'k.pem'", "http.origin"},
           {"[apis]\nfor = 'x'", "apis"},
           {kApiTable + "log = ['x']", "apis[0]"},
           {kApiTable + "logs = 'x'", "apis[0].logs"},
           {kApiTable + kApiTable, "apis[1].for"},
           {"[[apis]]\nfor = 'pd-012345'\nurl = 'https://a'", "apis[0].for"},
           {"[[apis]]\nfor = 'pd-0123456789abcdefghjkmnpqr0'\nurl = 'https://user:secret@a'",
            "apis[0].url"}}) {
    const auto config = parse_config(text, "");
    ASSERT_FALSE(config) << text;
    EXPECT_EQ(config.error().field, field);
  }
}

TEST(ConnectorAddress, survives_the_ledger_and_uses_https_except_on_loopback) {
  for (const char* origin : {"https://data.example.org", "https://192.0.2.1:8490", "http://127.0.0.1:8490"}) {
    EXPECT_EQ(origin_in_process(process_of_origin(origin).value()), origin);
    EXPECT_EQ(connector_origin(std::string(origin) + "/circula-connector").value(), origin);
  }
  EXPECT_EQ(origin_in_process("out-17"), std::nullopt);
  for (const char* address : {"data.example.org", "http://data.example.org", "http://127.0.0.1.example.org",
                              "http://127.0.0.1@example.org", "https://example.org/contact",
                              "https://example.org?x", "https://", "file:///etc"})
    EXPECT_FALSE(connector_origin(address)) << address;
}

}  // namespace
}  // namespace circula::cli::connector
