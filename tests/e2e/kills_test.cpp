// Voters are killed with SIGKILL while clients load them: any of them, the leader, the next leader as soon as
// it leads, and in the end all nodes at once. Records are ordered again, and no acknowledgement was a
// lie: each client kept its own in a synced file, and every line is looked up on every node afterwards.
//
// A seed draws the victim and the moment. CIRCULA_KILL_SEED=N takes seeds N, N+1, … in place of the list.
#include <gtest/gtest.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <random>
#include <span>

#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "crypto/sanitized.h"
#include "node/http/http_client.h"
#include "tests/e2e/circula_process.h"
#include "tests/e2e/client_load.h"
#include "tests/e2e/log_copy.h"
#include "tests/e2e/node_processes.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::e2e {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds kOrderedAgainMax{3'000};  // where speed is judged
constexpr std::size_t kClients = 8;
// Drawn between two kills, so that the cluster is under way again before the next one.
constexpr std::uint64_t kAcknowledgedMin = 30;
constexpr std::uint64_t kAcknowledgedMore = 120;
constexpr std::uint64_t kJitterMaxUs = 10'000;  // the life of a block under this load

// Each draws one kill, or two in a row.
constexpr std::uint64_t kSeeds[] = {11, 12, 13, 14, 15, 16, 17, 18, 19, 20,
                                    21, 22, 23, 24, 25, 26, 27, 28, 29, 30};

std::vector<std::uint64_t> chosen_seeds(std::span<const std::uint64_t> listed) {
  std::vector<std::uint64_t> seeds(listed.begin(), listed.end());
  const char* given = std::getenv("CIRCULA_KILL_SEED");
  if (given == nullptr) return seeds;
  std::uint64_t next = std::strtoull(given, nullptr, 10);
  for (std::uint64_t& seed : seeds) seed = next++;
  return seeds;
}

class Kills : public ::testing::Test {
 protected:
  void SetUp() override {
    const Variables variables{{"CIRCULA_HOME", scratch_ / "home"}, {"LC_ALL", "C.UTF-8"}};
    const Ended made = run({"up", "--dir", net(), "--voters", "4", "--learners", "1", "--json"}, variables);
    ASSERT_EQ(made.exit, 0) << made.err;
    ASSERT_EQ(run({"down", "--dir", net()}, variables).exit, 0);
    auto cluster = cli::read_cluster(net());
    ASSERT_TRUE(cluster) << cluster.error().detail;
    nodes_.emplace(std::move(*cluster));
    nodes_->start_those_down();
    ASSERT_TRUE(nodes_->wait_until_equal(kPatience));
    prepare_workload();
  }

  // What the nodes had to say goes with the directory.
  void TearDown() override {
    if (HasFailure() && nodes_) nodes_->print_ends_of_logs();
  }

  void prepare_workload() {
    std::vector<ledger::KeyHandle> keys;
    for (const std::string& file : cli::key_files_of_cluster(net())) {
      auto key = crypto::read_key_file(file, "");
      ASSERT_TRUE(key) << file;
      keys.push_back(std::move(*key));
    }
    auto client = node::HttpClient::make({.url = nodes_->url(0)});
    ASSERT_TRUE(client);
    auto made = cli::BenchWorkload::make(std::move(keys), "asset", 1, *client);
    ASSERT_TRUE(made) << made.error().detail;
    workload_.emplace(std::move(*made));
  }

  void begin_load(std::uint64_t seed) {
    load_.emplace(nodes_->voter_urls(), *workload_, scratch_.path().string(),
                  ClientPlan{.clients = kClients, .seed = seed});
  }

  void wait_for_some_work(std::mt19937_64& draw) {
    ASSERT_TRUE(load_->wait_for_acknowledgements(kAcknowledgedMin + draw() % kAcknowledgedMore, kPatience));
  }
  // The drawn moment, with requests on their way; how many.
  std::uint64_t wait_for_moment(std::mt19937_64& draw) {
    std::this_thread::sleep_for(std::chrono::microseconds(draw() % kJitterMaxUs));
    const std::uint64_t in_flight = load_->wait_for_request_in_flight(kPatience);
    EXPECT_GT(in_flight, 0U) << "a kill while idle shows nothing";
    return in_flight;
  }

  void expect_ordered_again(const std::string& story, std::uint64_t in_flight) {
    const auto again = load_->wait_for_ordered_again(kPatience);
    std::printf("%-44s ordered again after %lld ms, %llu requests in flight\n", story.c_str(),
                again ? static_cast<long long>(again->count()) : -1LL,
                static_cast<unsigned long long>(in_flight));
    std::fflush(stdout);
    for (const std::string& end : nodes_->ended_by_themselves()) ADD_FAILURE() << story << ": " << end;
    ASSERT_TRUE(again) << story << ": nothing was ordered in " << kPatience.count() << " ms";
    if (soaks()) {
      EXPECT_LE(again->count(), kOrderedAgainMax.count()) << story;
    }
  }

  void kill_seeded(std::uint64_t seed) {
    std::mt19937_64 draw(seed);
    const std::uint64_t kind =
        draw() % 4;  // one follower, two the leader, one the leader and the next leader
    ASSERT_NO_FATAL_FAILURE(wait_for_some_work(draw));
    const auto leader = nodes_->wait_for_leader(0, kPatience);
    ASSERT_TRUE(leader);
    const bool leads = kind != 0;
    const std::size_t follower = (leader->node + 1 + draw() % (nodes_->voters() - 1)) % nodes_->voters();
    const std::size_t victim = leads ? leader->node : follower;
    ++(leads ? leaders_killed_ : followers_killed_);
    std::string story = "seed " + std::to_string(seed) + ": " + (leads ? "leader " : "follower ") +
                        std::to_string(victim + 1);
    const std::uint64_t in_flight = wait_for_moment(draw);
    load_->mark(nodes_->kill(victim));
    if (kind == 3) {
      // Four voters cannot lose another one while the first is not on its way back.
      nodes_->start(victim);
      const auto next = nodes_->wait_for_leader(leader->term, kPatience);
      ASSERT_TRUE(next) << story;
      load_->mark(nodes_->kill(next->node));
      story += ", then leader " + std::to_string(next->node + 1);
      ++in_a_row_;
    }
    ASSERT_NO_FATAL_FAILURE(expect_ordered_again(story, in_flight));
    nodes_->start_those_down();
    ASSERT_TRUE(nodes_->wait_until_caught_up(kPatience)) << story;
  }

  void kill_all_at_once(std::uint64_t seed) {
    std::mt19937_64 draw(seed);
    ASSERT_NO_FATAL_FAILURE(wait_for_some_work(draw));
    const std::uint64_t in_flight = wait_for_moment(draw);
    (void)nodes_->kill_all();
    nodes_->start_those_down();
    load_->mark(std::chrono::steady_clock::now());
    expect_ordered_again("seed " + std::to_string(seed) + ": all nodes at once, started again", in_flight);
    ASSERT_TRUE(nodes_->wait_until_caught_up(kPatience));
  }

  // Seed after seed, then all nodes at once; ends with the first kill that nothing recovers from.
  void kill_in_turn(std::span<const std::uint64_t> seeds, std::span<const std::uint64_t> all_at_once) {
    begin_load(seeds.front());
    for (const std::uint64_t seed : seeds) ASSERT_NO_FATAL_FAILURE(kill_seeded(seed));
    for (const std::uint64_t seed : all_at_once) ASSERT_NO_FATAL_FAILURE(kill_all_at_once(seed));
  }

  // Every line of every client on every node; one size and root; nothing for the auditor to find.
  void check_everything() {
    load_->stop();
    for (const std::string& problem : load_->problems()) ADD_FAILURE() << problem;
    EXPECT_TRUE(nodes_->wait_until_equal(kPatience));
    const auto settled = nodes_->view(0);
    ASSERT_TRUE(settled);
    const auto acknowledged = read_acknowledged(load_->acknowledged_files());
    const auto sent = read_sent(load_->sent_files());
    std::vector<LogEntry> reference;
    for (std::size_t node = 0; node < nodes_->size(); ++node) {
      const auto seen = nodes_->view(node);
      if (!seen) {
        ADD_FAILURE() << "node " << node + 1 << " does not answer";
        continue;
      }
      EXPECT_EQ(seen->final_size, settled->final_size);
      EXPECT_EQ(seen->final_root, settled->final_root);
      std::vector<LogEntry> log = read_log(nodes_->url(node), seen->final_size);
      EXPECT_EQ(log.size(), seen->final_size);
      const LogFindings findings = compare(log, acknowledged, sent);
      std::printf(
          "node %zu: size %llu root %s; acknowledged %zu, wrong %llu; of %llu without acknowledgement "
          "%llu are there\n",
          node + 1, static_cast<unsigned long long>(seen->final_size), seen->final_root.substr(0, 16).c_str(),
          acknowledged.size(), static_cast<unsigned long long>(findings.count),
          static_cast<unsigned long long>(findings.unacknowledged),
          static_cast<unsigned long long>(findings.unacknowledged_there));
      EXPECT_EQ(findings.count, 0U) << "node " << node + 1;
      for (const std::string& finding : findings.first)
        ADD_FAILURE() << "node " << node + 1 << ": " << finding;
      if (node == 0)
        reference = std::move(log);
      else
        EXPECT_TRUE(std::ranges::equal(log, reference, {}, &LogEntry::bytes, &LogEntry::bytes))
            << "node " << node + 1 << " has other entries than node 1";
    }
    EXPECT_GT(acknowledged.size(), kAcknowledgedMin);
    for (const int exit : nodes_->stop_all()) EXPECT_EQ(exit, 0);
    for (std::size_t node = 0; node < nodes_->size(); ++node) {
      const Ended audited = run({"audit", "--dir", nodes_->directory(node), "--json"}, {});
      EXPECT_EQ(audited.exit, 0) << audited.err;
      EXPECT_EQ(value_at(audited.out, "/findings"), "0");
      // A leader that stops hands over, and the next one's term begins with a block.
      EXPECT_GE(std::strtoull(value_at(audited.out, "/entries").c_str(), nullptr, 10), settled->final_size);
    }
  }

  [[nodiscard]] std::string net() const { return scratch_ / "net"; }

  ledger::test::ScratchDirectory scratch_;
  std::optional<NodeProcesses> nodes_;
  std::optional<cli::BenchWorkload> workload_;
  std::optional<ClientLoad> load_;  // last: stopped before the nodes
  std::size_t leaders_killed_ = 0, followers_killed_ = 0, in_a_row_ = 0;
};

TEST_F(Kills, nothing_acknowledged_is_lost_in_some_kills) {
  const auto seeds = chosen_seeds(std::span(kSeeds).first(3));
  kill_in_turn(seeds, std::span(seeds).first(1));
  check_everything();
}

TEST_F(Kills, nothing_acknowledged_is_lost_in_twenty_kills_and_two_of_all_nodes) {
  const auto seeds = chosen_seeds(kSeeds);
  kill_in_turn(seeds, std::span(seeds).first(2));
  check_everything();
  std::printf("leaders killed %zu, of them followed by the next one %zu; followers %zu\n", leaders_killed_,
              in_a_row_, followers_killed_);
  if (std::getenv("CIRCULA_KILL_SEED") != nullptr) return;
  EXPECT_GE(leaders_killed_, 5U) << "the list has seeds of every kind";
  EXPECT_GE(in_a_row_, 2U);
  EXPECT_GE(followers_killed_, 2U);
}

class IdleChain : public Kills {};

// A final checkpoint is written with the next promise; here none comes.
TEST_F(IdleChain, has_its_last_final_checkpoint_on_the_disk) {
  EXPECT_TRUE(succeeds_once([&] {
    nodes_->start_those_down();
    if (!nodes_->wait_until_equal(kPatience)) return false;
    const std::optional<NodeView> before = nodes_->view(0);
    std::this_thread::sleep_for(milliseconds(500));
    (void)nodes_->kill_all();
    nodes_->start(0);  // alone: nobody can tell it
    std::optional<NodeView> after;
    return eventually([&] { return (after = nodes_->view(0)).has_value(); }) && before &&
           after->final_size == before->final_size;
  }));
}

class Handover : public Kills {};

// Without a leader nothing is ordered before an election, which takes a second at least. A handover takes
// some round trips, and a leader that is told to stop waits half a second for it. Where that was too short,
// the next leader is told to stop.
TEST_F(Handover, of_a_leader_that_is_told_to_stop_comes_before_its_end) {
  begin_load(1);
  const auto end = std::chrono::steady_clock::now() + kPatience;
  do {
    ASSERT_TRUE(load_->wait_for_acknowledgements(kAcknowledgedMin, kPatience));
    const auto leader = nodes_->wait_for_leader(0, kPatience);
    ASSERT_TRUE(leader);
    const std::string log = nodes_->directory(leader->node) + "/node.log";
    const std::size_t said_before = ledger::test::read_text(log).size();
    ::kill(nodes_->pid(leader->node), SIGTERM);
    EXPECT_EQ(nodes_->wait_for_end(leader->node, kPatience), 0);
    load_->mark(std::chrono::steady_clock::now());
    ASSERT_TRUE(load_->wait_for_ordered_again(kPatience));
    if (ledger::test::read_text(log).find("\"handed_over\"", said_before) != std::string::npos) return;
    nodes_->start_those_down();
    ASSERT_TRUE(nodes_->wait_until_caught_up(kPatience));
  } while (std::chrono::steady_clock::now() < end);
  FAIL() << "no leader has handed over";
}

}  // namespace
}  // namespace circula::e2e
