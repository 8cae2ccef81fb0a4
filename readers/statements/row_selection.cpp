#include "readers/statements/row_selection.h"

#include <algorithm>

#include "readers/tables/cell_date.h"
#include "readers/tables/row_kind.h"
#include "readers/tables/unit.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::bank {
namespace {

class RowSelector {
 public:
  RowSelector(tables::Sheet& sheet, const Layout& layout, const ReadOptions& options)
      : sheet_(sheet), layout_(layout), options_(options), skipped_(sheet.reading.skipped) {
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

  static bool is_balance_label(const std::string& label) { return label == "opening" || label == "closing"; }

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
      if (is_balance_label(label) && tables::has_digit(value)) {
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

  // The first cell with a digit among these roles.
  [[nodiscard]] const tables::Cell* figure(const tables::Row& row,
                                           std::initializer_list<std::string_view> roles) const {
    for (const std::string_view role : roles) {
      if (const tables::Cell& cell = layout_.cell(row, role); tables::has_digit(cell)) return &cell;
    }
    return nullptr;
  }

  [[nodiscard]] bool has_amount_text(const tables::Row& row) const {
    const auto is_filled = [&](std::string_view role) { return !layout_.cell(row, role).text.empty(); };
    return is_filled("amount") || is_filled("credit") || is_filled("debit");
  }

  [[nodiscard]] std::string label_of(const tables::Row& row) const {
    for (const tables::Cell& cell : row.cells) {
      // Beside an amount, "Closing" alone describes a transaction.
      if (tables::matches("bare_label", tables::word_key(cell.text)) && has_amount_text(row)) continue;
      if (std::string label = tables::find_word("labels", cell.text).meaning; !label.empty()) return label;
    }
    return {};
  }

  // Why a row without a date is skipped; empty if it has to be read as data.
  std::string undated_reason(const tables::Row& row, bool has_reference) {
    // A statement can end with a second table: a row of headings and a row of totals.
    const auto names_total = [](const tables::Cell& cell) { return tables::mentions_total({0, {cell}}); };
    if (std::ranges::count_if(row.cells, names_total) > 1 &&
        std::ranges::none_of(row.cells, tables::has_digit))
      summary_row_ = row.number + 1;
    if (row.number == summary_row_) return "total";
    if (tables::matches("data_start", tables::normalized(layout_.cell(row, "date").text)) ||
        tables::matches("data_start", row.at(0).text))
      return {};
    if (read_labels(row)) return "note";
    if (has_reference ? tables::mentions_total({0, {row.at(0)}}) : tables::mentions_total(row))
      return "total";
    if (has_reference && has_amount_text(row)) return {};
    return figure(row, {"amount", "credit", "debit", "balance"}) == nullptr ? "note" : "";
  }

  void classify(const tables::Row& row) {
    const bool has_reference = std::ranges::any_of(layout_.references, [&](const tables::Column& column) {
      return tables::has_digit(row.at(column.index));
    });
    const std::string label = has_reference || layout_.has("member") ? "" : label_of(row);
    const tables::Cell* balance =
        is_balance_label(label) ? figure(row, {"balance", "amount", "credit"}) : nullptr;
    std::string reason;
    if (tables::is_continuation(sheet_, row, used_columns_)) {
      reason = "merged";
    } else if (layout_.has("member")) {
      const std::string member = tables::normalized(layout_.cell(row, "member").text);
      if (member.empty() || tables::matches("member_total", member)) reason = "total";
    } else if (label == "subtotal") {
      reason = "total";
    } else if (balance == nullptr && !tables::looks_like_date(layout_.cell(row, "date"))) {
      reason = undated_reason(row, has_reference);
    }
    if (!reason.empty()) {
      skipped_[reason].insert(row.number);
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
        {balance == nullptr ? SelectedRow{&row, {}, {}} : SelectedRow{&row, label, *balance}, account_,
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
  std::vector<std::size_t> used_columns_;
  RowSelection selection_;
  std::vector<Candidate> candidates_;
  std::string account_;   // the latest that a title or a row has named
  std::string currency_;  // likewise
  std::size_t summary_row_ = 0;
};

}  // namespace

RowSelection select_rows(tables::Sheet& sheet, const Layout& layout, const ReadOptions& options) {
  return RowSelector(sheet, layout, options).select();
}

}  // namespace circula::cli::bank
