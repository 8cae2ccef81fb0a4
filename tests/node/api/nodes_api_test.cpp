// GET /v1/nodes: strangers learn whether records are ordered, and who supervises or runs nodes what to do.
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

namespace json = boost::json;
using testing::text;

class ApiNodes : public testing::ApiServer {
 protected:
  ApiNodes() {
    backend.change_status([&] {
      backend.peers[1].condition = Condition{.disk_low = true, .executed_height = 0};
      backend.peers[1].clock_ahead_ms = -40;
    });
    backend.health_now = {{{.kind = FindingKind::kDiskLow,
                            .node = 2,
                            .text = "node 2's disk",
                            .remedy = "make room",
                            .command = "df",
                            .since_ms = kFoundMs}},
                          {1, 1, "tolerates the failure of one more voter"}};
  }
  static constexpr std::uint64_t kFoundMs = 1'682'899'200'000;  // 2023-05-01T08:00:00+08:00
};

TEST_F(ApiNodes, a_stranger_learns_whether_records_are_ordered_and_who_counts) {
  const json::object answer = get("/v1/nodes").json();
  EXPECT_EQ(answer.at("summary"), json::parse(R"({"state": "running",
      "en": "Running; tolerates one node failure", "zh": "运行正常；还能承受 1 个节点故障"})"));
  const json::object expected{{"node_id", 1},       {"role", "voter"}, {"oid", chain.oid("exchange")},
                              {"name", "exchange"}, {"up", true},      {"counts", true}};
  EXPECT_EQ(answer.at("nodes").at(0), expected);
  EXPECT_EQ(answer.at("nodes").at(1).at("counts"), false);
  EXPECT_FALSE(answer.at("nodes").at(1).as_object().contains("findings"));
  EXPECT_EQ(get("/v1/status").json().at("summary"), answer.at("summary"));
}

TEST_F(ApiNodes, who_supervises_or_runs_nodes_sees_what_is_wrong_and_what_to_do) {
  (void)record(registration("member", 500));
  for (const char* who : {"regulator", "auditor", "exchange"}) {
    const json::object node = get("/v1/nodes", who).json().at("nodes").at(1).as_object();
    EXPECT_EQ(text(node, "address"), "127.0.0.1:7402") << who;
    EXPECT_EQ(text(node, "clock_ahead_ms"), "-40");
    EXPECT_EQ(text(node, "behind"), "1");
    EXPECT_EQ(text(node, "disk"), "low");
    const json::value& finding = node.at("findings").at(0);
    EXPECT_EQ(text(finding, "finding"), "disk_low");
    EXPECT_EQ(text(finding, "since"), "2023-05-01T08:00:00+08:00");
    EXPECT_EQ(text(finding.at("symptom"), "en"), "Node 2 is low on disk space");
    EXPECT_EQ(text(finding.at("impact"), "zh"), "不久将无法接收新区块");
    EXPECT_FALSE(text(finding.at("cause"), "en").empty());
    EXPECT_FALSE(text(finding.at("action"), "en").empty());
  }
  EXPECT_FALSE(get("/v1/nodes", "member").json().at("nodes").at(1).as_object().contains("address"));
}

}  // namespace
}  // namespace circula::node
