#include "readers/imports/sheet_figures.h"

#include <algorithm>
#include <boost/json.hpp>
#include <ranges>

#include "ledger/values/currency.h"
#include "readers/imports/deposit_checks.h"
#include "readers/imports/deposit_groups.h"
#include "readers/tables/figure_column.h"
#include "readers/tables/row_kind.h"
#include "readers/tables/unread_text.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::importing {
namespace {

// `problem` classifies it for programs.
void add_refusal(InputRow& row, const std::string& column, const std::string& problem,
                 const std::string& value, const tables::Refusal& refusal) {
  row.problems.push_back({column, problem, value, refusal.cause(), {}, "table"});
}

class FigureReader {
 public:
  FigureReader(const imports::Kind& kind, tables::Sheet& sheet, tables::Layout& layout,
               const SheetOptions& options, std::vector<InputRow>& rows)
      : kind_(kind), sheet_(sheet), layout_(layout), options_(options) {
    for (InputRow& input : rows) {
      const auto row = std::ranges::lower_bound(sheet.rows, input.number, {}, &tables::Row::number);
      if (row != sheet.rows.end() && row->number == input.number &&
          sheet.reading.reason(input.number).empty())
        rows_.push_back({&*row, &input});
    }
    if (kind.name == "deposits" && layout.has("amount"))
      groups_.emplace(sheet, layout, options.table, options.layouts);
  }

  LayoutReview read() {
    for (const imports::Column& column : kind_.columns) {
      if (column.type == "amount") read_amounts(column.name);
      if (!layout_.has(column.name)) continue;
      if (column.type == "percent") read_percentages(column.name);
      if (column.type == "number" || column.name == "persons") read_counts(column.name);
      for (const auto& [row, input] : rows_) check_cell(column, *row, *input);
      report_cells("guard", column.name, &tables::Cell::was_guarded);
      if (column.type == "reference" || column.type == "identifier")
        report_cells("lost_digits", column.name,
                     [](const tables::Cell& cell) { return tables::matches("lost_digits", cell.text); });
    }
    if (groups_) return review_deposits(*groups_);
    check_uniform();
    return {};
  }

 private:
  struct RowPair {
    const tables::Row* row;
    InputRow* input;
  };

  [[nodiscard]] std::size_t position(const std::string& name) const { return layout_.columns.at(name).index; }

  [[nodiscard]] std::string default_of(const std::string& name) const {
    const auto given = options_.defaults.find(name);
    return given == options_.defaults.end() ? "" : given->second;
  }

  void check_cell(const imports::Column& column, const tables::Row& row, InputRow& input) const {
    const tables::Cell& cell = row.at(position(column.name));
    // The code 1.10 is stored as 1.1, which can be another entry's.
    const std::size_t point = cell.text.find('.');
    if (column.type == "identifier" && cell.is_number && cell.format && point != std::string::npos &&
        std::cmp_less(cell.text.size() - point - 1, cell.format->decimals))
      input.problems.push_back({column.name, "rounded", cell.text});
    const bool is_struck = cell.is_struck && options_.table.hidden_rows != "read";
    if ((!cell.is_error && !is_struck) ||
        std::ranges::count(input.problems, column.name, &imports::Problem::column) > 0)
      return;
    const std::string problem = cell.is_error ? "error_value" : "struck";
    add_refusal(input, column.name, problem, cell.text, layout_.refusal(problem, row, column.name));
  }

  void report_cells(const std::string& note, const std::string& name,
                    const std::function<bool(const tables::Cell&)>& applies) {
    std::set<std::size_t> rows;
    for (const auto& [row, input] : rows_) {
      if (applies(row->at(position(name)))) rows.insert(row->number);
    }
    if (!rows.empty()) sheet_.reading.add({note, tables::row_list(rows), sheet_.heading(position(name))});
  }

  // "2.5" under "Fee (%)" or "25" under "Fee (‰)".
  void read_percentages(const std::string& name) {
    const std::string note = tables::split_heading(sheet_.heading(position(name))).note;
    for (const auto& [row, input] : rows_) {
      const tables::Cell& cell = row->at(position(name));
      if (cell.format && cell.format->is_percent) continue;
      const auto parts = tables::captures("rate", tables::normalized(cell.text));
      if (parts.empty()) continue;
      const std::string sign = !parts[1].empty()
                                   ? parts[1]
                                   : (cell.format && !cell.format->unit.empty() ? cell.format->unit : note);
      if (sign != "%" && sign != "‰") continue;
      input->cells[name] = tables::shifted_decimal(parts[0], sign == "%" ? 0 : -1) + "%";
      if (parts[1].empty())
        sheet_.reading.add({"unit", tables::excerpt(sign), sheet_.heading(position(name))});
    }
  }

  void read_counts(const std::string& name) {
    const std::string measure = name == "rows" ? "row" : (name == "size_bytes" ? "byte" : "person");
    auto units = tables::sheet_units(sheet_, options_.table);
    std::erase_if(units, [&](const tables::StatedUnit& one) { return one.unit->counted != measure; });
    const tables::FigureColumn column(sheet_, position(name), tables::FigureKind::kCount, units,
                                      options_.table,
                                      /*is_strict=*/false);
    for (const auto& [row, input] : rows_) {
      const tables::Cell& cell = row->at(position(name));
      if (cell.text.empty()) continue;
      const std::size_t notes = sheet_.reading.notes.size();
      try {
        const tables::Figure figure = column.read(*row);
        if (!figure.measure.empty() && figure.measure != measure && figure.measure != "item")
          throw tables::Refusal("unit_unknown", {}, tables::excerpt(figure.measure_text));
        const auto text = tables::count_text(figure);
        if (!text) input->problems.push_back({name, "number", cell.text});
        if (text && *text != cell.text) input->cells[name] = *text;
      } catch (const tables::Refusal& refusal) {
        sheet_.reading.notes.resize(notes);
        add_refusal(*input, name, "unit", cell.text, refusal);
      }
    }
  }

  void read_amounts(const std::string& name) {
    const bool is_deposit = kind_.name == "deposits";
    const auto units =
        layout_.has(name) ? tables::sheet_units(sheet_, options_.table) : std::vector<tables::StatedUnit>();
    for (const std::string& role : {name, std::string("debit")}) {
      if (!layout_.has(role)) continue;
      const auto kind = is_deposit ? tables::FigureKind::kAmount : tables::FigureKind::kPrice;
      tables::FigureColumn& column =
          columns_.try_emplace(role, sheet_, position(role), kind, units, options_.table).first->second;
      if (layout_.has("unit")) column.add_unit_column(position("unit"));
    }
    for (const auto& [row, input] : rows_)
      transfers_.push_back(is_deposit ? read_amount(name, *row, *input) : read_price(name, *row, *input));
    if (!layout_.has(name)) return;
    if (groups_) {
      tables::Options chosen = options_.table;
      chosen.columns.insert(options_.headings.begin(), options_.headings.end());
      add_doubts(select_deposits(sheet_, layout_, transfers_, chosen, *groups_));
      add_doubts(contradicted_deposits(sheet_, layout_, transfers_, options_.table));
    } else {
      check_totals(name, false);
    }
    check_unread(is_deposit);
    if (groups_) add_payout_cells();
  }

  void add_payout_cells() {
    for (const auto& [pair, one] : std::views::zip(rows_, transfers_)) {
      InputRow& input = *pair.input;
      if (!one.payout.empty()) input.cells[imports::kPayoutCell] = one.payout;
      if (one.flow.empty()) continue;
      input.cells[imports::kFlowCell] = one.flow;
      input.cells["amount"] = ledger::format_amount(std::abs(one.amount + one.debit), one.currency);
      std::erase_if(input.problems,
                    [](const imports::Problem& found) { return found.problem == "other_column"; });
    }
  }

  LayoutReview review_deposits(DepositGroups& groups) {
    std::set<std::size_t> faulty;
    for (const auto& [row, input] : rows_) {
      if (!input->problems.empty()) faulty.insert(row->number);
    }
    LayoutReview review = groups.review(transfers_, faulty, options_.can_ask);
    // A bank may count and add only the rows that the answer will keep.
    if (review.question && options_.can_ask) return review;
    check_descriptions(sheet_);
    check_totals("amount", true);
    return review;
  }

  void check_totals(const std::string& name, bool is_deposit) {
    if (has_invalid_amount(name)) return;
    // Totals are not imported, so their units must not be reported as applied.
    const std::size_t notes = sheet_.reading.notes.size();
    std::multimap<std::size_t, std::int64_t> stated;
    for (const auto& [number, cell] :
         is_deposit ? stated_totals(sheet_) : decltype(stated_totals(sheet_))()) {
      tables::Row row{number, std::vector<tables::Cell>(position(name))};
      row.cells.push_back(cell);
      if (const auto total = addend_in(row, name)) stated.emplace(number, total->amount);
    }
    const auto addend = [&](const tables::Row& row) { return addend_in(row, name); };
    if (const auto wrong = tables::wrong_totals(sheet_, addend, stated); !wrong.empty())
      throw tables::Refusal("wrong_total", {*wrong.begin(), sheet_.heading(position(name))});
    sheet_.reading.notes.resize(notes);
  }

  // A status that varies may exclude some of the rows.
  void check_uniform() {
    for (std::size_t at = 0; at < sheet_.headings.cells.size(); ++at) {
      const std::string heading = sheet_.heading(at);
      const auto is_here = [at](const auto& role) { return role.second.index == at; };
      if (!tables::matches("status_heading", tables::word_key(heading)) ||
          std::ranges::any_of(layout_.columns, is_here) || options_.table.ignores(heading))
        continue;
      std::set<std::string_view> seen{""};
      std::vector<std::string> values;
      for (const auto& [row, input] : rows_) {
        if (input->problems.empty() && sheet_.reading.reason(row->number).empty() &&
            seen.insert(row->at(at).text).second)
          values.push_back(row->at(at).text);
      }
      if (values.size() < 2) continue;
      if (std::ranges::any_of(values, [&](const std::string& value) {
            return tables::matches("adverse_status", tables::normalized(value));
          }))
        throw tables::Refusal("mixed_rows", {}, tables::excerpt(heading), tables::excerpts(values));
      sheet_.reading.add({"unknown_terms", tables::excerpts(values), heading});
    }
  }

  void check_unread(bool is_deposit) {
    const auto texts = tables::unread_texts(sheet_);
    for (const tables::UnreadText& one : texts) {
      if (!is_deposit && one.row != 0 && tables::matches("price_terms", one.rest))
        throw tables::Refusal("price_terms", {one.row}, tables::excerpt(one.text));
    }
    tables::report_unread_texts(sheet_, texts);
    const char* pattern = is_deposit ? "changes_deposit" : "changes_price";
    for (const auto& [row, input] : rows_) {
      auto at = tables::doubtful_column(sheet_, layout_, *row, pattern, options_.table);
      if (!at && !input->cells.contains("currency"))
        at = tables::doubtful_column(sheet_, layout_, *row, "exchange_rate", options_.table);
      if (at)
        add_refusal(*input, "", "other_column", "",
                    tables::Refusal("other_column", {row->number}, tables::excerpt(sheet_.heading(*at)),
                                    tables::excerpt(row->cells[*at].text)));
    }
  }

  [[nodiscard]] bool has_invalid_amount(const std::string& name) const {
    return std::ranges::any_of(rows_, [&](const RowPair& one) {
      return sheet_.reading.reason(one.row->number).empty() &&
             std::ranges::count(one.input->problems, name, &imports::Problem::column) > 0;
    });
  }

  void add_doubts(const std::map<std::size_t, tables::Refusal>& doubts) {
    for (const auto& [row, input] : rows_) {
      const auto doubt = doubts.find(row->number);
      if (doubt != doubts.end()) add_refusal(*input, "", doubt->second.problem(), "", doubt->second);
    }
  }

  std::optional<tables::Addend> addend_in(const tables::Row& row, const std::string& name) {
    try {
      const std::int64_t minor = minor_units(row, name, columns_.at(name).read(row));
      return {{minor, minor < 0 || layout_.direction(row, options_.table) == "debit"}};
    } catch (const tables::Refusal&) {
      return std::nullopt;
    }
  }

  [[nodiscard]] std::string given_currency(const tables::Row& row) const {
    const std::string& text = layout_.cell(row, "currency").text;
    return text.empty() ? default_of("currency") : text;
  }

  // Empty if it is absent, or unknown, which the planner reports.
  [[nodiscard]] std::string stated_currency(const tables::Row& row, const tables::Figure& figure) const {
    const std::string given = given_currency(row);
    return given.empty() ? figure.currency() : options_.table.meaning("currencies", given);
  }

  [[nodiscard]] std::string currency_of(const tables::Row& row, const tables::Figure& figure) const {
    const std::string code = stated_currency(row, figure);
    return code.empty() ? kind_.find("currency")->otherwise : code;
  }

  std::int64_t minor_units(const tables::Row& row, const std::string& role, const tables::Figure& figure) {
    const std::string currency = currency_of(row, figure);
    const auto [parser, is_new] = parsers_.try_emplace(currency, currency, options_.table.decimal_mark);
    for (auto column = columns_.begin(); is_new && column != columns_.end(); ++column) {
      for (const RowPair& one : rows_)
        parser->second.observe(tables::without_unit(layout_.cell(*one.row, column->first)));
    }
    return columns_.at(role).amount(figure, parser->second, layout_.location(row, role));
  }

  // What a price is for becomes the product's pricing unit.
  void apply_measure(const tables::Row& row, const tables::Figure& figure, InputRow& input) const {
    const imports::Column* unit = kind_.find("unit");
    if (unit == nullptr) return;
    const std::string& cell = layout_.cell(row, "unit").text;
    const bool is_understood = tables::parse_unit(cell) || tables::parse_unit("/" + cell);
    if (!is_understood) return;
    const std::string given = default_of("unit");
    if (figure.measure.empty() || figure.measure == "item") {
      if (!cell.empty() && figure.exponent != 0) input.cells["unit"] = given;
      return;
    }
    const tables::Unit chosen = tables::parse_unit(given).value_or(tables::Unit{});
    if (cell.empty() && !given.empty() && chosen.per != figure.measure && chosen.counted != figure.measure)
      throw tables::Refusal("unit_conflict", {}, tables::excerpt(figure.measure_text),
                            tables::excerpt(given));
    const bool is_standard = std::ranges::count(unit->choices.values, figure.measure) != 0;
    input.cells["unit"] = is_standard ? figure.measure : figure.measure_text;
  }

  // A price that fails gets a second reading: without the residue of a program's arithmetic, as in 7543.0000000000001,
  // or for a unit in the seller's words, as in 100元/500次.
  Transfer read_price(const std::string& name, const tables::Row& row, InputRow& input) {
    InputRow again = input;
    const std::size_t problems = input.problems.size(), notes = sheet_.reading.notes.size();
    Transfer transfer = read_amount(name, row, input);
    if (input.problems.size() == problems || !layout_.has(name)) return transfer;
    const std::string text = tables::normalized(layout_.cell(row, name).text);
    const auto residue = tables::captures("residue", text), own = tables::captures("own_unit", text);
    const bool has_other_unit = !layout_.cell(row, "unit").text.empty() || !default_of("unit").empty();
    if (residue.empty() && (own.empty() || has_other_unit)) return transfer;
    tables::Row changed = row;
    changed.cells[position(name)] = {
        residue.empty() ? own[0] : tables::number_cell(tables::parse_double(residue[0])).text + residue[1]};
    sheet_.reading.notes.resize(notes);
    read_amount(name, changed, again);
    if (again.problems.size() != problems || (residue.empty() && again.cells["unit"].is_string()))
      return transfer;
    if (residue.empty()) again.cells["unit"] = own[1];
    if (!residue.empty())
      sheet_.reading.add({"residue", tables::excerpt(residue[0]), sheet_.heading(position(name))});
    input = std::move(again);
    return transfer;
  }

  Transfer read_amount(const std::string& name, const tables::Row& row, InputRow& input) {
    Transfer transfer{&row, 0, 0, currency_of(row, {})};
    const std::string text = layout_.has(name) ? row.at(position(name)).text : "";
    const std::string written = text.empty() ? default_of(name) : text;
    const std::size_t notes = sheet_.reading.notes.size();
    try {
      if (layout_.has("debit") && !layout_.cell(row, "debit").text.empty())
        transfer.debit = minor_units(row, "debit", columns_.at("debit").read(row));
      const tables::Figure figure = layout_.has(name) ? columns_.at(name).read(row) : tables::Figure{};
      transfer.currency = currency_of(row, figure);
      apply_currency(row, figure, input);
      apply_measure(row, figure, input);
      if (written.empty()) return transfer;
      if (kind_.name != "deposits" && tables::matches("on_request", tables::normalized(written))) {
        input.cells[name] = imports::kOnRequest;
        return transfer;
      }
      const bool is_free = tables::matches("free", tables::normalized(written));
      if (!is_free)
        transfer.amount =
            text.empty() ? parse_default(written, transfer.currency) : minor_units(row, name, figure);
      input.cells[name] = ledger::format_amount(transfer.amount, transfer.currency);
    } catch (const tables::Refusal& refusal) {
      // Nothing says which of the rows the amount belongs to.
      if (refusal.problem() == "merged_amount") throw;
      const bool is_unit = refusal.problem().starts_with("unit");
      if (is_unit) sheet_.reading.notes.resize(notes);
      if (refusal.problem() == "amount") {
        input.problems.push_back({name, "amount", written, transfer.currency});
      } else {
        add_refusal(input, name, is_unit ? "unit" : "amount", written, refusal);
      }
    }
    return transfer;
  }

  void apply_currency(const tables::Row& row, const tables::Figure& figure, InputRow& input) {
    const std::string code = stated_currency(row, figure);
    if (code.empty()) return;
    input.cells["currency"] = code;
    if (given_currency(row).empty()) sheet_.reading.add({"currency", code});
  }

  // The sheet's unit does not apply to --set.
  [[nodiscard]] std::int64_t parse_default(const std::string& text, const std::string& currency) const {
    tables::AmountParser parser(currency, options_.table.decimal_mark);
    parser.observe({text});
    return parser.parse({text}, {});
  }

  const imports::Kind& kind_;
  tables::Sheet& sheet_;
  const tables::Layout& layout_;
  const SheetOptions& options_;
  std::vector<RowPair> rows_;                            // not skipped as notes or totals
  std::map<std::string, tables::FigureColumn> columns_;  // the amount, and a deposit's debit
  std::map<std::string, tables::AmountParser> parsers_;  // by currency
  std::vector<Transfer> transfers_;
  std::optional<DepositGroups> groups_;  // for deposits with amounts
};

}  // namespace

LayoutReview read_figures(const imports::Kind& kind, tables::Sheet& sheet, tables::Layout& layout,
                          const SheetOptions& options, std::vector<InputRow>& rows) {
  return FigureReader(kind, sheet, layout, options, rows).read();
}

}  // namespace circula::cli::importing
