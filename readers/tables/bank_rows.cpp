#include "readers/tables/bank_rows.h"

#include <algorithm>

#include "readers/tables/cell_date.h"
#include "readers/tables/row_kind.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {

bool is_balance_label(const std::string& label) { return label == "opening" || label == "closing"; }

BankRows::BankRows(const Sheet& sheet, const Layout& layout, std::vector<Column> references, Reader reader)
    : sheet_(sheet), layout_(layout), references_(std::move(references)), reader_(std::move(reader)) {}

BankRow BankRows::classify(const Row& row) {
  const bool has_reference =
      std::ranges::any_of(references_, [&](const Column& column) { return has_digit(row.at(column.index)); });
  const std::string label = has_reference ? "" : label_of(row);
  if (label == "subtotal") return {"total"};
  if (const Cell* balance = figure(row, {"balance", "amount", "credit"});
      balance != nullptr && is_balance_label(label))
    return {"", label, balance};
  if (looks_like_date(layout_.cell(row, "date"))) return {};
  const auto names_total = [](const Cell& cell) { return mentions_total({0, {cell}}); };
  if (std::ranges::count_if(row.cells, names_total) > 1 && std::ranges::none_of(row.cells, has_digit))
    summary_end_ = row.number + 2;
  if (row.number < summary_end_) return {.reason = "total", .is_summary = true};
  return {undated_reason(row, has_reference)};
}

// The first cell with a digit among these roles.
const Cell* BankRows::figure(const Row& row, std::initializer_list<std::string_view> roles) const {
  for (const std::string_view role : roles) {
    if (const Cell& cell = layout_.cell(row, role); has_digit(cell)) return &cell;
  }
  return nullptr;
}

bool BankRows::has_amount_text(const Row& row) const {
  const auto is_filled = [&](std::string_view role) { return !layout_.cell(row, role).text.empty(); };
  return is_filled("amount") || is_filled("credit") || is_filled("debit");
}

std::string BankRows::label_of(const Row& row) const {
  for (const Cell& cell : row.cells) {
    // Beside an amount, "Closing" alone describes a transaction.
    if (matches("bare_label", word_key(cell.text)) && has_amount_text(row)) continue;
    if (std::string label = find_word("labels", cell.text).meaning; !label.empty()) return label;
  }
  return {};
}

// Empty if the row has to be read as a transaction.
std::string BankRows::undated_reason(const Row& row, bool has_reference) const {
  const bool is_identified = std::ranges::any_of(references_, [&](const Column& column) {
    return matches("bare_reference", normalized(row.at(column.index).text));
  });
  const bool names_total = is_identified ? mentions_total({0, {row.at(0)}}) : mentions_total(row);
  if (reader_.refuses_wrong_totals) {
    if (names_total) return "total";
    if (!references_.empty() && sheet_.own_texts(row).size() == 1)
      return figure(row, {"amount"}) == nullptr ? "note" : "total";
  }
  if (matches("data_start", normalized(layout_.cell(row, "date").text)) ||
      matches("data_start", row.at(0).text))
    return {};
  if (reader_.read_labels && reader_.read_labels(row)) return "note";
  if (names_total) return "total";
  if (has_reference && has_amount_text(row)) return {};
  return figure(row, {"amount", "credit", "debit", "balance"}) == nullptr ? "note" : "";
}

}  // namespace circula::cli::tables
