#include "readers/statements/row_selection.h"

#include <algorithm>

#include "readers/tables/bank_rows.h"
#include "readers/tables/row_kind.h"
#include "readers/tables/unit.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::bank {
namespace {

class RowSelector {
 public:
  RowSelector(tables::Sheet& sheet, const Layout& layout, const ReadOptions& options)
      : sheet_(sheet),
        layout_(layout),
        options_(options),
        skipped_(sheet.reading.skipped),
        bank_rows_(sheet, layout, layout.references,
                   {[this](const tables::Row& row) { return read_labels(row); }}) {
    for (const auto& [role, column] : layout.columns) used_columns_.push_back(column.index);
    for (const tables::Column& column : layout.references) used_columns_.push_back(column.index);
  }

  RowSelection select() {
    for (const tables::Row& row : sheet_.titles) {
      read_labels(row);
      read_period(row);
    }
    for (const tables::Row& row : sheet_.rows) classify(row);
    filter();
    return std::move(selection_);
  }

 private:
  struct Candidate {
    SelectedRow selected;
    std::string account;
    std::string currency;
  };

  static std::string joined(const tables::Row& row) {
    std::string text;
    for (const tables::Cell& cell : row.cells) text += cell.text + " ";
    return tables::normalized(text);
  }

  void read_period(const tables::Row& row) {
    const std::string text = joined(row);
    if (!tables::matches("period_label", text)) return;
    for (std::string& date : tables::all_matches("date_in_text", text))
      selection_.period_dates.push_back({std::move(date)});
  }

  // Reads "label: value" within a cell, or a label followed by a value. Returns whether it found any.
  bool read_labels(const tables::Row& row) {
    std::vector<tables::Cell> cells;
    for (const tables::Cell& cell : row.cells) {
      const auto pairs = tables::all_matches("label_pair", tables::normalized(cell.text));
      if (pairs.size() > 1) {
        for (const std::string& pair : pairs) cells.push_back({pair});
      } else if (!cell.text.empty()) {
        cells.push_back(cell);
      }
    }
    bool found = false;
    for (std::size_t at = 0; at < cells.size(); ++at) {
      const auto parts = tables::captures("labelled", tables::normalized(cells[at].text));
      if (parts.empty() || (parts[1].empty() && at + 1 == cells.size())) continue;
      const tables::Cell value = parts[1].empty() ? cells[at + 1] : tables::Cell{parts[1]};
      const std::string label = tables::find_word("labels", parts[0]).meaning,
                        role = tables::find_word("headings", parts[0]).meaning;
      if (tables::is_balance_label(label) && tables::has_digit(value)) {
        candidates_.push_back({{&row, label, value}, layout_.has("account") ? "" : account_, currency_});
      } else if (role == "account" && tables::has_digit(value) && !options_.columns.contains(role)) {
        account_ = value.text;
      } else if (role == "currency" && !layout_.has(role) && !options_.columns.contains(role)) {
        // The next cell can be just another label.
        if (parts[1].empty() && options_.meaning("currencies", value.text).empty()) continue;
        currency_ = currency_code(value.text, {row.number});
      } else {
        continue;
      }
      found = true;
    }
    return found;
  }

  [[nodiscard]] std::string currency_code(const std::string& text, const tables::Location& where) const {
    std::string code = options_.meaning("currencies", text);
    if (code.empty() && tables::denotes_currency(text, options_.currency)) return options_.currency;
    if (code.empty()) throw tables::Refusal("currency", where, tables::excerpt(text));
    return code;
  }

  tables::BankRow kind_of(const tables::Row& row) {
    if (tables::is_continuation(sheet_, row, used_columns_)) return {"merged"};
    if (!layout_.has("member")) return bank_rows_.classify(row);
    const std::string member = tables::normalized(layout_.member(row));
    return {member.empty() || tables::matches("member_total", member) ? "total" : ""};
  }

  void classify(const tables::Row& row) {
    const tables::BankRow kind = kind_of(row);
    const tables::Cell* balance = kind.balance;
    if (!kind.reason.empty()) {
      skipped_[kind.reason].insert(row.number);
      return;
    }

    const bool has_fixed_width = sheet_.sheet.empty() && sheet_.headings.number != 0;
    for (std::size_t at = sheet_.headings.cells.size(); has_fixed_width && at < row.cells.size(); ++at) {
      if (!row.cells[at].text.empty()) throw tables::Refusal("extra_cells", {row.number});
    }
    // In CSV, a merged cell names the account only in its first row.
    if (const tables::Cell& cell = layout_.cell(row, "account"); !cell.text.empty()) account_ = cell.text;
    const std::string& currency = layout_.cell(row, "currency").text;
    const bool is_transaction = balance == nullptr && !layout_.cell(row, "date").text.empty();
    if (!currency.empty() || (layout_.has("currency") && is_transaction))
      currency_ = currency_code(currency, layout_.location(row, "currency"));
    candidates_.push_back(
        {balance == nullptr ? SelectedRow{&row, {}, {}} : SelectedRow{&row, kind.label, *balance}, account_,
         currency_});
  }

  // A row with only a balance needs no status.
  [[nodiscard]] bool is_booked(const tables::Row& row) const {
    return (layout_.cell(row, "date").text.empty() &&
            tables::matches("placeholder", layout_.cell(row, "status").text)) ||
           layout_.is_booked(row, options_);
  }

  // A status or currency may be under a heading that the vocabulary lacks.
  void check_other_cells(const tables::Row& row) const {
    const bool lacks_status = !layout_.has("status") && !options_.columns.contains("status");
    const bool lacks_currency = currency_.empty() && !options_.columns.contains("currency");
    for (std::size_t at = 0; at < row.cells.size() && (lacks_status || lacks_currency); ++at) {
      const std::string& text = row.cells[at].text;
      if (text.empty() || std::ranges::count(used_columns_, at) > 0) continue;
      const std::string status = options_.meaning("statuses", text), code = tables::currency_named(text);
      const bool is_foreign = !code.empty() && code != options_.currency &&
                              tables::matches("currency_mention", tables::normalized(text));
      if ((lacks_status && status == "unbooked") || (lacks_currency && is_foreign && status != "booked"))
        throw tables::Refusal("not_booked", {row.number, sheet_.heading(at)}, tables::excerpt(text),
                              options_.currency);
    }
  }

  void filter() {
    const auto is_foreign = [this](const std::string& code) {
      return !code.empty() && code != options_.currency;
    };
    for (const auto& [role, column] : layout_.columns) {
      if (is_foreign(tables::currency_named(tables::split_heading(column.heading).note)))
        throw tables::Refusal("other_currency", layout_.location(sheet_.headings, role), options_.currency);
    }
    std::vector<std::string> accounts;
    for (const Candidate& one : candidates_) {
      if (one.selected.label.empty() && !is_foreign(one.currency)) accounts.push_back(one.account);
    }
    const std::string account = choose_account(accounts, options_.account);
    for (Candidate& one : candidates_) {
      const tables::Row& row = *one.selected.row;
      if (one.selected.label.empty()) selection_.dates.push_back(layout_.cell(row, "date"));
      if (is_foreign(one.currency)) {
        skipped_["currency"].insert(row.number);
      } else if (!account.empty() && !one.account.empty() && tables::word_key(one.account) != account) {
        skipped_["account"].insert(row.number);
      } else if (one.selected.label.empty() && layout_.is_ignored(row, options_)) {
        skipped_["ignored"].insert(row.number);
      } else if (one.selected.label.empty() && !is_booked(row)) {
        skipped_["unbooked"].insert(row.number);
      } else {
        if (one.selected.label.empty() && !layout_.has("member")) check_other_cells(row);
        selection_.rows.push_back(std::move(one.selected));
      }
    }
    selection_.has_currencies = !currency_.empty();
    if (accounts.empty() && is_foreign(currency_))
      throw tables::Refusal("other_currency", {}, options_.currency);
  }

  const tables::Sheet& sheet_;
  const Layout& layout_;
  const ReadOptions& options_;
  std::map<std::string, std::set<std::size_t>>& skipped_;
  tables::BankRows bank_rows_;
  std::vector<std::size_t> used_columns_;
  RowSelection selection_;
  std::vector<Candidate> candidates_;
  std::string account_;   // the latest that a title or a row has named
  std::string currency_;  // likewise
};

}  // namespace

RowSelection select_rows(tables::Sheet& sheet, const Layout& layout, const ReadOptions& options) {
  return RowSelector(sheet, layout, options).select();
}

}  // namespace circula::cli::bank
