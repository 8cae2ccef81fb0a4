// Deposits are identified by their bank references, which only the settlement bank may look up.
#include "ledger/money/account.h"
#include "ledger/money/account.pb.h"
#include "ledger/money/deposit.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/money/settlement_banks.h"
#include "ledger/values/calendar.h"
#include "node/imports/cell_text.h"
#include "node/imports/row.h"

namespace circula::node::imports {
namespace {

constexpr RecordVersion kFundsInRecord{18};

void compare_deposit(Row& row, const proto::FundsIn& wanted, const std::string& subject) {
  // Under rules 1, a deposit has no subject to compare, and its reference names the bank's account.
  if (subject.starts_with("account/")) return;
  const auto deposit =
      subject.starts_with("deposit/") ? row.read<proto::DepositState>(subject) : std::nullopt;
  if (deposit) row.plan.subject = "deposit/" + ledger::shown_key(subject);
  if (!row.plan.problems.empty()) return;
  if (!deposit || deposit->oid() != wanted.oid() || deposit->amount_minor() != wanted.amount_minor())
    row.report("reference", "reference_used", row.plan.label, ledger::shown_key(subject));
}

proto::FundsIn deposit_in(Row& row) {
  proto::FundsIn body;
  row.fill("deposit", body, true);
  body.set_oid(row.member("member", ""));
  body.set_exchange(row.exchange_of(body.oid()));
  row.require("amount");
  const auto amount = row.amount("amount", body.currency());
  if (amount == 0) row.report("amount", "amount", row.text("amount"), body.currency());
  body.set_amount_minor(amount.value_or(0));
  if (body.value_date_s() > row.now_s())
    row.report("value_date", "future", ledger::day_key(body.value_date_s()), ledger::day_key(row.now_s()));
  *body.mutable_bank_reference() = text_digest(row.text("reference"));
  return body;
}

}  // namespace

void plan_deposit(Row& row) {
  row.plan.label = row.text("reference");
  const proto::FundsIn body = deposit_in(row);
  if (!row.require("reference") || body.exchange().empty() || body.currency().empty()) return;
  const ledger::Venue venue{body.exchange(), body.currency()};
  const auto appointments =
      row.read<proto::BankAppointments>(ledger::config_key("banks")).value_or(proto::BankAppointments());
  const auto newest = row.read<proto::BankState>(ledger::bank_key(venue));
  const std::string& bank = row.request.caller;
  if (!newest || ledger::bank_at(appointments, venue, newest->bank(), row.now_s()) != bank)
    return row.report("exchange", "not_bank", venue.exchange, venue.currency);

  const ledger::SubjectKey key = ledger::transfer_key(appointments, venue, bank, body.bank_reference());
  row.plan.keys.push_back(key);
  if (const auto taken = row.read<proto::UniqueState>(key))
    return compare_deposit(row, body, taken->subject());
  for (const std::string& variant : zero_padded_variants(row.plan.label)) {
    if (row.facts(ledger::transfer_key(appointments, venue, bank, text_digest(variant))))
      row.report("reference", "zeros", row.plan.label, variant);
  }
  row.send("deposit", bank, kFundsInRecord, body).usages = {"finance"};
}

}  // namespace circula::node::imports
