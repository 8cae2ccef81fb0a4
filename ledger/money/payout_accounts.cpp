#include "ledger/money/payout_accounts.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/outage.h"
#include "ledger/money/payout_request.h"
#include "ledger/values/calendar.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kBankNameBytesMax = 60;

// Where an order or a change names it.
template <class Body>
Venue venue_of(const Body& body) {
  return {body.exchange(), body.currency()};
}

template <class Accounts>
auto find_in(Accounts& accounts, const proto::DataDigest& account) {
  return std::ranges::find_if(
      accounts, [&](const proto::PayoutAccount& one) { return one.account().digest() == account.digest(); });
}

bool is_last_four(std::string_view text) {
  return text.size() == 4 &&
         std::ranges::all_of(text, [](char c) { return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z'); });
}

std::string described(const proto::PayoutAccount& account) {
  return account.bank_name() + " " + account.last_four();
}

// The payee's accounts, and which of them changes.
struct Change {
  SubjectKey key;
  proto::PayoutAccountsState accounts;
  int row = 0;

  [[nodiscard]] proto::PayoutAccount& account() { return *accounts.mutable_accounts(row); }
  void write(Execution& execution) {
    proto::PayoutAccountChanged effect;
    *effect.mutable_account() = account();
    execution.change(key, kEffectPayoutAccountChanged, effect, accounts);
  }
};

Change begin_change(Execution& execution, const std::string& payee, const Venue& venue,
                    const proto::DataDigest& account) {
  Change change{payout_accounts_key(payee, venue), {}};
  change.accounts =
      execution.read<proto::PayoutAccountsState>(change.key).value_or(proto::PayoutAccountsState());
  const auto& rows = change.accounts.accounts();
  change.row = static_cast<int>(find_in(rows, account) - rows.begin());
  return change;
}

Result<void> check_found(const Change& change, const std::string& payee, const std::string& field) {
  if (change.row < change.accounts.accounts_size()) return {};
  return error(Code::E_NOT_FOUND,
               UserMessage("{} has not registered this payout account at this exchange", payee), field);
}

}  // namespace

SubjectKey payout_accounts_key(std::string_view payee, const Venue& venue) {
  return payout_accounts_key(std::string(payee) + "@" + venue.exchange, venue.currency);
}

const proto::PayoutAccount* find_payout_account(const proto::PayoutAccountsState& accounts,
                                                const proto::DataDigest& account) {
  const auto found = find_in(accounts.accounts(), account);
  return found == accounts.accounts().end() ? nullptr : &*found;
}

Result<void> check_confirmed_account(Execution& execution, const proto::PayoutState& payout) {
  const auto accounts =
      execution.read<proto::PayoutAccountsState>(payout_accounts_key(payout.payee(), venue_of(payout)));
  if (!accounts || find_payout_account(*accounts, payout.account()) != nullptr) return {};
  const auto confirmed = std::ranges::find(accounts->accounts(), proto::PAYOUT_ACCOUNT_STATUS_CONFIRMED,
                                           &proto::PayoutAccount::status);
  if (confirmed == accounts->accounts().end()) return {};
  return error(
      Code::E_HAZARD,
      UserMessage("the payout goes to an account that the bank has not confirmed; use a confirmed one, such "
                  "as {}, or register this one first",
                  described(*confirmed)));
}

Result<void> check_payout_account(Execution& execution, const proto::PayoutOrder& order) {
  const auto accounts =
      execution.read<proto::PayoutAccountsState>(payout_accounts_key(order.payee(), venue_of(order)));
  const proto::PayoutAccount* account = accounts ? find_payout_account(*accounts, order.account()) : nullptr;
  const std::string field = "order.account";
  if (account == nullptr)
    return execution.permit(Action::kPayAnywhere,
                            Target::account(order.payee(), order.exchange(), order.currency()), field);
  if (account->status() == proto::PAYOUT_ACCOUNT_STATUS_WITHDRAWN)
    return error(Code::E_STATE, UserMessage("payout account {} has been withdrawn", described(*account)),
                 field);
  if (account->status() != proto::PAYOUT_ACCOUNT_STATUS_CONFIRMED)
    return error(Code::E_STATE,
                 UserMessage("the settlement bank has not confirmed payout account {}", described(*account)),
                 field);
  if (execution.time_s() >= usable_from(execution, *account)) return {};
  return error(Code::E_TOO_SOON,
               UserMessage("payout account {} cannot be used before {}", described(*account),
                           format_time(usable_from(execution, *account))),
               field);
}

Result<void> register_payout_account(Execution& execution, const proto::PayoutAccountRegistration& body) {
  if (auto good = check_data_digest(body.account(), "register.account"); !good) return good;
  if (!body.account().salted())
    return error(Code::E_FORMAT, "the account's digest must be salted, so that its number cannot be guessed",
                 "register.account.salted");
  if (auto good = check_name(body.bank_name(), kBankNameBytesMax, "register.bank_name"); !good) return good;
  if (!is_last_four(body.last_four()))
    return error(Code::E_FORMAT, "expected the last 4 digits or capital letters of the account number",
                 "register.last_four");
  CIRCULA_TRY(require_account(execution, body.payee(), venue_of(body), "register.payee"));
  if (auto signed_by = execution.require(body.payee(), kOfficer, "register.payee"); !signed_by)
    return signed_by;
  if (auto bank = settlement_bank(execution, body.exchange(), body.currency(), "register.exchange"); !bank)
    return bank.error();
  Change change = begin_change(execution, body.payee(), venue_of(body), body.account());
  for (const proto::PayoutAccount& other : change.accounts.accounts()) {
    const bool has_name = other.bank_name() == body.bank_name() && other.last_four() == body.last_four();
    if (other.status() != proto::PAYOUT_ACCOUNT_STATUS_WITHDRAWN &&
        (has_name || other.account().digest() == body.account().digest()))
      return error(
          Code::E_DUPLICATE,
          UserMessage("payout account {} is already registered; withdraw it first", described(other)),
          "register");
  }
  if (change.row == kPayoutAccountsMax && execution.rules().has(Feature::kReusedPayoutAccounts)) {
    const auto& rows = change.accounts.accounts();
    change.row = static_cast<int>(
        std::ranges::find(rows, proto::PAYOUT_ACCOUNT_STATUS_WITHDRAWN, &proto::PayoutAccount::status) -
        rows.begin());
  }
  if (change.row == kPayoutAccountsMax)
    return error(Code::E_LIMIT,
                 UserMessage("{} has reached the limit of {} payout accounts", body.payee(), change.row),
                 "register");
  if (change.row == change.accounts.accounts_size()) change.accounts.add_accounts();
  proto::PayoutAccount& account = change.account();
  account.Clear();
  *account.mutable_account() = body.account();
  account.set_bank_name(body.bank_name());
  account.set_last_four(body.last_four());
  account.set_status(proto::PAYOUT_ACCOUNT_STATUS_REGISTERED);
  change.write(execution);
  return {};
}

Result<void> confirm_payout_account(Execution& execution, const proto::PayoutAccountConfirmation& body) {
  if (auto bank = require_settlement_bank(execution, venue_of(body), 0, "confirm.exchange"); !bank)
    return bank;
  Change change = begin_change(execution, body.payee(), venue_of(body), body.account());
  if (auto found = check_found(change, body.payee(), "confirm.account"); !found) return found;
  if (change.account().status() != proto::PAYOUT_ACCOUNT_STATUS_REGISTERED)
    return error(Code::E_STATE,
                 UserMessage("payout account {} is not awaiting confirmation", described(change.account())),
                 "confirm.account");
  const auto wait_s = static_cast<std::int64_t>(execution.parameters().policy_cooling_ms() / 1000);
  change.account().set_status(proto::PAYOUT_ACCOUNT_STATUS_CONFIRMED);
  change.account().set_counts_from_s(execution.time_s() + wait_s);
  change.write(execution);
  return {};
}

// Either side does it alone, and finance keys are enough: it only keeps money from going out.
Result<void> withdraw_payout_account(Execution& execution, const proto::PayoutAccountWithdrawal& body) {
  auto may = execution.author_oid() == body.payee()
                 ? execution.require(body.payee(), kOfficer | kFinance, "withdraw.payee")
                 : require_settlement_bank(execution, venue_of(body), 0, "withdraw.exchange");
  if (!may) return may;
  Change change = begin_change(execution, body.payee(), venue_of(body), body.account());
  if (auto found = check_found(change, body.payee(), "withdraw.account"); !found) return found;
  if (change.account().status() == proto::PAYOUT_ACCOUNT_STATUS_WITHDRAWN)
    return error(Code::E_STATE,
                 UserMessage("payout account {} has been withdrawn", described(change.account())),
                 "withdraw.account");
  change.account().set_status(proto::PAYOUT_ACCOUNT_STATUS_WITHDRAWN);
  change.write(execution);
  return {};
}

std::int64_t usable_from(const Execution& execution, const proto::PayoutAccount& account) {
  return end_of_wait(execution, account.counts_from_s(), execution.parameters().policy_cooling_ms());
}

}  // namespace circula::ledger
