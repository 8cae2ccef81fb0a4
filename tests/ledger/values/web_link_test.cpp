// The syntax of links in records.
#include "ledger/values/web_link.h"

#include <gtest/gtest.h>

namespace circula::ledger {
namespace {

Code link_outcome(const std::string& link) {
  const auto checked = check_web_link(link, "url");
  return checked ? Code::E_OK : checked.error().code;
}

TEST(WebLink, accepts_https_with_a_domain_name) {
  for (const char* link :
       {"", "https://example.com", "https://a-1.example.com:8443/A/%E6%a0%B7.csv?x=1&y=(2)#z",
        "https://example.com?x", "https://xn--fsq.example"})
    EXPECT_EQ(link_outcome(link), Code::E_OK) << link;
}

TEST(WebLink, refuses_other_schemes_disguised_hosts_and_markup) {
  for (const char* link : {"x",
                           "https://",
                           "javascript:void(0)",
                           "data:text/html,x",
                           "http://example.com",
                           "//example.com",
                           " https://example.com",
                           "https:///example.com",
                           "https://example.com@example.org",
                           "https://example.com:1@example.org",
                           "https://example.com\\.example.org",
                           "https://example",
                           "https://192.0.2.1",
                           "https://192.0.2.0x1",
                           "https://[2001:db8::1]",
                           "https://例.example",
                           "https://Example.com",
                           "https://example..com",
                           "https://example.com.",
                           "https://-a.example",
                           "https://example.com:",
                           "https://example.com:0",
                           "https://example.com:65536",
                           "https://example.com/a b",
                           "https://example.com/\"",
                           "https://example.com/'",
                           "https://example.com/<b>",
                           "https://example.com/\n",
                           "https://example.com/%4",
                           "https://example.com/%zz",
                           "https://example.com/样"})
    EXPECT_EQ(link_outcome(link), Code::E_FORMAT) << link;
}

TEST(WebLink, is_limited_and_contains_no_personal_information) {
  const std::string longest = "https://example.com/" + std::string(480, 'a');
  EXPECT_EQ(link_outcome(longest), Code::E_OK);
  EXPECT_EQ(link_outcome(longest + "a"), Code::E_FORMAT);
  EXPECT_EQ(link_outcome("https://example.com/?to=li@mail.example"), Code::E_PI_FIELD);
}

}  // namespace
}  // namespace circula::ledger
