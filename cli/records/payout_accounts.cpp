#include "cli/records/payout_accounts.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "client/files/typed_reference.h"
#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/typed_text.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/private_file.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

using PayoutAccount = boost::json::object;  // of PayoutAccountsState

std::string account_name(const PayoutAccount& account) {
  return text_at(account, "bank_name") + " " + text_at(account, "last_four");
}

std::string account_list(const std::vector<PayoutAccount>& accounts) {
  std::string list;
  for (const PayoutAccount& account : accounts)
    list += (list.empty() ? "" : ", ") + quoted_text(account_name(account));
  return list;
}

struct PayoutAccounts {
  std::vector<PayoutAccount> registered, withdrawn;
};

// Those of the payee of the body at the exchange.
Result<PayoutAccounts> accounts_of_payee(Making& making) {
  const std::string place = text_at(making.body, "payee") + "@" + text_at(making.body, "exchange");
  const auto state = api::as<api::PayoutAccountsState>(
      making.names.fields("payout_accounts/" + place + "/" + text_at(making.body, "currency")));
  PayoutAccounts accounts;
  if (!state) {
    if (state.error().code == Code::E_NOT_FOUND) return accounts;
    return state.error();
  }
  for (const auto& account : state->accounts()) {
    const bool is_withdrawn = account.status() == "withdrawn";
    (is_withdrawn ? accounts.withdrawn : accounts.registered).push_back(account);
  }
  return accounts;
}

// Those that the words name: the bank, the last four digits, or both.
std::vector<PayoutAccount> accounts_named(const std::vector<PayoutAccount>& accounts,
                                          const std::string& words) {
  const std::string form = one_form(words);
  std::vector<PayoutAccount> found;
  std::ranges::copy_if(accounts, std::back_inserter(found), [&](const PayoutAccount& account) {
    return form == one_form(account_name(account)) || form == text_at(account, "last_four") ||
           form == one_form(text_at(account, "bank_name"));
  });
  return found;
}

Error several_named(const std::string& words, const std::vector<PayoutAccount>& found) {
  return error(Code::E_USAGE, UserMessage("{} matches several accounts; choose one of {}", quoted_text(words),
                                          account_list(found)));
}

// The only one that they name.
Result<PayoutAccount> only_account_named(Making& making, const std::string& words) {
  CIRCULA_TRY(const auto accounts, accounts_of_payee(making));
  const std::vector<PayoutAccount> found = accounts_named(accounts.registered, words);
  if (found.size() == 1) return found.front();
  if (found.size() > 1) return several_named(words, found);
  const std::string payee = making.names.described(text_at(making.body, "payee"));
  return error(Code::E_USAGE, UserMessage("{} has no registered account {}", payee, quoted_text(words))
                                  .followed_by(accounts.registered.empty()
                                                   ? ""
                                                   : UserMessage("registered accounts: {}",
                                                                 account_list(accounts.registered))));
}

struct AccountDetails {
  std::string form;
  std::string salt_path;
  boost::json::object digest;  // as bodies have it
};

Result<AccountDetails> read_account_details(const std::string& path) {
  CIRCULA_TRY(const auto form, reference_in_file(path));
  AccountDetails details{form, path + ".salt", {}};
  if (!exists(details.salt_path)) {
    return error(
        Code::E_FILE,
        UserMessage("{} is missing; ask the payee for this file, which `payout-account register` created",
                    details.salt_path));
  }
  CIRCULA_TRY(auto text, read_text(details.salt_path));
  while (!text.empty() && std::string_view("\r\n ").find(text.back()) != std::string_view::npos)
    text.pop_back();
  auto salt = crypto::fixed_from_hex<crypto::Digest>(text, "salt");
  if (!salt) return error(Code::E_FORMAT, UserMessage("{}: {}", details.salt_path, salt.error().detail));
  const crypto::Digest digest = crypto::hmac_sha256(salt->view(), crypto::as_bytes(form));
  details.digest = {{"suite", 1}, {"salted", true}, {"digest", crypto::to_hex(digest.view())}};
  return details;
}

// So that nobody registers 4712 with the details of 4711.
Result<void> check_last_four(const AccountDetails& details, const std::string& last_four,
                             const std::string& path) {
  if (details.form.find(one_form(last_four)) != std::string::npos) return {};
  return error(Code::E_USAGE, UserMessage("{} does not contain {}; check that it describes the right account",
                                          path, quoted_text(last_four)));
}

}  // namespace

Result<void> find_exchange(Making& making) {
  const std::string member = text_at(making.body, making.body.contains("payee") ? "payee" : "oid");
  CIRCULA_TRY(const auto exchange, making.names.exchange_of(making.arguments.text("exchange"), member));
  making.body["exchange"] = exchange;
  return {};
}

Result<void> register_account(Making& making) {
  CIRCULA_TRY(find_exchange(making));
  const std::string path = making.arguments.text("details");
  CIRCULA_TRY(reference_in_file(path));
  const std::string salt_path = path + ".salt";
  if (!exists(salt_path)) {
    const auto salt = crypto::random_fixed<crypto::Digest>();
    auto written = crypto::write_private_file(salt_path, crypto::to_hex(salt.view()) + "\n");
    if (!written) return error(Code::E_FILE, written.error().detail);
  }
  CIRCULA_TRY(const auto details, read_account_details(path));
  const std::string last_four = making.arguments.text("last-four");
  CIRCULA_TRY(check_last_four(details, last_four, path));
  making.body["account"] = details.digest;
  making.shell.terminal().note(
      tr("Send {} and the account details to your settlement bank. The account becomes usable one day "
         "after the bank confirms it (immediately on a chain made by `circula up`).",
         salt_path));
  return {};
}

Result<void> confirm_account(Making& making) {
  CIRCULA_TRY(find_exchange(making));
  CIRCULA_TRY(const auto account,
              api::as<api::PayoutAccount>(only_account_named(making, making.arguments.text("ACCOUNT"))));
  const std::string path = making.arguments.text("details");
  CIRCULA_TRY(const auto details, read_account_details(path));
  const std::string payee = making.names.described(text_at(making.body, "payee"));
  if (account.account().digest() != text_at(details.digest, "digest")) {
    return error(Code::E_USAGE, UserMessage("the details in {} differ from those that {} registered as {}; "
                                            "contact the payee through a trusted channel before confirming",
                                            path, payee, quoted_text(account_name(account))));
  }
  CIRCULA_TRY(check_last_four(details, account.last_four(), path));
  making.body["account"] = details.digest;
  making.shell.terminal().note(tr("The details in {} match those that {} registered as {}.", path, payee,
                                  quoted_text(account_name(account))));
  return {};
}

Result<void> withdraw_account(Making& making) {
  CIRCULA_TRY(find_exchange(making));
  CIRCULA_TRY(const auto account,
              api::as<api::PayoutAccount>(only_account_named(making, making.arguments.text("ACCOUNT"))));
  making.body["account"] = account.account();
  return {};
}

Result<void> choose_payout_account(Making& making) {
  const std::string words = making.arguments.text("account");
  CIRCULA_TRY(const auto accounts, accounts_of_payee(making));
  const std::vector<PayoutAccount> found = accounts_named(accounts.registered, words);
  if (found.size() > 1) return several_named(words, found);
  if (found.size() == 1) {
    making.body["account"] = object_at(found.front(), "account");
    return {};
  }
  // As a text of its own it could reach the account that nothing is to be paid to.
  if (!accounts_named(accounts.withdrawn, words).empty()) {
    return error(Code::E_USAGE, UserMessage("{} has been withdrawn; choose another account, or register it "
                                            "again with `circula submit payout-account register`",
                                            quoted_text(words)));
  }
  if (making.shell.json()) return {};  // stderr is read by programs then, and paid_to says it
  const std::string others =
      accounts.registered.empty() ? "" : tr("  Registered accounts: {}\n", account_list(accounts.registered));
  making.shell.terminal().complain(tr("{} {} is not a registered account. The bank will be warned, and must "
                                      "identify the account from this text.\n",
                                      making.shell.terminal().attention(), quoted_text(words)) +
                                   others);
  return {};
}

}  // namespace circula::cli
