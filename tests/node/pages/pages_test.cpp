#include "node/pages/pages.h"

#include <gtest/gtest.h>

#include <fstream>
#include <map>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "tests/node/http_server_fixture.h"

namespace circula::node {
namespace {

using testing::HttpServerTest;

constexpr std::string_view kBrowser = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";

const std::map<std::string, std::string> kFiles{
    {"index.html", "<!doctype html>"}, {"index.html.br", "br of the page"}, {"index.html.gz", "gzip"},
    {"assets/app-3f2a.js", "run()"},   {"assets/app-3f2a.js.gz", "run"},    {"favicon.svg", "<svg/>"},
};

class PagesTest : public HttpServerTest {
 protected:
  PagesTest() {
    options.page = [](const Request& request) {
      return answer_page(
          [](const std::string& path) {
            const auto file = kFiles.find(path);
            return file == kFiles.end() ? std::nullopt : std::optional(file->second);
          },
          request);
    };
    start();
  }
  HttpReply get(const std::string& path, HttpHeaders headers = {{"Accept", std::string(kBrowser)}}) {
    return client().request("GET", path, "", "", headers, kPatience).value();
  }
};

TEST_F(PagesTest, shows_a_browser_the_pages_and_lets_them_load_nothing_from_elsewhere) {
  const HttpReply got = get("/");
  EXPECT_EQ(got.status, 200);
  EXPECT_EQ(got.body, "<!doctype html>");
  EXPECT_EQ(got.headers.at("content-type"), "text/html; charset=utf-8");
  EXPECT_EQ(
      got.headers.at("content-security-policy"),
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; "
      "worker-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'");
  EXPECT_EQ(got.headers.at("x-content-type-options"), "nosniff");
  EXPECT_EQ(got.headers.at("referrer-policy"), "no-referrer");
}

TEST_F(PagesTest, shows_them_at_every_path_that_is_neither_a_file_nor_of_the_api) {
  EXPECT_EQ(get("/titles/as-1234").body, "<!doctype html>");
  EXPECT_EQ(get("/titles/%E8%B7%AF").body, "<!doctype html>");
  EXPECT_EQ(get("/", {}).status, 200);
  EXPECT_EQ(get("/", {{"Accept", "*/*"}}).status, 200);
  for (const char* path : {"/assets/app-0000.js", "/titles/a.html", "/v1/nope", "/../secret", "/index.html/"})
    EXPECT_GE(get(path).status, 400) << path;
}

TEST_F(PagesTest, leaves_the_routes_and_their_errors_to_clients_of_the_api) {
  EXPECT_EQ(get("/echo/x").body.substr(0, 11), "GET /echo/x");
  for (const HttpHeaders& headers : {HttpHeaders{{"Accept", "application/json"}}, HttpHeaders{}}) {
    const HttpReply got = get("/titles", headers);
    EXPECT_EQ(got.status, 404);
    EXPECT_EQ(got.headers.at("content-type"), "application/problem+json");
  }
  for (const char* refused :
       {"application/json", "text/html;q=0", "*/*, text/html; level=1; Q=0.00", "text/htmlx"})
    EXPECT_EQ(get("/", {{"Accept", refused}}).status, 404) << refused;
  EXPECT_EQ(get("/", {{"Accept", "application/json, TEXT/HTML;q=0.001"}}).status, 200);
  EXPECT_EQ(client().post("/titles", "text/plain", "").value().status, 404);
  EXPECT_EQ(
      operator_client().request("GET", "/", "", "", {{"Accept", "text/html"}}, kPatience).value().status,
      404);
}

TEST_F(PagesTest, lets_browsers_keep_what_has_its_hash_in_its_name_and_ask_again_for_the_rest) {
  EXPECT_EQ(get("/assets/app-3f2a.js").headers.at("cache-control"), "public, max-age=31536000, immutable");
  EXPECT_EQ(get("/assets/app-3f2a.js").headers.at("content-type"), "text/javascript; charset=utf-8");
  const HttpReply page = get("/");
  EXPECT_EQ(page.headers.at("cache-control"), "no-cache");
  const std::string tag = page.headers.at("etag");
  EXPECT_EQ(tag, "\"" + crypto::to_hex(crypto::sha256(std::string_view("<!doctype html>"))) + "\"");
  const HttpReply same = get("/", {{"If-None-Match", "\"other\", W/" + tag}});
  EXPECT_EQ(same.status, 304);
  EXPECT_EQ(same.body, "");
  EXPECT_EQ(get("/", {{"If-None-Match", "*"}}).status, 304);
  EXPECT_EQ(get("/", {{"If-None-Match", "\"other\""}}).status, 200);
}

TEST_F(PagesTest, compresses_as_the_client_accepts_it) {
  const auto encoded = [this](const std::string& path, const std::string& accepted) {
    const HttpReply got = get(path, {{"Accept", "text/html"}, {"Accept-Encoding", accepted}});
    EXPECT_EQ(got.headers.at("vary"), path == "/" ? "Accept-Encoding, Accept" : "Accept-Encoding");
    return (got.headers.contains("content-encoding") ? got.headers.at("content-encoding") : "") + ": " +
           got.body;
  };
  EXPECT_EQ(encoded("/", "gzip, deflate, br"), "br: br of the page");
  EXPECT_EQ(encoded("/", "gzip;q=1.0, br;q=0"), "gzip: gzip");
  EXPECT_EQ(encoded("/", "br; q=0.0, GZIP; q=0.5"), "gzip: gzip");
  EXPECT_EQ(encoded("/", "deflate"), ": <!doctype html>");
  EXPECT_EQ(encoded("/assets/app-3f2a.js", "br, gzip"), "gzip: run");
  EXPECT_EQ(encoded("/favicon.svg", "br, gzip"), ": <svg/>");
  // Each form is a representation of its own.
  EXPECT_NE(get("/").headers.at("etag"), get("/", {{"Accept-Encoding", "br"}}).headers.at("etag"));
}

TEST_F(PagesTest, answers_only_who_calls_this_node_by_its_name) {
  const std::string other = raw("GET / HTTP/1.1\r\nHost: elsewhere.example\r\nConnection: close\r\n\r\n");
  EXPECT_TRUE(other.starts_with("HTTP/1.1 421 ")) << other;
  EXPECT_EQ(get("/", {{"Origin", "http://elsewhere.example"}}).status, 421);
  EXPECT_EQ(get("/assets/app-3f2a.js", {{"Origin", server->origin()}}).status, 200);
}

TEST(PagesInDirectory, reads_its_files_and_no_others) {
  const std::filesystem::path directory = std::filesystem::path(::testing::TempDir()) / "pages_test";
  std::filesystem::create_directories(directory / "pages" / "assets");
  std::ofstream(directory / "pages" / "index.html") << "new";
  std::ofstream(directory / "secret") << "secret";
  const PageFiles files = pages_in(directory / "pages");
  EXPECT_EQ(files("index.html"), "new");
  EXPECT_EQ(files("assets"), std::nullopt);
  EXPECT_EQ(files("../secret"), std::nullopt);
  EXPECT_EQ(files(directory / "secret"), std::nullopt);
  EXPECT_EQ(files("gone.js"), std::nullopt);
  std::filesystem::remove_all(directory);
}

}  // namespace
}  // namespace circula::node
