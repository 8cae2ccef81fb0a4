#include "cli/reconcile/row_selection.h"

#include <algorithm>

#include "cli/tables/cell_date.h"
#include "cli/tables/vocabulary.h"

namespace circula::cli::bank {
namespace {

class RowSelector {
 public:
  RowSelector(const Layout& layout, const ReadOptions& options, Statement& statement)
      : layout_(layout), options_(options), skipped_(statement.skipped) {}

  RowSelection select(const tables::Table& table) {
    for (std::size_t at = 0; at < table.rows.size(); ++at) {
      const tables::Row& row = table.rows[at];
      if (options_.skip_rows.contains(row.number)) {
        skipped_["requested"].push_back(row.number);
      } else if (at >= layout_.first_row) {
        classify(row, table.sheet.empty());
      } else if (row.number != layout_.headings.number) {
        read_labels(row);
        read_period(row);
      }
    }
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
    if (const std::string text = joined(row);
        tables::matches("unit_label", text) && tables::matches("scaled_unit", text))
      throw tables::Refusal("unit", {row.number}, tables::excerpt(text));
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
      if (is_balance_label(label) && has_digit(value)) {
        candidates_.push_back({{&row, label, value}, layout_.has("account") ? "" : account_, currency_});
      } else if (role == "account" && has_digit(value) && !options_.columns.contains(role)) {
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
      if (const tables::Cell& cell = layout_.cell(row, role); has_digit(cell)) return &cell;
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
    if (std::ranges::equal(row.cells, layout_.headings.cells, {}, &tables::Cell::text, &tables::Cell::text))
      return "note";
    // WeChat Pay ends with a second table: a row of headings and a row of totals.
    if (label_of(row) == "summary") summary_row_ = row.number + 1;
    if (row.number == summary_row_) return "total";
    if (tables::matches("data_start", tables::normalized(layout_.cell(row, "date").text)) ||
        tables::matches("data_start", row.at(0).text))
      return {};
    if (read_labels(row)) return "note";
    const auto is_total = [](const tables::Cell& cell) {
      return tables::matches("total", tables::normalized(cell.text));
    };
    if (has_reference ? is_total(row.at(0)) : std::ranges::any_of(row.cells, is_total)) return "total";
    if (has_reference && has_amount_text(row)) return {};
    return figure(row, {"amount", "credit", "debit", "balance"}) == nullptr ? "note" : "";
  }

  void classify(const tables::Row& row, bool is_csv) {
    const bool has_reference = std::ranges::any_of(
        layout_.references, [&](const Column& column) { return has_digit(row.at(column.index)); });
    const std::string label = has_reference || layout_.has("member") ? "" : label_of(row);
    const tables::Cell* balance =
        is_balance_label(label) ? figure(row, {"balance", "amount", "credit"}) : nullptr;
    std::string reason;
    if (layout_.has("member")) {
      const std::string member = tables::normalized(layout_.cell(row, "member").text);
      if (member.empty() || tables::matches("member_total", member)) reason = "total";
    } else if (balance == nullptr && !tables::looks_like_date(layout_.cell(row, "date"))) {
      reason = undated_reason(row, has_reference);
    }
    if (!reason.empty()) return skipped_[reason].push_back(row.number);

    for (std::size_t at = layout_.headings.cells.size(); is_csv && at > 0 && at < row.cells.size(); ++at) {
      if (!row.cells[at].text.empty()) throw tables::Refusal("extra_cells", {row.number});
    }
    // A merged cell names the account only in its first row.
    if (const tables::Cell& cell = layout_.cell(row, "account"); !cell.text.empty()) account_ = cell.text;
    const std::string& currency = layout_.cell(row, "currency").text;
    const bool is_transaction = balance == nullptr && !layout_.cell(row, "date").text.empty();
    if (!currency.empty() || (layout_.has("currency") && is_transaction))
      currency_ = currency_code(currency, layout_.location(row, "currency"));
    candidates_.push_back(
        {balance == nullptr ? SelectedRow{&row, {}, {}} : SelectedRow{&row, label, *balance}, account_,
         currency_});
  }

  [[nodiscard]] bool is_booked(const tables::Row& row) const {
    const std::string& text = layout_.cell(row, "status").text;
    if (!layout_.has("status") || (text.empty() && layout_.cell(row, "date").text.empty())) return true;
    const std::string status = options_.meaning("statuses", text);
    if (status.empty())
      throw tables::Refusal("status", layout_.location(row, "status"), tables::excerpt(text));
    return status == "booked";
  }

  void filter() {
    const auto is_foreign = [this](const std::string& code) {
      return !code.empty() && code != options_.currency;
    };
    for (const auto& [role, column] : layout_.columns) {
      if (is_foreign(tables::currency_named(column.unit)))
        throw tables::Refusal("other_currency", layout_.location(layout_.headings, role), options_.currency);
    }
    std::vector<std::string> accounts;
    for (const Candidate& one : candidates_) {
      if (one.selected.label.empty() && !is_foreign(one.currency)) accounts.push_back(one.account);
    }
    const std::string account = choose_account(accounts, options_.account);
    for (Candidate& one : candidates_) {
      const tables::Row& row = *one.selected.row;
      if (is_foreign(one.currency)) {
        skipped_["currency"].push_back(row.number);
      } else if (!account.empty() && !one.account.empty() && tables::word_key(one.account) != account) {
        skipped_["account"].push_back(row.number);
      } else if (one.selected.label.empty() && !is_booked(row)) {
        skipped_["unbooked"].push_back(row.number);
      } else {
        selection_.rows.push_back(std::move(one.selected));
      }
    }
    if (accounts.empty() && is_foreign(currency_))
      throw tables::Refusal("other_currency", {}, options_.currency);
  }

  const Layout& layout_;
  const ReadOptions& options_;
  std::map<std::string, std::vector<std::size_t>>& skipped_;
  RowSelection selection_;
  std::vector<Candidate> candidates_;
  std::string account_;   // the latest that a title or a row has named
  std::string currency_;  // likewise
  std::size_t summary_row_ = 0;
};

}  // namespace

RowSelection select_rows(const tables::Table& table, const Layout& layout, const ReadOptions& options,
                         Statement& statement) {
  return RowSelector(layout, options, statement).select(table);
}

}  // namespace circula::cli::bank
