#include "readers/statements/statement_table.h"

#include <algorithm>

#include "readers/statements/row_selection.h"
#include "readers/tables/cell_date.h"
#include "readers/tables/figure_column.h"
#include "readers/tables/row_kind.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::bank {
namespace {

class TableReader {
 public:
  TableReader(tables::Sheet& sheet, const Layout& layout, const ReadOptions& options)
      : sheet_(sheet),
        layout_(layout),
        options_(options),
        selection_(select_rows(sheet, layout, options)),
        amounts_(options.currency, options.decimal_mark),
        dates_(options.date_order, sheet.has_1904_dates) {
    auto units = tables::sheet_units(sheet, options);
    // The selection has applied the currency of each row and section.
    for (tables::StatedUnit& one : units) {
      if (selection_.has_currencies) one.unit->currency.clear();
    }
    for (const char* role : {"amount", "credit", "debit", "balance"}) {
      if (!layout.has(role)) continue;
      figures_.try_emplace(role, sheet, layout.columns.at(role).index, tables::FigureKind::kAmount, units,
                           options,
                           /*is_strict=*/false);
      for (const SelectedRow& one : selection_.rows)
        amounts_.observe(tables::without_unit(layout.cell(*one.row, role)));
    }
    for (const SelectedRow& one : selection_.rows) amounts_.observe(tables::without_unit(one.balance));
    for (const tables::Cell& date : selection_.period_dates) dates_.observe(date);
    for (const tables::Cell& date : selection_.dates) dates_.observe(date);
    statement_.is_ledger_export = std::ranges::any_of(sheet.headings.cells, [](const tables::Cell& heading) {
      return tables::find_word("labels", heading.text).meaning == "ledger_export";
    });
  }

  Statement read_members() {
    for (const SelectedRow& one : selection_.rows) {
      if (one.label.empty())
        statement_.members.push_back(
            {one.row->number, layout_.member(*one.row), required_amount(*one.row, "balance")});
    }
    statement_.reading = sheet_.reading;
    return std::move(statement_);
  }

  Statement read_transactions() {
    for (const SelectedRow& one : selection_.rows) {
      if (one.label.empty()) read_row(*one.row);
    }
    check_totals();
    check_no_unnamed_direction();
    const bool negate_debits = !debits_are_negative();
    std::vector<Item> items;
    for (Transaction& one : transactions_) {
      if (one.is_debit && negate_debits) one.item.line.amount_minor *= -1;
      items.push_back(std::move(one.item));
    }
    read_period();
    // The dates suggest whether the newest row comes first, and the running balance confirms it.
    const bool is_descending = !items.empty() && items.front().line.day > items.back().line.day;
    Statement likely = in_order(items, is_descending);
    if (likely.gaps.empty()) return likely;
    Statement other = in_order(items, !is_descending);
    return other.gaps.empty() ? other : likely;
  }

 private:
  struct Transaction {
    const tables::Row* row = nullptr;
    Item item;              // with the amount as written
    bool is_debit = false;  // by its column, or by the direction column
  };

  [[nodiscard]] std::int64_t required_amount(const tables::Row& row, const std::string& role) const {
    const tables::FigureColumn& column = figures_.at(role);
    return column.amount(column.read(row), amounts_, layout_.location(row, role));
  }

  [[nodiscard]] std::optional<std::int64_t> amount(const tables::Row& row, const std::string& role) const {
    if (layout_.cell(row, role).text.empty()) return std::nullopt;
    if (role == "balance" && sheet_.is_merged(row, layout_.columns.at(role).index)) return std::nullopt;
    return required_amount(row, role);
  }

  // It has the unit of the balance column, or else that of the amounts.
  [[nodiscard]] std::int64_t stated_balance(const SelectedRow& one) const {
    const std::string role = layout_.has("balance") ? "balance" : main_role();
    const tables::FigureColumn& column = figures_.at(role);
    return column.amount(column.read(one.balance, one.row->number), amounts_,
                         {one.row->number, {}, "balance"});
  }

  [[nodiscard]] std::string main_role() const { return layout_.has("amount") ? "amount" : "credit"; }

  // Only a warning, because banks also put counts and the totals of other periods there.
  void check_totals() {
    for (const auto& column : figures_) {
      const std::string& role = column.first;
      if (role == "balance") continue;
      const auto wrong =
          tables::wrong_totals(sheet_, [&](const tables::Row& row) -> std::optional<tables::Addend> {
            if (sheet_.reading.reason(row.number) == "total" && !tables::is_total_row(sheet_, row)) return {};
            try {
              const std::int64_t minor = required_amount(row, role);
              return {{minor, minor < 0 || layout_.direction(row, options_) == "debit"}};
            } catch (const tables::Refusal&) {
              return {};
            }
          });
      if (!wrong.empty())
        sheet_.reading.add({"wrong_total", tables::row_list(wrong), layout_.columns.at(role).heading});
    }
  }

  [[nodiscard]] std::vector<std::string> references(const tables::Row& row) const {
    constexpr std::string_view kRecordPrefix = "record ";
    std::vector<std::string> found;
    const tables::Column* rounded = nullptr;
    for (const tables::Column& column : layout_.references) {
      const std::string& text = row.at(column.index).text;
      const std::string form = tables::normalized(text);
      if (tables::matches("rounded_reference", form)) {
        rounded = &column;
      } else if (!tables::matches("placeholder", form)) {
        found.push_back(statement_.is_ledger_export && text.starts_with(kRecordPrefix)
                            ? text.substr(kRecordPrefix.size())
                            : text);
        if (std::string padded = tables::padded_text(row.at(column.index)); padded != text)
          found.push_back(std::move(padded));
      }
    }
    if (rounded != nullptr && found.empty())
      throw tables::Refusal("rounded_reference", {row.number, rounded->heading},
                            tables::excerpt(row.at(rounded->index).text));
    return found;
  }

  void read_row(const tables::Row& row) {
    Transaction one{&row, {{row.number, 0, 0, references(row)}, {}}};
    Line& line = one.item.line;
    const auto main = amount(row, main_role()), debit = amount(row, "debit");
    // A row with only figures is a total if it equals the sum of the rows above.
    if (layout_.cell(row, "date").text.empty() && line.references.empty() && main.value_or(0) == main_sum_ &&
        debit.value_or(0) == debit_sum_) {
      sheet_.reading.skipped["total"].insert(row.number);
      return;
    }
    line.day = dates_.parse(layout_.cell(row, "date"), layout_.location(row, "date"));
    one.item.balance_minor = amount(row, "balance");
    if (!main && !debit && (!one.item.balance_minor || !line.references.empty()))
      throw layout_.refusal("amount", row, main_role());
    one.is_debit = debit.value_or(0) != 0;
    if (one.is_debit && main.value_or(0) != 0) throw tables::Refusal("both_sides", {row.number});
    line.amount_minor = one.is_debit ? *debit : main.value_or(0);
    std::int64_t& sum = one.is_debit ? debit_sum_ : main_sum_;
    sum += line.amount_minor;
    tables::check_limit("amount_digits", std::to_string(std::abs(sum)).size());

    if (line.amount_minor == 0) {
      sheet_.reading.skipped["zero"].insert(row.number);
    } else if (layout_.has("direction")) {
      one.is_debit = layout_.is_debit(row, options_);
    }
    if (layout_.is_flagged_reversal(row) && line.amount_minor > 0)
      throw layout_.refusal("reversal", row, "reversal");
    transactions_.push_back(std::move(one));
  }

  // Unsigned amounts beside a direction column with an unknown heading would all be read as credits.
  void check_no_unnamed_direction() const {
    if (!layout_.has("amount") || layout_.has("direction") || options_.columns.contains("direction")) return;
    if (std::ranges::any_of(transactions_,
                            [](const Transaction& one) { return one.item.line.amount_minor < 0; }))
      return;
    for (const Transaction& one : transactions_) {
      for (std::size_t at = 0; at < one.row->cells.size(); ++at) {
        const std::string& text = one.row->cells[at].text;
        if (options_.meaning("directions", text) == "debit" &&
            std::ranges::count(layout_.references, at, &tables::Column::index) == 0)
          throw tables::Refusal("unnamed_direction", {one.row->number, sheet_.heading(at)},
                                tables::excerpt(text));
      }
    }
  }

  // Some banks write every debit with a minus sign; others use it for a reversed debit (红字冲正).
  [[nodiscard]] bool debits_are_negative() const {
    if (!options_.debit_sign.empty()) return options_.debit_sign == "negative";
    const char* role = layout_.has("debit") ? "debit" : "amount";
    const tables::Row* negative = nullptr;
    const tables::Row* negative_reversal = nullptr;
    bool has_positive = false;
    for (const Transaction& one : transactions_) {
      if (!one.is_debit) continue;
      const bool is_reversal = layout_.is_flagged_reversal(*one.row) ||
                               std::ranges::any_of(one.row->cells, [](const tables::Cell& cell) {
                                 return tables::matches("reversal", tables::normalized(cell.text));
                               });
      const tables::Row*& first = is_reversal ? negative_reversal : negative;
      if (one.item.line.amount_minor < 0 && first == nullptr) first = one.row;
      if (one.item.line.amount_minor > 0 && !is_reversal) has_positive = true;
    }
    if (has_positive && negative != nullptr) throw layout_.refusal("debit_sign", *negative, role);
    if (has_positive) return false;
    if (negative != nullptr || layout_.columns.at(role).is_negative) return true;
    // Without ordinary debits, this could reverse a debit or a credit.
    if (negative_reversal != nullptr) throw layout_.refusal("debit_sign", *negative_reversal, role);
    return false;
  }

  void read_period() {
    std::vector<tables::Cell> bounds = selection_.period_dates;
    if (statement_.is_ledger_export) {
      for (const SelectedRow& one : selection_.rows) {
        const tables::Cell& date = layout_.cell(*one.row, "date");
        if (!one.label.empty() && !date.text.empty()) bounds.push_back(date);
      }
    }
    if (bounds.size() == 2) statement_.period = dates_.parse_period(bounds[0], bounds[1], {});
  }

  [[nodiscard]] Statement in_order(std::vector<Item> items, bool is_reversed) const {
    if (is_reversed) std::ranges::reverse(items);
    std::map<std::string, Item> stated;  // the earliest opening balance and the latest closing balance
    for (const SelectedRow& one : selection_.rows) {
      if (one.label.empty() || (stated.contains(one.label) && (one.label == "opening") != is_reversed))
        continue;
      stated[one.label] = {{one.row->number, 0, 0, {}}, stated_balance(one)};
    }
    for (const auto& [label, item] : stated)
      items.insert(label == "opening" ? items.begin() : items.end(), item);
    Statement statement = statement_;
    statement.reading = sheet_.reading;
    set_items(statement, items);
    return statement;
  }

  tables::Sheet& sheet_;
  const Layout& layout_;
  const ReadOptions& options_;
  Statement statement_;
  RowSelection selection_;
  std::map<std::string, tables::FigureColumn> figures_;  // by role
  tables::AmountParser amounts_;
  tables::DateParser dates_;
  std::vector<Transaction> transactions_;
  std::int64_t main_sum_ = 0;  // of the amount or credit column
  std::int64_t debit_sum_ = 0;
};

}  // namespace

Statement table_statement(tables::Sheet& sheet, tables::Headings headings, const ReadOptions& options) {
  tables::take_headings(sheet, std::move(headings));
  const Layout layout = statement_layout(sheet, options);
  TableReader reader(sheet, layout, options);
  return layout.has("member") ? reader.read_members() : reader.read_transactions();
}

}  // namespace circula::cli::bank
