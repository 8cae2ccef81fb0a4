#include "tests/node/http_server_fixture.h"

namespace circula::node::testing {
namespace {

class ClientAddress : public HttpServerTest {
 protected:
  ClientAddress() {
    options.page = [](const Request& request) { return Response::text(200, request.remote); };
  }
  std::string seen(const HttpHeaders& headers) { return client().get("/page", headers).value().body; }
};

TEST_F(ClientAddress, ignores_headers_unless_one_is_configured) {
  start();
  EXPECT_EQ(seen({{"X-Real-IP", "192.0.2.1"}}), "127.0.0.1");
}

TEST_F(ClientAddress, is_the_one_that_the_proxy_names) {
  options.address_header = "x-real-ip";
  start();
  EXPECT_EQ(seen({{"X-Real-IP", "192.0.2.1"}}), "192.0.2.1");
  EXPECT_EQ(seen({{"X-Real-IP", "2001:db8:1:2:3:4:5:6"}}), "2001:db8:1:2::");
  EXPECT_EQ(seen({{"X-Real-IP", "91350100M000100Y43"}}), "127.0.0.1");
  EXPECT_EQ(seen({}), "127.0.0.1");
}

}  // namespace
}  // namespace circula::node::testing
