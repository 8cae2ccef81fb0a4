#include "cli/statements/statement_csv.h"

#include <algorithm>

#include "client/text/quoted_text.h"
#include "ledger/values/currency.h"
#include "ledger/values/organisation_code.h"

namespace circula::cli {
namespace {

std::string day_cell(ledger::Seconds time) { return time > 0 ? ledger::day_key(time) : ""; }

// A record's id may consist of digits alone.
std::string reference_cell(const std::string& reference) {
  return reference.empty() || reference.find('-') != std::string::npos ? reference : "record " + reference;
}

bool is_negative_number(std::string_view cell) {
  const auto are_digits = [](std::string_view text) {
    return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
  };
  if (!cell.starts_with('-')) return false;
  cell.remove_prefix(1);
  const auto point = cell.find('.');
  return are_digits(cell.substr(0, point)) &&
         (point == std::string_view::npos || are_digits(cell.substr(point + 1)));
}

// An import may trim spaces, and East Asian locales may accept the full-width signs.
bool looks_like_formula(std::string_view cell) {
  constexpr std::string_view kStarts[] = {"=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠"};
  if (is_negative_number(cell)) return false;
  while (cell.starts_with(' ')) cell.remove_prefix(1);
  return std::ranges::any_of(kStarts, [cell](std::string_view start) { return cell.starts_with(start); });
}

}  // namespace

std::string csv_row(const std::vector<std::string>& cells) {
  std::string row;
  for (const std::string& given : cells) {
    if (&given != &cells.front()) row += ',';
    const std::string cell = looks_like_formula(given) ? "'" + given : given;
    // Unquoted, a semicolon or tab starts a new, unguarded cell in importers that split on those as well.
    if (cell.find_first_of(",;\t\"\r\n") == std::string::npos) {
      row += cell;
      continue;
    }
    row += '"';
    for (const char c : cell) row += c == '"' ? std::string("\"\"") : std::string(1, c);
    row += '"';
  }
  return row + "\r\n";
}

std::string name_and_id(const NameOf& name_of, const std::string& id) {
  const std::string name = id.empty() ? "" : name_of(id);
  if (!name.empty()) return quoted_text(name) + " (" + id + ")";
  return ledger::check_oid(id) ? "organisation " + id : id;
}

std::string csv_text(std::span<const StatementSheet> sheets, const NameOf& name_of, ledger::Seconds made) {
  const std::vector<std::string> header{
      "Date", "What",    "Amount",   "Balance",   "Currency", "Kind",      "Group", "Product",
      "With", "Sold on", "Exchange", "Reference", "Contract", "Agreement", "Place", "Log entry"};
  std::string text = std::string(kCsvBeginning) + csv_row(header);
  for (const StatementSheet& sheet : sheets) {
    const auto money = [&sheet](std::int64_t minor) { return ledger::format_amount(minor, sheet.currency); };
    const auto bound = [&](const std::string& date, const std::string& what, std::int64_t minor) {
      std::vector<std::string> cells{date, what, "", money(minor), sheet.currency};
      cells.resize(header.size());
      text += csv_row(cells);
    };
    bound(sheet.period ? day_cell(sheet.period->from) : "", "opening", sheet.opening_minor);
    for (const SheetLine& line : sheet.lines) {
      text +=
          csv_row({day_cell(static_cast<ledger::Seconds>(line.posted_ms / 1000)), line.what,
                   money(line.amount_minor), money(line.balance_minor), sheet.currency, line.kind, line.where,
                   name_and_id(name_of, line.product), name_and_id(name_of, line.party), day_cell(line.sold),
                   name_and_id(name_of, line.exchange), reference_cell(line.reference), line.contract,
                   line.agreement, line.place.text(), std::to_string(line.entry)});
    }
    bound(sheet.period ? day_cell(std::min(sheet.period->to - 1, made)) : "", "closing", sheet.closing_minor);
  }
  return text;
}

}  // namespace circula::cli
