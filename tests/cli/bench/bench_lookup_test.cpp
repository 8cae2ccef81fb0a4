// What `circula bench` calls lost, and what it does not.
#include "demo/bench/bench_lookup.h"

#include <gtest/gtest.h>

#include <atomic>

#include "crypto/encoding.h"
#include "node/http/http_server.h"

namespace circula::cli {
namespace {

const crypto::Digest kChain{};

// A node whose final log has one entry.
class NodeWithOneEntry {
 public:
  explicit NodeWithOneEntry(const std::string& record, const crypto::Digest& chain = kChain) {
    std::vector<node::Route> routes;
    const auto add = [&](const std::string& path, const std::string& body, std::atomic<int>* refusals) {
      routes.push_back(
          {node::Method::get,
           path,
           node::Visibility::public_,
           "",
           [body, refusals](const node::Request& request, const node::Respond& respond) {
             respond(refusals != nullptr && (*refusals)-- > 0
                         ? node::Response::problem(error(Code::E_UNAVAILABLE, "not now"), request.trace)
                         : node::Response::json(200, body));
           },
           {{"first", "", "Decimal"}, {"limit", "", "Limit"}}});
    };
    add("/v1/status",
        R"({"chain_id":")" + crypto::to_hex(chain.view()) + R"(","checkpoint":{"size":"1","height":"1"}})",
        nullptr);
    add("/v1/entries",
        R"({"entries":[{"kind":"record","index":"0","outcome":0,"record":")" + record + "\"}]}",
        &refused_pages);
    add("/v1/blocks/1", R"({"log_root":"11","state_root":"22"})", &refused_blocks);
    server_ = node::HttpServer::start({}, node::RouteTable::make(std::move(routes)).value()).value();
  }
  [[nodiscard]] std::string url() const { return server_->origin(); }

  std::atomic<int> refused_pages{0}, refused_blocks{0};

 private:
  std::unique_ptr<node::HttpServer> server_;
};

// Record "aa" was acknowledged, and the first node has it.
BenchLookup look_up_at(const NodeWithOneEntry& second) {
  const NodeWithOneEntry first("aa");
  return look_up(BenchTarget::of_urls({first.url(), second.url()}), kChain, {{0, {"aa", 0}}}, {}).value();
}

TEST(BenchLookup, calls_lost_what_one_node_lacks) {
  const BenchLookup lookup = look_up_at(NodeWithOneEntry("bb"));
  EXPECT_EQ(lookup.lost_count, 1U);
  EXPECT_EQ(lookup.lost,
            std::vector<std::string>{
                "node 2: record aa at index 0 with outcome 0: a different entry has this index"});
}

TEST(BenchLookup, does_not_ask_a_node_of_another_chain_that_has_the_address_of_a_stopped_one) {
  crypto::Digest other{};
  other[0] = 1;
  const BenchLookup lookup = look_up_at(NodeWithOneEntry("bb", other));
  EXPECT_EQ(lookup.lost_count, 0U);
  EXPECT_EQ(lookup.not_asked, std::vector<std::uint16_t>{2});
}

TEST(BenchLookup, asks_again_when_a_request_fails) {
  NodeWithOneEntry second("aa");
  second.refused_pages = second.refused_blocks = 1;
  const BenchLookup lookup = look_up_at(second);
  EXPECT_EQ(lookup.found, 1U);
  EXPECT_EQ(lookup.contradictions, std::vector<std::string>{});
}

TEST(BenchLookup, says_why_a_node_does_not_hand_out_an_entry) {
  NodeWithOneEntry second("aa");
  second.refused_pages = 1'000;
  const BenchLookup lookup = look_up_at(second);
  ASSERT_EQ(lookup.lost.size(), 1U);
  EXPECT_TRUE(lookup.lost.front().ends_with("returned an unexpected response (HTTP 503)"))
      << lookup.lost.front();
}

}  // namespace
}  // namespace circula::cli
