// sign FILE: signs a draft of records or of a genesis, a recovery or a plan for new rules after showing what
// it says, decoded from the bytes.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/shell/command.h"
#include "cli/shell/problem.h"
#include "cli/submit/submission.h"
#include "cli/summaries/genesis_view.h"
#include "cli/summaries/recovery_view.h"
#include "cli/summaries/shown_draft.h"
#include "client/drafts/draft_file.h"
#include "client/drafts/rules_plan.h"
#include "client/files/local_file.h"
#include "client/home/key_store.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/genesis_file.h"
#include "node/chain/recovery.h"

namespace circula::cli {
namespace {

// The keys to sign with: the one that --key names, else all of the home that are wanted.
Result<std::vector<ledger::KeyHandle>> keys_to_sign(Shell& shell, const Home& home,
                                                    const Arguments& arguments,
                                                    const std::vector<PublicKey>& wanted) {
  std::vector<ledger::KeyHandle> keys;
  if (arguments.has("key")) {
    CIRCULA_TRY(auto key, find_key(shell, home, arguments.text("key")));
    keys.push_back(std::move(key));
    return keys;
  }
  if (!exists(home.directory))
    return error(Code::E_NOT_FOUND, UserMessage("the home {} does not exist", home.directory), "home");
  CIRCULA_TRY(auto stored, list_keys(home));
  for (const StoredKey& candidate : stored) {
    if (!is_record_usage(candidate.usage)) continue;
    if (std::find(wanted.begin(), wanted.end(), candidate.key) == wanted.end()) continue;
    CIRCULA_TRY(auto key, open_key(shell, candidate.path));
    keys.push_back(std::move(key));
  }
  if (keys.empty()) {
    return error(
        Code::E_DRAFT,
        UserMessage(
            "no key in {} is a required signer; select a signer's context with --ctx, or a key with --key",
            home.path("keys")));
  }
  return keys;
}

// In place of the file unless -o says where; then it must still be the one that was shown.
Result<std::string> write_signed(const Arguments& arguments, const std::string& shown,
                                 const std::string& signed_text) {
  const std::string file = arguments.text("FILE");
  const std::string path = arguments.text("output", file);
  if (path == file) {
    CIRCULA_TRY(check_unchanged(file, shown));
  }
  CIRCULA_TRY(write_text(path, signed_text));
  return path;
}

Result<void> ask(Shell& shell, const std::string& shown) {
  CIRCULA_TRY(auto agreed, shell.terminal().confirm(shown, tr("Sign this?")));
  if (!agreed) return declined("not signed");
  return {};
}

Result<int> sign_genesis(Shell& shell, const Arguments& arguments, const std::string& text) {
  CIRCULA_TRY(auto home, shell.home());
  auto file = ledger::read_genesis_file(text);
  if (!file) {
    return error(Code::E_DRAFT,
                 UserMessage("{} is neither a record draft nor a genesis draft: {}", arguments.text("FILE"),
                             file.error().detail),
                 file.error().field);
  }
  CIRCULA_TRY(auto genesis, ledger::Genesis::decode(file->genesis));
  // Each founder signs once, with an officer's key.
  const auto founders = genesis.founders();
  std::vector<PublicKey> officers;
  for (const auto& organisation : genesis.message().organisations()) {
    if (std::find(founders.begin(), founders.end(), organisation.oid()) == founders.end()) continue;
    for (const auto& key : organisation.keys()) {
      if (key.usage() == ledger::proto::KEY_USAGE_OFFICER)
        officers.push_back(PublicKey::from(crypto::as_bytes(key.public_key())));
    }
  }
  const std::string every_field = shell.terminal().command({"draft", "show", arguments.text("FILE")});
  CIRCULA_TRY(ask(shell, genesis_summary(genesis, shell.terminal().width()) +
                             tr("Show all keys and parameters: {}\n", every_field)));
  CIRCULA_TRY(auto keys, keys_to_sign(shell, home, arguments, officers));
  boost::json::array signed_by;
  for (const ledger::KeyHandle& key : keys) {
    if (std::find(officers.begin(), officers.end(), key.public_key()) == officers.end()) {
      return error(Code::E_DRAFT, UserMessage("key {} is not an officer key of a founder in this genesis",
                                              crypto::to_hex(key.public_key().view())));
    }
    CIRCULA_TRY(const auto signature, key.sign(ledger::genesis_statement(genesis.chain_id())));
    file->signatures[key.public_key()] = signature;
    signed_by.emplace_back(crypto::to_hex(key.public_key().view()));
  }
  CIRCULA_TRY(auto path, write_signed(arguments, text, ledger::write_genesis_file(*file)));
  const std::size_t count = file->signatures.size();
  shell.answer(
      "signed",
      {{"draft", path},
       {"chain_id", crypto::to_hex(genesis.chain_id().view())},
       {"fingerprint", genesis.fingerprint()},
       {"signed_by", std::move(signed_by)},
       {"signatures", count},
       {"founders", founders.size()}},
      tr("Signed {}: {} of {} founders\n", path, count, founders.size()) +
          (count < founders.size()
               ? tr("  Send the file to the next founder, or return it to the founder that assembled it.\n")
               : tr("  Fully signed. Next: {}\n", shell.next_command({"genesis", "finish", path}))));
  return 0;
}

// The one that --key names, else the home's first one of an officer.
Result<ledger::KeyHandle> officers_key(Shell& shell, const Home& home, const Arguments& arguments) {
  if (arguments.has("key")) return find_key(shell, home, arguments.text("key"));
  const std::string officer[] = {"officer"};
  CIRCULA_TRY(auto stored, key_for(home, officer));
  return open_key(shell, stored.path);
}

// Which officers count shows where the recovery is applied: no node may be there to ask.
Result<int> sign_recovery(Shell& shell, const Arguments& arguments, const std::string& text) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto plan, node::read_recovery(text));
  CIRCULA_TRY(ask(shell, recovery_text(shell, plan)));
  CIRCULA_TRY(auto key, officers_key(shell, home, arguments));
  CIRCULA_TRY(node::sign_recovery(key, plan));
  CIRCULA_TRY(auto path, write_signed(arguments, text, node::write_recovery(plan)));
  const int count = plan.configuration().recovery().approvals_size();
  shell.answer("signed", {{"draft", path}, {"signatures", count}},
               tr("Signed {}: {} of 2 officers\n", path, count));
  return 0;
}

// Which officers count is for the chain to say, when the plan is submitted.
Result<int> sign_rules(Shell& shell, const Arguments& arguments, const std::string& text) {
  if (arguments.has("submit"))
    return error(Code::E_USAGE,
                 "--submit does not apply to a rules upgrade plan; run `circula submit` after all officers "
                 "have signed");
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto plan, read_rules_plan(text));
  CIRCULA_TRY(check_own_chain(home, plan.chain_id));
  CIRCULA_TRY(ask(shell, rules_plan_text(plan)));
  CIRCULA_TRY(auto key, officers_key(shell, home, arguments));
  CIRCULA_TRY(plan.sign(key));
  CIRCULA_TRY(auto path, write_signed(arguments, text, write_rules_plan(plan)));
  const std::size_t count = plan.signatures.size();
  shell.answer("signed", {{"draft", path}, {"signatures", count}},
               tr("Signed {} (signatures: {})\n  After all officers have signed: {}\n", path, count,
                  shell.next_command({"submit", path})));
  return 0;
}

// Also with --yes, which was typed before anybody could know.
Result<void> ask_despite_view(Shell& shell, const std::string& shown, const std::string& path) {
  Terminal& terminal = shell.terminal();
  if (!terminal.has_person()) return edited_view_error(path);
  const std::string warning =
      tr("The readable \"view\" in {} was edited. Your signature covers the contents shown above, which "
         "differ from that view.",
         path);
  if (!terminal.ask_person(
          shown + "\n" + terminal.attention() + " " + sentence_rows(warning, {2, 2, terminal.width()}),
          tr("Sign the contents shown above anyway?")))
    return declined("not signed");
  return {};
}

Result<int> sign_draft(Shell& shell, const Arguments& arguments, const std::string& text) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto draft, read_draft(text));
  CIRCULA_TRY(check_own_chain(home, draft.chain_id));
  CIRCULA_TRY(auto records, draft.decode());
  CIRCULA_TRY(auto wanted, draft.required());
  Informant informant(shell, draft);
  std::string shown = informant.rows_of(records);
  CIRCULA_TRY(informant.check_hazards());
  if (!shown.empty()) shown += "\n";
  for (const auto& record : records) shown += informant.signed_fields(record);
  if (has_edited_view(draft, text)) {
    CIRCULA_TRY(ask_despite_view(shell, shown, arguments.text("FILE")));
  } else {
    CIRCULA_TRY(const bool agreed, informant.confirm(shown, tr("Sign this?")));
    if (!agreed) return declined("not signed");
  }
  CIRCULA_TRY(auto keys, keys_to_sign(shell, home, arguments, wanted));
  boost::json::array signed_by;
  for (const ledger::KeyHandle& key : keys) {
    if (const auto done = draft.sign(key); !done) return with_names(done.error(), informant.telling());
    signed_by.emplace_back(crypto::to_hex(key.public_key().view()));
  }
  CIRCULA_TRY(auto path, write_signed(arguments, text, write_draft(draft)));
  CIRCULA_TRY(auto missing, draft.missing());
  boost::json::array absent;
  std::string next;
  for (const PublicKey& key : missing) {
    absent.emplace_back(crypto::to_hex(key.view()));
    next += tr("  Still to sign: {}\n", informant.signer(draft, key));
  }
  if (!missing.empty()) next += tr("  Pass the file to each remaining signer to sign with `circula sign`.\n");
  if (missing.empty() && arguments.has("submit")) {
    CIRCULA_TRY(auto client, NodeClient::make(shell));
    CIRCULA_TRY(check_before_sending(client, draft, {}));
    return submit_draft(shell, client, draft, {.reviewed = true});
  }
  if (next.empty()) next = tr("  Fully signed. Next: {}\n", shell.next_command({"submit", path}));
  shell.answer("signed",
               {{"draft", path}, {"signed_by", std::move(signed_by)}, {"missing", std::move(absent)}},
               tr("Signed {}\n", path) + next);
  return 0;
}

Result<int> sign(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto text, read_text(arguments.text("FILE")));
  if (node::is_recovery(text)) return sign_recovery(shell, arguments, text);
  if (looks_like_rules_plan(text)) return sign_rules(shell, arguments, text);
  return looks_like_draft(text) ? sign_draft(shell, arguments, text) : sign_genesis(shell, arguments, text);
}

constexpr Option kSignOptions[] = {
    {"FILE", "", "Record draft, genesis draft, recovery plan or rules upgrade plan", Take::kValue, true},
    {"--key", "KEY",
     "Sign with this key: a name, path or public key (default: all required keys in the home)"},
    {"-o,--output", "FILE", "Write the result to FILE (default: the input file)"},
    {"--submit", "", "Submit the draft if this is the last signature", Take::kFlag},
};

const Command kSignCommands[] = {
    {"sign", "Review and sign a draft", kSignOptions, &sign, "transfer.draft.json --home D/homes/vendor-b"},
};

}  // namespace

std::span<const Command> sign_commands() { return kSignCommands; }

}  // namespace circula::cli
