// up, down: a whole consortium on this machine (cli/consortium/cluster.h).
#include <re2/re2.h>
#include <sys/wait.h>

#include <algorithm>
#include <boost/json.hpp>
#include <thread>

#include "cli/consortium/cluster.h"
#include "cli/consortium/official_holidays.h"
#include "cli/shell/command.h"
#include "cli/shell/problem.h"
#include "cli/shell/scheme_option.h"
#include "cli/shell/shell.h"
#include "cli/shell/time_option.h"
#include "client/files/local_file.h"
#include "client/home/progress_notes.h"
#include "client/nodes/node_client.h"
#include "client/nodes/responses.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/web_files.h"
#include "crypto/try.h"
#include "ledger/storage/directory.h"
#include "node/messages/message_json.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kReadyTimeout{60'000};  // twenty elections
constexpr std::chrono::milliseconds kStopPatience{20'000};
constexpr std::chrono::milliseconds kPoll{100};
constexpr int kInterrupted = 130;
// Somebody else may take a port between the moment it was found free and the one when its node listens.
constexpr int kPortAttempts = 3;
constexpr std::size_t kContextsMax = 22;  // nine exchanges and one of each other kind

// The processes that this command started, stopped again when it does not come to its end.
class Started {
 public:
  Started() = default;
  Started(const Started&) = delete;
  Started& operator=(const Started&) = delete;
  ~Started() {
    if (!kept_) stop();
  }
  void add(const ProcessName& process) { processes_.push_back(process); }
  void keep() { kept_ = true; }
  void stop() {
    (void)stop_processes(processes_, kStopPatience);
    processes_.clear();
  }
  struct Ended {
    std::size_t at = 0;  // its place in the order of starting
    int exit_code = -1;  // -1 when a signal ended it
  };
  [[nodiscard]] std::optional<Ended> ended() const {
    for (std::size_t at = 0; at < processes_.size(); ++at) {
      int status = 0;
      if (waitpid(processes_[at].pid, &status, WNOHANG) == processes_[at].pid)
        return Ended{at, WIFEXITED(status) ? WEXITSTATUS(status) : -1};
    }
    return std::nullopt;
  }

 private:
  std::vector<ProcessName> processes_;
  bool kept_ = false;
};

std::string last_lines(const std::string& path) {
  constexpr std::size_t kShown = 1'500;
  auto text = read_text(path);
  if (!text) return {};
  return text->size() <= kShown ? *text : text->substr(text->size() - kShown);
}

std::string log_file(const Cluster& cluster, const ClusterNode& node) {
  return cluster.node_directory(node) + "/node.log";
}

// Starts the nodes that are down; which ones.
Result<std::vector<ClusterNode>> start_nodes(const Cluster& cluster, Outlives outlives, Started& started) {
  std::vector<ClusterNode> begun;
  for (const ClusterNode& node : cluster.nodes) {
    if (read_pid_file(cluster.pid_file(node))) continue;
    const std::string config = cluster.node_directory(node) + "/node.toml";
    CIRCULA_TRY(auto process,
                start_self({"node", "run", "--config", config}, log_file(cluster, node), outlives));
    started.add(process);
    CIRCULA_TRY(write_pid_file(cluster.pid_file(node), process));
    begun.push_back(node);
  }
  return begun;
}

// Nodes of this directory that are members still. The chain may have others, which somebody else starts.
Result<std::size_t> count_members(NodeClient& client, const Cluster& cluster) {
  CIRCULA_TRY(auto voters, api::as<api::ListedSubject>(client.get("/v1/subjects/config/voters")));
  std::size_t members = 0;
  for (const auto& member : voters.fields<api::Configuration>().members()) {
    const std::uint64_t id = member.node_id();
    members += std::ranges::find(cluster.nodes, id, &ClusterNode::id) != cluster.nodes.end() ? 1 : 0;
  }
  return members;
}

// Up, with something final, and connected to all members that this directory has; one that has left the chain
// waits for nothing. E_DISK_FULL when it cannot become so before somebody makes room.
Result<bool> is_ready(Shell& shell, const Cluster& cluster, const ClusterNode& node) {
  auto client = NodeClient::make_for(shell, node.url());
  if (!client) return false;
  auto status = api::as<api::Status>(client->get("/v1/status"));
  if (!status) return false;
  const auto role = status->role();
  if (role == "left" || role == "leaving") return true;
  // Each node knows it of all others: it may be another one for which this one waits.
  for (const auto& finding : status->findings()) {
    if (finding.finding() == "disk_full")
      return error(Code::E_DISK_FULL,
                   UserMessage("{} (storage.reserve_bytes in node.toml)", node::detail_at(finding, "text")));
  }
  // A learner need not know who leads: it pulls what is committed from anybody.
  if (!status->ready() || (role != "learner" && status->leader() == 0)) return false;
  if (status->checkpoint().size() == 0) return false;
  const auto members = count_members(*client, cluster);
  return members && status->voters_up() + status->learners_up() >= *members;
}

// A line of progress, if the end of the log says that the node is executing its stored blocks.
std::string replay_progress(const Cluster& cluster, const ClusterNode& node) {
  static const RE2 numbers(R"(height\D+(\d+)\D+(\d+))");
  const std::string log = last_lines(log_file(cluster, node));
  const std::size_t at = log.rfind("executes_what_is_final");
  std::string height, last;
  if (at == std::string::npos || log.find("node_ready", at) != std::string::npos ||
      !RE2::PartialMatch(log.substr(at), numbers, &height, &last))
    return {};
  return tr("Node {} is replaying its chain: block {} of {}", node.id, height, last);
}

// The leader's node id, when every node is ready and sees all others. E_CONNECT when one could not listen.
Result<std::uint64_t> wait_until_ready(Shell& shell, const Cluster& cluster, const Started& started,
                                       const std::vector<ClusterNode>& begun) {
  auto deadline = Clock::now() + kReadyTimeout;
  ProgressNotes notes(shell);
  std::string replayed;
  auto next_look = Clock::now();
  std::size_t ready = 0;
  while (ready < cluster.nodes.size()) {
    if (interrupted()) return error(Code::E_UNAVAILABLE, "interrupted");
    if (const auto ended = started.ended()) {
      const ClusterNode& node = begun[ended->at];
      return error(ended->exit_code == exit_code(Code::E_CONNECT) ? Code::E_CONNECT : Code::E_UNAVAILABLE,
                   UserMessage("node {} exited:\n{}", node.id, last_lines(log_file(cluster, node))));
    }
    CIRCULA_TRY(const auto is_next, is_ready(shell, cluster, cluster.nodes[ready]));
    if (is_next) {
      ++ready;
      continue;
    }
    if (Clock::now() > next_look) {
      next_look = Clock::now() + std::chrono::seconds(1);
      const std::string line = replay_progress(cluster, cluster.nodes[ready]);
      if (!line.empty() && line != std::exchange(replayed, line)) {
        notes.tell([&] { return replayed; });
        deadline = Clock::now() + kReadyTimeout;
      }
    }
    if (Clock::now() > deadline) {
      const ClusterNode& late = cluster.nodes[ready];
      return error(Code::E_TIMEOUT, UserMessage("node {} was not ready within 60 s; see {}", late.id,
                                                log_file(cluster, late)));
    }
    std::this_thread::sleep_for(kPoll);
  }
  CIRCULA_TRY(auto client, NodeClient::make_for(shell, cluster.nodes.front().url()));
  CIRCULA_TRY(auto status, api::as<api::Status>(client.get("/v1/status")));
  return status.leader();
}

// Names for the homes, of a market only for those that a small consortium has. The provider's is selected,
// since it is the one that begins; but not where somebody has a home: false then.
Result<bool> select_contexts(const std::string& base, const Cluster& cluster) {
  CIRCULA_TRY(auto contexts, read_contexts(base));
  const bool is_home = exists(base + "/settings.json");
  const std::string before = is_home && contexts.current ? contexts.entries[*contexts.current].home : "";
  std::erase_if(contexts.entries,
                [&](const ContextEntry& entry) { return entry.cluster == cluster.directory; });
  contexts.current.reset();
  for (std::size_t at = 0; at < std::min(cluster.members.size(), kContextsMax); ++at) {
    const ClusterMember& member = cluster.members[at];
    if (member.name == "provider" && !is_home) contexts.current = contexts.entries.size();
    contexts.entries.push_back({cluster.directory, member.name, cluster.home(member.name)});
  }
  const auto selected = std::ranges::find(contexts.entries, before, &ContextEntry::home);
  if (!before.empty() && selected != contexts.entries.end())
    contexts.current = static_cast<std::size_t>(selected - contexts.entries.begin());
  CIRCULA_TRY(write_contexts(base, contexts));
  return !is_home;
}

struct Running {
  Cluster cluster;
  std::uint64_t leader = 0;
  bool founded = false;
};

Result<void> move_taken_ports(Terminal& terminal, Cluster& cluster) {
  CIRCULA_TRY(auto moved, settle_ports(cluster));
  for (const auto& [before, now] : moved) {
    terminal.note(tr("  {} port {} changed to {}", terminal.attention(), before, now));
  }
  return {};
}

struct Begun {
  std::size_t nodes = 0;
  std::uint64_t leader = 0;
};

Result<Begun> start_until_ready(Shell& shell, Cluster& cluster, Outlives outlives, Started& started) {
  for (int attempt = 1;; ++attempt) {
    CIRCULA_TRY(auto begun, start_nodes(cluster, outlives, started));
    auto leader = wait_until_ready(shell, cluster, started, begun);
    if (leader) return Begun{begun.size(), *leader};
    if (leader.error().code != Code::E_CONNECT || attempt == kPortAttempts) return leader.error();
    started.stop();
    CIRCULA_TRY(move_taken_ports(shell.terminal(), cluster));
  }
}

Result<Running> bring_up(Shell& shell, const std::string& directory, const ClusterPlan& plan,
                         Outlives outlives, Started& started) {
  Terminal& terminal = shell.terminal();
  auto began = Clock::now();
  const Progress progress = [&](const std::string& step, const std::string& text) {
    const auto took = std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - began);
    began = Clock::now();
    constexpr std::size_t kStepColumns = 10;
    terminal.note("  " + terminal.good() + " " + align_left(step, kStepColumns) + text +
                  tr("  ({} ms)", took.count()));
  };
  Running running;
  running.founded = !is_cluster(directory);
  CIRCULA_TRY(auto cluster,
              running.founded ? found_cluster(directory, plan, progress) : read_cluster(directory));
  if (!running.founded) {
    CIRCULA_TRY(move_taken_ports(terminal, cluster));
  }
  for (const char* name : {"circula.html", "verify.html"}) {
    const auto page = web_file(name);
    if (!page) continue;
    CIRCULA_TRY(write_text(directory + "/" + name, *page));
  }
  CIRCULA_TRY(auto begun, start_until_ready(shell, cluster, outlives, started));
  progress(tr("nodes"), tr("{} started, {} already running; node {} is the leader", begun.nodes,
                           cluster.nodes.size() - begun.nodes, begun.leader));
  running.leader = begun.leader;
  running.cluster = std::move(cluster);
  return running;
}

boost::json::object running_json(const Running& running) {
  boost::json::array nodes;
  for (const ClusterNode& node : running.cluster.nodes) {
    nodes.push_back(
        boost::json::object{{"id", node.id},
                            {"member", node.member},
                            {"role", node.voter ? "voter" : "learner"},
                            {"url", node.url()},
                            {"operator", "http://127.0.0.1:" + std::to_string(node.operator_port)},
                            {"dir", running.cluster.node_directory(node)}});
  }
  return {{"dir", running.cluster.directory},
          {"chain_id", running.cluster.chain_id},
          {"origin", running.cluster.origin},
          {"leader", running.leader},
          {"policy", running.cluster.directory + "/policy.txt"},
          {"genesis", running.cluster.directory + "/genesis.json"},
          {"nodes", std::move(nodes)}};
}

std::string running_text(Shell& shell, const Running& running, const std::string& context) {
  std::vector<std::vector<std::string>> rows;
  for (const ClusterNode& node : running.cluster.nodes) {
    rows.push_back({tr("node {}", node.id), node.voter ? tr("voter") : tr("learner"), node.url(),
                    node.id == running.leader ? tr("{}  (leader)", node.member) : node.member});
  }
  std::string text = tr("{} is running (durability: fsync)\n", running.cluster.origin) + aligned_rows(rows) +
                     tr("Trust policy, for verifying proofs: {}/policy.txt\n", running.cluster.directory);
  if (!context.empty())
    text += tr("Commands now act as \"{}\". List the other organisations: {}\n", context,
               shell.next_command({"context", "list"}));
  std::vector<std::string> next{"sell",    "FILE",    "--title",    tr("Bus GPS"),
                                "--price", "1000.00", "--exchange", "@exchange-a"};
  if (!context.empty()) next.insert(next.end(), {"--with", "registrar,exchange-a"});
  // Where no context is selected it would go to the chain of whoever has a home here.
  if (context.empty()) next.insert(next.end(), {"--home", running.cluster.home("provider")});
  return text + tr("Next, sell a data file (replace FILE with its path): {}\nStop the nodes: {}\n",
                   context.empty() ? shell.terminal().command(next) : shell.next_command(next),
                   shell.terminal().command({"down", "--dir", running.cluster.directory}));
}

Result<ClusterPlan> plan_of(const Arguments& arguments) {
  ClusterPlan plan;
  auto voters = arguments.number("voters", plan.voters);
  auto learners = arguments.number("learners", plan.learners);
  if (!voters) return voters.error();
  if (!learners) return learners.error();
  plan.voters = *voters;
  plan.learners = *learners;
  plan.profile = arguments.text("profile", plan.profile);
  plan.clock = arguments.text("clock", plan.clock);
  plan.time = arguments.text("time");
  CIRCULA_TRY(auto rules, arguments.number("rules", plan.rules));
  plan.rules = rules;
  CIRCULA_TRY(plan.scheme, scheme_option(arguments));
  plan.market = arguments.has("market");
  plan.holidays = arguments.list("holidays");
  plan.workdays = arguments.list("workdays");
  return plan;
}

// Reports these mistakes directly, instead of as a failure of `genesis assemble`.
Result<void> check_calendar_options(const Arguments& arguments) {
  for (const std::string& days : arguments.list("workdays")) {
    CIRCULA_TRY(parse_days(days));
  }
  for (const std::string& days : arguments.list("holidays")) {
    if (days != kOfficialHolidays) {
      CIRCULA_TRY(parse_days(days));
      continue;
    }
    CIRCULA_TRY(auto start_s, time_option(arguments, "time"));
    if (!arguments.has("time")) start_s = static_cast<ledger::Seconds>(node::wall_ms() / 1000);
    const std::int32_t year = ledger::civil_date(ledger::day_of(start_s)).year;
    CIRCULA_TRY(official_days(year, year));
  }
  return {};
}

// What was asked for must be what stands there: a consortium is founded once.
Result<void> check_same_plan(const std::string& directory, const Arguments& arguments) {
  CIRCULA_TRY(auto cluster, read_cluster(directory));
  const auto voters = static_cast<std::uint64_t>(
      std::ranges::count_if(cluster.nodes, [](const ClusterNode& node) { return node.voter; }));
  for (const auto& [option, there] :
       {std::pair("voters", std::to_string(voters)),
        std::pair("learners", std::to_string(cluster.nodes.size() - voters)),
        std::pair("profile", cluster.profile), std::pair("clock", cluster.clock),
        std::pair("rules", std::to_string(cluster.rules))}) {
    if (!arguments.has(option) || arguments.text(option) == there) continue;
    return error(Code::E_USAGE, UserMessage("the consortium in {} was founded with --{} {}, not {}; omit the "
                                            "option, or create a new consortium in another --dir",
                                            directory, option, there, arguments.text(option)));
  }
  return {};
}

// Waits in the foreground; a node that ends is told of, and the others go on.
void wait_for_interrupt(Shell& shell) {
  shell.terminal().note(tr("Press Ctrl-C to stop all nodes."));
  while (!interrupted()) {
    while (waitpid(-1, nullptr, WNOHANG) > 0) {
    }
    std::this_thread::sleep_for(kPoll);
  }
}

std::vector<ProcessName> running_nodes(const Cluster& cluster) {
  std::vector<ProcessName> processes;
  for (const ClusterNode& node : cluster.nodes) {
    if (const auto process = read_pid_file(cluster.pid_file(node))) processes.push_back(*process);
  }
  return processes;
}

Result<int> run_cluster(Shell& shell, const Arguments& arguments, const std::string& given, bool foreground) {
  CIRCULA_TRY(auto directory, absolute_path(given));
  CIRCULA_TRY(auto plan, plan_of(arguments));
  watch_for_interrupts();
  if (is_cluster(directory)) {
    CIRCULA_TRY(check_same_plan(directory, arguments));
    if (arguments.has("holidays") || arguments.has("workdays"))
      shell.terminal().note(
          tr("The consortium already exists, so its calendar is unchanged. To change it, use `circula decide "
             "holidays`."));
  } else {
    if (plan.profile == "production" && plan.clock == "wall")
      return error(
          Code::E_USAGE,
          "`circula up` creates only test chains, so --profile production requires --clock scripted; to "
          "found a production chain, use `circula org init` and `circula genesis assemble`");
    CIRCULA_TRY(check_calendar_options(arguments));
    CIRCULA_TRY(check_founding_place(directory));
    shell.terminal().note(tr("Creating a {}-node local chain in {}", plan.voters + plan.learners, directory));
  }
  auto lock = ledger::DirectoryLock::take(ledger::system_disk(), directory);
  if (!lock) {
    const bool taken = lock.error().code == Code::E_STORAGE_LOCKED;
    return error(taken ? Code::E_STORAGE_LOCKED : Code::E_FILE, lock.error().detail);
  }
  Started started;
  auto running = bring_up(shell, directory, plan, foreground ? Outlives::kNo : Outlives::kYes, started);
  if (interrupted()) return kInterrupted;
  if (!running) return running.error();
  std::string context = "provider";
  if (auto selected = select_contexts(shell.base_directory(), running->cluster); !selected) {
    shell.terminal().note(tr("Cannot save the contexts ({}); use --home {}", selected.error().detail,
                             running->cluster.home("provider")));
    context.clear();
  } else if (!*selected) {
    shell.terminal().note(
        tr("Commands still use your existing home. Add --ctx provider to use this consortium."));
    context.clear();
  }
  shell.answer("up", running_json(*running), running_text(shell, *running, context));
  if (!foreground) {
    started.keep();
    return 0;
  }
  wait_for_interrupt(shell);
  (void)stop_processes(running_nodes(running->cluster), kStopPatience);
  started.keep();
  shell.terminal().note(tr("All nodes stopped."));
  return kInterrupted;
}

Result<int> up(Shell& shell, const Arguments& arguments) {
  return run_cluster(shell, arguments, arguments.text("dir", "circula-net"), arguments.has("foreground"));
}

Result<int> down(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto directory, absolute_path(arguments.text("dir", "circula-net")));
  if (!is_cluster(directory))
    return error(Code::E_NOT_FOUND,
                 UserMessage("{} contains no consortium created by `circula up`; to stop a node started with "
                             "`circula node run`, press Ctrl-C or `kill` its process",
                             directory));
  CIRCULA_TRY(auto cluster, read_cluster(directory));
  const auto processes = running_nodes(cluster);
  const std::size_t killed = stop_processes(processes, kStopPatience);
  shell.answer("down", {{"dir", directory}, {"stopped", processes.size()}, {"killed", killed}},
               (processes.size() == 1 ? tr("1 node stopped\n") : tr("{} nodes stopped\n", processes.size())) +
                   (killed == 0 ? "" : tr("Killed after a timeout: {}\n", killed)) +
                   tr("Start again: {}\n", shell.terminal().command({"up", "--dir", directory})));
  return 0;
}

constexpr Option kUpOptions[] = {
    {"--dir", "DIR", "Directory of the consortium (default: circula-net)"},
    {"--voters", "N", "Start N voters, each run by an exchange (default: 4)"},
    {"--learners", "N", "Start N learners, run by the regulator, auditor and bank (default: 1)"},
    {"--profile", "PROFILE", "Use the waiting periods for rehearsal (default) or production"},
    {"--clock", "CLOCK", "Ledger clock: wall (real time, the default) or scripted (advances on command)"},
    {"--time", "TIME", "Start a scripted clock at TIME"},
    {"--rules", "N", "Rules version; use 1 to rehearse an upgrade (default: the latest)"},
    kSchemeOption,
    {"--holidays", "DATES",
     "Weekday holidays, such as 2026-10-01/2026-10-07, or `official` for China's calendar", Take::kList},
    {"--workdays", "DATES", "Working days that fall on weekends", Take::kList},
    {"--market", "", "Create the institutions of a national market, including 48 exchanges and 32 regulators",
     Take::kFlag},
    {"--foreground", "", "Stay in the foreground, and stop all nodes on Ctrl-C, SIGTERM or hangup",
     Take::kFlag},
};
constexpr Option kDownOptions[] = {{"--dir", "DIR", "Directory of the consortium (default: circula-net)"}};

const Command kUpCommands[] = {
    {"up", "Create or start a local chain on this machine", kUpOptions, &up,
     "--dir D --voters 4 --learners 1",
     "Creates organisations of every kind, each with its keys in a home under DIR/homes. Exchanges run the "
     "voters, and the regulator runs the first learner. The chain is founded with the same commands that "
     "real members use: `org init`, `genesis assemble`, `sign` and `genesis finish`.\n\nIf the consortium "
     "already exists, the command starts any stopped nodes and overwrites nothing."},
    {"down", "Stop the nodes of a local chain", kDownOptions, &down, "--dir D"},
};

}  // namespace

std::span<const Command> up_commands() { return kUpCommands; }

}  // namespace circula::cli
