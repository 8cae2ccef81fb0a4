// status, clock, clock advance, rejections: how a node and its chain stand.
#include <algorithm>
#include <boost/json.hpp>
#include <map>

#include "cli/consortium/decisions.h"
#include "cli/consortium/node_health.h"
#include "cli/consortium/node_programs.h"
#include "cli/consortium/operator_client.h"
#include "cli/shell/command.h"
#include "cli/shell/duration.h"
#include "cli/shell/time_option.h"
#include "cli/submit/quiet_submission.h"
#include "client/files/local_file.h"
#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/values/calendar.h"
#include "node/messages/message_json.h"

namespace circula::cli {
namespace {

// Nodes with the same program share a line, those that are behind at the end.
std::string programs_text(Terminal& terminal, api::Status status) {
  std::map<std::pair<bool, std::string>, std::string> nodes;
  for (const auto& [id, program] : node_programs(status)) {
    std::string& listed = nodes[{program.is_behind, program.text}];
    listed += (listed.empty() ? "" : ", ") + std::to_string(id);
  }
  std::string text;
  for (const auto& [program, listed] : nodes) {
    text += status_row(text.empty() ? tr("versions") : "",
                       (nodes.size() == 1 ? tr("{}: all nodes", program.second)
                                          : tr("{}: nodes {}", program.second, listed)) +
                           (program.first ? tr("  {} needs an upgrade", terminal.attention()) : ""));
  }
  return text;
}

// How many there are and how they do. A guest sees only the node that invited it.
std::string others_text(Terminal& terminal, api::Status status) {
  if (status.role() == "guest")
    return status_row(tr("voters"), tr("{}; query the inviting node for their status", status.voters()));
  return status_row(tr("voters"), tr("{} of {} up, finality needs {}", status.voters_up(), status.voters(),
                                     status.finality_quorum())) +
         status_row(tr("learners"), tr("{} of {} up", status.learners_up(), status.learners())) +
         programs_text(terminal, status);
}

// The organisations that run the voters, each with its nodes.
Result<std::string> operators_text(NodeClient& client) {
  CIRCULA_TRY(const auto answer, api::as<api::Nodes>(client.get("/v1/nodes")));
  std::map<std::pair<std::string, std::string>, std::string> nodes;
  for (const auto& node : answer.nodes()) {
    if (node.role() != "voter") continue;
    std::string& listed = nodes[{node.name(), node.oid()}];
    listed += (listed.empty() ? "" : ", ") + std::to_string(node.node_id());
  }
  std::string text;
  for (const auto& [owner, listed] : nodes) {
    text += status_row(text.empty() ? tr("run by") : "",
                       nodes.size() == 1 ? tr("{}: all voters", quoted_text(owner.first))
                                         : tr("{}: nodes {}", quoted_text(owner.first), listed));
  }
  return text;
}

std::string status_text(Terminal& terminal, api::Status status) {
  const std::string of_itself =
      does_not_count(status, status.node()) ? tr("{} excluded from the quorum", terminal.bad()) : "";
  const bool ready = status.ready();
  const auto role = status.role();
  // Who follows need not see the voters.
  const bool quorum = role == "learner" || role == "guest" || status.voters_up() >= status.finality_quorum();
  std::string text =
      summary_text(terminal, status) +
      (!of_itself.empty() ? of_itself
       : ready && quorum  ? terminal.good() + tr(" ready")
                          : terminal.bad() + tr(" not ready")) +
      tr("  node {} ({})  {}  Raft term {}\n", status.node(), role.text,
         (status.leader() == 0 ? tr("no leader") : tr("leader: node {}", status.leader())), status.term());
  text += findings_text(terminal, status);
  text += status_row(tr("origin"), status.origin());
  if (status.rehearsal()) text += status_row("", tr("REHEARSAL: for testing only"));
  text += status_row(tr("fingerprint"), status.fingerprint());
  text += status_row(tr("clock"), tr("{}, ledger time {}", status.clock().text, status.ledger_time()));
  text += others_text(terminal, status);
  const auto checkpoint = status.checkpoint();
  text +=
      status_row(tr("height"), tr("{} (log entries: {})", status.executed_height(), status.log_size())) +
      status_row(tr("final"), tr("up to block {} (log entries: {})", checkpoint.height(), checkpoint.size()));
  if (const auto restart = status.restart(); status.has_restart()) {
    text += status_row(tr("restart"),
                       tr("at height {} on {}; records after block {} ({}) may be lost", restart.height(),
                          restart.time(), restart.last_height(), restart.last_time()));
    if (restart.holds_payouts())
      text += status_row(
          "", tr("{} Payouts wait until the bank statements are reconciled.", terminal.attention()));
  }
  text += status_row(tr("durability"), status.durability());
  for (const auto& [key, label] :
       {std::pair("not_ready", tr("not ready")), std::pair("why_in_doubt", tr("unconfirmed")),
        std::pair("why_not_final", tr("not final")), std::pair("why_not_leader", tr("not leader"))}) {
    if (const std::string why = text_at(status, key); !why.empty())
      text += status_row(label, translated_report(why));
  }
  return text;
}

Result<int> status(Shell& shell, const Arguments&) {
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(auto answer, api::as<api::Status>(client.get("/v1/status")));
  std::string text = status_text(shell.terminal(), answer);
  // A node that cannot serve the ledger must still report its health.
  if (!shell.json() && answer.ready()) {
    if (const auto operators = operators_text(client)) text += *operators;
    if (const auto stops = active_stops_text(client, answer.ledger_time_ms())) text += *stops;
  }
  shell.answer("status", answer, text);
  return 0;
}

Result<int> clock(Shell& shell, const Arguments&) {
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(auto answer, api::as<api::LedgerTime>(client.get("/v1/clock")));
  const std::string text = tr("{}  {} clock, {} profile, height {}\n", answer.ledger_time(),
                              answer.clock().text, answer.profile().text, answer.height());
  shell.answer("clock", answer, text);
  return 0;
}

Result<int> advance(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(auto now, api::as<api::LedgerTime>(client.get("/v1/clock")));
  if (now.clock() != "scripted") {
    return error(Code::E_TYPE, "this chain uses a wall clock; only a scripted clock can be advanced");
  }
  CIRCULA_TRY(at_most_one(arguments, {"--to", "--by"}));
  CIRCULA_TRY(auto by, parse_duration_ms(arguments.text("by")));
  std::uint64_t at_ms = now.ledger_time_ms();
  std::uint64_t to_ms = at_ms + by;
  if (arguments.has("to")) {
    CIRCULA_TRY(auto time, time_option(arguments, "to"));
    to_ms = static_cast<std::uint64_t>(std::max<std::int64_t>(time, 0)) * 1000;
  }
  if (to_ms <= at_ms)
    return error(
        Code::E_USAGE,
        "specify a time after the current ledger time, with --to TIME or a duration such as --by 3d");
  auto chain = crypto::fixed_from_hex<Digest>(home.settings.chain_id, "chain id");
  if (!chain)
    return error(Code::E_USAGE, "this home has no chain id; set it with `circula context set --chain HEX`");
  while (at_ms < to_ms) {
    at_ms = std::min(at_ms + kClockStepMaxMs, to_ms);
    auto moved = move_clock(shell, client, home, *chain, at_ms);
    if (!moved) return moved.error();
  }
  (void)shell.tell(
      "clock", {{"ledger_time_ms", std::to_string(at_ms)}, {"ledger_time", ledger::format_time_ms(at_ms)}},
      tr("Ledger time is now {}\n", ledger::format_time_ms(at_ms)));
  return 0;
}

Result<int> rejections(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto client, operator_client(shell, arguments));
  CIRCULA_TRY(auto answer, api::as<api::Rejections>(client.get("/v1/rejections")));
  std::string text;
  for (const auto& row : answer.rejections()) {
    const std::string field = row.field().empty() ? "" : " (" + row.field() + ")";
    text += row.wall() + "  " + row.code() + "  " + shown_sentence(translated(node::detail_at(row)) + field) +
            "\n";
  }
  if (text.empty()) text = tr("The node has refused no records since it started.\n");
  shell.answer("rejections", answer, text);
  return 0;
}

// Lists what the node holds, or writes one piece as a file for others.
Result<int> evidence(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto client, operator_client(shell, arguments));
  if (arguments.has("ID")) {
    const std::string id = arguments.id("ID");
    CIRCULA_TRY(auto file, client.get_text("/v1/evidence/" + id));
    const std::string path = arguments.text("output", id.substr(0, 16) + ".evidence.json");
    CIRCULA_TRY(write_text(path, file));
    shell.answer("evidence_file", {{"file", path}},
                 tr("{}\n  Verify the evidence offline: {}\n", path, shell.next_command({"verify", path})));
    return 0;
  }
  if (arguments.has("output")) return error(Code::E_USAGE, "-o requires the ID of the evidence to save");
  CIRCULA_TRY(auto answer, api::as<api::HeldEvidence>(client.get("/v1/evidence")));
  std::string text;
  for (const auto& row : answer.evidence()) {
    text += row.id() + tr("  node {}  ", row.signer()) + translated_report(row.reason()) + "\n";
  }
  if (text.empty()) text = tr("The node has no evidence of misconduct.\n");
  shell.answer("evidence", answer, text);
  return 0;
}

constexpr Option kNodeConfig{"--config", "FILE", "Configuration of a node running on this machine"};
constexpr Option kRejectionOptions[] = {kNodeConfig};
constexpr Option kEvidenceOptions[] = {
    {"ID", "", "Id of the evidence to save"},
    kNodeConfig,
    {"-o,--output", "FILE", "Write the evidence to FILE (default: ID.evidence.json)"},
};
constexpr Option kAdvanceOptions[] = {
    {"--to", "TIME", "Advance to this date or time"},
    {"--by", "TIME", "Advance by a duration, such as 90m, 12h or 30d"},
};

constexpr std::string_view kOperatorOnly =
    "Requires access to the node's operator listener and data directory. The default is the home's own node.";

const Command kNodeQueryCommands[] = {
    {"status", "Show the health of the node and the chain", {}, &status, "--json"},
    {"clock", "Show the ledger time", {}, &clock, "--json"},
    {"clock advance", "Advance a scripted clock (founding exchange)", kAdvanceOptions, &advance, "--by 3d"},
    {"evidence", "List or save evidence of node misconduct", kEvidenceOptions, &evidence, "--ctx exchange-a",
     kOperatorOnly},
    {"rejections", "List the records that the node recently refused", kRejectionOptions, &rejections,
     "--ctx exchange-a", kOperatorOnly},
};

}  // namespace

std::span<const Command> node_query_commands() { return kNodeQueryCommands; }

}  // namespace circula::cli
