// A node whose chain/ was lost, or replaced by an older copy, has forgotten what it acknowledged. As a voter
// it would help to elect a leader that lacks acknowledged records: it does not start, or its word does not
// count.
#include <filesystem>

#include "cli/consortium/cluster.h"
#include "node/http/http_client.h"
#include "tests/e2e/consortium.h"

namespace circula::e2e {
namespace {

namespace fs = std::filesystem;

constexpr int kExitConfig = 10;
constexpr int kExitCorrupt = 20;

class LostBlocks : public Consortium {
 protected:
  void SetUp() override {
    bring_up();
    (void)submit_asset("first");
    ASSERT_EQ(run({"down", "--dir", net()}, variables()).exit, 0);
    fs::copy(net() + "/1/chain", file("older"));
    ASSERT_EQ(run({"up", "--dir", net()}, variables()).exit, 0);
    (void)submit_asset("second");
    ASSERT_EQ(run({"down", "--dir", net()}, variables()).exit, 0);
    fs::remove_all(net() + "/1/chain");
  }
  void expect_no_start(int exit = kExitCorrupt, const std::string& because = "E_STORAGE_CORRUPT") const {
    const Ended ended = run({"node", "run", "--config", net() + "/1/node.toml"}, variables());
    EXPECT_EQ(ended.exit, exit) << ended.err;
    EXPECT_NE((ended.out + ended.err).find(because), std::string::npos) << ended.out << ended.err;
  }
};

TEST_F(LostBlocks, a_node_without_its_chain_does_not_start) { expect_no_start(); }

TEST_F(LostBlocks, a_node_with_an_older_chain_does_not_start) {
  fs::copy(file("older"), net() + "/1/chain");
  expect_no_start();
}

TEST_F(LostBlocks, a_node_without_chain_and_meta_does_not_start) {
  fs::remove_all(net() + "/1/meta");
  expect_no_start();
}

// With the other's vote it could vote a second time, and nobody would remember more of it.
TEST_F(LostBlocks, a_node_with_the_disk_of_another_one_does_not_start) {
  for (const char* part : {"chain", "meta", "state", "index"}) {
    fs::remove_all(net() + "/1/" + part);
    fs::copy(net() + "/2/" + part, net() + "/1/" + part);
  }
  expect_no_start(kExitConfig, "the data directory belongs to another node");
}

TEST_F(LostBlocks, a_voter_without_any_store_does_not_start_but_a_learner_does) {
  for (const char* node : {"/1/", "/5/"}) {
    for (const char* part : {"chain", "meta", "state", "index", "views"}) fs::remove_all(net() + node + part);
  }
  expect_no_start(kExitCorrupt, "circula restore");
  EXPECT_FALSE(fs::exists(net() + "/1/meta")) << "it would prevent the restore";
  EXPECT_EQ(run({"config", "check", net() + "/5/node.toml"}, variables()).exit, 0);
}

// With keys that were copied before its first start, it looks like a new node; the other voters remember.
TEST_F(LostBlocks, a_node_that_lost_everything_follows_and_its_word_does_not_count) {
  for (const char* part : {"meta", "state", "index"}) fs::remove_all(net() + "/1/" + part);
  for (const auto& entry : fs::directory_iterator(net() + "/homes/exchange-a/node/keys")) {
    if (entry.path().filename().string().starts_with("node.started-")) fs::remove(entry);
  }
  ASSERT_EQ(run({"up", "--dir", net()}, variables()).exit, 0);
  const std::string asset = submit_asset("third");
  const auto cluster = cli::read_cluster(net());
  ASSERT_TRUE(cluster);
  const std::string url = cluster->nodes.front().url();
  EXPECT_TRUE(eventually([&] {
    return run({"show", asset, "--url", url}, variables("provider")).exit == 0;
  }));
  const Ended status = run({"status", "--json", "--url", url}, variables());
  EXPECT_EQ(value_at(status.out, "/in_doubt"), "true") << status.out;
  EXPECT_NE(value_at(status.out, "/why_in_doubt").find("has seen state that is missing"), std::string::npos)
      << status.out;
  EXPECT_EQ(value_at(status.out, "/role"), "follower");

  // Every node names it, and says what to do.
  const auto says = [&](const std::string& of, const std::string& text) {
    return run({"status", "--url", of}, variables()).out.find(text) != std::string::npos;
  };
  const std::string command = "circula voter replace 1 NEW.invite.json";
  for (const cli::ClusterNode& node : cluster->nodes) {
    EXPECT_TRUE(eventually([&] { return says(node.url(), command); })) << "node " << node.id;
    EXPECT_TRUE(says(node.url(), "Running; one more voter failure would stop the chain"));
    const auto probed = node::HttpClient::make({.url = node.url()})->get("/readyz?verbose");
    ASSERT_TRUE(probed) << probed.error().detail;
    EXPECT_EQ(probed->status, 200);
    EXPECT_TRUE(probed->body.starts_with("ok\ndoes_not_count: node 1 ")) << probed->body;
    const Ended list = run({"voter", "list", "--url", node.url()}, variables());
    EXPECT_NE(list.out.find(command), std::string::npos) << list.out << list.err;
    const std::string log = cluster->node_directory(node) + "/node.log";
    EXPECT_TRUE(eventually([&] {
      return read_text(log).find(R"("finding":"does_not_count","about":1)") != std::string::npos;
    })) << "node "
        << node.id;
  }

  // The way out: another node of its organisation in its place.
  const Invited fresh = invite_and_join("exchange-a");
  ASSERT_TRUE(eventually([&] { return this->status(fresh.url, "/ready") == "true"; }))
      << read_text(fresh.log);
  const std::string draft = file("replace.json");
  ASSERT_EQ(as("exchange-a", {"voter", "replace", "1", fresh.invite, "-o", draft}).exit, 0);
  sign("exchange-a", draft);
  const Ended replaced = as("exchange-b", {"sign", draft, "--yes", "--submit", "--json"});
  ASSERT_EQ(replaced.exit, 0) << replaced.err << replaced.out;
  const auto members = [&] { return run({"voter", "list", "--url", fresh.url}, variables()).out; };
  EXPECT_TRUE(eventually([&] {
    const std::string all = members();
    return all.find("  6  voter") != std::string::npos && all.find("  1  voter") == std::string::npos;
  })) << members();
  for (std::size_t other = 1; other < cluster->nodes.size(); ++other) {
    const std::string of = cluster->nodes[other].url();
    EXPECT_TRUE(eventually([&] {
      return says(of, "Running; tolerates one node failure") && !says(of, command);
    })) << of;
  }
}

}  // namespace
}  // namespace circula::e2e
