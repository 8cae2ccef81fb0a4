// voter list|add|promote|remove|replace: who runs nodes, and the way to a decision about it. The records are
// those of govern_kinds.cpp; what is added here is what they would come to.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/consortium/founding_gaps.h"
#include "cli/consortium/member_plan.h"
#include "cli/consortium/node_health.h"
#include "cli/consortium/node_programs.h"
#include "cli/records/record_kind.h"
#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "cli/submit/draft_answer.h"
#include "cli/summaries/telling.h"
#include "client/files/local_file.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/format/json_view.h"
#include "ledger/members/govern.pb.h"

namespace circula::cli {
namespace {

std::string members_text(Terminal& terminal, const ledger::proto::Configuration& members,
                         const boost::json::object& status, Names& names) {
  std::map<std::uint64_t, NodeProgram> programs = node_programs(status);
  std::vector<std::vector<std::string>> rows;
  for (const ledger::proto::Member& member : members.members()) {
    const NodeProgram& program = programs[member.node_id()];
    std::string owner = names.described(member.oid());
    if (program.is_behind) owner += tr("  {} needs an upgrade", terminal.attention());
    if (does_not_count(status, member.node_id()))
      owner += tr("  {} excluded from the quorum", terminal.bad());
    rows.push_back({std::to_string(member.node_id()), ledger::votes(member) ? tr("voter") : tr("learner"),
                    program.text, owner});
  }
  return aligned_rows(rows);
}

Result<int> list(Shell& shell, const Arguments&) {
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(auto home, shell.home());
  Names names(client, home);
  CIRCULA_TRY(auto now, members_now(names));
  CIRCULA_TRY(auto parameters, names.fields("config/parameters"));
  auto next = names.fields("config/voters/next");
  if (!next && next.error().code != Code::E_NOT_FOUND) return next.error();
  const auto extra = static_cast<std::uint32_t>(number_at(parameters, "finality_extra"));

  CIRCULA_TRY(auto status, client.get("/v1/status"));

  std::string text = members_text(shell.terminal(), now, status, names);
  text += translated(quorums_text(now, extra)) + "\n" + survives_text(status) +
          findings_text(shell.terminal(), status);
  boost::json::object answer = ledger::json_view(now);
  answer["nodes"] = array_at(status, "nodes");
  answer["findings"] = array_at(status, "findings");
  answer["next"] = nullptr;
  if (next && next->contains("configuration")) {
    ledger::proto::Configuration after;
    CIRCULA_TRY(ledger::message_from_json(next->at("configuration"), after));
    text += tr("Pending change: {} nodes; {}\n", after.members_size(), quorums_text(after, extra));
    answer["next"] = ledger::json_view(after).at("members");
  }
  shell.answer("voters", answer, text);
  return 0;
}

const RecordKind& kind_of(std::string_view path) {
  return *std::ranges::find(govern_kinds().kinds, path, &RecordKind::path);
}

// For each exchange that gets its first node.
Result<void> warn_of_exchanges(Terminal& terminal, const MemberPlan& plan, Names& names) {
  for (const ledger::proto::Member& member : plan.next.members()) {
    if (std::ranges::count(plan.now.members(), member.oid(), &ledger::proto::Member::oid) != 0) continue;
    CIRCULA_TRY(const auto owner, names.fields("org/" + member.oid()));
    if (std::ranges::count(array_at(owner, "kinds"), boost::json::value("exchange")) == 0) continue;
    const std::string warning = translated(reads_rivals_warning(names.described(member.oid())));
    terminal.complain(terminal.attention() + " " + sentence_rows(warning, {2, 2, terminal.width()}) + "\n");
  }
  return {};
}

Result<int> change(Shell& shell, const RecordKind& kind, const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"--dry-run", "--output"}));
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(auto home, shell.home());
  Names names(client, home);
  CIRCULA_TRY(auto input, make_record(shell, names, kind, arguments));
  ledger::proto::GovernPropose proposal;
  CIRCULA_TRY(ledger::message_from_json(input.body.at("propose"), proposal));
  CIRCULA_TRY(auto plan, plan_change(names, proposal.members(), home.settings.oid, arguments.list("signer")));
  const std::string text = plan_text(plan, names);
  DraftingOptions options;
  options.signers.assign(std::next(plan.signers.begin()), plan.signers.end());
  // Whoever signs agrees to these quorums: two removals side by side must not both come about.
  options.expects = {"config/voters=" + std::to_string(plan.version)};
  CIRCULA_TRY(auto drafted, draft_record(shell, client, names, input, options));
  CIRCULA_TRY(warn_of_exchanges(shell.terminal(), plan, names));
  if (arguments.has("dry-run")) {
    boost::json::object answer = plan_json(plan);
    answer["dry_run"] = drafted.dry_run;
    shell.answer("plan", answer,
                 text + forecast_text(drafted.dry_run, telling_of(names), shell.terminal().width()));
    return 0;
  }
  std::string usual = std::string(kind.path) + ".draft.json";
  std::ranges::replace(usual, ' ', '-');
  CIRCULA_TRY(auto path, place_for_draft(arguments.text("output"), std::move(usual)));
  return answer_draft(shell, drafted, path, {text, {{"plan", plan_json(plan)}}});
}

constexpr std::string_view kVoterDetails =
    "Writes a draft. Each officer runs `circula sign FILE --submit`, and the last signature submits it. "
    "Without --signer, enough signers are chosen automatically. Other members can agree later with `circula "
    "decide agree`.";

constexpr Option kPlanOptions[] = {
    {"--signer", "ORG", "Add an officer of ORG as a signer", Take::kList},
    {"--dry-run", "", "Preview the proposal without writing a draft", Take::kFlag},
    {"-o,--output", "FILE", "Write the draft to FILE (default: node-….draft.json)"},
};

struct VoterCommand {
  std::string_view path;
  std::string_view kind;
  std::string_view example;
};
constexpr VoterCommand kChanges[] = {
    {"voter add", "node add", "node-6.invite.json --dry-run"},
    {"voter promote", "node promote", "5 --dry-run"},
    {"voter remove", "node remove", "4 --dry-run"},
    {"voter replace", "node replace", "4 node-6.invite.json --dry-run"},
};

}  // namespace

std::span<const Command> voter_commands() {
  static const auto made = [] {
    static std::vector<std::vector<Option>> options;
    std::vector<Command> rows{
        {"voter list", "List the nodes, quorums and any pending change", {}, &list, "--json"}};
    options.reserve(std::size(kChanges));
    for (const VoterCommand& command : kChanges) {
      const RecordKind& kind = kind_of(command.kind);
      std::vector<Option>& all = options.emplace_back(options_of(kind));
      all.insert(all.end(), std::begin(kPlanOptions), std::end(kPlanOptions));
      rows.push_back(
          {command.path, kind.summary, all,
           [&kind](Shell& shell, const Arguments& arguments) { return change(shell, kind, arguments); },
           command.example, kVoterDetails});
    }
    return rows;
  }();
  return made;
}

}  // namespace circula::cli
