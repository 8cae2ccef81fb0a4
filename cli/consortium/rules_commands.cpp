// rules, rules plan: how a chain goes over to new rules. Officers sign the plan, `circula sign`, and any node
// takes it, `circula submit`.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/records/rules_submission.h"
#include "cli/shell/command.h"
#include "cli/shell/local_file.h"
#include "cli/shell/time_option.h"
#include "crypto/encoding.h"
#include "ledger/format/json_view.h"
#include "ledger/officers.h"
#include "ledger/values/calendar.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

Result<void> check_next_rules(const boost::json::object& status, std::uint64_t number) {
  const std::string wanted = "rules " + std::to_string(number);
  const std::uint64_t in_force = number_at(object_at(status, "rules"), "in_force");
  if (in_force == 0)
    return error(Code::E_STATE,
                 "node " + text_at(status, "node") +
                     " has a program older than 0.2, which knows of no other rules: upgrade it "
                     "first, or ask another node with --url");
  if (number != in_force + 1)
    return error(Code::E_STATE, "the chain has rules " + std::to_string(in_force) + ", and the next are " +
                                    std::to_string(in_force + 1) + ", not " + std::to_string(number));
  if (number > ledger::kNewestRules)
    return error(Code::E_FORMAT_VERSION, "this program has rules up to " +
                                             std::to_string(ledger::kNewestRules) +
                                             ": install one that has " + wanted);
  if (number > ledger::kProductionRules && !flag_at(status, "rehearsal"))
    return error(Code::E_STATE, ledger::unapproved_rules_text(number));
  return {};
}

// What becomes of each node whose program does not have the rules, as far as is known.
boost::json::array nodes_not_ready(const boost::json::object& status,
                                   const ledger::proto::RulesInForce& rules) {
  const std::string newer = "circula " + rules.program() + " or newer";
  boost::json::array rows;
  for (const boost::json::value& item : array_at(status, "nodes")) {
    const boost::json::object& node = object_in(item);
    if (number_at(node, "rules") >= rules.number()) continue;
    const bool is_silent = text_at(node, "program").empty();
    const std::string what = !flag_at(node, "up") ? "is down: before it starts again it needs " + newer
                             : is_silent
                                 ? "has a program older than 0.2: the chain waits until it has " + newer
                                 : "has too old a program: it stops with exit code 9 until it has " + newer;
    rows.push_back(boost::json::object{{"node_id", number_at(node, "node_id")}, {"what", what}});
  }
  return rows;
}

// When they begin. The chain gives everybody some time to get ready, and nodes take no plan for a later month.
Result<std::uint64_t> begin_of_rules(NodeClient& client, const boost::json::object& status,
                                     std::optional<std::int64_t> from_s) {
  auto parameters = client.get("/v1/subjects/config/parameters");
  if (!parameters) return parameters.error();
  const boost::json::object fields = object_at(*parameters, "fields");
  const std::uint64_t ledger_ms = number_at(status, "ledger_time_ms");
  // Ledger time stands still while nothing is ordered.
  const std::uint64_t now_ms =
      text_at(status, "clock") == "wall" ? std::max(ledger_ms, node::wall_ms()) : ledger_ms;
  const std::uint64_t lead_ms = number_at(fields, "activation_lead_ms");
  const std::uint64_t earliest_ms = lead_ms == 0 ? ledger_ms : now_ms + lead_ms;
  if (!from_s) return earliest_ms;
  const std::uint64_t from_ms = static_cast<std::uint64_t>(*from_s) * 1000;
  const std::uint64_t latest_ms = now_ms + number_at(fields, "record_lifetime_max_ms");
  if (lead_ms != 0 && from_ms < earliest_ms)
    return error(Code::E_TOO_SOON, "on this chain new rules begin " + ledger::format_time_ms(earliest_ms) +
                                       " at the earliest: its members have that time to get ready");
  if (from_ms > latest_ms)
    return error(Code::E_TIME, "a plan begins " + ledger::format_time_ms(latest_ms) +
                                   " at the latest: only a later one would replace it");
  return from_ms;
}

Result<int> plan_rules(Shell& shell, const Arguments& arguments) {
  const auto number = crypto::u64_from_decimal(arguments.text("NUMBER"));
  if (!number)
    return error(Code::E_USAGE, "which rules? A number such as 2, not \"" + arguments.text("NUMBER") + "\"");
  auto from = time_option(arguments, "from");
  if (!from) return from.error();
  if (*from < 0) return error(Code::E_USAGE, "--from is before 1970 in UTC");
  auto client = NodeClient::make(shell);
  if (!client) return client.error();
  auto status = client->get("/v1/status");
  if (!status) return status.error();
  if (auto next = check_next_rules(*status, *number); !next) return next.error();
  auto chain = crypto::fixed_from_hex<crypto::Digest>(text_at(*status, "chain_id"), "chain id");
  if (!chain) return error(Code::E_FORMAT, "the node names no chain: " + chain.error().detail);

  auto from_ms =
      begin_of_rules(*client, *status, arguments.has("from") ? std::optional(*from) : std::nullopt);
  if (!from_ms) return from_ms.error();

  RulesPlan plan{*chain, {}, {}};
  plan.rules.set_number(static_cast<std::uint32_t>(*number));
  plan.rules.set_program(std::string(ledger::kAgreedRulesProgram));
  plan.rules.set_from_ms(*from_ms);
  auto path = place_for_draft(arguments.text("output"), "rules.json");
  if (!path) return path.error();
  if (auto written = write_text(*path, write_rules_plan(plan)); !written) return written.error();

  boost::json::array not_ready = nodes_not_ready(*status, plan.rules);
  std::string text = rules_plan_text(plan);
  for (const boost::json::value& node : not_ready) {
    text += "  " + shell.terminal().attention() + " node " + text_at(object_in(node), "node_id") + " " +
            text_at(object_in(node), "what") + "\n";
  }
  text += *path + ": officers of two thirds of the voters and of each regulator with a veto sign it\n  " +
          shell.terminal().command({"sign", *path}) + "\nand then any node takes it\n  " +
          shell.next_command({"submit", *path}) + "\n";
  shell.answer(
      "rules_plan",
      {{"draft", *path}, {"rules", ledger::json_view(plan.rules)}, {"not_ready", std::move(not_ready)}},
      text);
  return 0;
}

constexpr Option kRulesPlanOptions[] = {
    {"NUMBER", "", "Of the next rules: 2", Take::kValue, true},
    {"--from", "TIME", "They do not begin before (default: as soon as the chain allows)"},
    {"-o,--output", "FILE", "Default: rules.json"},
};

const Command kRulesCommands[] = {
    {"rules",
     "By which rules the chain executes, which are agreed, and what they wait for",
     {},
     [](Shell& shell, const Arguments&) { return show_rules(shell); },
     "--json"},
    {"rules plan", "Begin a plan for new rules, which officers sign", kRulesPlanOptions, &plan_rules,
     "2 -o rules.json",
     "There is no way back after the step, and older programs cannot follow: docs/operations/upgrades.md has "
     "the\n"
     "order of an upgrade."},
};

}  // namespace

std::span<const Command> rules_commands() { return kRulesCommands; }

}  // namespace circula::cli
