// `circula title`: a title's proven state and history, followed by the facts that only the node can report.
#include <boost/json.hpp>

#include "cli/documents/asked_document.h"
#include "cli/proofs/story_content.h"
#include "cli/read/history_answer.h"
#include "cli/read/tasks_command.h"
#include "cli/read/title_attestations.h"
#include "cli/read/title_seizures.h"
#include "client/text/language.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

// The title is still shown if the node cannot list tasks, for example while it builds its index.
std::string registration_tasks(Shell& shell, Names& names, const std::string& path) {
  const auto subjects =
      names.client().get_all("/v1/tasks?kind=asset,product,objection,title_request&of=" + path, "subjects");
  const auto text = subjects ? tasks_text(shell, names, *subjects) : subjects.error();
  if (!text) return tr("Pending tasks are unavailable ({}).\n", ledger::name(text.error().code));
  return text->empty() ? tr("No tasks are pending.\n") : *text;
}

Result<std::string> whole_id(Shell& shell, Names& names, const std::string& typed) {
  if (!typed.starts_with("SJ")) return names.object(typed);
  CIRCULA_TRY(auto policy, policy_if_named(shell));
  NodeHistories source(names.client(), std::move(policy), ledger::AskHistory());
  CIRCULA_TRY(const auto* voucher, source.history("voucher/" + typed));
  if (!voucher->exists) return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", typed));
  CIRCULA_TRY(auto id, source.title_id(text_at(voucher->last(), "subject")));
  CIRCULA_TRY(const auto* title, source.history(key_of("title", id)));
  if (text_at(title->last(), "national_no") == typed) return id;
  return error(Code::E_NOT_FOUND, UserMessage("the number {} is no longer assigned to a title", typed));
}

Result<void> add_reports(Shell& shell, Names& names, const std::string& path, const TitleStory& story,
                         HistoryAnswer& answer) {
  add_reported_seizures(names, story, answer);
  CIRCULA_TRY(const auto fields, names.fields(path));
  const std::string attestations =
      add_attestations(names, path, fields, static_cast<ledger::Seconds>(story.time_ms / 1000), answer.json);
  answer.reported += attestations.empty() ? tr("No attestations or filings were found.\n") : attestations;
  for (const char* field : {"attestations", "claimed_standards"}) mark_unverified(answer, field);
  if (!shell.json()) answer.reported += registration_tasks(shell, names, path);
  return {};
}

Result<int> title(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(const auto aliases, read_aliases(home));
  Names names(client, home, NamesFrom::kLedgerToo);
  CIRCULA_TRY(const auto id, whole_id(shell, names, arguments.id("TITLE")));
  const std::string path = (id.starts_with("pd-") ? "product/" : "asset/") + id;
  if (wants_document(shell, arguments)) return history_document(shell, client, names, path, arguments);
  return answer_from_histories(shell, client, arguments, [&](NodeHistories& source) -> Result<HistoryAnswer> {
    CIRCULA_TRY(const auto story, story_from_node(source, title_subject(id)));
    ProvenContent content = proven_content(story, aliases, shell.json());
    HistoryAnswer answer{"title", std::move(content.json), std::move(content.text)};
    CIRCULA_TRY(add_reported_restriction(names, path, answer));
    CIRCULA_TRY(arguments.has("as-of") ? Result<void>() : add_reports(shell, names, path, story, answer));
    return answer;
  });
}

constexpr Option kTitleOptions[] = {
    {"TITLE", "", "Asset id (as-…), product id (pd-…) or national registration number", Take::kValue, true},
    {"--as-of", "DATE", "Show the title as of the end of this day, or as of this time"},
};
const Command kTitleCommands[] = {
    {"title", "Show a title's holders, term and restrictions", kTitleOptions, &title, "as-7k2m4q",
     "With -o FILE.html, writes a printable document with the title's holders, its history and their "
     "proofs."},
};

}  // namespace

std::span<const Command> title_commands() { return kTitleCommands; }

}  // namespace circula::cli
