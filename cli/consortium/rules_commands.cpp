// The commands that show and upgrade the rules version of a chain.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/consortium/rules_readiness.h"
#include "cli/consortium/rules_upgrade.h"
#include "cli/shell/command.h"
#include "cli/shell/time_option.h"
#include "cli/submit/rules_submission.h"
#include "client/files/local_file.h"
#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/json_view.h"
#include "ledger/values/calendar.h"
#include "ledger/values/feature.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

Result<void> check_next_rules(api::Status status, std::uint64_t number) {
  const std::uint64_t in_force = status.rules().in_force();
  if (number <= in_force)
    return error(
        Code::E_STATE,
        UserMessage("the chain uses rules {}, so the new version must be higher, not {}", in_force, number));
  CIRCULA_TRY(check_rules_available(status, number));
  if (has_feature(in_force, ledger::Feature::kUpgradeByResolution))
    return error(Code::E_STATE, "a plan can only upgrade from rules 1; use `circula rules upgrade`");
  return {};
}

// When they begin. The chain gives everybody some time to get ready, and nodes take no plan for a later month.
Result<std::uint64_t> begin_of_rules(NodeClient& client, api::Status status,
                                     std::optional<std::int64_t> from_s) {
  CIRCULA_TRY(auto parameters, client.get("/v1/subjects/config/parameters"));
  const boost::json::object fields = object_at(parameters, "fields");
  const std::uint64_t ledger_ms = status.ledger_time_ms();
  // Ledger time stands still while nothing is ordered.
  const std::uint64_t now_ms = status.clock() == "wall" ? std::max(ledger_ms, node::wall_ms()) : ledger_ms;
  const std::uint64_t lead_ms = number_at(fields, "activation_lead_ms");
  const std::uint64_t earliest_ms = lead_ms == 0 ? ledger_ms : now_ms + lead_ms;
  if (!from_s) return earliest_ms;
  const std::uint64_t from_ms = static_cast<std::uint64_t>(*from_s) * 1000;
  const std::uint64_t latest_ms = now_ms + number_at(fields, "record_lifetime_max_ms");
  if (lead_ms != 0 && from_ms < earliest_ms)
    return error(Code::E_TOO_SOON,
                 UserMessage("--from must be {} or later, to give the members time to prepare",
                             ledger::format_time_ms(earliest_ms)));
  if (from_ms > latest_ms)
    return error(Code::E_TIME,
                 UserMessage("--from must be {} or earlier, because only a later plan can replace this one",
                             ledger::format_time_ms(latest_ms)));
  return from_ms;
}

Result<int> plan_rules(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto number, parse_rules_number(arguments.text("NUMBER")));
  CIRCULA_TRY(auto from, time_option(arguments, "from"));
  if (from < 0) return error(Code::E_USAGE, "--from must not be before 1970 (UTC)");
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(auto status, api::as<api::Status>(client.get("/v1/status")));
  CIRCULA_TRY(check_next_rules(status, number));
  auto chain = crypto::fixed_from_hex<crypto::Digest>(status.chain_id(), "chain id");
  if (!chain)
    return error(Code::E_FORMAT,
                 UserMessage("the node returned no valid chain id: {}", chain.error().detail));

  CIRCULA_TRY(auto from_ms,
              begin_of_rules(client, status, arguments.has("from") ? std::optional(from) : std::nullopt));

  RulesPlan plan{*chain, {}, {}};
  plan.rules.set_number(static_cast<std::uint32_t>(number));
  plan.rules.set_program(first_release_of_rules(number));
  plan.rules.set_from_ms(from_ms);
  CIRCULA_TRY(auto path, place_for_draft(arguments.text("output"), "rules.json"));
  CIRCULA_TRY(write_text(path, write_rules_plan(plan)));

  boost::json::array not_ready = nodes_not_ready(status, plan.rules);
  std::string text = rules_plan_text(plan) + not_ready_text(shell.terminal(), not_ready);
  text +=
      tr("{}: officers of two thirds of the voters and of each regulator with a veto must sign\n  {}\nThen "
         "submit the plan to any node:\n  {}\n",
         path, shell.terminal().command({"sign", path}), shell.next_command({"submit", path}));
  shell.answer(
      "rules_plan",
      {{"draft", path}, {"rules", ledger::json_view(plan.rules)}, {"not_ready", std::move(not_ready)}}, text);
  return 0;
}

constexpr Option kRulesPlanOptions[] = {
    {"NUMBER", "", "New rules version, such as 3", Take::kValue, true},
    {"--from", "TIME", "Upgrade no earlier than TIME (default: as soon as the chain allows)"},
    {"-o,--output", "FILE", "Write the plan to FILE (default: rules.json)"},
};

constexpr Option kRulesUpgradeOptions[] = {
    {"NUMBER", "", "Target rules version (default: the newest)"},
    {"--from", "TIME", "Upgrade no earlier than TIME (default: as soon as the chain allows)"},
    {"--signer", "ORG", "Add an officer of ORG as a signer", Take::kList},
    {"--drafts", "DIR", "Keep the files to be signed in DIR (default: the current directory)"},
    {"--timeout", "TIME", "Wait this long for each version to take effect (default: 2m)"},
};

const Command kRulesCommands[] = {
    {"rules",
     "Show the rules version and any pending upgrade",
     {},
     [](Shell& shell, const Arguments&) { return show_rules(shell); },
     "--json"},
    {"rules upgrade", "Upgrade the chain to the newest rules", kRulesUpgradeOptions, &upgrade_rules, "--yes",
     "Signs with this home's officer key or, in a local cluster, with those of all members. If other "
     "signatures are required, it writes a file and lists the signers. Run it again to continue. An upgrade "
     "is irreversible; see docs/operations/upgrades.md."},
    {"rules plan", "Draft a rules upgrade for officers to sign", kRulesPlanOptions, &plan_rules,
     "3 -o rules.json",
     "An upgrade of the rules is irreversible, and older binaries cannot follow the chain afterwards. See "
     "docs/operations/upgrades.md for the procedure."},
};

}  // namespace

std::span<const Command> rules_commands() { return kRulesCommands; }

}  // namespace circula::cli
