// Deposits are identified by their bank references, which only the settlement bank may look up.
#include <fmt/core.h>
#include <boost/json.hpp>

#include "crypto/encoding.h"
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

// A mistyped year would change the balance of months that have been reconciled, and cannot be corrected.
constexpr ledger::Seconds kBeforeGenesisMax = 1826 * ledger::kSecondsPerDay;
constexpr ledger::Seconds kReversalDays = 31;

struct RecordedDeposit {
  std::string subject, reference;
  ledger::Seconds value_date_s = 0;
};

std::vector<RecordedDeposit> recorded_deposits(const Row& row, const std::string& which) {
  std::vector<RecordedDeposit> found;
  boost::json::error_code invalid;
  const auto list =
      boost::json::parse(row.facts(std::string(kDepositsPrefix) + which).value_or("[]"), invalid);
  for (const boost::json::value& one : list.is_array() ? list.get_array() : boost::json::array()) {
    found.push_back({boost::json::value_to<std::string>(one.at("subject")),
                     boost::json::value_to<std::string>(one.at("reference")),
                     one.at("value_date_s").to_number<ledger::Seconds>()});
  }
  return found;
}

std::vector<RecordedDeposit> deposits_of_amount(const Row& row, const proto::FundsIn& wanted) {
  if (wanted.oid().empty() || wanted.amount_minor() == 0) return {};
  const auto account = ledger::account_key(ledger::AccountKind::kAvailable, wanted.oid(),
                                           {wanted.exchange(), wanted.currency()});
  return recorded_deposits(row, fmt::format("{}/{}", wanted.amount_minor(), account));
}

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
  // Banks reuse voucher numbers, and subscribers pay equal amounts.
  const auto has_other_date = [&](const RecordedDeposit& one) {
    return ledger::day_of(one.value_date_s) != ledger::day_of(wanted.value_date_s());
  };
  if (!is_same_deposit(deposit, wanted) ||
      (row.value("value_date") != nullptr &&
       std::ranges::any_of(recorded_deposits(row, subject), has_other_date)))
    row.report("reference", "reference_used", row.plan.label, ledger::shown_key(subject));
}

// Somebody may have recorded the transfer by hand, with another spelling of its reference.
void check_no_likely_duplicate(Row& row, const proto::FundsIn& wanted) {
  for (const RecordedDeposit& one : deposits_of_amount(row, wanted)) {
    if (ledger::day_of(one.value_date_s) == ledger::day_of(wanted.value_date_s()) &&
        !row.request.references.contains(one.reference))
      return row.report("reference", "likely_duplicate", row.plan.label, ledger::shown_key(one.subject));
  }
}

// A reversal usually has the reference of its deposit, but some banks give it a new one.
void check_reversal(Row& row, const proto::FundsIn& reversed,
                    const std::optional<proto::UniqueState>& taken) {
  const auto report = [&](const std::string& subject) {
    row.report("reference", "reverses_deposit", row.plan.label, ledger::shown_key(subject));
  };
  if (taken) {
    const auto deposit = taken->subject().starts_with("deposit/")
                             ? row.read<proto::DepositState>(taken->subject())
                             : std::nullopt;
    if (deposit && !deposit->oid().empty()) report(taken->subject());
    return;
  }
  for (const RecordedDeposit& one : deposits_of_amount(row, reversed)) {
    const ledger::Seconds days = ledger::day_of(reversed.value_date_s()) - ledger::day_of(one.value_date_s);
    if (days >= 0 && days <= kReversalDays && !row.request.references.contains(one.reference))
      return report(one.subject);
  }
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
  const auto genesis = crypto::u64_from_decimal(row.facts(std::string(kGenesisTimeFact)).value_or(""));
  const auto genesis_s = static_cast<ledger::Seconds>(genesis ? *genesis : 0);
  if (row.value("value_date") != nullptr && body.value_date_s() < genesis_s - kBeforeGenesisMax)
    row.report("value_date", "too_old", ledger::day_key(body.value_date_s()), ledger::day_key(genesis_s));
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
  // A reversal is not imported, so its cells need not be valid.
  const bool is_reversal = row.has_column(kReversalCell);
  if (is_reversal) row.plan.problems.clear();
  if ((!is_reversal && !row.require("reference")) || body.exchange().empty() || body.currency().empty())
    return;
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
  const auto taken = row.read<proto::UniqueState>(key);
  if (is_reversal) return check_reversal(row, body, taken);
  row.plan.keys.push_back({"reference", key});
  if (taken) return compare_deposit(row, body, taken->subject());
  check_new_reference(row, body, key_of);
  if (row.plan.problems.empty()) check_no_likely_duplicate(row, body);
  row.send("deposit", bank, kFundsInRecord, body).usages = {"finance"};
}

}  // namespace circula::node::imports
