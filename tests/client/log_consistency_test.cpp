// Consistency between checkpoints, from the tiles of a log of three tile levels.
#include "client/proofs/log_consistency.h"

#include <gtest/gtest.h>

#include <random>

#include "crypto/tiles.h"
#include "node/http/http_server.h"
#include "tests/client/test_context.h"

namespace circula::cli::testing {
namespace {

class LogConsistency : public ::testing::Test {
 protected:
  static constexpr std::uint64_t kSize = 66'000;

  void SetUp() override {
    ASSERT_TRUE(crypto::init());
    for (std::uint64_t n = 0; n < kSize; ++n)
      tree_.append(crypto::leaf_hash(crypto::as_bytes(std::to_string(n))));
    std::vector<node::Route> routes;
    routes.push_back({node::Method::get, "/tile/{tile*}", node::Visibility::public_, "",
                      [this](const node::Request& request, const node::Respond& respond) {
                        respond(node::Response::bytes(tile(request.params.at("tile"))));
                      }});
    server_ = node::HttpServer::start({}, node::RouteTable::make(std::move(routes)).value()).value();
    client_.emplace(NodeClient::make_for(context_, server_->origin()).value());
  }

  crypto::Bytes tile(const std::string& path) {
    ++requests_;
    const auto name = crypto::TileName::parse("tile/" + path).value();
    crypto::Bytes bytes;
    for (unsigned at = 0; at < name.width; ++at) {
      const auto hash =
          tree_.subtree(*name.level * crypto::kTileHeight, name.index * crypto::kTileWidth + at);
      crypto::put_bytes(bytes, (is_forging_ ? crypto::Digest{} : hash.value()).view());
    }
    return bytes;
  }

  LogRoot log(std::uint64_t size) const { return {size, tree_.root_at(size).value()}; }

  crypto::MemoryTree tree_;
  TestContext context_;
  std::atomic<int> requests_ = 0;
  std::atomic<bool> is_forging_ = false;
  std::unique_ptr<node::HttpServer> server_;
  std::optional<NodeClient> client_;
};

TEST_F(LogConsistency, accepts_every_prefix_and_no_other_root_with_two_requests_for_each_level) {
  std::vector<std::uint64_t> sizes{1, 2, 255, 256, 257, 512, 65'535, 65'536, 65'537, kSize};
  std::mt19937_64 random(1);
  for (int n = 0; n < 6; ++n) sizes.push_back(1 + random() % kSize);
  for (const std::uint64_t newer : sizes) {
    for (const std::uint64_t older : sizes) {
      requests_ = 0;
      EXPECT_EQ(extends(*client_, log(newer), log(older)).value(), older <= newer) << older << " " << newer;
      EXPECT_LE(requests_, 6);
      EXPECT_FALSE(extends(*client_, log(newer), {older, crypto::Digest{}}).value());
    }
  }
}

TEST_F(LogConsistency, blames_forged_tiles_on_the_node_instead_of_reporting_a_fork) {
  is_forging_ = true;
  EXPECT_EQ(extends(*client_, log(1'000), log(300)).error().code, Code::E_PROOF);
}

}  // namespace
}  // namespace circula::cli::testing
