#include "tests/node/http_server_fixture.h"

namespace circula::node {
namespace {

constexpr const char* kChain = "79b2365fda5c803d7d5feb666d639a274f8db36be72e6c3fa3d7f9b160385d82";
constexpr const char* kAllowOrigin = "access-control-allow-origin";

class SigningAppTest : public testing::HttpServerTest {
 protected:
  void SetUp() override {
    options.chain_id = kChain;
    start();
  }
};

HttpReply get(HttpClient http, const std::string& path, const std::string& origin = "null",
              const std::string& chain = kChain) {
  return http.get(path, {{"Origin", origin}, {"Circula-Chain", chain}}).value();
}

HttpReply preflight(HttpClient http, const std::string& path, const std::string& origin = "null") {
  return http
      .request("OPTIONS", path, "", "", {{"Origin", origin}, {"Access-Control-Request-Method", "POST"}},
               kPatience)
      .value();
}

TEST_F(SigningAppTest, admits_a_null_origin_that_names_the_chain) {
  const HttpReply got = get(client(), "/echo/x");
  EXPECT_EQ(got.status, 200);
  EXPECT_EQ(got.headers.at(kAllowOrigin), "null");
  EXPECT_EQ(got.headers.at("vary"), "Origin,Circula-Chain");
  EXPECT_EQ(got.headers.at("cross-origin-resource-policy"), "same-origin");
  EXPECT_FALSE(got.headers.contains("access-control-allow-credentials"));
}

class OtherOriginsTest : public testing::HttpServerTest {};

TEST_F(OtherOriginsTest, a_portal_admits_every_page_of_its_chain) {
  options.chain_id = kChain;
  options.admits_any_page = true;
  start();
  for (const HttpReply& got : {client().get("/echo/x", {{"Origin", "https://other.example"}}).value(),
                               preflight(client(), "/echo", "https://other.example")}) {
    EXPECT_LT(got.status, 300);
    EXPECT_EQ(got.headers.at(kAllowOrigin), "*");
  }
  EXPECT_EQ(get(client(), "/echo/x", "null", std::string(64, '0')).status, 422);
}

TEST_F(OtherOriginsTest, pages_may_call_only_the_listed_ones) {
  options.page_connections = {"https://portal.example"};
  start();
  EXPECT_NE(client()
                .get("/echo/x")
                .value()
                .headers.at("content-security-policy")
                .find("connect-src 'self' https://portal.example; worker-src"),
            std::string::npos);
}

TEST_F(SigningAppTest, exposes_errors_and_their_headers) {
  for (const auto& [path, status] : {std::pair("/problem", 429), std::pair("/unknown", 404)}) {
    const HttpReply got = get(client(), path);
    EXPECT_EQ(got.status, status);
    EXPECT_EQ(got.headers.at(kAllowOrigin), "null");
    for (const char* name : {"Ledger-Stale", "Retry-After"})
      EXPECT_NE(got.headers.at("access-control-expose-headers").find(name), std::string::npos) << name;
  }
}

TEST_F(SigningAppTest, returns_a_cacheable_preflight_for_any_path) {
  for (const char* path : {"/echo", "/unknown"}) {
    const HttpReply got = preflight(client(), path);
    EXPECT_EQ(got.status, 204);
    EXPECT_EQ(got.headers.at(kAllowOrigin), "null");
    EXPECT_EQ(got.headers.at("access-control-allow-headers"),
              "Authorization,Circula-Chain,Circula-File-Name,Circula-Pass,Circula-Salt,Content-Type,Ledger-"
              "Min-Seq");
    EXPECT_EQ(got.headers.at("access-control-max-age"), "7200");
    EXPECT_FALSE(got.headers.contains("access-control-allow-credentials"));
  }
}

TEST_F(SigningAppTest, reports_a_wrong_chain_without_revealing_its_own) {
  const HttpReply got = get(client(), "/echo/x", "null", std::string(64, '0'));
  EXPECT_EQ(got.status, 422);
  EXPECT_EQ(got.headers.at(kAllowOrigin), "null");
  EXPECT_NE(got.body.find("E_CHAIN"), std::string::npos);
  EXPECT_EQ(got.body.find(kChain), std::string::npos);
}

TEST_F(SigningAppTest, admits_a_site_that_names_the_chain) {
  for (const HttpReply& got : {get(client(), "/echo/x", "https://other.example"),
                               preflight(client(), "/echo", "https://other.example")}) {
    EXPECT_LT(got.status, 300);
    EXPECT_EQ(got.headers.at(kAllowOrigin), "*");
  }
}

TEST_F(SigningAppTest, refuses_a_missing_chain_and_the_operator_listener) {
  for (const HttpReply& got : {client().get("/echo/x", {{"Origin", "null"}}).value(),
                               client().get("/echo/x", {{"Origin", "https://other.example"}}).value(),
                               get(operator_client(), "/echo/x"), preflight(operator_client(), "/echo")}) {
    EXPECT_EQ(got.status, 421);
    EXPECT_FALSE(got.headers.contains(kAllowOrigin));
  }
}

TEST_F(SigningAppTest, still_checks_the_host) {
  const std::string got = raw(
      "GET /echo/x HTTP/1.1\r\nHost: other.example\r\nOrigin: null\r\nCircula-Chain: " + std::string(kChain) +
      "\r\nConnection: close\r\n\r\n");
  EXPECT_NE(got.find("E_EXPECTED_HOST"), std::string::npos);
}

}  // namespace
}  // namespace circula::node
