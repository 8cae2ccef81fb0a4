#include "demo/market/demo_run.h"

#include <boost/json.hpp>
#include <filesystem>
#include <thread>
#include <utility>

#include "cli/shell/program.h"
#include "client/files/local_file.h"
#include "client/home/key_store.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "demo/generator/generator_ledger_year.h"
#include "demo/market/demo_checks.h"
#include "demo/market/demo_directory.h"
#include "demo/market/demo_rush.h"
#include "demo/market/demo_suggestions.h"
#include "ledger/format/json_field.h"

namespace circula::cli {
namespace {

constexpr int kInterrupted = 130;
constexpr std::chrono::milliseconds kRunPoll{100};
constexpr std::chrono::milliseconds kStopPatience{60'000};  // longer than `up` waits for its nodes
constexpr std::uint32_t kNoticeWorkingDays = 5;             // of production periods

// Separate from `up`, because the nodes must list the portal when they start.
Result<void> found_demo(const std::string& directory, Language language) {
  const ClusterPlan plan{.voters = 4,
                         .learners = 1,
                         .profile = "production",
                         .clock = "scripted",
                         .time = std::string(kGeneratedYearBegins) + "T08:00:00+08:00",
                         .market = true,
                         .language = language};
  CIRCULA_TRY(const auto cluster, found_cluster(directory, plan, [](const auto&, const auto&) {}));
  return list_demo_portal(cluster);
}

// `up --foreground` as a process that does not outlive this one: it stops the nodes when we end, also when
// somebody kills us.
Result<ProcessName> bring_up(const std::string& directory, Language language) {
  CIRCULA_TRY(found_demo(directory, language));
  const std::string log = directory + "/" + std::string(kUpLog);
  CIRCULA_TRY(auto up,
              start_self({"up", "--dir", directory, "--home", directory + "/cli", "--foreground", "--json"},
                         log, Outlives::kNo));
  // Its answer is one line, written when all nodes are ready; it gives up by itself when they are not.
  while (is_running(up) && !interrupted()) {
    CIRCULA_TRY(auto text, read_text(log));
    const auto answer = text.find("{\"schema\":\"circula.up/");
    if (answer != std::string::npos && text.find('\n', answer) != std::string::npos) return up;
    std::this_thread::sleep_for(kRunPoll);
  }
  if (interrupted()) return up;
  const auto text = read_text(log);
  return error(Code::E_UNAVAILABLE, UserMessage("`circula up` exited before the nodes were ready:\n{}",
                                                (text ? *text : std::string{})));
}

// Stops the nodes whatever happens, and removes what was made.
class Cleanup {
 public:
  Cleanup(Shell& shell, std::string directory, bool keep)
      : shell_(shell), directory_(std::move(directory)), keep_(keep) {}
  Cleanup(const Cleanup&) = delete;
  Cleanup& operator=(const Cleanup&) = delete;
  void stop_first(const ProcessName& up) { up_ = up; }
  void keep() { keep_ = true; }
  void announce() {
    if (interrupted() && !std::exchange(has_announced_, true))
      shell_.terminal().note(tr("Stopping the demo..."));
  }
  ~Cleanup() {
    announce();
    if (up_) (void)stop_processes({*up_}, kStopPatience);
    if (is_cluster(directory_)) (void)run_command({"down", "--dir", directory_, "--json"});
    if (keep_) {
      shell_.terminal().note(tr("Kept the demo's files in {}", directory_));
      return;
    }
    std::error_code failed;
    std::filesystem::remove_all(directory_, failed);
  }

 private:
  Shell& shell_;
  std::string directory_;
  bool keep_;
  bool has_announced_ = false;
  std::optional<ProcessName> up_;
};

Result<ledger::proto::OrgKind> kind_named(const std::string& text) {
  const auto* kinds = ledger::proto::OrgKind_descriptor();
  for (int at = 0; at < kinds->value_count(); ++at) {
    if (ledger::enum_text(*kinds->value(at)) == text)
      return static_cast<ledger::proto::OrgKind>(kinds->value(at)->number());
  }
  return error(Code::E_FORMAT, UserMessage("unknown organisation kind {}", text));
}

// The members with the keys that stand in their homes.
Result<GeneratedWorld> world_of(Shell& shell, const Cluster& cluster) {
  GeneratedWorld world;
  for (const ClusterMember& member : cluster.members) {
    CIRCULA_TRY(auto kind, kind_named(member.kind));
    GeneratedOrganisation organisation;
    organisation.name = member.name;
    organisation.oid = member.oid;
    organisation.kinds = {kind};
    for (const std::string_view name : kGeneratedKeyNames) {
      CIRCULA_TRY(auto key,
                  open_key_file(shell, cluster.home(member.name) + "/keys/" + std::string(name) + ".pem"));
      organisation.keys.push_back(std::move(key));
    }
    world.push_back(std::move(organisation));
  }
  return world;
}

std::string truth_file(const Cluster& cluster) { return cluster.directory + "/truth.json"; }

// What to send; what must come out of it stands in the truth file alone.
Result<DemoData> generate_for(GeneratedWorld& world, const Cluster& cluster, const DemoPlan& wanted,
                              const DemoSeller& seller) {
  auto chain = crypto::fixed_from_hex<crypto::Digest>(cluster.chain_id, "chain id");
  if (!chain) return error(Code::E_FORMAT, "the cluster's chain id is invalid");
  const GeneratorPlan plan{.seed = wanted.seed,
                           .scale_ppm = wanted.scale_ppm,
                           .chain_id = *chain,
                           .notice_working_days = kNoticeWorkingDays,
                           .rules = cluster.rules,
                           .language = wanted.language,
                           .connector = seller.provider_process()};
  CIRCULA_TRY(auto year, generate_year(plan, world));
  DemoData data;
  data.rush_before = year.envelopes.size() / 2;
  data.rush = generate_rush(plan, world, year.envelopes[data.rush_before].time_s, year.truth);
  data.year = std::move(year.envelopes);
  data.documents = std::move(year.documents);
  auto written = write_text(truth_file(cluster), pretty(truth_json(year.truth)));
  if (!written) return written.error();
  return data;
}

Result<GeneratorTruth> read_truth(const Cluster& cluster) {
  CIRCULA_TRY(auto document, read_json(truth_file(cluster)));
  return truth_from_json(document);
}

std::unique_ptr<DemoPortal> run_checks(DemoSubject& demo, DemoSeller& seller) {
  check_load(demo);
  check_same_root(demo);
  check_every_record(demo);
  check_chain_of_title(demo);
  check_titles(demo);
  check_income(demo);
  check_market(demo);
  check_governance(demo);
  check_refusals(demo);
  check_receipt(demo);
  check_kill(demo);
  check_sm2_member(demo);
  auto site = check_portal(demo, seller.host_origin());
  check_delivery(demo, seller);
  check_audit(demo);
  return site;
}

// The audit stopped the regulator's node. If it does not come back, the regulator's link shows the error.
void restart_learner(const Cluster& cluster) {
  if (!start_node(cluster, cluster.nodes.back())) return;
  const auto deadline = std::chrono::steady_clock::now() + kStopPatience;
  while (!run_command({"market", "--home", cluster.home("regulator")}) &&
         std::chrono::steady_clock::now() < deadline && !interrupted())
    std::this_thread::sleep_for(kRunPoll);
}

bool is_any_node_up(const Cluster& cluster) {
  return std::ranges::any_of(cluster.nodes, [&](const ClusterNode& node) {
    return read_pid_file(cluster.pid_file(node)).has_value();
  });
}

// Until Ctrl-C, or until `circula down` has stopped the nodes.
void stay(const DemoSubject& demo, DemoPortal* site, const DemoSeller& seller) {
  restart_learner(demo.cluster);
  Terminal& terminal = demo.shell.terminal();
  const std::string links = demo_links(demo, site);
  if (interrupted()) return;
  terminal.note("\n" + links);
  terminal.note(demo_suggestions(terminal, demo.cluster, demo.truth, seller.product()));
  terminal.note(tr("Press Ctrl-C to stop the demo."));
  while (!interrupted() && is_any_node_up(demo.cluster)) {
    if (const auto mailed = site != nullptr ? site->mailbox().take() : std::nullopt)
      terminal.note(tr("Mailed code for {}: {}", mailed->address, mailed->code));
    std::this_thread::sleep_for(kRunPoll);
  }
}

}  // namespace

Result<int> run_demo(Shell& shell, const DemoPlan& plan) {
  watch_for_interrupts();
  // Before there is a cleanup: what somebody else made is not ours to stop and remove.
  CIRCULA_TRY(auto directory, make_demo_directory(plan.directory));
  shell.terminal().note(tr("Starting 4 voters and 1 learner in {}...", directory));
  Cleanup cleanup(shell, directory, plan.keep);
  auto up = bring_up(directory, plan.language);
  if (up) cleanup.stop_first(*up);
  if (interrupted()) return kInterrupted;
  if (!up) return up.error();
  CIRCULA_TRY(auto cluster, read_cluster(directory));
  CIRCULA_TRY(auto world, world_of(shell, cluster));
  CIRCULA_TRY(const auto seller, DemoSeller::listen(plan.language));
  CIRCULA_TRY(auto data, generate_for(world, cluster, plan, *seller));
  shell.terminal().note(tr("Loading a year of sample trading..."));
  auto load = load_year(shell, cluster, data);
  if (interrupted()) return kInterrupted;
  if (!load) return load.error();
  CIRCULA_TRY(auto truth, read_truth(cluster));
  CIRCULA_TRY(auto acknowledged, read_acknowledged(load->acknowledged));
  shell.terminal().note(tr("Checking the ledger against the expected results..."));
  DemoReport report(shell, plan.once);
  DemoSubject demo{shell, cluster, truth, acknowledged, *load, world, data.documents, report};
  const auto site = run_checks(demo, *seller);
  if (interrupted()) return kInterrupted;
  report.answer();
  if (!plan.once) stay(demo, site.get(), *seller);
  if (!plan.once && !interrupted()) cleanup.keep();  // `circula down` offers to start the nodes again
  cleanup.announce();                                // the services stop before the cleanup runs
  return report.failed() == 0 ? 0 : 1;
}

}  // namespace circula::cli
