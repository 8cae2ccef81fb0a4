// A failed read was once reported as an unknown key, an ended session or the voters of genesis.
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

class DamagedStorage : public testing::ApiServer {
 protected:
  DamagedStorage() {
    (void)record(registration("newcomer", 500));
    (void)token("exchange");
    EXPECT_EQ(get("/v1/market").status, 200);  // the views are current, and read nothing more
    backend.fails_reads = true;
  }
};

TEST_F(DamagedStorage, is_never_reported_as_absence) {
  const std::string organisation = "org/" + chain.oid("exchange");
  for (const std::string& path :
       std::vector<std::string>{"/v1/policy", "/v1/nodes", "/v1/search?q=newcomer",
                                "/v1/subjects/" + organisation, "/v1/proofs/" + organisation}) {
    EXPECT_EQ(testing::text(get(path).json(), "detail"), "this node is rebuilding a damaged store") << path;
    backend.state_damaged = false;
  }
  EXPECT_EQ(open_session("buyer", server->origin()).code(), "E_UNAVAILABLE");
  backend.state_damaged = false;
  EXPECT_EQ(get("/v1/whoami", "exchange").code(), "E_UNAVAILABLE");
}

TEST_F(DamagedStorage, reveals_no_file_path) {
  const Reply reply = get("/v1/blocks/1");
  EXPECT_EQ(reply.code(), "E_STORAGE_CORRUPT");
  EXPECT_EQ(reply.body.find("srv"), std::string::npos) << reply.body;
}

}  // namespace
}  // namespace circula::node
