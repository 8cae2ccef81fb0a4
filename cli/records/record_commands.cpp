// draft KIND and submit KIND for every kind of record, submit DRAFT, submit --resume.
#include <fmt/core.h>
#include <boost/json.hpp>
#include <deque>

#include "cli/records/record_kind.h"
#include "cli/records/text_fields.h"
#include "cli/shell/command.h"
#include "cli/shell/duration.h"
#include "cli/submit/draft_answer.h"
#include "cli/submit/quiet_submission.h"
#include "cli/submit/rules_submission.h"
#include "cli/submit/submission.h"
#include "cli/summaries/proposing_record.h"
#include "cli/summaries/shown_draft.h"
#include "client/files/local_file.h"
#include "client/files/typed_reference.h"
#include "client/home/key_store.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/controls/mandate.h"
#include "ledger/values/nearest_name.h"

namespace circula::cli {
namespace {

// Several markets may have a bank, and a name means the one of the present context.
std::string send_this(const Home& home) {
  return home.context.empty() ? tr("Send this?") : tr("Send this as {}?", home.context);
}

constexpr Option kDraftingOptions[] = {
    {"--key", "KEY", "Use this key from the home as the author (name or public key)"},
    {"--signer", "ORG", "Add a signer: @org, @org:usage or a public key", Take::kList},
    {"--on-behalf", "@ORG", "Act as the agent of this organisation, under its mandate"},
    {"--mandate", "ID", "Use this mandate (md-…) if the principal has granted several"},
    {"--expires-in", "TIME",
     "Set the record's lifetime, such as 90m or 12h (default: 7d, or 30d on a scripted clock)"},
    {"--expect", "SUBJECT=N", "Execute only if SUBJECT is still at version N", Take::kList},
    {"--no-dry-run", "", "Skip the dry run that finds the required signers and predicts the outcome",
     Take::kFlag},
};
constexpr Option kOutputOption[] = {
    {"-o,--output", "FILE", "Write the draft to FILE (default: KIND.draft.json)"},
};
constexpr Option kWait = {"--wait", "STATUS", "Wait until the record is final (default), ordered or pending"};
constexpr Option kTimeout = {"--timeout", "SECONDS", "Stop waiting after SECONDS (default: 30)"};
constexpr Option kWaitOptions[] = {kWait, kAgain, kAnyway, kTimeout};

DraftingOptions drafting_options(const Arguments& arguments) {
  DraftingOptions options;
  options.author_key = arguments.text("key");
  options.signers = arguments.list("signer");
  options.on_behalf = arguments.text("on-behalf");
  options.mandate = arguments.text("mandate");
  options.expects = arguments.list("expect");
  options.dry_run = !arguments.has("no-dry-run");
  return options;
}

Result<SubmitOptions> submit_options(const Arguments& arguments) {
  SubmitOptions options;
  options.wait = arguments.text("wait", "final");
  if (options.wait != "final" && options.wait != "ordered" && options.wait != "pending") {
    return error(Code::E_USAGE,
                 UserMessage("--wait must be final, ordered or pending, not \"{}\"", options.wait));
  }
  CIRCULA_TRY(const auto seconds, arguments.number("timeout", 30));
  constexpr std::uint64_t kSecondsMax = 86'400;
  options.timeout = std::chrono::seconds(std::min(seconds, kSecondsMax));
  options.again = arguments.has("again");
  options.anyway = arguments.has("anyway") || arguments.has("no-dry-run");
  return options;
}

Result<Drafted> draft_of(Shell& shell, const RecordKind& kind, const Arguments& arguments, NodeClient& client,
                         bool adds_approver, boost::json::object& report) {
  CIRCULA_TRY(const auto home, shell.home());
  Names names(client, home);
  CIRCULA_TRY(const auto input, make_record(shell, names, kind, arguments));
  report = input.report;
  auto options = drafting_options(arguments);
  CIRCULA_TRY(const auto lifetime, parse_duration_ms(arguments.text("expires-in")));
  options.lifetime_ms = lifetime;
  options.adds_approver = adds_approver;
  auto drafted = draft_record(shell, client, names, input, options);
  if (!drafted && drafted.error().code == Code::E_HAZARD)
    return with_names(drafted.error(), telling_of(names));
  return drafted;
}

// What stands in the record as a digest alone, for those who are shown what they typed.
std::map<std::string, std::string> typed_texts(const RecordKind& kind, const Arguments& arguments) {
  std::map<std::string, std::string> texts;
  for (const Field& field : kind.fields) {
    if (field.form != Form::kReference || !arguments.has(argument_name(field))) continue;
    const std::string text = arguments.text(argument_name(field));
    if (const auto digest = reference_digest(text)) texts.emplace(crypto::to_hex(digest->view()), text);
  }
  return texts;
}

Result<int> begin_draft(Shell& shell, const RecordKind& kind, const Arguments& arguments) {
  CIRCULA_TRY(check_spellings(kind, arguments));
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  boost::json::object report;
  CIRCULA_TRY(auto drafted, draft_of(shell, kind, arguments, client, /*adds_approver=*/true, report));
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(const auto records, drafted.draft.decode());
  Names names(client, home);
  Telling telling = telling_of(names);
  telling.texts = typed_texts(kind, arguments);
  DraftIntro intro{rows_of(records, boost::json::array({boost::json::value(drafted.dry_run)}), telling,
                           shell.terminal().width()),
                   std::move(report)};
  if (const std::string says = words_of(records.front(), telling).says; !says.empty())
    intro.more["says"] = says;
  std::string usual = std::string(kind.path) + ".draft.json";
  std::ranges::replace(usual, ' ', '-');
  CIRCULA_TRY(const auto path, place_for_draft(arguments.text("output"), std::move(usual)));
  return answer_draft(shell, drafted, path, std::move(intro));
}

// The node lists the mandates of hosts that have no listing and no delivery left.
Result<void> revoke_ended_hosting(Shell& shell, Names& names) {
  CIRCULA_TRY(const auto home, shell.home());
  NodeClient& client = names.client();
  CIRCULA_TRY(client.open_session());
  const auto mandates =
      client.get_all("/v1/tasks?kind=mandate&limit=1000&for=" + home.settings.oid, "subjects");
  if (!mandates) return {};  // the task remains
  for (const boost::json::value& mandate : *mandates) {
    const api::TaskSubject subject(object_in(mandate));
    const auto tasks = subject.tasks();
    if (std::none_of(tasks.begin(), tasks.end(),
                     [](api::Task task) { return task.action() == "revoke_mandate"; }))
      continue;
    const std::string id = subject.id();
    const RecordInput revocation{
        ledger::kRecordDelegate, 1, {{"revoke", {{"mandate", id}}}}, kCdoFirst.author};
    CIRCULA_TRY(auto drafted, draft_record(shell, client, names, revocation, {}));
    CIRCULA_TRY(sign_with_own_keys(shell, home, drafted.draft));
    CIRCULA_TRY(submit_once(shell, client, drafted.draft, {}));
    shell.terminal().note(tr("Revoked the hosting mandate {}, which is no longer needed.", id));
  }
  return {};
}

Result<int> submit_kind(Shell& shell, const RecordKind& kind, const Arguments& arguments) {
  CIRCULA_TRY(check_spellings(kind, arguments));
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(auto options, submit_options(arguments));
  CIRCULA_TRY(auto drafted,
              draft_of(shell, kind, arguments, client, /*adds_approver=*/false, options.report));
  options.typed = typed_texts(kind, arguments);
  Names names(client, home);
  Telling telling = telling_of(names);
  telling.texts = options.typed;
  CIRCULA_TRY(check_own_keys(home, drafted.draft, telling));
  if (auto good = check_before_sending(client, drafted.draft, options); !good) {
    note_words(shell, telling, drafted.draft);  // what was refused, with amounts and balances
    return with_names(good.error(), telling);
  }
  CIRCULA_TRY(show_decisions(shell, client, home, drafted.draft));
  CIRCULA_TRY(options.reviewed, confirm_words(shell, telling, drafted.draft, send_this(home)));
  CIRCULA_TRY(sign_with_own_keys(shell, home, drafted.draft));
  CIRCULA_TRY(const int status, submit_draft(shell, client, drafted.draft, options));
  if (kind.path == "listing delist" && options.wait == "final") {
    CIRCULA_TRY(revoke_ended_hosting(shell, names));
  }
  return status;
}

Result<int> resume(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto home, shell.home());
  auto chain = crypto::fixed_from_hex<Digest>(home.settings.chain_id, "chain id");
  if (!chain)
    return error(Code::E_USAGE, "this home has no chain id; set it with `circula context set --chain HEX`");
  const OutboxContent outbox = read_outbox(home, *chain);
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(const auto options, submit_options(arguments));
  Names names(client, home);
  const Telling telling = telling_of(names);
  boost::json::array answers;
  boost::json::array failed;
  std::string text;
  Result<int> result = 0;
  const auto fails = [&](const std::string& what, const Error& problem) {
    text += shell.terminal().bad() + " " + what + std::string(ledger::name(problem.code)) + " " +
            translated(problem.detail) + "\n";
    failed.push_back(
        boost::json::object{{"code", ledger::name(problem.code)}, {"detail", problem.detail.text()}});
    result = problem;
  };
  // One damaged file does not keep the others from being sent.
  for (const Error& damaged : outbox.damaged) fails("", damaged);
  std::vector<std::pair<const OutboxEntry*, Sent>> all_sent;
  for (const OutboxEntry& entry : outbox.entries) {
    auto sent = send_entry(shell, client, home, entry, options);
    if (!sent) {
      const std::string id = crypto::to_hex(entry.envelope->id().view());
      fails(id + "  ", sent.error());
      failed.back().get_object()["envelope"] = id;
      continue;
    }
    add_words(*entry.envelope, telling, sent->answer);
    text += submission_text(shell.terminal(), home, sent->answer);
    if (auto outcome = outcome_of(sent->answer); !outcome) result = outcome.error();
    answers.push_back(sent->answer);
    all_sent.emplace_back(&entry, std::move(*sent));
  }
  if (text.empty()) text = tr("The outbox is empty.\n");
  if (shell.tell("resumed", {{"envelopes", std::move(answers)}, {"failed", std::move(failed)}}, text)) {
    for (const auto& [entry, sent] : all_sent) close_entry(shell, *entry, sent);
  }
  return result;
}

Result<int> submit(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"DRAFT", "--resume"}));
  if (arguments.has("resume")) return resume(shell, arguments);
  if (!arguments.has("DRAFT")) {
    return error(Code::E_USAGE,
                 "specify a draft file or a kind of record; `circula submit --help` lists the kinds");
  }
  const std::string path = arguments.text("DRAFT");
  if (!exists(path) && path.find_first_of("./") == std::string::npos) {
    std::vector<std::string> kinds;
    for (const KindGroup& group : record_kinds()) {
      for (const RecordKind& kind : group.kinds) kinds.emplace_back(kind.path.substr(0, kind.path.find(' ')));
    }
    return error(Code::E_USAGE, UserMessage("\"{}\" is neither a draft file nor a kind of record", path)
                                    .followed_by(ledger::nearest_name_hint(path, kinds)));
  }
  CIRCULA_TRY(const auto text, read_text(path));
  if (looks_like_rules_plan(text)) {
    auto plan = read_rules_plan(text);
    return plan ? submit_rules_plan(shell, *plan) : plan.error();
  }
  auto draft = read_draft(text);
  if (!draft)
    return error(draft.error().code, UserMessage("{}: {}", path, draft.error().detail), draft.error().field);
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(auto options, submit_options(arguments));
  CIRCULA_TRY(const auto home, shell.home());
  Names names(client, home);
  const Telling telling = telling_of(names);
  if (const auto sealed = draft->seal(); !sealed) return with_names(sealed.error(), telling);
  if (auto good = check_before_sending(client, *draft, options); !good)
    return with_names(good.error(), telling);
  CIRCULA_TRY(options.reviewed, confirm_words(shell, telling, *draft, send_this(home)));
  return submit_draft(shell, client, *draft, options);
}

constexpr Option kSubmitOptions[] = {
    {"DRAFT", "", "Fully signed draft or rules upgrade plan"},
    {"--resume", "", "Resend records left in the outbox by a crash or timeout", Take::kFlag},
    kWait,
    kAgain,
    kAnyway,
    kTimeout,
};

const Command kSubmit{
    "submit",
    "Submit a record and wait until it is final",
    kSubmitOptions,
    &submit,
    "transfer.draft.json --wait final",
    "Submit a signed draft, or use a subcommand to create, sign and submit a record in one step. If other "
    "organisations must sign, start with `circula draft`.\n\nThe signed record is saved in the outbox before "
    "it is sent. After a failure, `circula submit --resume` completes the submission without creating a "
    "duplicate. The receipt is saved under receipts/ in the home."};

UserMessage kind_details(const KindGroup& group, const RecordKind& kind) {
  const std::size_t example = kind.details.find("\n{");  // JSON, which is not translated
  UserMessage details = kind.details.substr(0, example);
  const auto add = [&details](const UserMessage& line) {
    details = details.empty() ? line : UserMessage("{}\n{}", details, line);
  };
  if (example != std::string_view::npos) add(kind.details.substr(example + 1));
  if (std::ranges::any_of(options_of(kind), [](const Option& one) { return one.value == "AMOUNT"; }))
    add("An AMOUNT is in yuan, or the major unit of another currency: 6000 means 6,000.00 CNY.");
  if (group.feature) add(UserMessage("Requires rules {}.", first_rules(*group.feature)));
  return details;
}

// Rows whose texts and options live as long as the program.
struct MadeCommands {
  std::deque<std::string> texts;
  std::deque<UserMessage> messages;
  std::deque<std::vector<Option>> options;
  std::vector<Command> rows;

  std::string_view keep(std::string text) { return texts.emplace_back(std::move(text)); }
  // The kind's own options, then those that all kinds have.
  std::span<const Option> keep(const RecordKind& kind, std::span<const Option> more) {
    std::vector<Option>& all = options.emplace_back(options_of(kind));
    const auto reword = [&](std::string_view name, UserMessage help) {
      const auto option = std::ranges::find(all, name, &Option::name);
      if (option == all.end()) return;
      option->help_message = &messages.emplace_back(std::move(help));
      option->help = option->help_message->text();
    };
    for (const Field& field : kind.fields) {
      if (field.form == Form::kText || field.form == Form::kName || field.form == Form::kTexts)
        reword(field.name, help_with_limit(kind, field));
      const std::string_view preferred = preferred_spelling(field);
      if (preferred.empty()) continue;
      reword(field.name, UserMessage("Alternative to {}, in minor units (fen)", preferred));
      if (field.otherwise == kNeeded)
        reword(preferred, UserMessage("{} (this option or {} is required)", field.help, field.name));
    }
    all.insert(all.end(), std::begin(kDraftingOptions), std::end(kDraftingOptions));
    all.insert(all.end(), more.begin(), more.end());
    return all;
  }
  void add(const KindGroup& group, const RecordKind& kind) {
    const std::string path(kind.path);
    const UserMessage& details = messages.emplace_back(kind_details(group, kind));
    rows.push_back(
        {keep("submit " + path), kind.summary, keep(kind, kWaitOptions),
         [&kind](Shell& shell, const Arguments& arguments) { return submit_kind(shell, kind, arguments); },
         kind.example, details.text(), group.heading, &details});
    rows.push_back(
        {keep("draft " + path), kind.summary, keep(kind, kOutputOption),
         [&kind](Shell& shell, const Arguments& arguments) { return begin_draft(shell, kind, arguments); },
         kind.example, details.text(), group.heading, &details});
  }
};

}  // namespace

std::span<const Command> record_commands() {
  static const MadeCommands made = [] {
    MadeCommands all;
    all.rows.push_back(kSubmit);
    for (const KindGroup& group : record_kinds()) {
      for (const RecordKind& kind : group.kinds) all.add(group, kind);
    }
    return all;
  }();
  return made.rows;
}

}  // namespace circula::cli
