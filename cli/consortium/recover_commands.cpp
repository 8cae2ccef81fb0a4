// recover plan|check|apply|accept: going on after a majority of the voters is lost for good
// (ledger/format/recovery.h). The officers sign in between, with `circula sign`.
#include <boost/json.hpp>

#include "cli/records/recovery_view.h"
#include "cli/shell/command.h"
#include "cli/shell/key_store.h"
#include "cli/shell/local_file.h"
#include "cli/shell/problem.h"
#include "cli/shell/shell.h"
#include "crypto/encoding.h"
#include "ledger/format/genesis_file.h"
#include "ledger/format/json_view.h"
#include "node/chain/recovery.h"
#include "node/daemon.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

// A node that is down, by its configuration.
struct StoppedNode {
  node::NodeConfig config;
  ledger::Genesis genesis;
};

Result<StoppedNode> stopped_node(const Arguments& arguments) {
  auto config = node::read_config(arguments.text("config"));
  if (!config) return config.error();
  auto text = read_text(config->genesis.string());
  if (!text) return text.error();
  auto file = ledger::read_genesis_file(*text);
  if (!file) return file.error();
  auto genesis = ledger::Genesis::decode(file->genesis);
  if (!genesis) return genesis.error();
  return StoppedNode{std::move(*config), std::move(*genesis)};
}

Result<node::proto::RecoveryPlan> read_plan(const Arguments& arguments) {
  auto text = read_text(arguments.text("FILE"));
  if (!text) return text.error();
  return node::read_recovery(*text);
}

void answer_plan(Shell& shell, const std::string& path, const node::proto::RecoveryPlan& plan,
                 const std::string& text) {
  shell.answer("recovery", {{"file", path}, {"plan", ledger::json_view(plan)}}, text);
}

Result<int> plan(Shell& shell, const Arguments& arguments) {
  auto stopped = stopped_node(arguments);
  if (!stopped) return stopped.error();
  std::set<std::uint32_t> lost;
  for (const std::string& node : arguments.list("lost")) {
    if (node == "none") continue;
    const auto number = crypto::u64_from_decimal(node);
    if (!number || *number > UINT16_MAX)
      return error(Code::E_USAGE, "--lost takes node ids, not \"" + node + "\"");
    lost.insert(static_cast<std::uint32_t>(*number));
  }
  auto planned = node::Recovery(stopped->genesis, stopped->config).plan(lost);
  if (!planned) return planned.error();
  const std::string path = arguments.text("output", "recovery.json");
  const auto there = exists(path) ? read_text(path) : Result<std::string>(std::string{});
  const auto earlier = there ? node::read_recovery(*there) : Result<node::proto::RecoveryPlan>(there.error());
  if (earlier && earlier->configuration().recovery().approvals_size() > 0)
    return error(Code::E_FILE, path + " is there already and has signatures: name another file with -o");
  if (auto written = write_text(path, node::write_recovery(*planned)); !written) return written.error();
  answer_plan(shell, path, *planned,
              recovery_text(shell, *planned) + path +
                  ": first at every other node that is left, while it is down\n  " +
                  shell.terminal().command({"recover", "check", path, "--config", "node.toml"}) +
                  "\nthen officers of two organisations sign it, " +
                  shell.terminal().command({"sign", path}) + ", and here\n  " +
                  shell.terminal().command({"recover", "apply", path, "--config", arguments.text("config")}) +
                  "\n");
  return 0;
}

Result<int> check_recovery(Shell& shell, const Arguments& arguments) {
  auto stopped = stopped_node(arguments);
  if (!stopped) return stopped.error();
  auto plan = read_plan(arguments);
  if (!plan) return plan.error();
  if (auto done = node::Recovery(stopped->genesis, stopped->config).check(*plan); !done) return done.error();
  answer_plan(shell, arguments.text("FILE"), *plan,
              "node " + std::to_string(stopped->config.node_id) + " can follow node " +
                  std::to_string(plan->survivor()) + " from block " + std::to_string(plan->height()) +
                  ": leave it down until it has accepted the recovery\n");
  return 0;
}

Result<int> apply(Shell& shell, const Arguments& arguments) {
  auto stopped = stopped_node(arguments);
  if (!stopped) return stopped.error();
  auto plan = read_plan(arguments);
  if (!plan) return plan.error();
  // Typed by whoever does it, and not answered by --yes.
  const std::string words = "without " + ledger::lost_nodes(plan->configuration().recovery());
  if (arguments.text("confirm") != words) {
    shell.terminal().note(recovery_text(shell, *plan));
    return error(
        Code::E_USAGE,
        "the nodes that are left out must never run again. If that is sure: --confirm \"" + words + "\"");
  }
  auto key = open_key_file(shell, (stopped->config.keys_dir / "node.pem").string());
  if (!key) return key.error();
  if (auto done = node::Recovery(stopped->genesis, stopped->config).apply(*plan, *key, node::wall_ms());
      !done)
    return done.error();
  const std::string path = arguments.text("output", arguments.text("FILE"));
  if (auto written = write_text(path, node::write_recovery(*plan)); !written) return written.error();
  answer_plan(shell, path, *plan,
              "node " + std::to_string(plan->survivor()) + " goes on alone from block " +
                  std::to_string(plan->height()) + ": start it\n" + path +
                  ": at every other node that is left, while it is down\n  " +
                  shell.terminal().command({"recover", "accept", path, "--config", "node.toml"}) + "\n");
  return 0;
}

Result<int> accept(Shell& shell, const Arguments& arguments) {
  auto stopped = stopped_node(arguments);
  if (!stopped) return stopped.error();
  auto plan = read_plan(arguments);
  if (!plan) return plan.error();
  auto agreed = shell.terminal().confirm(recovery_text(shell, *plan),
                                         "Follow node " + std::to_string(plan->survivor()) + "?");
  if (!agreed) return agreed.error();
  if (!*agreed) return declined("not accepted");
  if (auto done = node::Recovery(stopped->genesis, stopped->config).accept(*plan); !done) return done.error();
  answer_plan(shell, arguments.text("FILE"), *plan,
              "node " + std::to_string(stopped->config.node_id) + " follows node " +
                  std::to_string(plan->survivor()) + " from block " + std::to_string(plan->height()) +
                  ": start it\n");
  return 0;
}

constexpr Option kRecoveryPlanOptions[] = {
    {"--config", "FILE", "Configuration of the node that is to go on; it is down", Take::kValue, true},
    {"--lost", "IDS", "Nodes that will never come back; `none` if this is the only voter", Take::kList, true},
    {"-o,--output", "FILE", "Default: recovery.json"},
};
constexpr Option kRecoveryCheckOptions[] = {
    {"FILE", "", "The plan, before it is applied", Take::kValue, true},
    {"--config", "FILE", "Configuration of a node that is to follow; it is down", Take::kValue, true},
};
constexpr Option kApplyOptions[] = {
    {"FILE", "", "The plan, with two signatures", Take::kValue, true},
    {"--config", "FILE", "Configuration of the node that goes on; it is down", Take::kValue, true},
    {"--confirm", "WORDS", "\"without 2, 3, 4\": the nodes that are given up"},
    {"-o,--output", "FILE", "Default: the same file"},
};
constexpr Option kAcceptOptions[] = {
    {"FILE", "", "The recovery, once it is applied", Take::kValue, true},
    {"--config", "FILE", "Configuration of a node that is to follow; it is down", Take::kValue, true},
};
constexpr std::string_view kRecoveryDetails =
    "For the day when a majority of the voters is gone for good, and not before: what they alone knew is\n"
    "lost. docs/operations/runbook.md has the steps.";

const Command kRecoverCommands[] = {
    {"recover plan", "Without a majority: let one voter go on alone", kRecoveryPlanOptions, &plan,
     "--config D/1/node.toml --lost 2,3,4", kRecoveryDetails},
    {"recover check", "See whether another node knows more than the voter that is to go on",
     kRecoveryCheckOptions, &check_recovery, "recovery.json --config D/5/node.toml", kRecoveryDetails},
    {"recover apply", "Write the signed recovery into the chain of the voter that goes on", kApplyOptions,
     &apply, "recovery.json --config D/1/node.toml --confirm \"without 2, 3, 4\"", kRecoveryDetails},
    {"recover accept", "Let another node follow a recovery", kAcceptOptions, &accept,
     "recovery.json --config D/5/node.toml", kRecoveryDetails},
};

}  // namespace

std::span<const Command> recover_commands() { return kRecoverCommands; }

}  // namespace circula::cli
