#include "demo/bench/bench_connection.h"

#include "tests/node/http/mock_server.h"

namespace circula::cli {
namespace {

using node::testing::MockServer;

BenchConnection bench_connection_to(const MockServer& mock) {
  return {node::HttpClient::make({"http://" + mock.address}).value(), std::chrono::seconds(60)};
}

TEST(BenchConnection, keeps_its_connection_and_resends_when_it_closes) {
  const std::string body(200'000, 'x');
  const MockServer mock([&](int socket) {
    for (int n = 0; n < 2; ++n)
      MockServer::replying("HTTP/1.1 202 OK\r\nContent-Length: 200000\r\n\r\n" + body)(socket);
  });
  BenchConnection connection = bench_connection_to(mock);
  for (int n = 0; n < 4; ++n) {
    const node::HttpReply reply = connection.post("/", "").value();
    EXPECT_EQ(reply.status, 202);
    EXPECT_TRUE(reply.body == body);
  }
  EXPECT_EQ(mock.connections, 2);
}

TEST(BenchConnection, returns_nothing_without_a_complete_response) {
  EXPECT_FALSE(bench_connection_to(MockServer(nullptr)).post("/", ""));
  for (const char* bytes : {"", "SSH-2.0\r\n\r\n", "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n1"})
    EXPECT_FALSE(bench_connection_to(MockServer(MockServer::replying(bytes))).post("/", "")) << bytes;
}

}  // namespace
}  // namespace circula::cli
