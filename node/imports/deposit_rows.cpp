// Deposits are identified by their bank references, which only the settlement bank may look up.
#include "ledger/money/account.h"
#include "ledger/money/account.pb.h"
#include "ledger/money/deposit.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/money/settlement_banks.h"
#include "ledger/values/calendar.h"
#include "node/imports/cell_text.h"
#include "node/imports/lost_digits.h"

namespace circula::node::imports {
namespace {

constexpr RecordVersion kFundsInRecord{18};

bool is_same_deposit(const std::optional<proto::DepositState>& deposit, const proto::FundsIn& wanted) {
  return deposit && deposit->oid() == wanted.oid() && deposit->amount_minor() == wanted.amount_minor();
}

void compare_deposit(Row& row, const proto::FundsIn& wanted, const std::string& subject) {
  // Under rules 1, a deposit has no subject to compare, and its reference names the bank's account.
  if (subject.starts_with("account/")) return;
  const auto deposit =
      subject.starts_with("deposit/") ? row.read<proto::DepositState>(subject) : std::nullopt;
  if (deposit) row.plan.subject = "deposit/" + ledger::shown_key(subject);
  if (!row.plan.problems.empty()) return;
  if (!is_same_deposit(deposit, wanted))
    row.report("reference", "reference_used", row.plan.label, ledger::shown_key(subject));
}

proto::FundsIn deposit_in(Row& row) {
  proto::FundsIn body;
  row.fill("deposit", body, true);
  body.set_oid(row.member("member", ""));
  body.set_exchange(row.exchange_of(body.oid()));
  row.require("amount");
  const auto amount = row.amount("amount", body.currency());
  if (amount == 0) row.report({"amount", "amount", row.text("amount"), body.currency(), "", "zero_amount"});
  body.set_amount_minor(amount.value_or(0));
  if (body.value_date_s() > row.now_s())
    row.report("value_date", "future", ledger::day_key(body.value_date_s()), ledger::day_key(row.now_s()));
  *body.mutable_bank_reference() = text_digest(row.text("reference"));
  return body;
}

using TransferKey = std::function<ledger::SubjectKey(const std::string& reference)>;

void check_new_reference(Row& row, const proto::FundsIn& wanted, const TransferKey& key_of) {
  const std::vector<std::string> variants = zero_padded_variants(row.plan.label);
  for (const std::string& variant : variants) {
    if (row.facts(key_of(variant))) row.report("reference", "zeros", row.plan.label, variant);
  }
  // The same file can contain both spellings.
  if (!variants.empty() && variants.front().size() < row.plan.label.size())
    row.plan.keys.push_back({"reference", key_of(variants.front())});
  check_digits(row, "reference", [&](const std::string& reference) {
    const auto taken = row.read<proto::UniqueState>(key_of(reference));
    if (!taken) return false;
    // Under rules 1, there is no deposit to compare, so the user decides.
    if (!taken->subject().starts_with("deposit/")) return !row.request.has_exact_numbers;
    return is_same_deposit(row.read<proto::DepositState>(taken->subject()), wanted);
  });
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

  const TransferKey key_of = [&](const std::string& reference) {
    return ledger::transfer_key(appointments, venue, bank, text_digest(reference));
  };
  const ledger::SubjectKey key = key_of(row.plan.label);
  row.plan.keys.push_back({"reference", key});
  if (const auto taken = row.read<proto::UniqueState>(key))
    return compare_deposit(row, body, taken->subject());
  check_new_reference(row, body, key_of);
  row.send("deposit", bank, kFundsInRecord, body).usages = {"finance"};
}

}  // namespace circula::node::imports
