// deploy write|check|replace: an exchange's machines, from one description (docs/operations/install.md).
//
// The commands write files and run nothing remotely: operators already have SSH or a configuration tool, and
// each step stays visible. Certificates, backups and log rotation are left to certbot, restic and logrotate.
#include <boost/json.hpp>

#include "cli/consortium/founding_gaps.h"
#include "cli/consortium/member_plan.h"
#include "cli/deploy/host_files.h"
#include "cli/deploy/ledger_steps.h"
#include "cli/deploy/outside_check.h"
#include "cli/deploy/provision.h"
#include "cli/deploy/restart.h"
#include "cli/deploy/staff.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/try.h"

namespace circula::cli {
namespace deploy {
namespace {

std::string founding_text(const Deployment& deployment) {
  const Inventory& inventory = deployment.inventory;
  std::string text =
      tr("Founded {}\n", deployment.description.origin) +
      aligned_rows({{tr("fingerprint"), inventory.genesis->fingerprint()},
                    {tr("operator's keys"), deployment.home.path("keys")},
                    {tr("spare officer key"), tr("{} (move it offline)", inventory.path("spare"))}}) +
      tr("Keep an encrypted copy of {} and {} elsewhere. Without them, no backup can be read.\n",
         inventory.directory, deployment.home.directory) +
      tr("\nLimitations of this chain\n");
  for (const Gap& gap : founding_gaps(inventory.genesis->message()))
    text += "  - " + shown_sentence(translated(gap.what)) + "\n";
  std::vector<std::vector<std::string>> codes;
  for (const Person& person : deployment.description.staff) {
    if (person.file) codes.push_back({person.name, person.role, person.code()});
  }
  if (codes.empty()) return text;
  return text + tr("\nBefore you install, compare each code with its owner:\n") + aligned_rows(codes);
}

std::string changes_text(const Inventory& inventory, const std::vector<FileChange>& changes) {
  std::string text;
  for (const auto& [path, change, lines] : changes) {
    const std::string label = change == "added"     ? tr("added")
                              : change == "changed" ? tr("modified")
                                                    : tr("removed");
    text += fmt::format("{} {}\n{}", label, inventory.path(path), lines);
  }
  return text;
}

// Each step is also appended to `views`.
std::string steps_text(Shell& shell, const std::vector<LedgerStep>& steps, boost::json::array& views) {
  std::string text;
  for (const auto& [cause, command] : steps) {
    text += fmt::format("  {}\n    {}\n", translated(cause), shell.next_command(command));
    views.push_back(
        boost::json::object{{"cause", cause.text()}, {"command", boost::json::value_from(command)}});
  }
  if (std::ranges::any_of(steps,
                          [](const LedgerStep& step) { return std::ranges::count(step.command, "-o") != 0; }))
    text += tr("  Each draft takes effect once its officers have run `circula sign FILE --submit`.\n");
  return text.empty() ? "" : tr("\nThe ledger needs these changes:\n") + text;
}

std::string installation_text(const Deployment& deployment, const std::vector<FileChange>& changes) {
  const Inventory& inventory = deployment.inventory;
  const auto has_changed = [&](const std::string& directory) {
    return std::ranges::any_of(changes,
                               [&](const FileChange& one) { return one.path.starts_with(directory + "/"); });
  };
  std::string hosts, files;
  for (const Host& host : deployment.description.hosts) {
    const std::string directory = "hosts/" + host.name;
    const std::string login =
        "root@" + (host.names.empty() ? host.name : host.names.at(host.services().front()).address.host);
    if (has_changed(directory))
      hosts += fmt::format("  scp -r {0} {1}:\n  ssh {1} {2}/install\n", inventory.path(directory), login,
                           host.name);
  }
  for (const FileChange& one : changes) {
    if (one.path.starts_with("institutions/") && one.change != "removed")
      files += "  " + inventory.path(one.path) + "\n";
  }
  return (files.empty() ? "" : tr("\nSend each institution its file:\n") + files) +
         (hosts.empty() ? "" : tr("\nInstall these hosts, one after the other:\n") + hosts);
}

Result<int> write_deployment(Shell& shell, Deployment& deployment, const std::set<std::string>& lost) {
  const bool is_founding = !deployment.inventory.genesis;
  CIRCULA_TRY(provision(shell, deployment, lost));
  const Inventory& inventory = deployment.inventory;
  CIRCULA_TRY(const auto files, derived_files(deployment));
  CIRCULA_TRY(auto changes, update_files(inventory.directory, files));
  for (const Host& host : deployment.description.hosts) {
    const std::string path = fmt::format("hosts/{}/program", host.name);
    CIRCULA_TRY(const bool is_new, update_program(inventory.path(path)));
    if (is_new) changes.push_back({path, "changed"});
  }
  std::string text = is_founding ? founding_text(deployment) : changes_text(inventory, changes);
  boost::json::array change_views, step_views;
  for (const FileChange& one : changes)
    change_views.push_back(boost::json::object{{"path", one.path}, {"change", one.change}});
  if (!is_founding && !changes.empty() && differs_from_genesis(deployment)) {
    const auto steps = ledger_steps(shell, deployment);
    text += steps ? steps_text(shell, *steps, step_views)
                  : tr("\nThe chain does not respond. Once it runs, the check lists any changes that the "
                       "ledger needs.\n");
  }
  text += installation_text(deployment, changes);
  if (is_founding) text += steps_text(shell, first_staff_steps(deployment), step_views);
  text += tr("\nThen check the deployment:\n  {}\n",
             shell.next_command({"deploy", "check", deployment.description.path}));
  shell.answer("deployment",
               {{"directory", inventory.directory},
                {"fingerprint", inventory.genesis->fingerprint()},
                {"changes", std::move(change_views)},
                {"steps", std::move(step_views)}},
               changes.empty() ? tr("{} is up to date.\n", inventory.directory) : text);
  return 0;
}

Result<int> write(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto deployment, open_deployment(shell, arguments.text("FILE")));
  return write_deployment(shell, deployment, {});
}

Result<Deployment> open_written(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto deployment, open_deployment(shell, arguments.text("FILE")));
  const Inventory& inventory = deployment.inventory;
  const auto lacks_node = [&](const Host& host) {
    return host.names.contains(kNode) && inventory.node_of(host.key()) == nullptr;
  };
  if (inventory.genesis && std::ranges::none_of(deployment.description.hosts, lacks_node)) return deployment;
  return error(Code::E_FILE, UserMessage("{} is missing or out of date; run `circula deploy write {}` first",
                                         inventory.directory, deployment.description.path));
}

std::string check_label(const std::string& check) {
  const std::map<std::string, std::string> labels{
      {"name", tr("DNS name")},        {"certificate", tr("TLS certificate")},
      {"clock", tr("clock")},          {"service", tr("service")},
      {"backup", tr("backup")},        {"mail", tr("mail")},
      {"download", tr("download")},    {"ledger", tr("ledger")},
      {"signatures", tr("signatures")}};
  return labels.at(check);
}

Result<int> check(Shell& shell, const Arguments& arguments) {
  using enum Finding::Verdict;
  CIRCULA_TRY(const auto deployment, open_written(shell, arguments));
  std::vector<Finding> findings = check_from_outside(deployment, arguments.text("link"));
  const auto steps = ledger_steps(shell, deployment);
  const bool agrees = steps && steps->empty();
  findings.push_back({deployment.description.origin, "ledger", agrees ? kPassed : kFailed,
                      agrees  ? UserMessage("has a quorum, and the described members")
                      : steps ? UserMessage("differs from the description")
                              : steps.error().detail});
  if (steps) {
    CIRCULA_TRY(auto client, current_node(shell, deployment));
    CIRCULA_TRY(const auto signatures, check_signatures(client, deployment));
    if (signatures) findings.push_back(*signatures);
  }
  const Terminal& terminal = shell.terminal();
  boost::json::array views, step_views;
  std::string text, subject;
  for (const Finding& found : findings) {
    if (std::exchange(subject, found.subject) != found.subject) text += subject + "\n";
    const std::string mark = found.verdict == kPassed    ? terminal.good()
                             : found.verdict == kSkipped ? terminal.attention()
                                                         : terminal.bad();
    text += fmt::format("  {} {}{}\n", mark, align_left(check_label(found.check), 17),
                        shown_sentence(translated(found.detail)));
    views.push_back(boost::json::object{{"subject", found.subject},
                                        {"check", found.check},
                                        {"verdict", found.verdict == kPassed    ? "passed"
                                                    : found.verdict == kSkipped ? "skipped"
                                                                                : "failed"},
                                        {"detail", found.detail.text()}});
  }
  if (steps) text += steps_text(shell, *steps, step_views);
  const auto failures = std::ranges::count(findings, kFailed, &Finding::verdict);
  shell.answer("deployment_check", {{"checks", std::move(views)}, {"steps", std::move(step_views)}},
               text + tr("\nFailed checks: {}\n", failures));
  return failures == 0 ? 0 : exit_code(Code::E_FINDINGS);
}

// Installing a host stops its former node, which may be needed to decide its own replacement.
Result<void> check_majority_remains(NodeClient& client, const Deployment& deployment,
                                    const std::set<std::string>& lost) {
  Names names(client, deployment.home);
  CIRCULA_TRY(const auto members, members_now(names));
  const auto leaving = std::ranges::count_if(deployment.inventory.nodes, [&](const Node& node) {
    return lost.contains(node.place) && ledger::is_voter(members, node.id());
  });
  if (2 * leaving < ledger::voter_count(members)) return {};
  return error(Code::E_STATE,
               "the chain is running, and would lose its majority with these nodes; add other hosts "
               "first, or replace one node at a time");
}

Result<int> replace(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto deployment, open_written(shell, arguments));
  const std::vector<Host>& hosts = deployment.description.hosts;
  std::set<std::string> lost;
  for (const std::string& name : arguments.list("HOST")) {
    const auto host = std::ranges::find(hosts, name, &Host::name);
    if (host == hosts.end() || !host->names.contains(kNode))
      return error(Code::E_USAGE,
                   UserMessage("the description has no host {} with a node; a host without one only "
                               "needs to be installed again",
                               quoted_text(name)));
    lost.insert(host->key());
  }
  auto client = current_node(shell, deployment);
  if (!arguments.has("backup")) {
    if (client) {
      CIRCULA_TRY(check_majority_remains(*client, deployment, lost));
      return write_deployment(shell, deployment, lost);
    }
    return error(Code::E_UNAVAILABLE,
                 "no node has a quorum. If all nodes are lost, name their hosts and add --backup; "
                 "otherwise see \"Loss of a majority\" in docs/operations/runbook.md");
  }
  if (client)
    return error(Code::E_STATE, "the chain is still running, and a restart would fork it; omit --backup");
  for (const Host& host : hosts) {
    if (host.names.contains(kNode) && !lost.contains(host.key()))
      return error(Code::E_USAGE,
                   UserMessage("--backup is for the loss of all nodes, but {} is not named; if its node "
                               "survives, see \"Loss of a majority\" in docs/operations/runbook.md",
                               host.key()));
  }
  const Host& survivor = *std::ranges::find(hosts, arguments.list("HOST").front(), &Host::name);
  CIRCULA_TRY(restart_from_backup(shell, deployment, survivor, arguments.text("backup")));
  lost.erase(survivor.key());
  return write_deployment(shell, deployment, lost);
}

constexpr Option kDescriptionOption = {"FILE", "", "Description of the deployment, in TOML", Take::kValue,
                                       true};
constexpr Option kWriteOptions[] = {kDescriptionOption};
constexpr Option kCheckOptions[] = {
    kDescriptionOption, {"--link", "URL", "Download this link, which a buyer has copied from the site"}};
constexpr Option kReplaceOptions[] = {
    kDescriptionOption,
    {"HOST", "", "Hosts whose nodes are lost", Take::kList, true},
    {"--backup", "DIR", "Restart the chain from this backup of a node, on the first host"}};

const Command kDeployCommands[] = {
    {"deploy write", "Write each host's directory, and found the chain if it is new", kWriteOptions, &write,
     "exchange.toml",
     "Writes the directory `deployment` beside FILE, and keeps the exchange's keys in the home. After an "
     "edit, it "
     "prints the differences. It never replaces a key or the genesis. See docs/operations/install.md."},
    {"deploy check", "Check a running deployment from outside", kCheckOptions, &check, "exchange.toml",
     "Checks names, certificates, clocks, services, backups, mail and the ledger's members. Sends one mail "
     "to the "
     "operator. Exits with 8 if a check fails."},
    {"deploy replace", "Prepare new nodes for lost hosts", kReplaceOptions, &replace, "exchange.toml b",
     "The lost nodes must never run again. With --backup, all later records are lost, and two officer keys "
     "in the "
     "home sign the recovery. See docs/operations/runbook.md."},
};

}  // namespace
}  // namespace deploy

std::span<const Command> deploy_commands() { return deploy::kDeployCommands; }

}  // namespace circula::cli
