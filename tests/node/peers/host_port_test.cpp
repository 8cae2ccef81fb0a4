#include "node/peers/host_port.h"

#include <gtest/gtest.h>

namespace circula::node {
namespace {

TEST(HostPort, reads_every_form_that_people_write) {
  for (const auto& [text, host, port, standard] :
       {std::tuple("192.0.2.7:7400", "192.0.2.7", 7400, "192.0.2.7:7400"),
        std::tuple("node.example.org:7400", "node.example.org", 7400, "node.example.org:7400"),
        std::tuple("[::1]:7400", "::1", 7400, "[::1]:7400"),
        std::tuple("[2001:DB8:0:0::7]:1", "2001:db8::7", 1, "[2001:db8::7]:1"),
        // As 0.1 wanted it.
        std::tuple("::1:7400", "::1", 7400, "[::1]:7400"), std::tuple("a:0", "a", 0, "a:0")}) {
    const auto address = parse_host_port(text, "x");
    ASSERT_TRUE(address) << text << ": " << address.error().detail;
    EXPECT_EQ(address->host, host) << text;
    EXPECT_EQ(address->port, port) << text;
    EXPECT_EQ(address->text(), standard) << text;
  }
}

TEST(HostPort, says_what_is_missing) {
  for (const auto& [text, reason] :
       {std::pair("", "the port is missing"), std::pair("node.example.org", "the port is missing"),
        std::pair("[::1]", "the port is missing"),
        std::pair("node.example.org:", "the port must be 0 to 65,535"),
        std::pair("node.example.org:74000", "the port must be 0 to 65,535"),
        std::pair("node.example.org:http", "the port must be 0 to 65,535"),
        std::pair(":7400", "the host is missing"), std::pair("[]:7400", "the host is missing"),
        std::pair("[::g]:7400", "the IPv6 address is malformed"),
        std::pair("a:b:7400", "the IPv6 address is malformed"),
        std::pair("https://a:7400", "a URL is not allowed"),
        std::pair("a b:7400", "the host name is malformed")}) {
    const auto address = parse_host_port(text, "listen.peers");
    ASSERT_FALSE(address) << text;
    EXPECT_EQ(address.error().field, "listen.peers");
    EXPECT_NE(address.error().detail.text().find(reason), std::string::npos)
        << text << ": " << address.error().detail;
    EXPECT_NE(address.error().detail.text().find("[2001:db8::7]:7400"), std::string::npos) << "what is right";
  }
}

}  // namespace
}  // namespace circula::node
