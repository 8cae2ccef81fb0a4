#include "tests/node/http_server_fixture.h"

#include <filesystem>

#include "tests/ledger/provoked_error.h"
#include "tests/node/http/mock_server.h"

namespace circula::node {
namespace {

using ledger::Code;
using std::chrono::milliseconds;
using testing::HttpServerTest;
using testing::kHost;
using testing::MockServer;
using testing::RawSocket;
using namespace std::string_literals;

TEST(HttpClient, names_what_is_wrong_with_a_url) {
  for (const std::string url :
       {"", "127.0.0.1:80", "ftp://x", "http://", "http://h:0", "http://h:65536", "http://h:x",
        "http://h/path", "http://[::1", "http://a b", "http://u@h", "http://h\r\nX: y"}) {
    const auto made = HttpClient::make({.url = url});
    ASSERT_TRUE(made.has_error()) << url;
    EXPECT_EQ(made.error().code, Code::E_USAGE);
  }
  EXPECT_EQ(HttpClient::make({.url = "http://LocalHost:8401/"}).value().origin(), "http://localhost:8401");
  EXPECT_EQ(HttpClient::make({.url = "https://[::1]:8401"}).value().origin(), "https://[::1]:8401");
}

TEST(HttpClient, says_when_nobody_answers) {
  auto http = HttpClient::make({.url = "http://127.0.0.1:1"}).value();
  const auto refused = http.get("/");
  ASSERT_TRUE(refused.has_error());
  EXPECT_EQ(refused.error().code, Code::E_CONNECT);
  ledger::test::expect_provoked_error(refused.error());
}

TEST_F(HttpServerTest, a_client_gives_up_after_its_timeout_and_can_go_on) {
  start();
  HttpClientOptions chosen;
  chosen.url = server->origin();
  chosen.timeout = milliseconds(50);
  HttpClient http = HttpClient::make(chosen).value();
  EXPECT_EQ(http.get("/later").error().code, Code::E_TIMEOUT);
  EXPECT_EQ(http.get("/echo/x").value().status, 200);
}

TEST_F(HttpServerTest, a_client_skips_interim_responses) {
  start();
  HttpClient http = client();
  const std::string body(100'000, 'x');  // more than one read, so the server sends 100 Continue
  const HttpReply reply = http.post("/echo", "text/plain", body, {{"Expect", "100-continue"}}).value();
  EXPECT_EQ(reply.status, 200);
  EXPECT_TRUE(reply.body.ends_with(body));
  EXPECT_TRUE(http.get("/echo/next").value().body.starts_with("GET /echo/next"));
}

TEST(HttpClient, opens_no_socket_before_the_first_request) {
  const auto descriptors = [] {
    return std::distance(std::filesystem::directory_iterator("/proc/self/fd"), {});
  };
  const auto before = descriptors();
  const auto http = HttpClient::make({"https://127.0.0.1"});
  EXPECT_EQ(descriptors(), before);
}

TEST(HttpClient, sends_the_request_unchanged_and_follows_no_redirect) {
  const MockServer mock([](int socket) {
    MockServer::write(
        socket,
        "HTTP/1.1 103 Hints\r\nA: 0\r\n\r\nHTTP/1.1 307 Moved\r\nLocation: /\r\nA: 1\r\na: 2\r\n\r\n" +
            MockServer::read_header(socket));
  });
  const auto reply =
      HttpClient::make({"http://" + mock.address})->post("/a/..//%2e?数#b", "", {}, {{"Empty", ""}}).value();
  EXPECT_EQ(reply.status, 307);
  EXPECT_EQ(reply.headers, (HttpHeaders{{"location", "/"}, {"a", "1, 2"}}));
  EXPECT_EQ(reply.body, "POST /a/..//%2e?数#b HTTP/1.1\r\nHost: " + mock.address +
                            "\r\nUser-Agent: circula\r\nEmpty:\r\nContent-Length: 0\r\n\r\n");
}

TEST(HttpClient, resends_when_a_kept_connection_closes) {
  for (const std::string& body : {""s, std::string(1'000'000, 'x')}) {
    const MockServer mock([&](int socket) {
      MockServer::read_header(socket);
      std::string received(body.size(), '\0');
      if (!body.empty()) ::recv(socket, received.data(), received.size(), MSG_WAITALL);
      EXPECT_TRUE(received == body);
      MockServer::write(socket, "HTTP/1.1 204 No Content\r\n\r\n");
      MockServer::read_header(socket);
    });
    auto http = HttpClient::make({"http://" + mock.address}).value();
    for (int n = 0; n < 10; ++n) {
      const auto reply = http.post("/", "", body);
      ASSERT_TRUE(reply) << reply.error().detail;
    }
    EXPECT_EQ(mock.connections, 10);
  }
}

TEST(HttpClient, rejects_broken_and_oversized_responses) {
  const std::string ok = "HTTP/1.1 200 OK\r\n";
  for (const auto& [bytes, code] :
       std::map<std::string, Code>{{"", Code::E_CONNECT},
                                   {"SSH-2.0\r\n", Code::E_CONNECT},
                                   {ok + "A: 1\r\n", Code::E_CONNECT},
                                   {ok + "A: " + std::string(70'000, 'a') + "\r\n\r\n", Code::E_CONNECT},
                                   {ok + "Content-Length: 5\r\n\r\n", Code::E_SIZE},
                                   {ok + "\r\n12345", Code::E_SIZE}}) {
    const MockServer mock(MockServer::replying(bytes));
    const auto reply = HttpClient::make({.url = "http://" + mock.address, .body_bytes_max = 4})->get("/");
    ASSERT_FALSE(reply) << bytes.substr(0, 50);
    EXPECT_EQ(reply.error().code, code) << bytes.substr(0, 50);
    EXPECT_EQ(mock.connections, 1);
  }
}

TEST(HttpClient, a_silent_handshake_is_a_connection_failure) {
  const MockServer mock(&MockServer::await_close);
  const auto failure = HttpClient::make({"https://" + mock.address, milliseconds(50)})->get("/").error();
  EXPECT_EQ(failure.code, Code::E_CONNECT);
  EXPECT_TRUE(failure.detail.text().ends_with("no connection within 50 ms")) << failure.detail;
}

TEST_F(HttpServerTest, a_download_has_no_size_limit_and_times_out_when_it_stalls) {
  stay_open = true;
  start();
  std::size_t bytes = 0;
  const auto count = [&](std::uint16_t, std::string_view piece) {
    bytes += piece.size();
    return true;
  };
  EXPECT_TRUE(HttpClient::make({.url = server->origin(), .body_bytes_max = 4})->download("/size", {}, count));
  EXPECT_EQ(bytes, 3'000'000u);
  auto http = HttpClient::make({.url = server->origin(), .timeout = milliseconds(50)}).value();
  EXPECT_EQ(http.download("/events", {}, count).error().code, Code::E_TIMEOUT);
  EXPECT_EQ(http.request("GET", "/echo/x", "", "", {}, kPatience).value().body, "GET /echo/x id=x ");
}

}  // namespace
}  // namespace circula::node
