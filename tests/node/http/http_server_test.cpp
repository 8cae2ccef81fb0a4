#include <boost/json/parse.hpp>

#include "tests/ledger/provoked_error.h"
#include "tests/node/http_server_fixture.h"

namespace circula::node {
namespace {

using ledger::Code;
using std::chrono::milliseconds;
using testing::HttpServerTest;
using testing::kHost;
using testing::RawSocket;
using namespace std::string_literals;

TEST_F(HttpServerTest, hands_a_handler_what_the_client_sent) {
  start();
  HttpClient http = client();
  const HttpReply got = http.get("/echo/a%20b?q=1+2").value();
  EXPECT_EQ(got.status, 200);
  EXPECT_EQ(got.body, "GET /echo/a%20b id=a b ?q=1 2 ");
  EXPECT_EQ(got.headers.at("content-type"), "text/plain; charset=utf-8");
  EXPECT_EQ(http.post("/echo", "text/plain", "the body").value().body, "POST /echo the body");
}

TEST_F(HttpServerTest, sends_security_headers_and_none_for_other_origins) {
  start();
  const HttpReply got = client().get("/echo/x").value();
  EXPECT_EQ(got.headers.at("x-content-type-options"), "nosniff");
  EXPECT_EQ(got.headers.at("x-frame-options"), "DENY");
  EXPECT_EQ(
      got.headers.at("content-security-policy"),
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
      "connect-src 'self'; worker-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'");
  EXPECT_EQ(got.headers.at("cache-control"), "no-store");
  EXPECT_FALSE(got.headers.contains("access-control-allow-origin"));
}

TEST_F(HttpServerTest, keeps_a_connection_for_many_requests) {
  start();
  HttpClient http = client();
  for (int n = 0; n < 100; ++n) EXPECT_EQ(http.get("/echo/" + std::to_string(n)).value().status, 200);
  EXPECT_EQ(server->counters().connections, 1u);
  EXPECT_EQ(server->counters().requests, 100u);
}

TEST_F(HttpServerTest, answers_requests_that_come_all_at_once_in_their_order) {
  start();
  const std::string one = "GET /echo/1 HTTP/1.1\r\n" + std::string(kHost) + "\r\n";
  const std::string last = "GET /echo/2 HTTP/1.1\r\n" + std::string(kHost) + "Connection: close\r\n\r\n";
  const std::string answers = raw(one + one + last);
  EXPECT_LT(answers.find("id=1"), answers.rfind("id=1"));
  EXPECT_LT(answers.rfind("id=1"), answers.find("id=2"));
}

TEST_F(HttpServerTest, answers_a_head_request_without_the_body) {
  start();
  const HttpReply got = client().request("HEAD", "/size", "", "", {}, kPatience).value();
  EXPECT_EQ(got.status, 200);
  EXPECT_EQ(got.headers.at("content-length"), "3000000");
  EXPECT_EQ(got.body, "");
}

TEST_F(HttpServerTest, sends_large_answers_whole) {
  start();
  HttpClient http = client();
  for (int n = 0; n < 3; ++n) EXPECT_EQ(http.get("/size").value().body.size(), 3'000'000u);
}

TEST_F(HttpServerTest, describes_errors_as_problems) {
  start();
  const HttpReply got =
      client()
          .get("/problem", {{"traceparent", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"}})
          .value();
  EXPECT_EQ(got.status, 429);
  EXPECT_EQ(got.headers.at("content-type"), "application/problem+json");
  EXPECT_EQ(got.headers.at("retry-after"), "1");
  EXPECT_EQ(got.headers.at("trace-id"), "0af7651916cd43dd8448eb211c80319c");
  for (const std::string_view part :
       {R"("type":"\/errors\/E_QUOTA")", R"("title":"Too many requests")", R"("status":429)",
        R"("detail":"slow \"down\"")", R"("code":"E_QUOTA")", R"("retryable":true)",
        R"("fields":["records[3]"])", R"("trace":"0af7651916cd43dd8448eb211c80319c")"}) {
    std::string plain(part);
    std::erase(plain, '\\');
    std::string body = got.body;
    std::erase(body, '\\');
    EXPECT_NE(body.find(plain), std::string::npos) << part << " in " << got.body;
  }
}

// What a request says may stand in the answer; the answer stays JSON whatever bytes it quotes.
TEST_F(HttpServerTest, quotes_any_bytes_of_a_request_in_a_problem_that_parses) {
  start();
  const std::string own_host = "Host: localhost\r\n";
  for (const std::string& request : std::vector<std::string>{
           "GET /echo/x HTTP/1.1\r\nHost: clo3\x91\r\n",
           "GET /echo/x HTTP/1.1\r\n" + own_host + "Origin: http://\xff\xfe\r\n",
           "GET /\xc3 HTTP/1.1\r\n" + own_host,
           "GET /%ff HTTP/1.1\r\n" + own_host,
           "GET /echo/x?%ff=1 HTTP/1.1\r\n" + own_host,
           "GET /echo/x?q=%ff HTTP/1.1\r\n" + own_host,
           "BR\xffW /echo/x HTTP/1.1\r\n" + own_host,
       }) {
    const std::string got = raw(request + "Connection: close\r\n\r\n");
    const std::size_t head_end = got.find("\r\n\r\n");
    ASSERT_NE(head_end, std::string::npos) << request;
    if (got.find("problem+json") == std::string::npos) continue;  // echoed, or refused without a word
    boost::system::error_code bad;
    const boost::json::value problem = boost::json::parse(got.substr(head_end + 4), bad);
    EXPECT_FALSE(bad) << request << got;
    EXPECT_TRUE(problem.is_object() && problem.as_object().contains("code")) << request << got;
  }
}

TEST_F(HttpServerTest, refuses_unknown_paths_methods_and_parameters) {
  start();
  HttpClient http = client();
  const HttpReply path = http.get("/ech").value();
  EXPECT_EQ(path.status, 404);
  EXPECT_NE(path.body.find("E_NO_ROUTE"), std::string::npos);
  EXPECT_NE(path.body.find("did you mean"), std::string::npos);
  const HttpReply method = http.post("/echo/x", "", "").value();
  EXPECT_EQ(method.status, 405);
  EXPECT_EQ(method.headers.at("allow"), "GET, HEAD");
  EXPECT_EQ(http.request("BREW", "/echo/x", "", "", {}, kPatience).value().status, 405);
  EXPECT_EQ(http.get("/echo/x?unknown=1").value().status, 400);
  EXPECT_EQ(http.get("/echo/x?q=1&q=2").value().status, 400);
  EXPECT_EQ(http.get("/echo/..%2f").value().status, 400);
}

TEST_F(HttpServerTest, answers_only_to_its_own_names) {
  options.hosts = {"node.example"};
  start();
  HttpClient http = client();
  const std::string port = std::to_string(server->port());
  for (const std::string& host :
       std::vector<std::string>{"localhost", "127.0.0.1", "[::1]", "LOCALHOST:" + port, "node.example:80"}) {
    EXPECT_NE(raw("GET /echo/x HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n").find(" 200 "),
              std::string::npos)
        << host;
  }
  for (const std::string host :
       {"evil.example", "localhost.evil.example", "127.0.0.2", "[::1", "node.example.evil", "localhost:1"}) {
    const std::string got = raw("GET /echo/x HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n");
    EXPECT_NE(got.find(" 421 "), std::string::npos) << host;
    EXPECT_NE(got.find("E_EXPECTED_HOST"), std::string::npos);
  }
  EXPECT_NE(raw("GET /echo/x HTTP/1.1\r\nConnection: close\r\n\r\n").find(" 400 "), std::string::npos);
}

TEST_F(HttpServerTest, refuses_requests_from_pages_of_other_hosts) {
  start();
  HttpClient http = client();
  EXPECT_EQ(http.get("/echo/x", {{"Origin", server->origin()}}).value().status, 200);
  EXPECT_EQ(http.get("/echo/x", {{"Origin", "https://evil.example"}}).value().status, 421);
  EXPECT_EQ(http.get("/echo/x", {{"Origin", "null"}}).value().status, 421);
}

TEST_F(HttpServerTest, says_the_date_of_each_answer) {
  start();
  const std::string date = client().get("/echo/x").value().headers.at("date");
  std::tm parts{};
  const char* const rest = strptime(date.c_str(), "%a, %d %b %Y %H:%M:%S GMT", &parts);
  ASSERT_TRUE(rest != nullptr && *rest == '\0' && date.size() == 29) << date;
  EXPECT_LE(std::abs(std::difftime(timegm(&parts), std::time(nullptr))), kPatience.count() / 1000);
}

TEST_F(HttpServerTest, behind_a_proxy_it_is_what_clients_open) {
  options.origin = PublicOrigin::parse("https://ledger.example").value();
  start();
  const auto status_of = [this](const std::string& headers) {
    return raw("GET /echo/x HTTP/1.1\r\nConnection: close\r\n" + headers + "\r\n").substr(9, 3);
  };
  EXPECT_EQ(status_of("Host: ledger.example\r\nOrigin: https://ledger.example\r\n"), "200");
  EXPECT_EQ(status_of("Host: ledger.example:443\r\nOrigin: https://ledger.example\r\n"), "200");
  EXPECT_EQ(status_of("Host: ledger.example\r\nOrigin: http://ledger.example\r\n"), "421");
  EXPECT_EQ(status_of("Host: ledger.example:80\r\n"), "421");
  EXPECT_EQ(status_of("Host: evil.example\r\n"), "421");
  EXPECT_EQ(status_of("Host: localhost\r\nOrigin: http://localhost\r\n"), "200") << "its own address stays";
}

// Whoever watches a node asks by the address of its pod, or in HTTP/1.0 without any name. Under 421 a healthy
// node was started again and again.
TEST_F(HttpServerTest, answers_a_probe_by_whatever_name_and_nothing_else) {
  start();
  for (const std::uint16_t port : {server->port(), server->operator_port()}) {
    const auto status_of = [port](const std::string& request) {
      const RawSocket socket(port);
      EXPECT_TRUE(socket.write(request + "Connection: close\r\n\r\n"));
      return socket.read_all().substr(0, 12);
    };
    const std::string by_address = "Host: 10.1.2.3:8401\r\n";
    const std::string from_a_page = std::string(kHost) + "Origin: https://watch.example\r\n";
    EXPECT_EQ(status_of("GET /probe HTTP/1.1\r\n" + by_address), "HTTP/1.1 200");
    EXPECT_EQ(status_of("HEAD /probe HTTP/1.1\r\n" + by_address), "HTTP/1.1 200");
    EXPECT_EQ(status_of("GET /probe HTTP/1.1\r\n" + from_a_page), "HTTP/1.1 200");
    EXPECT_EQ(status_of("GET /probe HTTP/1.1\r\n"), "HTTP/1.1 200");
    EXPECT_EQ(status_of("GET /probe HTTP/1.0\r\n"), "HTTP/1.1 200");
    for (const std::string other : {"GET /echo/x", "GET /inside", "GET /probe/x", "POST /probe", "GET /"}) {
      EXPECT_EQ(status_of(other + " HTTP/1.1\r\n" + by_address), "HTTP/1.1 421") << other;
      EXPECT_EQ(status_of(other + " HTTP/1.1\r\n" + from_a_page), "HTTP/1.1 421") << other;
      EXPECT_EQ(status_of(other + " HTTP/1.0\r\n"), "HTTP/1.1 400") << other;
    }
  }
}

TEST_F(HttpServerTest, party_and_regulator_routes_need_a_session) {
  start();
  HttpClient http = client();
  for (const std::string path : {"/mine", "/scope"}) {
    const HttpReply refused = http.get(path).value();
    EXPECT_EQ(refused.status, 401);
    EXPECT_EQ(refused.headers.at("www-authenticate"), "Bearer");
    EXPECT_NE(refused.body.find("E_SESSION"), std::string::npos);
    EXPECT_EQ(http.get(path, {{"Authorization", "Bearer bad"}}).value().status, 401);
    for (const std::string scheme : {"Bearer", "bearer"})
      EXPECT_EQ(http.get(path, {{"Authorization", scheme + " good"}}).value().status, 200);
  }
  EXPECT_NE(http.get("/echo/x", {{"Authorization", "Bearer good"}}).value().body.find("caller"),
            std::string::npos);
  EXPECT_EQ(http.get("/echo/x", {{"Authorization", "Bearer bad"}}).value().status, 200);
}

TEST_F(HttpServerTest, operator_routes_exist_on_the_operators_listener_only) {
  start();
  EXPECT_EQ(client().get("/inside").value().status, 404);
  HttpClient inner = operator_client();
  EXPECT_EQ(inner.get("/inside").value().status, 200);
  EXPECT_EQ(inner.get("/echo/x").value().status, 200);
  EXPECT_EQ(inner.get("/mine", {{"Authorization", "Bearer good"}}).value().status, 404);
}

TEST_F(HttpServerTest, a_handler_may_answer_later_from_another_thread) {
  options.threads = 1;
  start();
  std::vector<std::thread> asking;
  std::atomic<int> good = 0;
  for (int n = 0; n < 20; ++n) {
    asking.emplace_back([&] {
      if (client().get("/later").value().body == "at last") ++good;
    });
  }
  ASSERT_TRUE(eventually([&] { return later.count() == 20; }));  // twenty wait, and the one thread is free:
  EXPECT_EQ(client().get("/echo/x").value().status, 200);
  for (Respond& respond : later.take()) {
    respond(Response::text(200, "at last"));
    respond(Response::text(200, "a second answer is ignored"));
  }
  for (std::thread& thread : asking) thread.join();
  EXPECT_EQ(good, 20);
}

TEST_F(HttpServerTest, a_handler_that_forgets_or_throws_is_answered_for) {
  start();
  HttpClient http = client();
  EXPECT_EQ(http.get("/dropped").value().status, 503);
  EXPECT_EQ(http.get("/throws").value().status, 503);
  EXPECT_EQ(http.get("/echo/x").value().status, 200);
}

TEST_F(HttpServerTest, a_handler_that_never_answers_is_given_up) {
  options.limits.handler_deadline = milliseconds(30);
  start();
  const HttpReply late = client().get("/later").value();
  EXPECT_EQ(late.status, 504);
  EXPECT_NE(late.body.find("E_TIMEOUT"), std::string::npos);
  ledger::test::expect_provoked_in(late.body);
}

TEST_F(HttpServerTest, stops_while_answers_are_due_and_ignores_them_afterwards) {
  start();
  std::thread asking([&] { EXPECT_EQ(client().get("/later").error().code, Code::E_CONNECT); });
  ASSERT_TRUE(eventually([&] { return later.count() == 1; }));
  server->stop();
  asking.join();
  server.reset();
  for (Respond& respond : later.take()) respond(Response::text(200, "too late"));
}

TEST_F(HttpServerTest, an_absolute_form_target_overrides_the_host_header) {
  start();
  const auto send = [this](const std::string& target, const std::string& host) {
    return raw("GET " + target + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n");
  };
  EXPECT_TRUE(send(server->origin() + "/echo/a?q=1", "other.example").ends_with("GET /echo/a id=a ?q=1 "));
  EXPECT_TRUE(send("/echo/a?q=http://b", "localhost").ends_with("?q=http://b "));
  EXPECT_TRUE(send("HTTP://localhost", "localhost").starts_with("HTTP/1.1 404 "));
  EXPECT_TRUE(send("http://other.example/echo/a", "localhost").starts_with("HTTP/1.1 421 "));
  for (const char* malformed : {"http://user@localhost/echo/a", "http:///echo/a", "ftp://localhost/echo/a"})
    EXPECT_TRUE(send(malformed, "localhost").starts_with("HTTP/1.1 400 ")) << malformed;
}

}  // namespace
}  // namespace circula::node
