// recover plan|check|apply|accept: going on after a majority of the voters is lost for good
// (ledger/format/recovery.h). The officers sign in between, with `circula sign`.
#include <boost/json.hpp>

#include "cli/shell/command.h"
#include "cli/shell/problem.h"
#include "cli/shell/shell.h"
#include "cli/summaries/recovery_view.h"
#include "client/files/local_file.h"
#include "client/home/key_store.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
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
  CIRCULA_TRY(auto config, node::read_config(arguments.text("config")));
  CIRCULA_TRY(auto text, read_text(config.genesis.string()));
  CIRCULA_TRY(auto file, ledger::read_genesis_file(text));
  CIRCULA_TRY(auto genesis, ledger::Genesis::decode(file.genesis));
  return StoppedNode{std::move(config), std::move(genesis)};
}

Result<node::proto::RecoveryPlan> read_plan(const Arguments& arguments) {
  CIRCULA_TRY(auto text, read_text(arguments.text("FILE")));
  return node::read_recovery(text);
}

void answer_plan(Shell& shell, const std::string& path, const node::proto::RecoveryPlan& plan,
                 const std::string& text) {
  shell.answer("recovery", {{"file", path}, {"plan", ledger::json_view(plan)}}, text);
}

Result<int> plan(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto stopped, stopped_node(arguments));
  std::set<std::uint32_t> lost;
  for (const std::string& node : arguments.list("lost")) {
    if (node == "none") continue;
    const auto number = crypto::u64_from_decimal(node);
    if (!number || *number > UINT16_MAX)
      return error(Code::E_USAGE, UserMessage("--lost must list node ids, not \"{}\"", node));
    lost.insert(static_cast<std::uint32_t>(*number));
  }
  CIRCULA_TRY(auto planned, node::Recovery(stopped.genesis, stopped.config).plan(lost));
  const std::string path = arguments.text("output", "recovery.json");
  const auto there = exists(path) ? read_text(path) : Result<std::string>(std::string{});
  const auto earlier = there ? node::read_recovery(*there) : Result<node::proto::RecoveryPlan>(there.error());
  if (earlier && earlier->configuration().recovery().approvals_size() > 0)
    return error(Code::E_FILE,
                 UserMessage("{} already exists and has signatures; choose another file with -o", path));
  CIRCULA_TRY(write_text(path, node::write_recovery(planned)));
  answer_plan(
      shell, path, planned,
      recovery_text(shell, planned) +
          tr("{}: plan saved\n1. Stop every other surviving node, and check the plan there:\n  {}\n2. Have "
             "two officers sign it, of different organisations unless one runs every node:\n  {}\n3. Apply "
             "it on this node:\n  {}\n",
             path, shell.terminal().command({"recover", "check", path, "--config", "node.toml"}),
             shell.terminal().command({"sign", path}),
             shell.terminal().command({"recover", "apply", path, "--config", arguments.text("config")})));
  return 0;
}

Result<int> check_recovery(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto stopped, stopped_node(arguments));
  CIRCULA_TRY(auto plan, read_plan(arguments));
  CIRCULA_TRY(node::Recovery(stopped.genesis, stopped.config).check(plan));
  answer_plan(
      shell, arguments.text("FILE"), plan,
      tr("Node {} can follow node {} from block {}. Keep it stopped until it has accepted the recovery.\n",
         stopped.config.node_id, plan.survivor(), plan.height()));
  return 0;
}

Result<int> apply(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto stopped, stopped_node(arguments));
  CIRCULA_TRY(auto plan, read_plan(arguments));
  // Typed by whoever does it, and not answered by --yes.
  const std::string words = "without " + ledger::lost_nodes(plan.configuration().recovery());
  if (arguments.text("confirm") != words) {
    shell.terminal().note(recovery_text(shell, plan));
    return error(
        Code::E_USAGE,
        UserMessage(
            "the excluded nodes must never run again; if you are certain of this, add --confirm \"{}\"",
            words));
  }
  CIRCULA_TRY(auto key, open_key_file(shell, (stopped.config.keys_dir / "node.pem").string()));
  CIRCULA_TRY(node::Recovery(stopped.genesis, stopped.config).apply(plan, key, node::wall_ms()));
  const std::string path = arguments.text("output", arguments.text("FILE"));
  CIRCULA_TRY(write_text(path, node::write_recovery(plan)));
  answer_plan(shell, path, plan,
              tr("Node {} is the only voter from block {}. Start it now.\nCopy {} to every other surviving "
                 "node, and run this before starting it:\n  {}\n",
                 plan.survivor(), plan.height(), path,
                 shell.terminal().command({"recover", "accept", path, "--config", "node.toml"})));
  return 0;
}

Result<int> accept(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto stopped, stopped_node(arguments));
  CIRCULA_TRY(auto plan, read_plan(arguments));
  CIRCULA_TRY(auto agreed,
              shell.terminal().confirm(recovery_text(shell, plan), tr("Follow node {}?", plan.survivor())));
  if (!agreed) return declined("not accepted");
  CIRCULA_TRY(node::Recovery(stopped.genesis, stopped.config).accept(plan));
  answer_plan(shell, arguments.text("FILE"), plan,
              tr("Node {} follows node {} from block {}. Start it now.\n", stopped.config.node_id,
                 plan.survivor(), plan.height()));
  return 0;
}

constexpr Option kRecoveryPlanOptions[] = {
    {"--config", "FILE", "Configuration of the voter that will continue, which must be stopped", Take::kValue,
     true},
    {"--lost", "IDS", "Ids of the permanently lost nodes, or `none` if this is the only voter", Take::kList,
     true},
    {"-o,--output", "FILE", "Write the plan to FILE (default: recovery.json)"},
};
constexpr Option kRecoveryCheckOptions[] = {
    {"FILE", "", "Recovery plan that has not been applied yet", Take::kValue, true},
    {"--config", "FILE", "Configuration of another surviving node, which must be stopped", Take::kValue,
     true},
};
constexpr Option kApplyOptions[] = {
    {"FILE", "", "Recovery plan with two signatures", Take::kValue, true},
    {"--config", "FILE", "Configuration of the voter that will continue, which must be stopped", Take::kValue,
     true},
    {"--confirm", "WORDS", "Confirm the excluded nodes, as in \"without 2, 3, 4\""},
    {"-o,--output", "FILE", "Write the result to FILE (default: the input file)"},
};
constexpr Option kAcceptOptions[] = {
    {"FILE", "", "Recovery file written by `recover apply`", Take::kValue, true},
    {"--config", "FILE", "Configuration of another surviving node, which must be stopped", Take::kValue,
     true},
};
constexpr std::string_view kRecoveryDetails =
    "Use this only if a majority of the voters is permanently lost. Records stored only on those voters are "
    "lost with them. See docs/operations/runbook.md for the procedure.";

const Command kRecoverCommands[] = {
    {"recover plan", "Plan to continue the chain from one surviving voter", kRecoveryPlanOptions, &plan,
     "--config D/1/node.toml --lost 2,3,4", kRecoveryDetails},
    {"recover check", "Check that another node is not ahead of the plan", kRecoveryCheckOptions,
     &check_recovery, "recovery.json --config D/5/node.toml", kRecoveryDetails},
    {"recover apply", "Apply a signed recovery plan to the surviving voter", kApplyOptions, &apply,
     "recovery.json --config D/1/node.toml --confirm \"without 2, 3, 4\"", kRecoveryDetails},
    {"recover accept", "Accept a recovery on another surviving node", kAcceptOptions, &accept,
     "recovery.json --config D/5/node.toml", kRecoveryDetails},
};

}  // namespace

std::span<const Command> recover_commands() { return kRecoverCommands; }

}  // namespace circula::cli
