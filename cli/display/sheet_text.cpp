#include "cli/display/sheet_text.h"

#include <algorithm>

#include "client/nodes/names.h"
#include "client/text/amount.h"
#include "client/text/columns.h"
#include "client/text/date_text.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"

namespace circula::cli {
namespace {

std::string subtotal_label(const StatementSheet& sheet, const std::string& where) {
  if (where == "paid") return tr("Paid at the exchange");
  if (where == "reported") return tr("Reported, paid elsewhere");
  if (where == "suspense") return tr("Held in suspense");
  if (sheet.is_debt()) return where == "in" ? tr("Incurred") : tr("Repaid or waived");
  return where == "in" ? tr("Money in") : tr("Money out");
}

std::string line_references(const SheetLine& line) {
  constexpr std::size_t kRecordCharacters = 12;
  std::vector<std::string> parts{tr("entry {}", line.entry)};
  if (const std::string reference = short_id(line.reference); !reference.empty())
    parts.push_back(reference == line.reference ? reference.substr(0, kRecordCharacters) : reference);
  if (const auto version = line.agreement.find('@'); version > 0 && version != std::string::npos)
    parts.push_back(short_id(line.agreement.substr(0, version)) + line.agreement.substr(version));
  if (!line.place.empty()) parts.back() += " " + translated(line.place);
  if (!line.late) return enumerated(parts);
  return with_remark(enumerated(parts), tr("posted late for {}", date_text(ledger::day_key(line.sold))));
}

std::string line_date(const SheetLine& line) {
  if (line.posted_ms > 0) return ledger::day_key(static_cast<ledger::Seconds>(line.posted_ms / 1000));
  return line.sold > 0 ? ledger::day_key(line.sold) : "";
}

bool has_whole_days(const ledger::Period& period) {
  const auto is_midnight = [](ledger::Seconds time) {
    return ledger::start_of_day(ledger::day_of(time)) == time;
  };
  return is_midnight(period.from) && is_midnight(period.to);
}

std::string period_bounds_text(const ledger::Period& period) {
  if (has_whole_days(period))
    return tr("{} to {}", date_text(ledger::day_key(period.from)), date_text(ledger::day_key(period.to - 1)));
  return tr("{} until {}", date_text(ledger::format_time(period.from)),
            date_text(ledger::format_time(period.to)));
}

}  // namespace

std::string period_text(const std::optional<ledger::Period>& period) {
  if (!period) return tr("all time");
  const std::string name = period_name(period);
  return name.find(' ') == std::string::npos ? date_text(name) : period_bounds_text(*period);
}

std::string counted_lines(std::size_t lines) { return lines == 1 ? tr("1 line") : tr("{} lines", lines); }

std::string line_sentence(const StatementSheet& sheet, const SheetLine& line, const NameOf& name_of) {
  const bool is_income = sheet.account.empty();
  std::string text = word_from_english(output_language(), is_income ? "kinds" : "money", line.what);
  if (!line.product.empty()) text = tr("{} on {}", text, name_of(line.product));
  if (is_income && line.kind == "refunds")
    text = with_label(word(output_language(), "money", "refund"), text);
  if (line.party.empty()) return text;
  const std::string party = name_of(line.party);
  if (is_income)
    return line.kind == "guarantees" ? tr("{}, counterparty {}", text, party)
                                     : tr("{}, sold to {}", text, party);
  // A debt is towards the same party when it grows and when it is paid off.
  const bool is_given = sheet.is_debt() ? sheet.account == "claw" : line.amount_minor < 0;
  return is_given ? tr("{}, to {}", text, party) : tr("{}, from {}", text, party);
}

std::string sheet_title(const StatementSheet& sheet, const NameOf& name_of) {
  const std::string owner = name_of(sheet.owner);
  if (sheet.account.empty()) return tr("Income of {}", owner);
  const std::string exchange = name_of(sheet.exchange);
  if (sheet.account == "avail") return tr("Available funds of {} at {}", owner, exchange);
  if (sheet.account == "susp") return tr("Suspense account of {} at {}", owner, exchange);
  if (sheet.account == "claw") return tr("Payables of {} at {}", owner, exchange);
  if (sheet.account == "due") return tr("Receivables of {} at {}", owner, exchange);
  if (sheet.account == "fund") return tr("Guarantee fund of {}", owner);
  return tr("Settlement bank account of {}", owner);
}

std::string sheet_summary(const StatementSheet& sheet, const NameOf& name_of) {
  const auto amount = [&sheet](std::int64_t minor) { return amount_text(minor, sheet.currency); };
  const bool is_income = sheet.account.empty();
  std::vector<std::vector<std::string>> rows;
  rows.push_back(
      {is_income ? tr("Opening cumulative income") : tr("Opening balance"), amount(sheet.opening_minor)});
  for (std::size_t at = 0; at < sheet.totals.size(); ++at) {
    const SheetTotal& total = sheet.totals[at];
    if (at == 0 || sheet.totals[at - 1].where != total.where) {
      std::int64_t sum_minor = 0;
      for (const SheetTotal& other : sheet.totals)
        sum_minor += other.where == total.where ? other.amount_minor : 0;
      rows.push_back({subtotal_label(sheet, total.where), amount(sum_minor)});
    }
    rows.push_back(
        {"  " + translated(UserMessage(total.kind)), amount(total.amount_minor), counted_lines(total.lines)});
  }
  rows.push_back(
      {is_income ? tr("Closing cumulative income") : tr("Closing balance"), amount(sheet.closing_minor)});
  right_align_column(rows, 1);

  std::string text = with_label(with_remark(sheet_title(sheet, name_of), period_text(sheet.period)),
                                amount(is_income ? sheet.change_minor() : sheet.closing_minor)) +
                     "\n";
  if (sheet.period) text += tr("Posting period: {} (UTC+8)\n", period_bounds_text(*sheet.period));
  return text + aligned_rows(rows);
}

std::string sheet_text(const StatementSheet& sheet, const NameOf& name_of, std::size_t width) {
  std::string text = sheet_summary(sheet, name_of);
  if (sheet.lines.empty()) return text;
  std::size_t amounts = display_width(tr("Amount"));
  for (const SheetLine& line : sheet.lines)
    amounts = std::max(amounts, amount_text(line.amount_minor, sheet.currency).size());
  constexpr std::size_t kDate = 10;
  const std::size_t column = kDate + 2 + amounts + 2;
  const auto row = [&](const std::string& date, const std::string& amount, const std::string& description) {
    return align_left(date, kDate) + "  " + align_right(amount, amounts) + "  " + description + "\n";
  };
  const bool is_sold = sheet.lines.front().posted_ms == 0 && sheet.lines.front().sold > 0;
  text += "\n" + row(is_sold ? tr("Sale date") : tr("Posted"), tr("Amount"), tr("Particulars"));
  for (const SheetLine& line : sheet.lines) {
    text += row(line_date(line), amount_text(line.amount_minor, sheet.currency),
                sentence_rows(line_sentence(sheet, line, name_of), {column, column, width}));
    text += row("", "", line_references(line));
  }
  return text;
}

}  // namespace circula::cli
