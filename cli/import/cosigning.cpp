// `circula import sign`: signs another party's drafts after one review, and submits those that are complete.
#include <boost/json.hpp>

#include "cli/import/batch_signing.h"
#include "cli/import/import_review.h"
#include "cli/import/transfer_list.h"
#include "cli/submit/submission.h"
#include "cli/summaries/shown_draft.h"
#include "client/files/local_file.h"
#include "client/nodes/key_directory.h"
#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/message_view.h"
#include "node/messages/message_json.h"

namespace circula::cli::importing {
namespace {

struct ReceivedDraft {
  std::string path, text;
  DraftFile draft;
};

Error outdated_draft(const std::string& path, Code code, const UserMessage& why) {
  return error(code, UserMessage("{} is out of date: {}; delete it, and ask its author to repeat the import",
                                 path, why));
}

// The ledger would accept a second registration from a draft that a later import has overtaken.
Result<void> check_titles_are_new(Importer& importer, const ReceivedDraft& received) {
  static const std::map<std::uint32_t, std::pair<std::string, std::string>> registrations{
      {6, {"assets", "/fields/description/title"}}, {14, {"products", "/fields/register/description/title"}}};
  CIRCULA_TRY(const auto records, received.draft.decode());
  KeyDirectory directory(importer.client);
  std::map<std::string, InputSheet> sheets;
  for (const auto& record : records) {
    const auto found = registrations.find(record.type());
    if (found == registrations.end()) continue;
    const auto& [kind, pointer] = found->second;
    const boost::json::value body =
        ledger::body_view(record.type(), record.version(), crypto::as_bytes(record.body()));
    boost::json::error_code absent;
    if (const auto* title = body.find_pointer(pointer, absent))
      sheets[kind].rows.push_back(
          {0,
           {{"title", *title},
            {"owner", directory.owner(PublicKey::from(crypto::as_bytes(record.author())))}}});
  }
  for (const auto& [kind, sheet] : sheets) {
    CIRCULA_TRY(const auto plan, plan_sheet(importer, *imports::definition().find(kind), sheet, {}));
    for (const imports::RowPlan& row : plan.rows) {
      if (!row.subject.empty())
        return outdated_draft(received.path, Code::E_DUPLICATE,
                              UserMessage("{} already has one of its titles", row.subject));
    }
  }
  return {};
}

Result<void> check_is_signer(const Home& home, const ReceivedDraft& received) {
  CIRCULA_TRY(const auto required, received.draft.required());
  CIRCULA_TRY(const auto own, list_keys(home));
  if (std::ranges::find_first_of(required, own, {}, {}, &StoredKey::key) != required.end()) return {};
  return error(
      Code::E_DRAFT,
      UserMessage("{} requires no key of this home; select a signer's context with --ctx", received.path));
}

// Empty if the draft has already been submitted.
Result<std::optional<ReceivedDraft>> open_received(Importer& importer, const std::string& path) {
  ReceivedDraft received{path, {}, {}};
  CIRCULA_TRY(received.text, read_text(path));
  CIRCULA_TRY(received.draft, read_draft(received.text));
  CIRCULA_TRY(check_own_chain(importer.home, received.draft.chain_id));
  if (has_edited_view(received.draft, received.text)) return edited_view_error(path);
  CIRCULA_TRY(check_is_signer(importer.home, received));
  CIRCULA_TRY(const auto outcomes, forecast(importer, received.draft.records));
  if (std::ranges::all_of(outcomes, [](const auto& one) { return text_at(one, "code") == "E_REPLAY"; }))
    return std::optional<ReceivedDraft>();
  for (const api::DryRunRecordsItem outcome : outcomes) {
    const Code code = ledger::code_from_name(outcome.code()).value_or(Code::E_UNAVAILABLE);
    if (code != Code::E_OK) return outdated_draft(path, code, node::detail_at(outcome));
  }
  CIRCULA_TRY(check_titles_are_new(importer, received));
  return std::optional(std::move(received));
}

Result<void> submit_received(Importer& importer, const ReceivedDraft& received) {
  CIRCULA_TRY(check_titles_are_new(importer, received));  // an earlier file may have had the same rows
  CIRCULA_TRY(const auto refusals, send_batch(importer, received.draft));
  if (refusals.empty()) return {};
  const imports::Problem& first = refusals.begin()->second;
  return error(
      ledger::code_from_name(first.value).value_or(Code::E_UNAVAILABLE),
      UserMessage("the ledger refused {} of the records in {}: {}; ask its author to repeat the import",
                  refusals.size(), received.path, first.detail));
}

}  // namespace

Result<int> sign_import_drafts(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto importer, Importer::connect(shell));
  CIRCULA_TRY(resend_interrupted(importer));
  std::vector<ReceivedDraft> open;
  std::string text;
  for (const std::string& path : arguments.list("FILE")) {
    CIRCULA_TRY(auto received, open_received(importer, path));
    if (!received) text += tr("Already submitted: {}\n", path);
    if (received) open.push_back(std::move(*received));
  }
  std::vector<DraftFile*> drafts;
  std::size_t sent = 0;
  for (ReceivedDraft& received : open) drafts.push_back(&received.draft);
  CIRCULA_TRY(const Review review, review_drafts(importer, drafts));
  if (!open.empty()) {
    StatementLines lines;
    for (const ReceivedDraft& received : open) {
      CIRCULA_TRY(auto saved, saved_lines(received.path));
      lines.merge(saved);
    }
    CIRCULA_TRY(const auto transfers, transfer_list(importer, drafts, lines));
    CIRCULA_TRY(review_and_sign(
        importer, transfers + review_text(review) + (shell.terminal().style().yes ? "" : text), drafts));
  }
  boost::json::array incomplete;
  for (const ReceivedDraft& received : open) {
    CIRCULA_TRY(const auto missing, received.draft.missing());
    if (missing.empty()) {
      CIRCULA_TRY(submit_received(importer, received));
      show_progress(shell, tr("Sent"), sent, sent + received.draft.records.size(), review.records);
      sent += received.draft.records.size();
      continue;
    }
    CIRCULA_TRY(check_unchanged(received.path, received.text));
    CIRCULA_TRY(write_text(received.path, write_draft(received.draft)));
    incomplete.emplace_back(received.path);
    text += tr("Signed {}\n", received.path);
    const Informant informant(shell, received.draft);
    for (const PublicKey& key : missing)
      text += tr("  Still to sign: {}\n", informant.signer(received.draft, key));
  }
  shell.answer("import-signed", {{"sent", sent}, {"drafts", incomplete}, {"review", review_json(review)}},
               text + tr("Records sent: {}\n", sent));
  return 0;
}

}  // namespace circula::cli::importing
