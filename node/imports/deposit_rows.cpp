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
#include "node/imports/payer.h"
#include "node/imports/payout_rows.h"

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

// Without a code in the row, a person may have chosen the member, or corrected it since.
bool is_same_deposit(const Row& row, const std::optional<proto::DepositState>& deposit,
                     const proto::FundsIn& wanted) {
  return deposit && (row.value("member") == nullptr || deposit->oid() == wanted.oid()) &&
         deposit->amount_minor() == wanted.amount_minor();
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
  if (!is_same_deposit(row, deposit, wanted) ||
      (row.value("value_date") != nullptr &&
       std::ranges::any_of(recorded_deposits(row, subject), has_other_date)))
    return row.report("reference", "reference_used", row.plan.label, ledger::shown_key(subject));
  if (!wanted.oid().empty() && wanted.oid() != deposit->oid())
    row.note({"member_name", "other_payer", row.raw_text("member_name"), deposit->oid()});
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

std::string settlement_bank_of(const Row& row, const proto::BankAppointments& appointments,
                               const ledger::Venue& venue) {
  const auto newest = row.read<proto::BankState>(ledger::bank_key(venue));
  return newest ? ledger::bank_at(appointments, venue, newest->bank(), row.now_s()) : "";
}

// A statement is of one account. A payer's name must not choose it, because the payer may belong to another exchange.
std::string account_holder(Row& row, const proto::BankAppointments& appointments,
                           const std::string& currency) {
  std::vector<std::string> served;
  for (const std::string& key : row.listed(kKeysPrefix, "bank/")) {
    const std::size_t begin = key.find('/') + 1;
    std::string exchange = key.substr(begin, key.rfind('/') - begin);
    if (key.ends_with("/" + currency) &&
        settlement_bank_of(row, appointments, {exchange, currency}) == row.request.caller)
      served.push_back(std::move(exchange));
  }
  return row.member("exchange", served.size() == 1 ? served.front() : "", proto::ORG_KIND_EXCHANGE);
}

// The member is empty unless the row has its code.
proto::FundsIn deposit_in(Row& row, const proto::BankAppointments& appointments, bool has_code) {
  proto::FundsIn body;
  row.fill("deposit", body, true);
  if (has_code) body.set_oid(row.member("member", ""));
  body.set_exchange(has_code ? row.exchange_of(body.oid())
                             : account_holder(row, appointments, body.currency()));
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
    return is_same_deposit(row, row.read<proto::DepositState>(taken->subject()), wanted);
  });
}

}  // namespace

void plan_deposit(Row& row) {
  row.plan.label = row.text("reference");
  const auto appointments =
      row.read<proto::BankAppointments>(ledger::config_key("banks")).value_or(proto::BankAppointments());
  if (plan_payout(row)) return;
  const bool has_code = !row.raw_text("member").empty();
  proto::FundsIn body = deposit_in(row, appointments, has_code);
  const Payer payer = has_code ? Payer{body.oid()} : find_payer(row, body.exchange());
  body.set_oid(payer.oid);
  row.plan.exchange = body.exchange();
  // A reversal is not imported, so its cells need not be valid.
  const bool is_reversal = row.has_column(kReversalCell);
  if (is_reversal) row.plan.problems.clear();
  if ((!is_reversal && !row.require("reference")) || body.exchange().empty() || body.currency().empty())
    return;
  const ledger::Venue venue{body.exchange(), body.currency()};
  const std::string& bank = row.request.caller;
  if (settlement_bank_of(row, appointments, venue) != bank)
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
  if (payer.doubt) return row.report(*payer.doubt);
  if (row.plan.problems.empty()) check_no_likely_duplicate(row, body);
  row.send("deposit", bank, kFundsInRecord, body).usages = {"finance"};
}

}  // namespace circula::node::imports
