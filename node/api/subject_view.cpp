#include "node/api/subject_view.h"

#include "crypto/try.h"
#include "ledger/money/frozen.h"
#include "ledger/money/funds.pb.h"
#include "ledger/money/payout_accounts.h"
#include "node/api/access.h"
#include "node/api/fields.h"
#include "node/api/parameters.h"
#include "node/api/standing.h"
#include "node/api/views.h"
#include "node/imports/transfer_reference.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;
using ledger::Subject;
using ledger::SubjectKey;

// The bank account that an order names by a digest, as people may know it: whether the payee had registered
// it when it ordered, and which one it is.
json::object paid_to(const Backend& backend, const ledger::proto::PayoutState& payout) {
  const auto subject = backend.subject(
      ledger::payout_accounts_key(payout.payee(), ledger::Venue{payout.exchange(), payout.currency()}));
  ledger::proto::PayoutAccountsState accounts;
  const bool has_some = subject && *subject && accounts.ParseFromString((*subject)->fields);
  const auto* account = has_some ? ledger::find_payout_account(accounts, payout.account()) : nullptr;
  if (account == nullptr || account->counts_from_s() == 0 || account->counts_from_s() > payout.ordered_at_s())
    return {{"status", "not registered"}};
  const bool is_withdrawn = account->status() == ledger::proto::PAYOUT_ACCOUNT_STATUS_WITHDRAWN;
  return {{"status", is_withdrawn ? "withdrawn since" : "registered"},
          {"bank_name", account->bank_name()},
          {"last_four", account->last_four()}};
}

// The rules let the bank complete a payout that was ordered before a freeze, so the bank must be warned.
void put_freeze(json::object& view, const Backend& backend, const ledger::proto::PayoutState& payout) {
  if (payout.status() != ledger::proto::PAYOUT_STATUS_ORDERED) return;
  const auto frozen = read<ledger::proto::FrozenState>(backend, ledger::frozen_key(payout.payee()));
  if (!frozen) return;
  for (const ledger::proto::FrozenAccounts& accounts : frozen->accounts()) {
    if (!ledger::covers(accounts, {payout.exchange(), payout.currency()})) continue;
    view["frozen_by"] = json::object{
        {"reg_order", display_id(backend, ledger::reg_order_key(ledger::short_id(accounts.reg_order())))},
        {"regulator", accounts.regulator()}};
    return;
  }
}

}  // namespace

void put_fields(json::object& view, const Backend& backend, const SubjectKey& key, const Subject& subject) {
  view["version"] = number_text(subject.count());
  if (const auto fields = subject_message(key, subject.fields)) {
    view["fields"] = message_view(backend, *fields, true);
  }
  put_standing(view, backend, key, subject);
  // Both follow from when the payout was ordered, and do not stand in it.
  ledger::proto::PayoutState payout;
  if (ledger::kind_of(key) == ledger::SubjectKind::kPayout && payout.ParseFromString(subject.fields)) {
    view["bank"] = bank_of_payout(backend, key, payout);
    view["paid_to"] = paid_to(backend, payout);
    view["transfer_reference"] = imports::transfer_reference(ledger::first_id_in(key));
    put_freeze(view, backend, payout);
    const json::value standing = view.contains("frozen_by") ? "frozen" : view.at("fields").at("status");
    view["standing"] = standing;
  }
}

json::object subject_reference(const Backend& backend, const SubjectKey& key) {
  return {{"subject", key}, {"kind", key.substr(0, key.find('/'))}, {"id", display_id(backend, key)}};
}

ledger::Result<ledger::Seconds> change_time_s(const Backend& backend, const SubjectKey& key,
                                              std::uint64_t effect) {
  CIRCULA_TRY(const auto rows, backend.index().history(key, effect, effect + 1));
  if (rows.empty()) return 0;
  CIRCULA_TRY(const auto entry, backend.index().entry(rows.front().log_index));
  return entry ? static_cast<ledger::Seconds>(block_time(backend, entry->height()) / 1000) : 0;
}

ledger::Result<void> put_last(json::object& view, const Backend& backend, const SubjectKey& key,
                              const Subject& subject) {
  auto rows = backend.index().history(key, subject.count() - 1, subject.count());
  if (!rows) return rows.error();
  if (rows->empty()) return {};
  const std::uint64_t index = rows->front().log_index;
  auto row = backend.index().entry(index);
  if (!row) return row.error();
  json::object last{{"index", number_text(index)}};
  if (*row) {
    last["height"] = number_text((*row)->height());
    put_time(last, "time", block_time(backend, (*row)->height()));
  }
  view["last"] = std::move(last);
  view["final"] = index < backend.final_checkpoint().size;
  return {};
}

}  // namespace circula::node::api
