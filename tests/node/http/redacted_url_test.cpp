#include "node/http/redacted_url.h"

#include <gtest/gtest.h>

#include "node/http/http_client.h"
#include "node/http/public_origin.h"

namespace circula::node {
namespace {

TEST(RedactedUrl, hides_user_information_and_the_query) {
  for (const auto& [url, shown] :
       std::map<std::string, std::string>{{"", ""},
                                          {"https://host:8443/path", "https://host:8443/path"},
                                          {"https://user:secret@host/path", "https://***@host/path"},
                                          {"https://user:se/c@re,t@host", "https://***@host"},
                                          {"https://user:sec?ret@host", "https://***"},
                                          {"https://secret@host?token=secret", "https://***@host?***"},
                                          {"https://host/?token=secret", "https://host/?***"},
                                          {"user:sec://ret@host", "***@host"},
                                          {"secret@host", "***@host"}})
    EXPECT_EQ(redacted_url(url), shown);
}

TEST(RedactedUrl, is_what_errors_quote) {
  for (const std::string url : {"https://user:secret@host", "user:secret/@host", "https://host?key=secret"}) {
    EXPECT_EQ(HttpClient::make({.url = url}).error().detail.text().find("secret"), std::string::npos) << url;
    EXPECT_EQ(PublicOrigin::parse(url).error().detail.text().find("secret"), std::string::npos) << url;
  }
}

}  // namespace
}  // namespace circula::node
