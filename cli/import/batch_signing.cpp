#include "cli/import/batch_signing.h"

#include <boost/json.hpp>

#include "cli/submit/submission.h"
#include "cli/summaries/shown_draft.h"
#include "client/proofs/proven_answer.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "node/messages/message_json.h"

namespace circula::cli::importing {
namespace {

Result<Refusals> deliver(Importer& importer, const OutboxEntry& entry) {
  const SubmitOptions options{.timeout = std::chrono::minutes(2), .last_receipt_only = true};
  CIRCULA_TRY(const auto sent, send_entry(importer.shell, importer.client, importer.home, entry, options));
  close_entry(importer.shell, entry, sent);
  Terminal& terminal = importer.shell.terminal();
  Refusals refusals;
  const boost::json::array& records = array_at(sent.answer, "records");
  for (std::size_t at = 0; at < records.size(); ++at) {
    const boost::json::object& record = object_in(records[at]);
    const std::string code = text_at(record, "code");
    // After E_REPLAY, the next plan shows the result of the first submission.
    if (code != "E_OK" && code != "E_REPLAY")
      refusals[at] = node::imports::refused_problem("", code, node::detail_at(record));
    if (const std::string why = text_at(record, "not_verified"); !why.empty())
      terminal.complain(tr("{} Finality is reported by the node, but unverified: {}\n", terminal.attention(),
                           translated_report(why)));
  }
  return refusals;
}

}  // namespace

Result<void> review_and_sign(Importer& importer, const std::string& review,
                             const std::vector<DraftFile*>& drafts) {
  Terminal& terminal = importer.shell.terminal();
  const bool is_read = terminal.has_person() && !terminal.style().yes;
  std::string shown;
  for (const DraftFile* draft : drafts) {
    CIRCULA_TRY(const auto records, draft->decode());
    if (is_read) shown += Informant(importer.shell, *draft).rows_of(records);
  }
  shown += review.substr(0, review.find_last_not_of('\n') + 1);
  if (!terminal.style().yes) {
    CIRCULA_TRY(const bool agreed, terminal.confirm(shown, tr("Sign all these records?")));
    if (!agreed) return declined("not signed");
  } else {
    terminal.note(shown);
  }
  for (DraftFile* draft : drafts) {
    CIRCULA_TRY(sign_with_own_keys(importer.shell, importer.home, *draft));
  }
  return {};
}

Result<Refusals> send_batch(Importer& importer, const DraftFile& draft) {
  CIRCULA_TRY(policy_if_named(importer.shell));
  CIRCULA_TRY(const auto envelope, draft.seal());
  CIRCULA_TRY(const auto entry, put_in_outbox(importer.home, envelope, importer.chain_id));
  return deliver(importer, entry);
}

Result<void> resend_interrupted(Importer& importer) {
  const OutboxContent outbox = read_outbox(importer.home, importer.chain_id);
  for (const OutboxEntry& entry : outbox.entries) {
    if (!is_import_record(entry.envelope->records().front().fields)) continue;
    importer.shell.terminal().note(tr("Resuming an interrupted import."));
    const auto sent = deliver(importer, entry);
    if (!sent && sent.error().code != Code::E_EXPIRED) return sent.error();
  }
  return {};
}

}  // namespace circula::cli::importing
