#include "node/http/public_origin.h"

#include <gtest/gtest.h>

namespace circula::node {
namespace {

std::string text_of(std::string_view written) {
  const auto origin = PublicOrigin::parse(written);
  return origin ? origin->text() : "refused";
}

TEST(PublicOrigin, is_written_as_clients_and_browsers_write_it) {
  EXPECT_EQ(text_of("https://ledger.example.org"), "https://ledger.example.org");
  EXPECT_EQ(text_of("HTTPS://Ledger.Example.org/"), "https://ledger.example.org");
  EXPECT_EQ(text_of("https://ledger.example.org:443"), "https://ledger.example.org");
  EXPECT_EQ(text_of("https://ledger.example.org:8443"), "https://ledger.example.org:8443");
  EXPECT_EQ(text_of("https://[2001:db8::7]:8443"), "https://[2001:db8::7]:8443");
}

TEST(PublicOrigin, refuses_anything_else_and_shows_how_it_is_written) {
  for (const char* text :
       {"", "ledger.example.org", "http://ledger.example.org", "https://", "https://ledger.example.org/api",
        "https://ledger.example.org?x=1", "https://me@ledger.example.org", "https://ledger.example.org:0",
        "https://ledger.example.org:99999", " https://ledger.example.org"}) {
    const auto origin = PublicOrigin::parse(text);
    ASSERT_FALSE(origin) << text;
    EXPECT_EQ(origin.error().code, ledger::Code::E_CONFIG);
    EXPECT_NE(origin.error().detail.text().find("https://HOST"), std::string::npos);
  }
}

// $host of nginx has no port, $http_host the one that the client opened.
TEST(PublicOrigin, is_named_with_its_port_or_without) {
  const auto origin = PublicOrigin::parse("https://ledger.example.org:8443").value();
  EXPECT_TRUE(origin.is_named_by("ledger.example.org"));
  EXPECT_TRUE(origin.is_named_by("Ledger.Example.Org:8443"));
  for (const char* host : {"", "ledger.example.org:443", "ledger.example.org.evil", "example.org", "[::1]"})
    EXPECT_FALSE(origin.is_named_by(host)) << host;
  EXPECT_TRUE(PublicOrigin::parse("https://[::1]").value().is_named_by("[::1]:443"));
}

}  // namespace
}  // namespace circula::node
