#include "readers/tables/figure_column.h"

#include <algorithm>

#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

struct CellParts {
  Cell number;
  std::optional<StatedUnit> unit = {};
};

CellParts split_cell(const Cell& cell) {
  const auto parts =
      cell.is_number ? std::vector<std::string>() : captures("figure_with_unit", normalized(cell.text));
  Unit unit = parts.empty() ? Unit{} : parse_unit(parts[1]).value_or(Unit{});
  if (unit == Unit{}) return {cell};
  // "500 USD" is complete, and must not be multiplied.
  if (!unit.currency.empty()) unit.exponent = unit.exponent.value_or(0);
  return {{parts[0]}, StatedUnit{parts[1], unit}};
}

// A format such as 0.00 "DR" only repeats the sign.
bool repeats_sign(const Cell& cell) {
  return find_word("directions", cell.format->unit).meaning ==
         (cell.text.starts_with('-') ? "debit" : "credit");
}

bool misleads(const Cell& cell, int exponent) {
  const NumberFormat& format = *cell.format;
  // Many formats show a negative amount in red instead of with its sign.
  return format.is_percent || format.is_date || (format.hides_value && !cell.text.starts_with('-')) ||
         (format.scale != 0 && format.scale != -exponent);
}

}  // namespace

FigureColumn::FigureColumn(Sheet& sheet, std::size_t column, FigureKind kind,
                           const std::vector<StatedUnit>& units, const Options& options, bool is_strict)
    : sheet_(sheet), column_(column), heading_(sheet.heading(column)), kind_(kind), options_(options) {
  for (const StatedUnit& one : units) {
    const Unit& unit = one.unit.value();
    // A statement may be arranged "by month".
    const bool is_arrangement = kind == FigureKind::kAmount && unit == Unit{.per = unit.per};
    if (unit.counted.empty() != (kind == FigureKind::kCount) && !is_arrangement) units_.push_back(one);
  }
  for (StatedUnit& one : heading_units(sheet, column, is_strict)) units_.push_back(std::move(one));
  for (std::size_t at = 0; at < sheet.headings.cells.size(); ++at) {
    const auto parts = captures("unit_heading", word_key(sheet.headings.cells[at].text));
    if (!parts.empty()) unit_columns_[at] = parts[0].empty();
  }
}

std::vector<StatedUnit> FigureColumn::row_units(const Row& row) const {
  constexpr std::size_t kUnitBytesMax = 60;
  std::vector<StatedUnit> units;
  if (kind_ == FigureKind::kCount) {
    // A bare "Unit" belongs to the count before it.
    const auto next = unit_columns_.find(column_ + 1);
    if (next == unit_columns_.end() || next->second) return units;
    const std::string& text = row.at(column_ + 1).text;
    if (const auto unit = parse_unit(text); unit && !unit->counted.empty()) units.push_back({text, unit});
    return units;
  }
  for (std::size_t at = 0; at < row.cells.size(); ++at) {
    const std::string& text = row.cells[at].text;
    const auto column = unit_columns_.find(at);
    if (at == column_ || text.empty() || text.size() > kUnitBytesMax) continue;
    if (column == unit_columns_.end()) {
      if (matches("figure_start", text) || !hints_at_unit(normalized(text))) continue;
      // Nothing says to which column this unit belongs.
      if (const auto unit = parse_unit(text); unit && unit->counted.empty()) units.push_back({text, {}});
      continue;
    }
    const bool is_pricing_unit = column->second;
    auto unit = parse_unit(text);
    if (!unit && is_pricing_unit) unit = parse_unit("/" + text);
    if (!unit) {
      // 单位 also means an organisation.
      const std::string form = normalized(text);
      if (hints_at_unit(form) || matches(is_pricing_unit ? "period" : "figure_start", form))
        units.push_back({text, {}});
    } else if (unit->counted.empty() || is_pricing_unit) {
      units.push_back({text, unit});
    } else if (kind_ == FigureKind::kPrice) {
      // Under a bare "Unit", 万次 and 条 may belong to a quantity.
      const bool follows_quantity = at > 0 && at - 1 != column_ && matches("figure", row.cells[at - 1].text);
      if (unit->exponent) unit.reset();
      if (!unit || !follows_quantity) units.push_back({text, unit});
    }
  }
  return units;
}

Unit FigureColumn::fitted(const StatedUnit& stated, const Location& where) const {
  if (!stated.unit) {
    if (std::string code = options_.meaning("currencies", stated.text); !code.empty())
      return {std::move(code)};
    throw Refusal("unit_unknown", where, excerpt(stated.text));
  }
  Unit unit = *stated.unit;
  // "Price (千次)" is a price per 千次, and "Limit/万次" is a limit in 万次.
  if (kind_ == FigureKind::kPrice && !unit.counted.empty() && unit.per.empty())
    unit = {.per = unit.counted, .per_exponent = unit.exponent.value_or(0)};
  if (kind_ == FigureKind::kCount && unit.counted.empty() && !unit.per.empty() &&
      !matches("period", normalized(unit.per)))
    unit = {unit.currency, unit.per_exponent, unit.per};
  if (unit.per == "item" && unit.per_exponent == 0) unit.per.clear();
  const bool fits = kind_ == FigureKind::kCount
                        ? unit.currency.empty() && (unit.per.empty() || unit.per == "month")
                        : unit.counted.empty() && (kind_ == FigureKind::kPrice || unit.per.empty());
  if (!fits) throw Refusal("unit_unknown", where, excerpt(stated.text));
  return unit;
}

Figure FigureColumn::read(const Row& row) const {
  if (kind_ != FigureKind::kCount && sheet_.is_merged(row, column_))
    throw Refusal("merged_amount", {row.number, heading_}, excerpt(row.at(column_).text));
  return read(row.at(column_), row.number, row_units(row));
}

Figure FigureColumn::read(const Cell& cell, std::size_t row, const std::vector<StatedUnit>& beside) const {
  const Location where{row, heading_};
  if (cell.is_struck && options_.hidden_rows != "read") throw Refusal("struck", where, excerpt(cell.text));

  std::vector<StatedUnit> units = units_;
  units.insert(units.end(), beside.begin(), beside.end());
  CellParts parts = split_cell(cell);
  if (parts.unit) units.push_back(*parts.unit);
  if (cell.format && !cell.format->unit.empty() && !repeats_sign(cell))
    units.push_back({cell.format->unit, parse_unit(cell.format->unit)});

  Figure figure{std::move(parts.number)};
  const StatedUnit* scaled_by = nullptr;
  int per_exponent = 0;
  for (std::size_t at = 0; at < units.size(); ++at) {
    const StatedUnit& one = units[at];
    if (options_.ignores(one.text)) continue;
    const Unit unit = fitted(one, where);
    if (unit.exponent && !one.is_mention) {
      // A cell may contain 1.5万 in a column of yuan.
      const bool refines = at >= units_.size() && figure.exponent == 0;
      if (scaled_by != nullptr && figure.exponent != *unit.exponent && !refines)
        throw Refusal("unit_conflict", where, excerpt(one.text), excerpt(scaled_by->text));
      scaled_by = &one;
      figure.exponent = *unit.exponent;
    }
    if (const std::string& measure = kind_ == FigureKind::kCount ? unit.counted : unit.per;
        !measure.empty()) {
      if (!figure.measure.empty() && (figure.measure != measure || per_exponent != unit.per_exponent))
        throw Refusal("unit_conflict", where, excerpt(one.text), excerpt(figure.measure_text));
      figure.measure = measure;
      figure.measure_text = one.text;
      per_exponent = unit.per_exponent;
    }
    if (!unit.currency.empty()) figure.currencies.push_back({one.text, unit, one.is_mention});
    if (unit.exponent.value_or(0) != 0 || !unit.per.empty())
      sheet_.reading.add({"unit", excerpt(one.text), heading_});
  }
  if (cell.format && !options_.ignores(cell.format->code)) {
    if (misleads(cell, figure.exponent)) throw Refusal("number_format", where, excerpt(cell.format->code));
    figure.exponent += cell.format->scale;
  }
  figure.exponent -= per_exponent;
  return figure;
}

std::string Figure::currency() const {
  for (const StatedUnit& one : currencies) {
    if (std::string code = currency_named(one.unit->currency); !code.empty() && !one.is_mention) return code;
  }
  return {};
}

std::int64_t FigureColumn::amount(const Figure& figure, const AmountParser& parser, const Location& where,
                                  int places) const {
  for (const StatedUnit& one : figure.currencies) {
    if (!denotes_currency(one.unit->currency, parser.currency()) &&
        options_.meaning("currencies", one.text) != parser.currency())
      throw Refusal("unit_currency", where, excerpt(one.text), parser.currency());
  }
  return parser.parse(figure.number, where, figure.exponent + places);
}

Cell without_unit(const Cell& cell) { return split_cell(cell).number; }

std::optional<std::string> count_text(const Figure& figure) {
  if (figure.exponent == 0) return figure.number.text;
  std::string text = normalized(figure.number.text);
  if (!matches("plain_decimal", text)) return std::nullopt;
  std::erase(text, ',');
  return shifted_decimal(text, figure.exponent);
}

}  // namespace circula::cli::tables
