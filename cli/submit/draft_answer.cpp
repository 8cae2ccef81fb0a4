#include "cli/submit/draft_answer.h"

#include <boost/json.hpp>

#include "cli/shell/remedy.h"
#include "cli/summaries/shown_draft.h"
#include "client/drafts/approver.h"
#include "client/drafts/inbox.h"
#include "client/files/local_file.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

std::string refused_draft_advice(Shell& shell, const Error& refusal, const std::string& path) {
  const UserMessage remedy = fitting_remedy(refusal, "draft");
  return (remedy.empty() ? ""
                         : "  " + advice_rows(translated(remedy), {2, 4, shell.terminal().width()}) + "\n") +
         tr("  Next: create a corrected draft. If the cause is temporary, check this one again: {}\n",
            shell.next_command({"draft", "show", path}));
}

std::string signing_advice(Shell& shell, const DraftFile& file, std::size_t signers,
                           const std::string& path) {
  auto client = NodeClient::make(shell);
  const bool suits_inbox = signers > 1 && file.records.size() == 1 &&
                           file.records.front().size() <= ledger::kApprovalDraftBytesMax && client &&
                           check_has_inbox(*client);
  const std::string sign = shell.next_command({"sign", path});
  if (!suits_inbox) return tr("  Next: {}\n", sign);
  return tr("  Next: {}\n", shell.next_command({"approval", "ask", path})) +
         tr("  Or sign the file, and pass it to each of the other signers: {}\n", sign);
}

}  // namespace

std::string forecast_text(const boost::json::object& dry_run, const Telling& telling, std::size_t width) {
  if (dry_run.empty()) return {};
  const auto refusal = predicted_refusal(dry_run);
  if (!refusal) return tr("  Dry run: the record would succeed.\n");
  const std::string sentence = tr("Dry run: the record would be refused: {} {}", ledger::name(refusal->code),
                                  with_names(*refusal, telling).detail) +
                               field_suffix(refusal->field);
  return "  " + sentence_rows(sentence, {2, 4, width}) + "\n";
}

Result<int> answer_draft(Shell& shell, const Drafted& drafted, const std::string& path, DraftIntro intro) {
  const Informant informant(shell, drafted.draft);
  DraftFile file = drafted.draft;
  file.proofs = informant.telling().proofs->proofs_for(file);
  const bool was_signed = is_signed_draft(path);
  CIRCULA_TRY(write_text(path, write_draft(file)));
  if (was_signed)
    shell.terminal().note(tr("{} {} replaces a signed draft. All signers must sign again.",
                             shell.terminal().attention(), path));
  CIRCULA_TRY(auto required, drafted.draft.required());
  const auto refusal = predicted_refusal(drafted.dry_run);
  std::string text = intro.text + path + "\n" +
                     (refusal ? tr("  Draft saved, but it cannot succeed now.\n")
                              : tr("  Draft saved. Submit it after every signer has signed.\n"));
  boost::json::array signers;
  for (const PublicKey& key : required) {
    text += tr("  Required signer: {}\n", informant.signer(drafted.draft, key));
    const auto hint = drafted.draft.oid_hints.find(key);
    signers.push_back(
        boost::json::object{{"key", crypto::to_hex(key.view())},
                            {"oid", hint == drafted.draft.oid_hints.end() ? std::string{} : hint->second}});
  }
  text += forecast_text(drafted.dry_run, informant.telling(), shell.terminal().width());
  text += refusal ? refused_draft_advice(shell, *refusal, path)
                  : signing_advice(shell, file, required.size(), path);
  boost::json::object answer = std::move(intro.more);
  answer["draft"] = path;
  answer["record"] = crypto::to_hex(drafted.draft.record_ids().front().view());
  answer["required"] = std::move(signers);
  answer["dry_run"] = drafted.dry_run;
  shell.answer("draft", answer, text);
  return 0;
}

}  // namespace circula::cli
