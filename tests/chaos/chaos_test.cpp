// Five voters and a learner under load, while processes, the network between them, a disk and clocks fail in
// episodes drawn from a seed. As long as a majority of the voters is whole, records are ordered again while
// the faults last; when they are over, always. After each round everything that clients and readers were told
// is held against the logs of all nodes (history.h).
//
//   CIRCULA_CHAOS_SECONDS   how long; 90 when absent
//   CIRCULA_CHAOS_SEED      other episodes
//   CIRCULA_CHAOS_FAULTS    only these, as "kill,partition" (faults.h has the names)
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>

#include "crypto/key_file.h"
#include "crypto/sanitized.h"
#include "node/http/http_client.h"
#include "tests/chaos/history.h"
#include "tests/chaos/readers.h"
#include "tests/chaos/stricken_cluster.h"
#include "tests/e2e/client_load.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/patience.h"

namespace circula::chaos {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;
using SteadyClock = std::chrono::steady_clock;

constexpr std::uint64_t kSeconds = 90;
constexpr seconds kRoundMax{120};  // between two looks at the history: a long run needs no more memory
constexpr std::size_t kMinority = StrickenCluster::kVoters / 2;
constexpr std::size_t kClients = 12;
constexpr milliseconds kClientPace{400};  // 30 records a second
constexpr std::uint64_t kBetweenEpisodes =
    45;  // acknowledgements: the cluster is under way before it is struck
// Where speed is judged:
constexpr milliseconds kLeaderKilledMax{3'000};
constexpr milliseconds kStruckMax{10'000};
constexpr milliseconds kHealedMax{10'000};
constexpr milliseconds kCaughtUpTold{2'000};  // a slower one is worth a line
constexpr std::string_view kReplayed = "6";   // E_REPLAY: decided by an earlier entry
constexpr std::int64_t kClockProbeMs = 100'000;

std::uint64_t number_option(const char* name, std::uint64_t fallback) {
  const char* given = std::getenv(name);
  return given == nullptr ? fallback : std::strtoull(given, nullptr, 10);
}

// A fixed time after what its clock says.
std::uint64_t time_of_node(const std::string& url) {
  auto reply = node::HttpClient::make({.url = url}).value().get("/v1/session/challenge").value();
  return std::strtoull(e2e::value_at(reply.body, "/expires_ms").c_str(), nullptr, 10);
}

struct Worst {
  std::uint64_t count = 0;
  milliseconds worst{0};
  void add(milliseconds took) {
    ++count;
    worst = std::max(worst, took);
  }
};

class Chaos : public ::testing::Test {
 protected:
  void SetUp() override;
  void TearDown() override {
    if (HasFailure() && cluster_) cluster_->nodes().print_ends_of_logs();
  }

  void run_round(SteadyClock::time_point end);
  void run_episode(Episode episode, milliseconds struck_max);
  void begin_load();
  void expect_ordered_again(const char* when, milliseconds bound, Worst& worst);
  void check_round();
  void check_nodes();
  void audit();
  void note(const std::string& text) const;
  void print_figures() const;

  [[nodiscard]] e2e::NodeProcesses& nodes() { return cluster_->nodes(); }

  const std::uint64_t seed_ = number_option("CIRCULA_CHAOS_SEED", 1);
  const SteadyClock::time_point began_ = SteadyClock::now();
  attack::Draw draw_{seed_};
  EpisodePlan plan_{all_fault_kinds(), StrickenCluster::kVoters + StrickenCluster::kLearners, kMinority,
                    StrickenCluster::kDiskNode};
  ledger::test::ScratchDirectory scratch_;
  std::optional<StrickenCluster> cluster_;
  std::optional<cli::BenchWorkload> workload_;
  std::optional<e2e::ClientLoad> load_;
  std::optional<Readers> readers_;  // last: stopped before what it looks at
  crypto::CompactRange tree_;       // of all entries that have been checked
  std::uint64_t rounds_ = 0;

  std::map<FaultKind, std::uint64_t> strikes_;
  Worst leader_killed_, struck_, healed_, caught_up_;
  std::uint64_t acknowledged_ = 0, unacknowledged_ = 0, reads_ = 0, unanswered_ = 0, repeated_ = 0;
};

void Chaos::SetUp() {
  if (kSanitized) GTEST_SKIP() << "a sanitizer must be the first library of a process, and the clock is";
  if (const char* names = std::getenv("CIRCULA_CHAOS_FAULTS")) {
    auto kinds = parse_fault_kinds(names);
    ASSERT_TRUE(kinds) << "CIRCULA_CHAOS_FAULTS: " << names;
    plan_.kinds = std::move(*kinds);
  }
  cluster_.emplace(scratch_.path().string());
  if (!cluster_->has_disk() && std::erase(plan_.kinds, FaultKind::kFullDisk) > 0)
    std::printf("SKIPPED: full-disk; mounting a small filesystem needs root\n");
  ASSERT_FALSE(plan_.kinds.empty());
  cluster_->start_those_down();
  ASSERT_TRUE(nodes().wait_until_equal(kPatience));
  const std::uint64_t right = time_of_node(nodes().url(0));
  cluster_->strike({FaultKind::kClock, {0}, -kClockProbeMs});
  ASSERT_LT(time_of_node(nodes().url(0)) + kClockProbeMs / 2, right) << "the clock of nodes is not ours";
  cluster_->heal();
  note("seed " + std::to_string(seed_));
}

void Chaos::note(const std::string& text) const {
  const std::chrono::duration<double> since = SteadyClock::now() - began_;
  std::printf("%9.3f s  %s\n", since.count(), text.c_str());
  std::fflush(stdout);
}

void Chaos::begin_load() {
  std::vector<ledger::KeyHandle> keys;
  for (const std::string& file : cli::key_files_of_cluster(scratch_ / "net")) {
    auto key = crypto::read_key_file(file, "");
    ASSERT_TRUE(key) << file;
    keys.push_back(std::move(*key));
  }
  auto client = node::HttpClient::make({.url = nodes().url(0)});
  ASSERT_TRUE(client);
  auto made = cli::BenchWorkload::make(std::move(keys), "asset", 1, *client);
  ASSERT_TRUE(made) << made.error().detail;
  workload_.emplace(std::move(*made));
  const std::string directory = scratch_ / ("round-" + std::to_string(++rounds_));
  std::filesystem::create_directory(directory);
  load_.emplace(nodes().voter_urls(), *workload_, directory,
                e2e::ClientPlan{kClients, seed_ + rounds_, kClientPace, true});
  std::vector<std::string> urls;
  for (std::size_t node = 0; node < nodes().size(); ++node) urls.push_back(nodes().url(node));
  readers_.emplace(std::move(urls), nodes().voters(), *load_, seed_ + rounds_);
}

void Chaos::expect_ordered_again(const char* when, milliseconds bound, Worst& worst) {
  const auto again = load_->wait_for_ordered_again(kPatience);
  for (const std::string& end : nodes().ended_by_themselves()) ADD_FAILURE() << end;
  ASSERT_TRUE(again) << when << ": nothing was ordered in " << kPatience.count() << " ms";
  note(std::string(when) + ": ordered again after " + std::to_string(again->count()) + " ms");
  if (soaks()) {
    EXPECT_LE(again->count(), bound.count()) << when;
  }
  worst.add(*again);
}

void Chaos::run_episode(Episode episode, milliseconds struck_max) {
  ASSERT_TRUE(load_->wait_for_acknowledgements(kBetweenEpisodes, kPatience));
  const auto leader = nodes().wait_for_leader(0, kPatience);
  ASSERT_TRUE(leader);
  if (episode.strikes_leader) episode = aimed_at(std::move(episode), leader->node);
  for (const Fault& fault : episode.faults) {
    note(describe(fault) + "; " + std::to_string(leader->node + 1) + " leads");
    cluster_->strike(fault);
    ++strikes_[fault.kind];
  }
  load_->mark(SteadyClock::now());
  if (episode.spares_majority) {
    const bool is_kill = struck_max == kLeaderKilledMax;
    ASSERT_NO_FATAL_FAILURE(
        expect_ordered_again("while it lasts", struck_max, is_kill ? leader_killed_ : struck_));
  }
  std::this_thread::sleep_for(episode.lasts);
  cluster_->heal();
  const auto healed = SteadyClock::now();
  load_->mark(healed);
  ASSERT_NO_FATAL_FAILURE(expect_ordered_again("healed", kHealedMax, healed_));
  ASSERT_TRUE(nodes().wait_until_caught_up(kPatience));
  const auto caught_up = std::chrono::duration_cast<milliseconds>(SteadyClock::now() - healed);
  if (caught_up > kCaughtUpTold)
    note("all nodes caught up only after " + std::to_string(caught_up.count()) + " ms");
  caught_up_.add(caught_up);
}

void Chaos::run_round(SteadyClock::time_point end) {
  ASSERT_NO_FATAL_FAILURE(begin_load());
  // First what the design gives a number for, alone.
  const Episode leader_killed{{{FaultKind::kKill, {0}, 0}}, {0}, true, true, milliseconds(0)};
  if (std::ranges::find(plan_.kinds, FaultKind::kKill) != plan_.kinds.end()) {
    ASSERT_NO_FATAL_FAILURE(run_episode(leader_killed, kLeaderKilledMax));
  }
  while (SteadyClock::now() < end && !HasFailure())
    ASSERT_NO_FATAL_FAILURE(run_episode(draw_episode(draw_, plan_), kStruckMax));
  readers_->stop();
  load_->stop();
  check_round();
}

void Chaos::check_round() {
  for (const std::string& problem : load_->problems()) ADD_FAILURE() << problem;
  ASSERT_TRUE(nodes().wait_until_equal(kPatience)) << "the nodes do not come to one size and root";
  check_nodes();
  History history;
  history.before = tree_;
  const std::uint64_t size = nodes().view(0).value().final_size;
  for (std::size_t node = 0; node < nodes().size(); ++node)
    history.logs.push_back(e2e::read_log(nodes().url(node), size, tree_.size()));
  history.sent = e2e::read_sent(load_->sent_files());
  history.acknowledged = load_->acknowledgements();
  history.reads = readers_->reads();
  history.checkpoints = readers_->checkpoints();
  for (const std::string& fault : faults_of(history)) ADD_FAILURE() << fault;
  tree_ = tree_after(std::move(tree_), history.logs.front());
  EXPECT_EQ(tree_.size(), size);
  EXPECT_FALSE(history.reads.empty());
  EXPECT_FALSE(history.checkpoints.empty());
  repeated_ += static_cast<std::uint64_t>(
      std::ranges::count(history.logs.front(), kReplayed, &e2e::LogEntry::outcome));
  acknowledged_ += history.acknowledged.size();
  unacknowledged_ += history.sent.size() - history.acknowledged.size();
  reads_ += history.reads.size();
  unanswered_ += readers_->unanswered();
  note("round " + std::to_string(rounds_) + ": " + std::to_string(history.acknowledged.size()) + " of " +
       std::to_string(history.sent.size()) + " records acknowledged, " +
       std::to_string(history.reads.size()) + " reads, log size " + std::to_string(size));
}

// Honest nodes accuse nobody, and a voter whose disk has forgotten nothing is in nobody's doubt.
void Chaos::check_nodes() {
  for (std::size_t node = 0; node < nodes().size(); ++node) {
    const auto seen = nodes().view(node);
    ASSERT_TRUE(seen) << "node " << node + 1;
    EXPECT_FALSE(seen->in_doubt) << "node " << node + 1;
    EXPECT_EQ(seen->evidence, 0U) << "node " << node + 1;
  }
}

void Chaos::audit() {
  for (const int exit : nodes().stop_all()) EXPECT_EQ(exit, 0);
  for (std::size_t node = 0; node < nodes().size(); ++node) {
    const e2e::Ended audited = e2e::run({"audit", "--dir", nodes().directory(node), "--json"}, {});
    EXPECT_EQ(audited.exit, 0) << audited.err;
    EXPECT_EQ(e2e::value_at(audited.out, "/findings"), "0");
  }
}

void Chaos::print_figures() const {
  std::printf("\n| fault | times |\n|---|---|\n");
  for (const auto& [kind, count] : strikes_)
    std::printf("| %s | %lu |\n", std::string(kFaultNames[static_cast<std::size_t>(kind)]).c_str(), count);
  std::printf("\n| ordered again | times | worst ms |\n|---|---|---|\n");
  for (const auto& [name, worst] :
       {std::pair("after SIGKILL of the leader", leader_killed_),
        std::pair("after other faults, while they last", struck_), std::pair("after all is healed", healed_),
        std::pair("all nodes caught up", caught_up_)})
    std::printf("| %s | %lu | %ld |\n", name, worst.count, static_cast<long>(worst.worst.count()));
  std::printf(
      "\n%lu records acknowledged, %lu not; %lu reads, %lu without answer; %lu entries, of them %lu "
      "E_REPLAY\n",
      acknowledged_, unacknowledged_, reads_, unanswered_, tree_.size(), repeated_);
}

TEST_F(Chaos, loses_nothing_and_recovers) {
  const auto end = SteadyClock::now() + seconds(number_option("CIRCULA_CHAOS_SECONDS", kSeconds));
  while (SteadyClock::now() < end && !HasFailure())
    ASSERT_NO_FATAL_FAILURE(run_round(std::min(end, SteadyClock::now() + kRoundMax)));
  print_figures();
  if (!HasFailure()) audit();
}

}  // namespace
}  // namespace circula::chaos
