// decide …: what the members decide about their chain. It drafts proposals, shows what is open, and agrees or
// objects. Changes of nodes are drafted by `voter …` (voter_commands.cpp); all else here is for both.
#include <algorithm>
#include <boost/json.hpp>
#include <functional>

#include "cli/consortium/decisions.h"
#include "cli/consortium/proposals.h"
#include "cli/shell/command.h"
#include "cli/shell/member.h"
#include "cli/submit/draft_answer.h"
#include "cli/submit/submission.h"
#include "cli/summaries/proposing_record.h"
#include "cli/summaries/telling.h"
#include "client/files/local_file.h"
#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "ledger/format/json_view.h"
#include "ledger/values/calendar.h"
#include "ledger/values/feature.h"
#include "node/messages/message_json.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

constexpr std::uint32_t kGovernRecord = 37;

// What every command of this file works with.
struct Session {
  Shell& shell;
  NodeClient& client;
  const Home& home;
  Names& names;
  const Council& council;
  const NameOf& name;
  const std::vector<std::string>& strangers;  // for whom `name` had no name
  std::uint64_t rules = 0;                    // in force
};

Result<int> in_session(Shell& shell, const std::function<Result<int>(const Session&)>& work) {
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto status, api::as<api::Status>(client.get("/v1/status")));
  Names names(client, home);
  CIRCULA_TRY(auto council, Council::now(names));
  std::vector<std::string> strangers;
  const NameOf name = [&strangers, known = names_of(home)](const std::string& oid) {
    std::string text = known(oid);
    if (text == oid) add_once(strangers, oid);
    return text;
  };
  return work({shell, client, home, names, council, name, strangers, status.rules().in_force()});
}

// Whom only the node knows: their names are their own choice, and stand apart from what is signed.
std::string strangers_rows(const Session& session, const std::string& shown) {
  std::string rows;
  for (const std::string& oid : session.strangers) {
    if (shown.find(oid) == std::string::npos) continue;
    const auto organisation = api::as<api::OrgState>(session.names.fields("org/" + oid));
    if (!organisation) continue;
    rows += tr("{} has the self-declared name {}\n", oid, quoted_text(organisation->profile().name()));
  }
  return rows;
}

Result<void> check_rules(const Session& session) {
  if (has_feature(session.rules, ledger::Feature::kResolutions)) return {};
  return error(Code::E_STATE,
               "this proposal requires rules 2 or later, but the chain uses rules 1; see `circula rules` for "
               "the upgrade");
}

// Whoever gets duties by it takes them on by signing.
std::string gets_duties(const proto::Proposal& proposal) {
  if (proposal.has_bank()) return proposal.bank().after();
  if (proposal.has_standing()) return proposal.standing().successor();
  return proposal.release().successor();
}

// The author, who gets duties, and those whom the author names or, without, who are enough.
Result<std::vector<std::string>> signers_of(const Session& session, const Arguments& arguments,
                                            const proto::Proposal& proposal, const Demand& demand) {
  std::vector<std::string> signers{session.home.settings.oid};
  if (const std::string oid = gets_duties(proposal); !oid.empty()) add_once(signers, oid);
  for (const std::string& text : arguments.list("signer")) {
    CIRCULA_TRY(auto oid, session.names.organisation(text));
    add_once(signers, oid);
  }
  if (arguments.has("signer")) return signers;
  // An institution that is being replaced is the least likely to sign.
  const std::string& affected =
      proposal.has_standing() ? proposal.standing().oid() : proposal.release().oid();
  return enough_signers(session.names, session.council, demand, std::move(signers), {affected});
}

// Officers do not sign what the node would refuse.
Result<void> check_forecast(api::DryRunRecordsItem dry_run) {
  const auto code = ledger::code_from_name(dry_run.code());
  if (!code || *code == Code::E_OK) return {};
  UserMessage detail = node::detail_at(dry_run);
  const std::string field = dry_run.field();
  const auto advise = [&](const UserMessage& advice) { detail = detail.followed_by(advice); };
  if (field.ends_with(".successor")) advise("specify the successor with --successor");
  if (field == "author") advise("select an eligible member's home with --ctx or --home");
  return error(*code, detail);  // nobody has typed the field
}

Result<int> propose(const Session& session, const Arguments& arguments, Proposed (*make)(const Typed&)) {
  CIRCULA_TRY(at_most_one(arguments, {"--dry-run", "--output"}));
  CIRCULA_TRY(check_rules(session));
  CIRCULA_TRY(auto proposal, make({session.names, session.council, arguments}));
  const Demand demand = demand_of(session.council, proposal);
  CIRCULA_TRY(auto signers, signers_of(session, arguments, proposal, demand));

  proto::Resolution body;
  *body.mutable_propose() = proposal;
  const RecordInput input{kGovernRecord, 2, ledger::json_view(body), {"officer"}, {"officer"}};
  DraftingOptions options;
  options.signers.assign(std::next(signers.begin()), signers.end());
  CIRCULA_TRY(auto drafted, draft_record(session.shell, session.client, session.names, input, options));
  CIRCULA_TRY(check_forecast(drafted.dry_run));

  const DecisionText decision = decision_text(proposal, session.name);
  const Missing absent = missing(session.names, session.council, demand, signers);
  const UserMessage when = earliest_text(session.names, session.council, demand, signers,
                                         session.council.time_ms + session.council.veto_window_ms);
  boost::json::array oids;
  for (const std::string& oid : signers) oids.emplace_back(oid);
  const std::size_t width = session.shell.terminal().width();
  const auto row = [width](const std::string& label, const std::string& text) {
    return decision_row(label, text, 0, width);
  };
  std::string text = sentence_rows(decision.change, {0, 2, width}) + "\n" +
                     sentence_rows(decision.meaning, {0, 2, width}) + "\n";
  text += strangers_rows(session, text);
  if (arguments.has("MEMBER")) {
    CIRCULA_TRY(auto print, member_fingerprint(arguments.text("MEMBER")));
    text += row(tr("file"), tr("{} (compare by telephone with the output of `org init`)", print));
  }
  text += row(tr("officers"), names_text(session.names, signers));
  if (!absent.empty()) text += row(tr("missing"), missing_text(absent, session.names));
  text += row(tr("when"), translated(when));
  const boost::json::object plan{{"change", decision.change},
                                 {"meaning", decision.meaning},
                                 {"officers_of", std::move(oids)},
                                 {"missing", missing_json(absent)},
                                 {"when", when.text()}};
  if (arguments.has("dry-run")) {
    boost::json::object answer = plan;
    answer["dry_run"] = drafted.dry_run;
    session.shell.answer("plan", answer,
                         text + forecast_text(drafted.dry_run, telling_of(session.names), width));
    return 0;
  }
  CIRCULA_TRY(auto path, place_for_draft(arguments.text("output"), "decision.draft.json"));
  return answer_draft(session.shell, drafted, path, {text, {{"plan", plan}}});
}

Result<int> list_decisions(const Session& session, const Arguments& arguments) {
  CIRCULA_TRY(auto all, all_decisions(session.client, session.council, session.name));
  const std::size_t width = session.shell.terminal().width();
  std::string text;
  boost::json::array shown;
  for (Decision& decision : all) {
    if (!decision.is_open() && !arguments.has("all")) continue;
    CIRCULA_TRY(look_whether_outdated(session.client, session.names, session.council, decision));
    if (!decision.is_open() && !arguments.has("all")) continue;
    text += decision.id.substr(0, 8) + "  " + sentence_rows(decision.text.change, {10, 2, width}) + "\n" +
            state_rows(decision, session.council, session.names, session.name, 2, width);
    shown.push_back(decision_json(decision, session.council, session.names));
  }
  if (text.empty())
    text = arguments.has("all") ? tr("No proposals have been made.\n") : tr("No proposals are open.\n");
  text += strangers_rows(session, text);
  if (auto good = check_rules(session); !good) {
    session.shell.terminal().note(
        tr("Under rules 1, members decide only on nodes. Proposals about institutions, banks, holidays, "
           "parameters and emergency stops require rules 2: see `circula rules`."));
  } else {
    CIRCULA_TRY(const auto stops, active_stops_text(session.client, session.council.time_ms));
    text += stops;
  }
  session.shell.answer("decisions", {{"decisions", std::move(shown)}}, text);
  return 0;
}

Result<int> show_decision(const Session& session, const Arguments& arguments) {
  CIRCULA_TRY(auto decision,
              find_decision(session.client, session.council, session.name, arguments.text("ID")));
  CIRCULA_TRY(look_whether_outdated(session.client, session.names, session.council, decision));
  if (auto read = read_proposal(session.client, session.council, session.name, decision); !read) {
    if (read.error().code == Code::E_PROOF) return read.error();
    // Whoever is not on the chain yet may read what is decided, and cannot agree to it.
    session.shell.terminal().note(tr("{} Reported by the node, unverified: {}",
                                     session.shell.terminal().attention(), read.error().detail));
  }
  const std::size_t width = session.shell.terminal().width();
  std::string text = sentence_rows(decision.text.change, {0, 2, width}) + "\n";
  if (!decision.text.meaning.empty()) text += sentence_rows(decision.text.meaning, {0, 2, width}) + "\n";
  const std::string by = session.name(decision.proposed_by);
  text += strangers_rows(session, text + by) + decision_row("id", decision.id, 0, width) +
          decision_row(tr("proposed"), tr("{}, by {}", ledger::format_time_ms(decision.proposed_at_ms), by),
                       0, width) +
          state_rows(decision, session.council, session.names, session.name, 0, width);
  if (decision.is_open()) {
    const std::string id = decision.id.substr(0, 8);
    const std::string& own = session.home.settings.oid;
    if (!std::ranges::contains(decision.agreed, own))
      text += tr("  To agree: {}\n", session.shell.next_command({"decide", "agree", id}));
    if (decision.demand.may_be_vetoed && decision.demand.recused != own &&
        std::ranges::contains(session.council.vetoers, own))
      text += tr("  To veto: {}\n", session.shell.next_command({"decide", "veto", id, "--reason", "…"}));
  }
  session.shell.answer("decision", decision_json(decision, session.council, session.names), text);
  return 0;
}

// A record about a decision: signed with the home's officer key and sent.
Result<int> answer_decision(const Session& session, const Arguments& arguments, std::string_view operation) {
  CIRCULA_TRY(auto decision,
              find_decision(session.client, session.council, session.name, arguments.text("ID")));
  boost::json::object fields{{"decision", decision.id}};
  if (operation == "veto") {
    const std::string reason = arguments.text("reason");
    if (reason.find_first_not_of(' ') == std::string::npos)
      return error(Code::E_USAGE, "--reason cannot be empty: a veto requires a public reason");
    fields["reason"] = reason;
  }
  const RecordInput input{
      kGovernRecord, decision.version, {{operation, std::move(fields)}}, {"officer"}, {"officer"}};
  CIRCULA_TRY(auto drafted, draft_record(session.shell, session.client, session.names, input, {}));
  if (auto good = check_forecast(drafted.dry_run); !good) {
    if (good.error().code != Code::E_TOO_SOON) return good.error();
    return error(Code::E_TOO_SOON, UserMessage("the proposal cannot take effect yet: {}",
                                               earliest_text(session.names, session.council, decision.demand,
                                                             decision.agreed, decision.window_ends_ms)));
  }
  CIRCULA_TRY(show_decisions(session.shell, session.client, session.home, drafted.draft));
  CIRCULA_TRY(sign_with_own_keys(session.shell, session.home, drafted.draft));
  auto sent = submit_draft(session.shell, session.client, drafted.draft, {});
  if (!sent) return sent;
  auto after = find_decision(session.client, session.council, session.name, decision.id);
  if (after) {
    std::string state =
        state_rows(*after, session.council, session.names, session.name, 0, session.shell.terminal().width());
    state.pop_back();  // the end of its last row
    session.shell.terminal().note(state);
  }
  return sent;
}

using Run = Result<int> (*)(const Session&, const Arguments&);
template <Run run>
Result<int> with_session(Shell& shell, const Arguments& arguments) {
  return in_session(shell, [&](const Session& session) { return run(session, arguments); });
}
template <Proposed (*make)(const Typed&)>
Result<int> draft_proposal(Shell& shell, const Arguments& arguments) {
  return in_session(shell, [&](const Session& session) { return propose(session, arguments, make); });
}

constexpr Option kSigner{"--signer", "ORG", "Add an officer of ORG as a signer", Take::kList};
constexpr Option kDryRun{"--dry-run", "", "Preview the proposal without writing a draft", Take::kFlag};
constexpr Option kOutput{"-o,--output", "FILE", "Write the draft to FILE (default: decision.draft.json)"};
constexpr Option kHeir{"--successor", "ORG",
                       "Transfer the institution's members, titles and applications to ORG"};
constexpr Option kId{"ID", "", "Id from `decide list`, or the id of the proposing record", Take::kValue,
                     true};

constexpr Option kAdmitOptions[] = {
    {"MEMBER", "", "The institution's member.json, from `circula org init`", Take::kValue, true},
    kSigner,
    kDryRun,
    kOutput,
};
constexpr Option kStandingOptions[] = {
    {"ORG", "", "Organisation (@alias or oid)", Take::kValue, true},
    {"--kind", "KINDS", "Replace the institution's roles with this comma-separated list", Take::kList},
    {"--region", "CODE", "Region code (GB/T 2260), or '' for the whole country"},
    {"--industry", "CODE", "Industry code (GB/T 4754), or '' for all industries"},
    {"--registrar-code", "CODE", "Prefix of the registrar's certificate numbers"},
    kHeir,
    kSigner,
    kDryRun,
    kOutput,
};
constexpr Option kReleaseOptions[] = {
    {"ORG", "", "Organisation (@alias or oid)", Take::kValue, true}, kHeir, kSigner, kDryRun, kOutput};
constexpr Option kBankOptions[] = {
    {"EXCHANGE", "", "Exchange (alias or oid)", Take::kValue, true},
    {"CURRENCY", "", "Currency code, such as CNY", Take::kValue, true},
    {"BANK", "", "New settlement bank (alias or oid)", Take::kValue, true},
    kSigner,
    kDryRun,
    kOutput,
};
constexpr Option kHolidaysOptions[] = {
    {"YEAR", "", "Current or future year", Take::kValue, true},
    {"DATES", "", "All weekday holidays, such as 2027-01-01,2027-02-05/2027-02-11, or `official` or `none`",
     Take::kList},
    {"--workdays", "DATES", "All working days that fall on weekends, or `none`", Take::kList},
    kSigner,
    kDryRun,
    kOutput,
};
constexpr Option kParameterOptions[] = {
    {"NAME", "",
     "Parameter: notice, veto-window, key-recovery, activation-lead, stop-max, two-finance-above, "
     "title-accept, title-examine, title-answer, title-length or title-renewal. Rules 3 add risk-required, "
     "compliance-required, operation-required and further periods and thresholds; an unknown name lists them "
     "all",
     Take::kValue, true},
    {"VALUE", "", "New value, such as 72h, 7 (working days), 2000000.00 CNY, on or off", Take::kValue, true},
    {"UNIT", "", "Unit, if it is not part of VALUE"},
    kSigner,
    kDryRun,
    kOutput,
};
constexpr Option kCurrencyOptions[] = {
    {"CODE", "", "Currency code (ISO 4217)", Take::kValue, true},
    {"--decimals", "N", "Number of decimal places, 0 to 4", Take::kValue, true},
    kSigner,
    kDryRun,
    kOutput,
};
constexpr Option kRegionOptions[] = {
    {"CODE", "", "Region code (GB/T 2260)", Take::kValue, true},
    {"--within", "CODE", "Code of the additional parent region", Take::kValue, true},
    kSigner,
    kDryRun,
    kOutput,
};
constexpr Option kStopOptions[] = {
    {"TYPE", "", "Record type, by name or number, such as HOLD or 19", Take::kValue, true},
    {"--for", "TIME", "Duration, such as 12h (default: the chain's maximum)"},
    kSigner,
    kDryRun,
    kOutput,
};
constexpr Option kResumeOptions[] = {
    {"TYPE", "", "Record type, by name or number, such as HOLD or 19", Take::kValue, true},
    kSigner,
    kDryRun,
    kOutput};
constexpr Option kListOptions[] = {{"--all", "", "Include closed proposals", Take::kFlag}};
constexpr Option kIdOptions[] = {kId};
constexpr Option kVetoOptions[] = {
    kId, {"--reason", "TEXT", "Give the reason, which is public", Take::kValue, true}};

constexpr std::string_view kHowItGoes =
    "Writes a draft. Each officer runs `circula sign FILE --submit`, and the last signature submits it. Two "
    "thirds of the voters must agree, and regulators of the whole chain may veto during the veto window. "
    "Without --signer, enough signers are chosen automatically. Other members can agree later with `circula "
    "decide agree`. Requires rules 2.";
constexpr std::string_view kHowStopsGo =
    "Takes effect as soon as half of the voters and a regulator agree. Each officer runs `circula sign FILE "
    "--submit`, and the last signature submits the draft. Requires rules 2.";

const Command kDecideCommands[] = {
    {"decide list", "List open proposals and their approvals", kListOptions, &with_session<list_decisions>,
     "--all"},
    {"decide show", "Show a proposal and its status", kIdOptions, &with_session<show_decision>, "4f0c1a2b"},
    {"decide agree", "Agree to a proposal, or waive a regulator's veto", kIdOptions,
     &with_session<[](const Session& session, const Arguments& arguments) {
       return answer_decision(session, arguments, "vote");
     }>,
     "4f0c1a2b"},
    {"decide veto", "Veto a proposal (regulator of the whole chain)", kVetoOptions,
     &with_session<[](const Session& session, const Arguments& arguments) {
       return answer_decision(session, arguments, "veto");
     }>,
     "4f0c1a2b --reason 'no contract with the bank'"},
    {"decide enact", "Enact an approved proposal after its veto window", kIdOptions,
     &with_session<[](const Session& session, const Arguments& arguments) {
       return answer_decision(session, arguments, "enact");
     }>,
     "4f0c1a2b"},
    {"decide admit", "Propose admitting an institution", kAdmitOptions, &draft_proposal<propose_admission>,
     "registrar.member.json -o admit.json", kHowItGoes},
    {"decide standing", "Propose changing an institution's roles or scope", kStandingOptions,
     &draft_proposal<propose_standing>,
     "@harbour --kind registrar,arbitrator --region 35 --registrar-code FJ", kHowItGoes},
    {"decide release", "Propose that an institution leave the chain", kReleaseOptions,
     &draft_proposal<propose_release>, "@harbour --successor @river", kHowItGoes},
    {"decide bank", "Propose an exchange's settlement bank for a currency", kBankOptions,
     &draft_proposal<propose_bank>, "exchange-a CNY bank-02 -o bank.json", kHowItGoes},
    {"decide holidays", "Propose a year's holidays and working days", kHolidaysOptions,
     &draft_proposal<propose_holidays>, "2027 official -o h.json", kHowItGoes},
    {"decide parameter", "Propose changing a time limit, threshold or switch", kParameterOptions,
     &draft_proposal<propose_parameter>, "veto-window 72h", kHowItGoes},
    {"decide currency", "Propose adding a currency", kCurrencyOptions, &draft_proposal<propose_currency>,
     "XYZ --decimals 2", kHowItGoes},
    {"decide region", "Propose an additional parent for a region", kRegionOptions,
     &draft_proposal<propose_region>, "370116 --within 3712", kHowItGoes},
    {"decide stop", "Propose an emergency stop of a record type", kStopOptions, &draft_proposal<propose_stop>,
     "HOLD --for 12h", kHowStopsGo},
    {"decide resume", "Propose lifting an emergency stop early", kResumeOptions,
     &draft_proposal<propose_resumption>, "HOLD", kHowStopsGo},
};

}  // namespace

std::span<const Command> decide_commands() { return kDecideCommands; }

}  // namespace circula::cli
