// Record 30 CLEARING.
#include "cli/records/record_kind.h"

namespace circula::cli {
namespace {

constexpr Field kClearedCurrency = {"--currency", "CCY",       "Currency (default: CNY)",
                                    "currency",   Form::kText, "CNY"};
constexpr Field kClearedCurrencyFields[] = {kClearedCurrency};
constexpr Field kClearingJoinFields[] = {
    or_zero({"--limit-minor", "N", "Maximum that other exchanges may owe yours", "limit_minor", Form::kNumber,
             kNeeded}),
    kClearedCurrency,
};
constexpr Field kClearingMoveFields[] = {
    {"--from", "@ORG", "Exchange to debit", "from", Form::kOrganisation, kNeeded},
    {"--to", "@ORG", "Exchange to credit", "to", Form::kOrganisation, kNeeded},
    {"--amount-minor", "N", "Amount of money", "amount_minor", Form::kNumber, kNeeded},
    kClearedCurrency,
};
constexpr Field kClearingReportFields[] = {
    {"CYCLE", "", "Clearing cycle id (cy-…)", "cycle", Form::kObject, kNeeded},
    {"--from", "@ORG", "Paying exchange, if several of your payments match", "from", Form::kOrganisation},
    {"--to", "@ORG", "Receiving exchange, if several of your payments match", "to", Form::kOrganisation},
    {"--reference", "TEXT", "Bank reference, as text or file:PATH; the ledger stores only its digest",
     "bank_reference", Form::kReference, kNeeded},
    {"--amount-minor", "N", "Amount transferred, which must match the payment", "amount_minor",
     Form::kNumber},
};

constexpr RecordKind kClearingKinds[] = {
    {"clearing join", "Join clearing or change the limit (exchange and bank)", 30, "join", kOfficerFirst,
     kClearingJoinFields, "--limit 5000000.00"},
    {"clearing move", "Move your money to another exchange", 30, "move", kFinanceFirst, kClearingMoveFields,
     "--from @exchange-a --to @exchange-b --amount 120000.00"},
    {"clearing cut", "Start a cycle that nets all positions (exchange)", 30, "cut", kFinanceFirst,
     kClearedCurrencyFields, "--currency CNY"},
    {"clearing paid", "Record an outgoing clearing payment (settlement bank)", 30, "paid", kFinanceFirst,
     kClearingReportFields, "cy-5d2r8w --to @exchange-b --reference T-7"},
    {"clearing received", "Record an incoming clearing payment (settlement bank)", 30, "received",
     kFinanceFirst, kClearingReportFields, "cy-5d2r8w --from @exchange-a --reference T-9"},
    {"clearing leave", "Leave clearing (exchange)", 30, "leave", kOfficerFirst, kClearedCurrencyFields,
     "--currency CNY"},
};

}  // namespace

KindGroup clearing_kinds() {
  return {"Move money between exchanges", kClearingKinds, ledger::Feature::kClearing};
}

}  // namespace circula::cli
