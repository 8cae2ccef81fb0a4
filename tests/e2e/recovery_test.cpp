// Two of four voters are gone for good: no majority, no safe answer, and people who decide.
#include <filesystem>

#include "cli/consortium/cluster.h"
#include "tests/e2e/consortium.h"
#include "tests/e2e/held_evidence.h"
#include "tests/patience.h"

namespace circula::e2e {
namespace {

namespace fs = std::filesystem;

class Recovery : public Consortium {
 protected:
  void TearDown() override {
    for (const auto& [node, process] : running_) ::kill(process, SIGTERM);
    for (const auto& [node, process] : running_) EXPECT_EQ(wait_for(process), 0) << read_text(log(node));
  }
  std::string config(int node) const { return net() + "/" + std::to_string(node) + "/node.toml"; }
  std::string log(int node) const { return file("node-" + std::to_string(node) + ".log"); }
  void start(int node) {
    running_[node] = start_logged({"node", "run", "--config", config(node)}, log(node));
  }
  Ended recover(const std::string& step, int node, const std::vector<std::string>& more) {
    std::vector<std::string> words{"recover", step, "--config", config(node)};
    words.insert(words.end(), more.begin(), more.end());
    return run(words, variables());
  }
  std::string status(int node, const std::string& pointer) {
    const auto cluster = cli::read_cluster(net());
    const std::string url = cluster.value().nodes.at(static_cast<std::size_t>(node - 1)).url();
    return value_at(run({"status", "--json", "--url", url}, variables()).out, pointer);
  }
  bool becomes(int node, const std::string& pointer, const std::string& value) {
    return eventually([&] { return status(node, pointer) == value; });
  }

  std::map<int, pid_t> running_;
};

TEST_F(Recovery, one_voter_goes_on_and_the_others_follow_until_they_vote_again) {
  bring_up();
  const std::string before = submit_asset("before");
  ASSERT_EQ(run({"down", "--dir", net()}, variables()).exit, 0);
  up_ = false;
  for (const char* node : {"/3", "/4"}) fs::remove_all(net() + node);

  const std::string plan = file("recovery.json");
  ASSERT_EQ(recover("plan", 1, {"--lost", "3,4", "-o", plan}).exit, 0);
  const Ended checked = recover("check", 2, {plan});
  EXPECT_EQ(checked.exit, 0) << checked.err;
  sign("exchange-a", plan);
  EXPECT_NE(recover("apply", 1, {plan, "--confirm", "without 3, 4"}).exit, 0) << "one officer is not enough";
  sign("exchange-b", plan);
  EXPECT_NE(recover("apply", 1, {plan, "--yes"}).exit, 0) << "the words are typed";
  EXPECT_NE(recover("accept", 2, {plan, "--yes"}).exit, 0) << "not applied yet";
  const Ended applied = recover("apply", 1, {plan, "--confirm", "without 3, 4"});
  ASSERT_EQ(applied.exit, 0) << applied.err;
  const Ended accepted = recover("accept", 2, {plan, "--yes"});
  ASSERT_EQ(accepted.exit, 0) << accepted.err;

  // Node 5 follows only when its own operator says so.
  for (const int node : {1, 2, 5}) start(node);
  ASSERT_TRUE(becomes(1, "/role", "leader")) << read_text(log(1));
  const std::string after = submit_asset("after");
  ASSERT_TRUE(becomes(2, "/role", "learner")) << read_text(log(2));
  ASSERT_TRUE(becomes(2, "/checkpoint/size", status(1, "/checkpoint/size"))) << read_text(log(2));
  EXPECT_NE(read_text(log(5)).find("is a recovery by node 1"), std::string::npos) << read_text(log(5));
  ::kill(running_[5], SIGTERM);
  EXPECT_EQ(wait_for(running_[5]), 0);
  ASSERT_EQ(recover("accept", 5, {plan, "--yes"}).exit, 0);
  start(5);
  ASSERT_TRUE(becomes(5, "/checkpoint/size", status(1, "/checkpoint/size"))) << read_text(log(5));

  // Accepting a recovery once suffices to follow the changes after it.
  const std::string accepting = file("policy.txt");
  fs::copy_file(net() + "/policy.txt", accepting);
  ASSERT_EQ(as("provider", {"policy", "renew", "--recovery", plan, "--policy", accepting}).exit, 0);

  const std::string draft = file("promote.json");
  const Ended drafted = as("exchange-b", {"voter", "promote", "2", "-o", draft});
  ASSERT_EQ(drafted.exit, 0) << drafted.err;
  sign("exchange-b", draft);
  const Ended promoted = as("exchange-a", {"sign", draft, "--yes", "--submit", "--json"});
  ASSERT_EQ(promoted.exit, 0) << promoted.err << promoted.out;
  ASSERT_TRUE(becomes(1, "/voters", "2")) << status(1, "/voters");
  ASSERT_TRUE(becomes(2, "/role", "follower") || status(2, "/role") == "leader") << read_text(log(2));
  (void)submit_asset("with two voters");
  EXPECT_EQ(as("provider", {"history", before}).exit, 7) << "by voters whom the founding does not name";
  EXPECT_EQ(as("provider", {"policy", "renew"}).exit, 7) << "people accept a recovery, no node proves it";
  // The old policy still accepts the checkpoint, and the node serves its earlier proof of the voters for a while.
  Ended followed;
  EXPECT_TRUE(eventually([&] {
    followed = as("provider", {"history", before, "--policy", accepting});
    return followed.exit != 0 || followed.err.find("The voters have changed") != std::string::npos;
  }));
  EXPECT_EQ(followed.exit, 0) << followed.err;
  const Ended renewed = as("provider", {"policy", "renew", "--recovery", plan});
  EXPECT_EQ(renewed.exit, 0) << renewed.err;
  for (const std::string& asset : {before, after}) {
    const Ended told = as("provider", {"history", asset});
    EXPECT_EQ(told.exit, 0) << told.err;
  }

  leave_evidence(net());
  const std::string evidence = file("evidence.json");
  const std::string id = value_at(as("exchange-b", {"evidence", "--json"}).out, "/evidence/0/id");
  const Ended written = as("exchange-b", {"evidence", id, "-o", evidence});
  ASSERT_EQ(written.exit, 0) << written.err;
  std::vector<std::string> verify{"verify", evidence, "--genesis", net() + "/genesis.json"};
  EXPECT_NE(run(verify, variables()).err.find("--recovery"), std::string::npos);
  verify.insert(verify.end(), {"--recovery", plan});
  const Ended verified = run(verify, variables());
  EXPECT_EQ(verified.exit, 0) << verified.out << verified.err;
}

}  // namespace
}  // namespace circula::e2e
