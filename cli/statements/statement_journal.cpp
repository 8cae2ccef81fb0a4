#include "cli/statements/statement_journal.h"

#include <algorithm>

#include "cli/statements/statement_csv.h"
#include "ledger/values/currency.h"

namespace circula::cli {
namespace {

// Descriptions and titles are part of the released format, so they do not follow the terminal's wording.
std::string journal_description(const StatementSheet& sheet, const SheetLine& line, const NameOf& name_of) {
  std::string text = sheet.account.empty() && line.kind == "refunds" ? "refund: " + line.what : line.what;
  if (!line.product.empty()) text += " of " + name_of(line.product);
  if (line.party.empty()) return text;
  if (sheet.account.empty())
    return text + (line.kind == "guarantees" ? ", with " : ", sold to ") + name_of(line.party);
  // A debt is towards the same party when it grows and when it is paid off.
  const bool is_given = sheet.is_debt() ? sheet.account == "claw" : line.amount_minor < 0;
  return text + (is_given ? ", to " : ", from ") + name_of(line.party);
}

std::string journal_title(const StatementSheet& sheet, const NameOf& name_of) {
  const std::string owner = name_of(sheet.owner);
  if (sheet.account.empty()) return "Income of " + owner;
  const std::string at = " at " + name_of(sheet.exchange);
  if (sheet.account == "avail") return "Money available to " + owner + at;
  if (sheet.account == "susp") return "Money of " + owner + " kept in suspense" + at;
  if (sheet.account == "claw") return "What " + owner + " owes" + at;
  if (sheet.account == "due") return "What is owed to " + owner + at;
  if (sheet.account == "fund") return "Guarantee fund of " + owner;
  return "Money at the settlement bank of " + owner;
}

// In a description a semicolon begins a comment.
std::string described_in_journal(std::string text) {
  std::ranges::replace(text, ';', ',');
  return text;
}

// The book's account of one of the ledger's; what is owed grows on the other side.
std::string book_account(const StatementSheet& sheet) {
  const std::string at = "exchange " + sheet.exchange;
  if (sheet.account == "claw") return "liabilities:" + at + ":owed";
  if (sheet.account == "due") return "assets:receivable:" + at + ":due";
  if (sheet.account == "susp") return "assets:" + at + ":suspense";
  return "assets:" + at + ":" + (sheet.account == "avail" ? "available" : sheet.account);
}

constexpr const char* kPurchasesAccount = "expenses:purchases";

std::string reserved_account(const StatementSheet& sheet) {
  return "assets:exchange " + sheet.exchange + ":reserved";
}

std::string receivable_account(const std::string& exchange) {
  return exchange.empty() ? "assets:receivable:reported" : "assets:receivable:exchange " + exchange;
}

// A buyer's refund is either credited from the sale, with no other party, or becomes a claim.
bool is_refund_to_buyer(const StatementSheet& sheet, const SheetLine& line) {
  if (line.kind != "refunds" || line.amount_minor < 0) return false;
  return sheet.account == "due" ||
         ((sheet.account == "avail" || sheet.account == "susp") && line.party.empty());
}

std::string other_account(const StatementSheet& sheet, const SheetLine& line, bool has_holds) {
  if (sheet.account.empty()) return "income:" + line.kind;
  if (line.kind == "moves between exchanges") return "assets:moves between exchanges";
  if (line.kind == "clearing payments") return "assets:bank transfers";
  if (line.kind == "deposits" || line.kind.starts_with("payouts")) return "assets:bank transfers";
  if (line.kind == "seizures") return "equity:seizures";
  if (line.kind == "waivers") return sheet.account == "claw" ? "income:waivers" : "expenses:waivers";
  if (is_refund_to_buyer(sheet, line)) return kPurchasesAccount;
  // With the holds, hold_transaction() takes released money out of the reserve.
  if (sheet.account == "avail" && line.kind.starts_with("reserv") && (line.amount_minor < 0 || !has_holds))
    return reserved_account(sheet);
  return receivable_account(sheet.exchange);
}

std::int64_t book_sign(const StatementSheet& sheet) { return sheet.account == "claw" ? -1 : 1; }

std::string journal_amount(const StatementSheet& sheet, std::int64_t minor) {
  return ledger::format_amount(minor, sheet.currency) + " " + sheet.currency;
}

std::string journal_posting(const std::string& account, const std::string& amount) {
  return "    " + account + "  " + amount + "\n";
}

std::string transaction_header(std::uint64_t posted_ms, const std::string& description,
                               const std::string& reference, std::uint64_t entry) {
  return "\n" + ledger::day_key(static_cast<ledger::Seconds>(posted_ms / 1000)) + " * " +
         described_in_journal(description) + "  ; " + reference + " entry " + std::to_string(entry) + "\n";
}

// An assignment posts the difference from the book's balance, which is zero after the previous period's journal.
std::string opening_transaction(const StatementSheet& sheet, std::int64_t reserved_minor) {
  if (sheet.account.empty() || !sheet.period) return {};
  const auto assignment = [&sheet](const std::string& account, std::int64_t minor) {
    return minor == 0 ? std::string() : journal_posting(account, "= " + journal_amount(sheet, minor));
  };
  const std::string postings = assignment(book_account(sheet), book_sign(sheet) * sheet.opening_minor) +
                               assignment(reserved_account(sheet), reserved_minor);
  if (postings.empty()) return {};
  return "\n" + ledger::day_key(sheet.period->from) + " * opening balance\n" + postings +
         "    equity:opening balances\n";
}

std::string line_transaction(const StatementSheet& sheet, const SheetLine& line, bool has_holds,
                             const NameOf& called) {
  const auto money = [&sheet](std::int64_t minor) { return journal_amount(sheet, book_sign(sheet) * minor); };
  const std::string own = sheet.account.empty()
                              ? journal_posting(receivable_account(line.exchange), money(line.amount_minor))
                              : journal_posting(book_account(sheet),
                                                money(line.amount_minor) + " = " + money(line.balance_minor));
  return transaction_header(line.posted_ms, journal_description(sheet, line, called), line.reference,
                            line.entry) +
         own + journal_posting(other_account(sheet, line, has_holds), money(-line.amount_minor));
}

// Released money may repay a debt or go to suspense instead of becoming available. It therefore passes through the
// receivable, which the journal of the receiving account clears.
std::string hold_transaction(const StatementSheet& sheet, const EndedHold& hold) {
  const auto posting = [&sheet](const std::string& account, std::int64_t minor) {
    return minor == 0 ? std::string() : journal_posting(account, journal_amount(sheet, minor));
  };
  return transaction_header(hold.posted_ms, hold.spent_minor > 0 ? "purchase settled" : "reservation ended",
                            hold.contract, hold.entry) +
         posting(kPurchasesAccount, hold.spent_minor) +
         posting(receivable_account(sheet.exchange), hold.released_minor) +
         posting(reserved_account(sheet), -hold.spent_minor - hold.released_minor);
}

}  // namespace

std::string journal_text(std::span<const StatementSheet> sheets, const NameOf& name_of,
                         const HoldsByCurrency& holds, ledger::Seconds made) {
  std::string text = "decimal-mark .\n";
  const NameOf called = [&name_of](const std::string& id) { return name_and_id(name_of, id); };
  for (const StatementSheet& sheet : sheets) {
    const bool has_holds = holds.contains(sheet.currency);
    const StatementHolds own = has_holds ? holds.at(sheet.currency) : StatementHolds{};
    text +=
        "\n; " + described_in_journal(journal_title(sheet, called)) + ", " + period_name(sheet.period) + "\n";
    if (sheet.period && made < sheet.period->to)
      text += "; Provisional: the period had not ended at " + ledger::format_time(made) + "\n";
    text += opening_transaction(sheet, own.opening_minor);
    auto hold = own.ended.begin();
    for (const SheetLine& line : sheet.lines) {
      for (; hold != own.ended.end() && hold->entry <= line.entry; ++hold)
        text += hold_transaction(sheet, *hold);
      text += line_transaction(sheet, line, has_holds, called);
    }
    for (; hold != own.ended.end(); ++hold) text += hold_transaction(sheet, *hold);
  }
  return text;
}

}  // namespace circula::cli
