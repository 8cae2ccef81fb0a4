#include "demo/market/demo_load.h"

#include <atomic>
#include <boost/json.hpp>
#include <condition_variable>
#include <csignal>
#include <mutex>
#include <thread>

#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "demo/market/demo_acknowledged.h"

namespace circula::cli {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr milliseconds kLoadPatience{120'000};
constexpr milliseconds kLoadPause{50};
constexpr std::size_t kRestartAfter = 15;  // envelopes that the others order alone
constexpr std::size_t kRushClients = 4;

milliseconds between(Clock::time_point began, Clock::time_point ended) {
  return std::chrono::duration_cast<milliseconds>(ended - began);
}

Result<std::uint64_t> leader_of(Shell& shell, const Cluster& cluster) {
  CIRCULA_TRY(auto client, NodeClient::make_for(shell, cluster.nodes.front().url()));
  CIRCULA_TRY(auto status, api::as<api::Status>(client.get("/v1/status")));
  return status.leader();
}

// One client: sends the same bytes, each time to the next voter, until they are final, and keeps the answer.
class Submitter {
 public:
  Submitter(const Cluster& cluster, std::vector<NodeClient> clients, AcknowledgementFile file,
            std::size_t first)
      : cluster_(cluster), clients_(std::move(clients)), file_(std::move(file)), next_(first) {}

  [[nodiscard]] static Result<Submitter> make(Shell& shell, const Cluster& cluster,
                                              const std::string& directory, const std::string& name,
                                              std::size_t first) {
    std::vector<NodeClient> clients;
    for (const ClusterNode& node : cluster.nodes) {
      if (!node.voter) continue;
      CIRCULA_TRY(auto client, NodeClient::make_for(shell, node.url()));
      clients.push_back(std::move(client));
    }
    CIRCULA_TRY(auto file, AcknowledgementFile::create(directory, name));
    return Submitter(cluster, std::move(clients), std::move(file), first);
  }

  [[nodiscard]] Result<void> submit(const GeneratedEnvelope& envelope) {
    const Clock::time_point began = Clock::now();
    Error last = error(Code::E_TIMEOUT, "an envelope did not become final within 2 minutes");
    while (Clock::now() < began + kLoadPatience && !interrupted()) {
      next_ = (next_ + 1) % clients_.size();
      auto answer = api::as<api::Submission>(
          clients_[next_].post_bytes("/v1/records?wait=final&timeout_ms=3000", envelope.bytes));
      if (answer && answer->status() == "final") return keep(*answer);
      if (!answer) {
        last = answer.error();
        if (!ledger::outcome_row(last.code).retryable) return last;
      }
      std::this_thread::sleep_for(kLoadPause);
    }
    return last;
  }

 private:
  Result<void> keep(api::Submission answer) {
    std::vector<AcknowledgedRecord> records;
    for (const auto& row : answer.records()) {
      records.push_back(
          {row.record(), row.index(), row.outcome(), answer.envelope(), cluster_.nodes[next_].id});
    }
    return file_.keep(records);
  }

  const Cluster& cluster_;
  std::vector<NodeClient> clients_;  // of the voters, which come first among the nodes
  AcknowledgementFile file_;
  std::size_t next_;
};

// Several clients at once, and the leader killed among them.
class Rush {
 public:
  Rush(const std::vector<GeneratedEnvelope>& envelopes, std::vector<Submitter> clients)
      : envelopes_(envelopes), clients_(std::move(clients)) {}

  [[nodiscard]] Result<void> run(const ProcessName& leader, DemoLoad& load) {
    std::vector<std::jthread> threads;
    for (Submitter& client : clients_) threads.emplace_back([this, &client] { serve(client); });
    {
      std::unique_lock lock(mutex_);
      changed_.wait(lock, [&] {
        return failed_ || (acknowledged_ >= envelopes_.size() / 4 && under_way_ == clients_.size());
      });
      if (!failed_ && is_running(leader)) ::kill(leader.pid, SIGKILL);
      killed_at_ = Clock::now();
      load.in_flight = under_way_;
    }
    threads.clear();
    if (failed_) return *failed_;
    if (again_at_) load.ordered_again_ms = between(*killed_at_, *again_at_).count();
    return {};
  }

 private:
  void serve(Submitter& client) {
    while (const GeneratedEnvelope* envelope = next()) {
      const Clock::time_point sent = Clock::now();
      const auto done = client.submit(*envelope);
      const std::lock_guard lock(mutex_);
      --under_way_;
      if (done) {
        ++acknowledged_;
        if (killed_at_ && sent > *killed_at_ && !again_at_) again_at_ = Clock::now();
      } else if (!failed_) {
        failed_ = done.error();
      }
      changed_.notify_all();
    }
  }

  const GeneratedEnvelope* next() {
    const std::lock_guard lock(mutex_);
    if (failed_ || next_ == envelopes_.size()) return nullptr;
    ++under_way_;
    changed_.notify_all();
    return &envelopes_[next_++];
  }

  const std::vector<GeneratedEnvelope>& envelopes_;
  std::vector<Submitter> clients_;
  std::mutex mutex_;  // guards the below
  std::condition_variable changed_;
  std::size_t next_ = 0, under_way_ = 0, acknowledged_ = 0;
  std::optional<Clock::time_point> killed_at_, again_at_;
  std::optional<Error> failed_;
};

Result<void> run_rush(Shell& shell, const Cluster& cluster, const DemoData& data, DemoLoad& load) {
  CIRCULA_TRY(auto leader, leader_of(shell, cluster));
  const auto process = read_pid_file(cluster.pid_file(node_of(cluster, leader)));
  if (!process) return error(Code::E_NOT_FOUND, "cannot find the leader's process");
  load.killed = static_cast<std::uint16_t>(leader);
  std::vector<Submitter> clients;
  for (std::size_t number = 0; number < kRushClients; ++number) {
    CIRCULA_TRY(auto client, Submitter::make(shell, cluster, load.acknowledged,
                                             "client-" + std::to_string(number), number));
    clients.push_back(std::move(client));
  }
  return Rush(data.rush, std::move(clients)).run(*process, load);
}

}  // namespace

const ClusterNode& node_of(const Cluster& cluster, std::uint64_t id) {
  for (const ClusterNode& node : cluster.nodes) {
    if (node.id == id) return node;
  }
  return cluster.nodes.front();
}

Result<void> start_node(const Cluster& cluster, const ClusterNode& node) {
  const std::string directory = cluster.node_directory(node);
  CIRCULA_TRY(auto process, start_self({"node", "run", "--config", directory + "/node.toml"},
                                       directory + "/node.log", Outlives::kNo));
  return write_pid_file(cluster.pid_file(node), process);
}

Result<DemoLoad> load_year(Shell& shell, const Cluster& cluster, const DemoData& data) {
  DemoLoad load;
  load.acknowledged = cluster.directory + "/acknowledged";
  const Clock::time_point began = Clock::now();
  CIRCULA_TRY(auto client, Submitter::make(shell, cluster, load.acknowledged, "year", 0));
  for (std::size_t at = 0; at < data.year.size(); ++at) {
    if (at == data.rush_before) {
      CIRCULA_TRY(run_rush(shell, cluster, data, load));
      shell.terminal().note(
          tr("Halfway: killed the leader (node {}) to test failover. Loading the rest...", load.killed));
    }
    CIRCULA_TRY(client.submit(data.year[at]));
    if (at == data.rush_before + kRestartAfter) {
      CIRCULA_TRY(start_node(cluster, node_of(cluster, load.killed)));
    }
  }
  load.took_ms = between(began, Clock::now()).count();
  return load;
}

}  // namespace circula::cli
