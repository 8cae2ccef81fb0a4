// Records 18 FUNDS_IN, 19 HOLD and 29 PAYOUT. Settling is in income_kinds.cpp.
#include <boost/json.hpp>

#include "cli/records/deal_amount.h"
#include "cli/records/payout_accounts.h"
#include "cli/records/record_kind.h"
#include "client/files/typed_reference.h"
#include "client/nodes/subjects.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/money/deposit.pb.h"
#include "ledger/values/feature.h"

namespace circula::cli {
namespace {

// The milestone's whole amount, unless the buyer says what it expects.
Result<void> hold_all(Making& making) {
  if (making.body.contains("amount_minor")) return {};
  const std::string contract = text_at(making.body, "contract");
  CIRCULA_TRY(const auto state,
              read_subject<ledger::proto::ContractState>(making.names.client(), "contract/" + contract));
  const std::uint64_t milestone = number_at(making.body, "milestone");
  if (milestone < 1 || std::cmp_greater(milestone, state.milestones_size()))
    return error(Code::E_NOT_FOUND, UserMessage("{} has no milestone {}", contract, milestone));
  making.body["amount_minor"] = state.milestones(static_cast<int>(milestone) - 1).amount_minor();
  return {};
}

Result<void> order_payout(Making& making) {
  CIRCULA_TRY(find_exchange(making));
  const std::string reference = making.arguments.text("reference");
  CIRCULA_TRY(const auto voters, making.names.fields("config/voters"));  // has the rules of the next block
  if (!has_feature(number_at(object_at(voters, "rules"), "number"), ledger::Feature::kPayoutRequests)) {
    return reference.empty() ? Result<void>()
                             : error(Code::E_USAGE,
                                     "--reference requires rules 2, which this chain does not use yet; omit "
                                     "it, and check `circula statement --account` before repeating a payout");
  }
  if (auto chosen = choose_payout_account(making); !chosen || reference.empty()) return chosen;
  CIRCULA_TRY(const auto digest, reference_digest(reference));
  making.body["reference"] = {{"suite", 1}, {"digest", crypto::to_hex(digest.view())}};
  making.record.version = 2;
  return {};
}

// By its id, or by the record that made it, as statements of before name it.
Result<std::string> find_deposit(Names& names, const std::string& text) {
  constexpr std::size_t kIdDigits = 2 * ledger::ObjectId::kSize;
  const auto id = crypto::fixed_from_hex<ledger::ObjectId>(text.substr(0, kIdDigits));
  return id ? Result<std::string>(ledger::object_text(ledger::ObjectKind::kDeposit, *id))
            : names.object(text, "deposit");
}

// What no option says stays as it is.
Result<void> correct_deposit(Making& making) {
  const Arguments& arguments = making.arguments;
  CIRCULA_TRY(at_most_one(arguments, {"--never-came", "--owner"}));
  CIRCULA_TRY(at_most_one(arguments, {"--never-came", "--amount"}));
  CIRCULA_TRY(const auto id, find_deposit(making.names, arguments.text("DEPOSIT")));
  CIRCULA_TRY(const auto deposit,
              read_subject<ledger::proto::DepositState>(making.names.client(), "deposit/" + id));
  making.body["deposit"] = id;
  if (arguments.has("never-came")) return {};
  if (!arguments.has("owner")) making.body["oid"] = deposit.oid();
  making.body["amount_minor"] = deposit.amount_minor();
  if (arguments.has("amount")) {
    CIRCULA_TRY(making.body["amount_minor"],
                amount_in_currency(making.names, deposit.currency(), arguments.text("amount")));
  }
  making.body["guarantee_fund"] =
      arguments.has("guarantee-fund") || (deposit.guarantee_fund() && !arguments.has("owner"));
  return {};
}

constexpr Field kAmount = {"--amount-minor", "N", "Amount of money", "amount_minor", Form::kNumber, kNeeded};
constexpr Field kExchange = custom(
    {"--exchange", "@ORG", "Exchange that keeps the account (default: the one that admitted the member)",
     "exchange", Form::kOrganisation});
constexpr Field kCurrency = {"--currency", "CCY", "Currency (default: CNY)", "currency", Form::kText, "CNY"};
constexpr Field kBankReference = {"--reference",
                                  "TEXT",
                                  "Bank reference, as text or file:PATH; the ledger stores only its digest",
                                  "bank_reference",
                                  Form::kReference,
                                  kNeeded};
constexpr Field kHeldContract = {"CONTRACT", "", "Contract id (ct-…)", "contract", Form::kObject, kNeeded};
constexpr Field kHeldMilestone = {"--milestone", "N",           "Milestone number (default: 1)",
                                  "milestone",   Form::kNumber, "1"};

constexpr Field kFundsFields[] = {
    {"ORG", "", "Account owner (@alias or oid)", "oid", Form::kOrganisation, kNeeded},
    kExchange,
    kAmount,
    kBankReference,
    {"--value-date", "DATE", "Date on which the bank received the money", "value_date", Form::kTime, kNeeded},
    kCurrency,
    {"--guarantee-fund", "", "Credit the exchange's guarantee fund; ORG must be the exchange",
     "guarantee_fund", Form::kFlag},
};
constexpr Field kHoldFields[] = {
    kHeldContract,
    {"--through", "DAY",
     "Last day of the hold, no earlier than the delivery deadline plus the acceptance period plus 5 days",
     "expires", Form::kTime, kNeeded},
    kHeldMilestone,
    {"--amount-minor", "N", "Amount to reserve (default: the milestone's amount)", "amount_minor",
     Form::kNumber},
};
constexpr Field kReleaseFields[] = {kHeldContract, kHeldMilestone};
constexpr Field kOwnPayee = {
    "--payee", "@ORG", "Payee (default: your organisation)", "payee", Form::kOrganisation, kOwnOrganisation};
constexpr Field kPayoutFields[] = {
    kAmount,
    {"--account", "TEXT",
     "Registered bank account, such as \"ICBC 4711\". Any other text or file:PATH is stored as a digest",
     "account", Form::kReference, kNeeded},
    kExchange,
    kCurrency,
    kOwnPayee,
    {"--reference", "TEXT", "Your own unique reference, as text or file:PATH, to prevent a duplicate payout",
     "", Form::kReference},
};
constexpr Field kPayoutId = {"PAYOUT", "", "Payout id (po-…)", "payout", Form::kObject, kNeeded};
constexpr Field kEndedFields[] = {kPayoutId, kBankReference};
constexpr Field kTakeOverFields[] = {
    kPayoutId,
    {"--approver", "@ORG", "Cosigner: the replaced bank, or a regulator of the exchange", "approver",
     Form::kOrganisation, kNeeded},
};
constexpr Field kResidualFields[] = {
    {"ORG", "", "Account owner (@alias or oid)", "payee", Form::kOrganisation, kNeeded},
    kAmount,
    {"--account", "TEXT", "Bank account, as text or file:PATH; the ledger stores only its digest", "account",
     Form::kReference, kNeeded},
    {"--approver", "@ORG", "Cosigner: a regulator of the account owner", "approver", Form::kOrganisation,
     kNeeded},
    {"--guarantee-fund", "", "Debit the exchange's guarantee fund; ORG must be the exchange",
     "guarantee_fund", Form::kFlag},
    kExchange,
    kCurrency,
};
constexpr Field kRepayFields[] = {
    {"ORG", "", "Account owner (@alias or oid)", "oid", Form::kOrganisation, kNeeded}, kExchange, kCurrency};

constexpr Field kDepositCorrectFields[] = {
    custom({"DEPOSIT", "", "Id of the deposit (de-…) or of its record", "deposit", Form::kObject, kNeeded}),
    {"--owner", "@ORG", "Correct owner (default: unchanged)", "oid", Form::kOrganisation},
    custom({"--amount", "AMOUNT", "Correct amount, such as 9000.00 (default: unchanged)", "amount_minor"}),
    custom({"--guarantee-fund", "", "Credit the exchange's guarantee fund", "guarantee_fund", Form::kFlag}),
    {"--never-came", "", "Reverse the deposit because the money never arrived", "", Form::kFlag},
    {"--reason", "TEXT", "Explain the correction to the exchange and its regulator", "reason", Form::kText,
     kNeeded},
};
constexpr Field kAccountName = {
    "ACCOUNT", "", "Bank name and last four digits, such as \"ICBC 4711\"", "", Form::kText, kNeeded};
constexpr Field kAccountDetails =
    custom({"--details", "FILE",
            "Text file with the account details, which are not uploaded; the salt is in FILE.salt", "account",
            Form::kFile, kNeeded});
constexpr Field kAccountRegisterFields[] = {
    kAccountDetails,
    {"--bank", "NAME", "Name of the account's bank", "bank_name", Form::kText, kNeeded},
    {"--last-four", "DIGITS", "Last four digits of the account number", "last_four", Form::kText, kNeeded},
    kExchange,
    kCurrency,
    kOwnPayee,
};
constexpr Field kAccountConfirmFields[] = {
    kAccountName,
    {"--payee", "@ORG", "Account owner (@alias or oid)", "payee", Form::kOrganisation, kNeeded},
    kAccountDetails,
    kExchange,
    kCurrency,
};
constexpr Field kAccountWithdrawFields[] = {kAccountName, kExchange, kCurrency, kOwnPayee,
                                            derived("account")};

constexpr VersionedType kDepositV2{18, 2}, kPayoutV2{29, 2}, kPayoutV3{29, 3};

constexpr RecordKind kMoneyKinds[] = {
    {"funds-in", "Record a deposit (settlement bank)", 18, "", kFinanceFirst, kFundsFields,
     "@buyer --exchange @exchange-a --amount 10000.00 --reference T-20230502-17 --value-date "
     "2023-05-02",
     &find_exchange},
    {"deposit correct", "Correct a deposit (settlement bank)", kDepositV2, "correct", kFinanceFirst,
     kDepositCorrectFields, "de-7k2m4x --owner @vendor-b --reason 'account number misread'", &correct_deposit,
     "Reverses the incorrect credit. If the recipient has spent part of it, the bank covers that part and "
     "the recipient owes it to the bank. Requires rules 2. From rules 4, the exchange also signs."},
    {"hold place", "Reserve the money for a milestone (buyer)", 19, "place", kFinanceFirst, kHoldFields,
     "ct-4h8d2x --milestone 1 --through 2023-07-15", &hold_all},
    {"hold release", "Release a hold (seller, or buyer before delivery)", 19, "release", kFinanceFirst,
     kReleaseFields, "ct-4h8d2x --milestone 1"},
    {"payout order", "Request a payout to a bank account", 29, "order", kFinanceFirst, kPayoutFields,
     "--exchange @exchange-a --amount 5000.00 --account 'ICBC 4711'", &order_payout},
    {"payout paid", "Record a completed payout (settlement bank)", 29, "paid", kFinanceFirst, kEndedFields,
     "po-8m3q6z --reference T-20230620-4"},
    {"payout returned", "Record a returned payout (settlement bank)", 29, "returned", kFinanceFirst,
     kEndedFields, "po-8m3q6z --reference T-20230621-9", nullptr,
     "Under rules 3, the current settlement bank can also return a payout that is marked as paid."},
    {"payout take-over", "Take over a replaced bank's payout (settlement bank)", kPayoutV3, "take_over",
     kFinanceFirst, kTakeOverFields, "po-8m3q6z --approver @regulator", nullptr,
     "First establish whether the replaced bank has already transferred the money. Requires rules 3."},
    {"payout residual", "Pay out a former member's money or a guarantee fund", kPayoutV3, "residual",
     kOfficerFirst, kResidualFields,
     "@vendor-b --amount 300.00 --account file:account.txt --approver @regulator", &find_exchange,
     "The exchange and a regulator sign. Requires rules 3."},
    {"payout repay", "Repay debts from the balance (debtor or exchange)", kPayoutV3, "repay", kFinanceFirst,
     kRepayFields, "@vendor-b --exchange @exchange-a", &find_exchange,
     "Repays up to 32 claims, oldest first. Requires rules 3."},
    {"payout-account register", "Register a bank account for payouts (officer)", kPayoutV2, "register",
     kOfficerFirst, kAccountRegisterFields, "--details icbc.txt --bank ICBC --last-four 4711",
     &register_account,
     "The ledger stores the bank's name, the last four digits and a salted digest. Send the account details "
     "and FILE.salt to the settlement bank. The account becomes usable one day after the bank confirms it "
     "(immediately on a chain made by `circula up`). Requires rules 2."},
    {"payout-account confirm", "Confirm a payout account (settlement bank)", kPayoutV2, "confirm",
     kFinanceFirst, kAccountConfirmFields, "'ICBC 4711' --payee @vendor-b --details icbc.txt",
     &confirm_account, "Requires rules 2."},
    {"payout-account withdraw", "Withdraw a payout account (payee or bank)", kPayoutV2, "withdraw",
     kFinanceFirst, kAccountWithdrawFields, "'ICBC 4711'", &withdraw_account, "Requires rules 2."},
};

}  // namespace

KindGroup money_kinds() { return {"Deposit, reserve and pay out money", kMoneyKinds}; }

}  // namespace circula::cli
