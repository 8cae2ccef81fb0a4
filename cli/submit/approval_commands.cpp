// approval ask|give|decline: collects a draft's signatures in the approval inbox (ledger/approvals/approval.h).
//
// The last signature is stored on the ledger before the draft is submitted. After a crash between the two steps, any
// signer can therefore finish with `approval give`.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/shell/command.h"
#include "cli/shell/problem.h"
#include "cli/submit/approval_records.h"
#include "cli/submit/submission.h"
#include "cli/summaries/shown_draft.h"
#include "client/drafts/drafting.h"
#include "client/drafts/inbox.h"
#include "client/files/local_file.h"
#include "client/home/key_store.h"
#include "client/nodes/responses.h"
#include "client/proofs/proven_answer.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/typed_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

struct InboxSession {
  Shell& shell;
  const Arguments& arguments;
  Home home;
  NodeClient client;
  Digest chain_id;
  SubmitOptions options;
};

Result<InboxSession> open_inbox(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  const auto chain_id = crypto::fixed_from_hex<Digest>(home.settings.chain_id, "chain id");
  if (!chain_id)
    return error(Code::E_USAGE, "this home has no chain id; set it with `circula context set --chain HEX`");
  CIRCULA_TRY(policy_if_named(shell));
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(check_has_inbox(client));
  return InboxSession{shell,           arguments,
                      std::move(home), std::move(client),
                      *chain_id,       {.again = arguments.has("again"), .anyway = arguments.has("anyway")}};
}

Result<InboxDraft> named_approval(InboxSession& session) {
  Names names(session.client, session.home);
  CIRCULA_TRY(const auto id, names.object(session.arguments.text("APPROVAL"), "approval"));
  return fetch_approval(session.client, session.chain_id, id);
}

// The wanted keys that the home contains, restricted by --key.
Result<std::vector<StoredKey>> inbox_keys(const InboxSession& session, const std::vector<PublicKey>& wanted) {
  CIRCULA_TRY(auto keys, list_keys(session.home));
  const std::string chosen = session.arguments.text("key");
  std::erase_if(keys, [&](const StoredKey& key) {
    return std::ranges::count(wanted, key.key) == 0 ||
           (!chosen.empty() && chosen != key.name && chosen != crypto::to_hex(key.key.view()));
  });
  return keys;
}

Result<void> review_inbox_draft(Shell& shell, const DraftFile& draft, const std::vector<StoredKey>& signing,
                                std::string_view question) {
  CIRCULA_TRY(const auto records, draft.decode());
  CIRCULA_TRY(const auto required, draft.required());
  Informant informant(shell, draft);
  std::string shown = informant.rows_of(records) + "\n" + informant.signed_fields(records.front());
  for (const PublicKey& key : required) {
    const std::string signer = informant.signer(draft, key);
    if (draft.signatures.contains(key))
      shown += signature_row(shell.terminal(), true, signer);
    else if (std::ranges::count(signing, key, &StoredKey::key) != 0)
      shown += tr("  You are signing as {}\n", signer);
    else
      shown += tr("  Still to sign: {}\n", signer);
  }
  CIRCULA_TRY(const bool agreed, informant.confirm(shown, question));
  if (!agreed) return declined("nothing was sent");
  return {};
}

// A draft's signers are fixed, so one that omits a required signer would fail after all the others have signed.
Result<void> check_lists_all_signers(InboxSession& session, const DraftFile& draft) {
  if (session.options.anyway) return {};
  const auto dry = api::as<api::DryRunRecordsItem>(dry_run(session.client, draft, Freshness::kLatest));
  if (!dry) return {};
  for (const auto& item : dry->requirements()) {
    if (item.met()) continue;
    return error(Code::E_DRAFT,
                 UserMessage("the draft omits a required signer from {}; create a new draft, or use --anyway",
                             code_text(item.oid())));
  }
  return {};
}

// Returns the home's keys that the draft requires, all of which have then signed.
Result<std::vector<StoredKey>> review_and_sign(InboxSession& session, DraftFile& draft) {
  CIRCULA_TRY(const auto required, draft.required());
  CIRCULA_TRY(auto keys, inbox_keys(session, required));
  if (keys.empty())
    return error(
        Code::E_DRAFT,
        UserMessage(
            "no key in {} is a required signer; select a signer's context with --ctx, or a key with --key",
            session.home.path("keys")));
  CIRCULA_TRY(check_before_sending(session.client, draft, session.options));
  CIRCULA_TRY(
      review_inbox_draft(session.shell, draft, keys, tr("Approve this? A signature cannot be withdrawn.")));
  session.options.reviewed = true;
  for (const StoredKey& stored : keys) {
    if (draft.signatures.contains(stored.key)) continue;
    CIRCULA_TRY(const auto key, open_key(session.shell, stored.path));
    CIRCULA_TRY(draft.sign(key));
  }
  return keys;
}

// `sent` is the submission of the APPROVAL record, or empty if there was no new signature.
Result<int> report_waiting_draft(InboxSession& session, const DraftFile& draft, boost::json::object sent) {
  const std::string id = approval_text(draft);
  std::string text = sent.empty() ? tr("You have already signed this draft, so nothing was sent.\n")
                                  : submission_text(session.shell.terminal(), session.home, sent);
  text += tr("The draft is waiting in the approval inbox as {}.\n", id);
  CIRCULA_TRY(const auto missing, draft.missing());
  const Informant informant(session.shell, draft);
  boost::json::array keys;
  for (const PublicKey& key : missing) {
    keys.emplace_back(crypto::to_hex(key.view()));
    text += tr("  Still to sign: {}\n", informant.signer(draft, key));
  }
  text += tr("  Each remaining signer runs, with its own --ctx or --home: {}\n",
             session.shell.terminal().command({"approval", "give", id}));
  sent["id"] = id;
  sent["missing"] = std::move(keys);
  session.shell.answer("approval", sent, text);
  return 0;
}

Result<int> run_approval_ask(Shell& shell, const Arguments& arguments) {
  const std::string path = arguments.text("DRAFT");
  CIRCULA_TRY(const auto text, read_text(path));
  auto draft = read_draft(text);
  if (!draft)
    return error(draft.error().code, UserMessage("{}: {}", path, draft.error().detail), draft.error().field);
  if (draft->records.size() != 1)
    return error(
        Code::E_DRAFT,
        UserMessage("the draft has {} records, but the inbox accepts one; exchange it as a file instead",
                    draft->records.size()));
  if (has_edited_view(*draft, text)) return edited_view_error(path);
  CIRCULA_TRY(auto session, open_inbox(shell, arguments));
  CIRCULA_TRY(check_own_chain(session.home, draft->chain_id));
  CIRCULA_TRY(check_lists_all_signers(session, *draft));
  CIRCULA_TRY(const auto keys, review_and_sign(session, *draft));
  if (draft->seal()) return submit_draft(shell, session.client, *draft, session.options);
  CIRCULA_TRY(auto sent, ask_approval(shell, session.client, keys.front().name, *draft, session.options));
  return report_waiting_draft(session, *draft, std::move(sent));
}

Result<int> run_approval_give(Shell& shell, const Arguments& arguments) {
  // A node could complete a short id with a draft of its own choice.
  if (shell.terminal().style().yes && !ledger::parse_object_name(pasted_id(arguments.text("APPROVAL"))))
    return error(
        Code::E_USAGE,
        "--yes requires the approval's full id, which identifies the draft; `circula tasks` prints it");
  CIRCULA_TRY(auto session, open_inbox(shell, arguments));
  CIRCULA_TRY(const auto found, named_approval(session));
  DraftFile draft = found.draft;
  // Resubmitting is idempotent, and fetches the receipt.
  if (ledger::is_submitted(found.state) && draft.seal())
    return submit_draft(shell, session.client, draft, session.options);
  CIRCULA_TRY(ledger::check_approval_open(found.state, Names(session.client, session.home).time_ms(), {}));
  CIRCULA_TRY(const auto required, draft.required());
  CIRCULA_TRY(const auto own, inbox_keys(session, required));
  const auto has_signed = [&](const StoredKey& key) { return draft.signatures.contains(key.key); };
  if (!own.empty() && std::ranges::all_of(own, has_signed) && !draft.seal()) {
    CIRCULA_TRY(check_before_sending(session.client, draft, session.options));
    return report_waiting_draft(session, draft, {});
  }
  CIRCULA_TRY(review_and_sign(session, draft));
  Signatures added = draft.signatures;
  std::erase_if(added, [&](const auto& row) { return found.draft.signatures.contains(row.first); });
  boost::json::object sent;
  if (!added.empty()) {
    const std::string id = approval_text(draft);
    CIRCULA_TRY(sent, give_approval(shell, session.client, crypto::to_hex(added.begin()->first.view()), id,
                                    added, session.options));
    // Others may have signed in the meantime.
    CIRCULA_TRY(auto latest, fetch_approval(session.client, session.chain_id, id));
    draft.signatures.merge(latest.draft.signatures);
  }
  if (draft.seal()) return submit_draft(shell, session.client, draft, session.options);
  return report_waiting_draft(session, draft, std::move(sent));
}

Result<int> run_approval_decline(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto session, open_inbox(shell, arguments));
  CIRCULA_TRY(const auto found, named_approval(session));
  CIRCULA_TRY(ledger::check_approval_open(found.state, Names(session.client, session.home).time_ms(), {}));
  CIRCULA_TRY(const auto missing, found.draft.missing());
  CIRCULA_TRY(const auto keys, inbox_keys(session, missing));
  CIRCULA_TRY(review_inbox_draft(shell, found.draft, {}, tr("Decline this?")));
  CIRCULA_TRY(
      const auto sent,
      decline_approval(shell, session.client, keys.empty() ? arguments.text("key") : keys.front().name,
                       approval_text(found.draft), arguments.text("reason"), session.options));
  shell.answer("submission", sent, submission_text(shell.terminal(), session.home, sent));
  return 0;
}

constexpr Option kInboxId = {"APPROVAL", "", "Approval id (ap-…)", Take::kValue, true};
constexpr Option kInboxKey = {"--key", "KEY", "Sign only with this key from the home (name or public key)"};
constexpr Option kApprovalAskOptions[] = {
    {"DRAFT", "", "Draft file", Take::kValue, true}, kInboxKey, kAgain, kAnyway};
constexpr Option kApprovalGiveOptions[] = {kInboxId, kInboxKey, kAgain, kAnyway};
constexpr Option kApprovalDeclineOptions[] = {
    kInboxId,
    {"--reason", "TEXT", "Give the other signers this reason (up to 200 bytes)", Take::kValue, true},
    kInboxKey,
    kAnyway};

const Command kApprovalCommands[] = {
    {"approval ask", "Sign a draft and request the other signatures", kApprovalAskOptions, &run_approval_ask,
     "contract.draft.json",
     "The draft appears in the other signers' tasks. If it needs no other signature, it is submitted "
     "immediately. "
     "Requires rules 3."},
    {"approval give", "Review and sign a draft from the inbox", kApprovalGiveOptions, &run_approval_give,
     "ap-7k2m4q",
     "The draft is submitted with the last signature. If the command is interrupted, any signer can safely "
     "repeat it. "
     "Requires rules 3."},
    {"approval decline", "Decline a draft from the inbox", kApprovalDeclineOptions, &run_approval_decline,
     "ap-7k2m4q --reason \"wrong price\"",
     "Declining removes the draft from all signers' tasks. It does not cancel a signature that you gave on a "
     "draft "
     "file. Requires rules 3."},
};

}  // namespace

std::span<const Command> approval_commands() { return kApprovalCommands; }

}  // namespace circula::cli
