#include "cli/sale/sale_run.h"

#include <fmt/core.h>
#include <algorithm>

#include "cli/sale/earlier_request.h"
#include "cli/shell/problem.h"
#include "cli/submit/approval_records.h"
#include "cli/submit/quiet_submission.h"
#include "cli/summaries/shown_draft.h"
#include "client/drafts/approver.h"
#include "client/nodes/chain_feature.h"
#include "client/text/columns.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "ledger/assets/rights.pb.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

// Each step has had its dry run.
const SubmitOptions kWithoutDryRun{.anyway = true};

}  // namespace

bool is_live_listing(const proto::ListingState& listing, ledger::Seconds now) {
  return (listing.status() == proto::LISTING_STATUS_LISTED ||
          listing.status() == proto::LISTING_STATUS_SUSPENDED) &&
         (listing.to_s() == 0 || now < listing.to_s());
}

Result<SaleRun> SaleRun::open(Shell& shell, const Arguments& arguments) {
  // A run signs for another organisation only through --with, so a local chain needs no special privileges.
  CIRCULA_TRY(auto parties, open_parties(shell, arguments));
  CIRCULA_TRY(const bool has_inbox,
              chain_has(parties.front()->names.client(), ledger::Feature::kApprovalInbox));
  if (!has_inbox)
    return error(Code::E_TYPE,
                 "this command requires rules 3; on this chain, create each record with `circula submit` or "
                 "`circula draft`");
  return SaleRun(std::move(parties), arguments.has("again"));
}

Party* SaleRun::party(const std::string& oid) const {
  const auto found = std::ranges::find(parties_, oid, &Party::oid);
  return found == parties_.end() ? nullptr : found->get();
}

Party* SaleRun::registrar() const {
  for (const auto& party : parties_) {
    if (party->oid() != self().oid() && std::ranges::count(party->home.settings.kinds, "registrar") != 0)
      return party.get();
  }
  return nullptr;
}

std::string SaleRun::described(const std::vector<std::string>& oids) const {
  std::string text;
  for (const std::string& oid : oids) text += (text.empty() ? "" : ", ") + names().described(oid);
  return text;
}

// An idle chain's time does not advance.
ledger::Seconds SaleRun::now() const {
  const bool is_scripted = self().home.settings.clock == "scripted";
  return static_cast<ledger::Seconds>((is_scripted ? names().time_ms() : node::wall_ms()) / 1000);
}

Result<void> SaleRun::check_kind(const std::string& oid, proto::OrgKind kind, std::string_view option) const {
  CIRCULA_TRY(const auto organisation, read<proto::OrgState>("org/" + oid));
  if (std::ranges::count(organisation.kinds(), kind) != 0) return {};
  return error(Code::E_ROLE,
               UserMessage("{} is not an organisation of the kind {}; name one with {}",
                           names().described(oid), enum_name(kind, proto::OrgKind_descriptor()), option));
}

Result<std::vector<std::string>> SaleRun::operators(const std::string& product) const {
  CIRCULA_TRY(const auto right, read<proto::RightState>("right/" + product + "/O"));
  std::vector<std::string> oids;
  for (const proto::Holder& holder : right.holders()) oids.push_back(holder.oid());
  return oids;
}

Result<ledger::proto::Tariff> SaleRun::tariff(const std::string& listing, std::int64_t price_version) const {
  CIRCULA_TRY(const auto state,
              read<proto::TariffState>(fmt::format("tariff/{}/{}", listing, price_version)));
  return state.tariff();
}

void SaleRun::plan(const std::string& sentence) {
  plan_ += "  - " + advice_rows(sentence, {4, 4, self().shell.terminal().width()}) + "\n";
}

Result<void> SaleRun::review() {
  Shell& shell = self().shell;
  if (is_reviewed_ || (shell.json() && shell.terminal().style().yes)) return {};
  std::vector<std::string> oids;
  for (const auto& party : parties_) oids.push_back(party->oid());
  std::string shown = tr("Steps to take:\n") + plan_ +
                      advice(tr("This command signs for {}. A signature cannot be withdrawn. Names and terms "
                                "from the ledger are reported by the node, unverified.",
                                described(oids)));
  shown.pop_back();
  CIRCULA_TRY(is_reviewed_, shell.terminal().confirm(shown, tr("Sign and submit?")));
  if (!is_reviewed_) return declined("nothing was sent");
  return {};
}

Result<SaleRun::Signer> SaleRun::sign(DraftFile& draft) {
  Signer first;
  for (const auto& party : parties_) {
    CIRCULA_TRY(const auto missing, draft.missing());
    CIRCULA_TRY(const auto keys, list_keys(party->home));
    const auto key = std::ranges::find_first_of(keys, missing, {}, &StoredKey::key);
    if (key == keys.end()) continue;
    CIRCULA_TRY(review());
    CIRCULA_TRY(sign_with_own_keys(party->shell, party->home, draft));
    if (first.party == nullptr) first = {party.get(), key->name};
  }
  return first;
}

Result<std::string> SaleRun::submit(Party& author, const SaleStep& step) {
  DraftingOptions options;
  options.adds_approver = true;
  CIRCULA_TRY(const auto drafted,
              draft_record(author.shell, author.client, author.names, step.record, options));
  CIRCULA_TRY(const auto earlier, find_earlier_request(author, drafted.draft, step.identity));
  if (earlier && !earlier->has_same_terms) {
    CIRCULA_TRY(wait_for_signers(author, step, earlier->inbox.draft, false));
    return std::string();
  }
  if (const auto refusal = predicted_refusal(drafted.dry_run)) {
    const Error named = with_names(*refusal, telling_of(names()));
    return error(named.code,
                 UserMessage("the ledger would refuse the next record: {}",
                             named.detail.empty() ? ledger::name(named.code) : named.detail),
                 named.field);
  }
  const bool is_declined =
      earlier && earlier->inbox.state.status() == ledger::proto::APPROVAL_STATUS_DECLINED;
  if (is_declined && !again_)
    return error(Code::E_STATE, UserMessage("{} declined the draft {}, with the reason {}; change the terms, "
                                            "or use --again to propose the same ones",
                                            names().described(earlier->inbox.state.declined_by()),
                                            short_id(approval_text(earlier->inbox.draft)),
                                            quoted_text(earlier->inbox.state.reason())));

  const bool is_in_inbox = earlier && !is_declined;
  const DraftFile& before = is_in_inbox ? earlier->inbox.draft : drafted.draft;
  DraftFile draft = before;
  CIRCULA_TRY(const auto signer, sign(draft));
  if (draft.seal()) {
    CIRCULA_TRY(review());
    CIRCULA_TRY(auto sent, submit_once(author.shell, author.client, draft, kWithoutDryRun));
    std::string id = text_at(sent, "id");
    report(author, step.action, step.label, std::move(sent));
    return id;
  }
  if (Party* party = signer.party) {
    Signatures added = draft.signatures;
    std::erase_if(added, [&](const auto& row) { return before.signatures.contains(row.first); });
    CIRCULA_TRY(auto sent, is_in_inbox ? give_approval(party->shell, party->client, signer.key,
                                                       approval_text(draft), added, {})
                                       : ask_approval(party->shell, party->client, signer.key, draft, {}));
    report(*party, "sign_draft", tr("{}: draft signed", step.label), std::move(sent));
  }
  CIRCULA_TRY(wait_for_signers(author, step, draft, true));
  if (awaited_) awaited_->ends_with_purchase = step.action == "buy";
  return std::string();
}

Result<void> SaleRun::wait_for_signers(Party& author, const SaleStep& step, const DraftFile& draft,
                                       bool has_same_terms) {
  CIRCULA_TRY(const auto missing, draft.missing());
  KeyDirectory directory(author.client);
  Informant informant(self().shell, draft);
  const std::string id = approval_text(draft);
  AwaitedAction awaited{"sign_draft",
                        {},
                        {},
                        {"approval", "give", id},
                        {{"approval", id}, {"step", step.action}, {"same_terms", has_same_terms}}};
  if (has_same_terms) {
    awaited.text = advice(tr("{}: the draft is waiting in the approval inbox.", step.label));
  } else {
    CIRCULA_TRY(const auto records, draft.decode());
    awaited.text =
        advice(tr("{}: another draft is waiting in the approval inbox, and its terms differ from this "
                  "command's. To replace it, a remaining signer must first run `circula approval decline`.",
                  step.label)) +
        informant.rows_of(records);
  }
  for (const PublicKey& key : missing) {
    awaited.text += tr("  Still to sign: {}\n", informant.signer(draft, key));
    if (const std::string oid = directory.owner(key); std::ranges::count(awaited.actors, oid) == 0)
      awaited.actors.push_back(oid);
  }
  awaited.text += advice(tr("Each remaining signer reviews and signs it:"));
  wait_for(std::move(awaited));
  return {};
}

void SaleRun::report(const Party& party, std::string_view action, const std::string& label,
                     boost::json::object submission) {
  Terminal& terminal = self().shell.terminal();
  const std::string unverified = text_at(object_in(array_at(submission, "records").front()), "not_verified");
  if (!self().shell.json()) {
    terminal.note(fmt::format("{} {} ({})", terminal.good(), label, names().described(party.oid())));
    if (!unverified.empty())
      terminal.complain(tr("{} Finality is reported by the node, but unverified: {}\n", terminal.attention(),
                           translated_report(unverified)));
  }
  boost::json::object row{{"action", action}, {"by", party.oid()}};
  for (const char* key : {"record", "id", "receipt", "verified"}) {
    if (auto* value = submission.if_contains(key)) row[key] = std::move(*value);
  }
  submitted_.push_back(std::move(row));
}

std::string SaleRun::advice(const std::string& sentence, const std::string& command) const {
  return advice_rows(sentence, {0, 2, self().shell.terminal().width()}) + "\n" +
         (command.empty() ? "" : "  " + command + "\n");
}

void SaleRun::answer(std::string_view schema, const std::vector<Row>& rows, const std::string& conclusion,
                     const boost::json::object& more) {
  boost::json::object object{{"status", awaited_ ? "waiting" : "done"}};
  object.insert(more.begin(), more.end());
  std::vector<std::vector<std::string>> table;
  for (const Row& row : rows) {
    if (row.id.empty()) continue;
    object[row.key] = row.id;
    table.push_back({row.label, row.id});
  }
  object["submitted"] = submitted_;
  std::string text = table.empty() ? "" : aligned_rows(table, 0) + "\n";
  Shell& shell = self().shell;
  if (awaited_) {
    const std::string command = shell.terminal().command(awaited_->command);
    boost::json::object waiting{{"action", awaited_->action},
                                {"actors", boost::json::value_from(awaited_->actors)},
                                {"command", boost::json::value_from(awaited_->command)}};
    waiting.insert(awaited_->more.begin(), awaited_->more.end());
    object["waiting_for"] = std::move(waiting);
    text += awaited_->text + "  " + command + "\n" +
            (again_ && awaited_->ends_with_purchase
                 ? tr("That completes the purchase. Do not repeat --again, which would buy once more.\n")
                 : tr("Then run this command again to continue.\n"));
  } else {
    text += (submitted_.empty()
                 ? tr("No step remained, so nothing was submitted. Options do not change a completed step.\n")
                 : "") +
            conclusion;
  }
  (void)shell.tell(schema, object, text);
}

}  // namespace circula::cli
