// Reads a column of amounts, prices or counts in the unit that the sheet states for it. The unit may be in a title, a
// footnote, the heading, another cell of the row, the cell itself or its number format. The functions throw Refusal.
#pragma once

#include "readers/tables/cell_amount.h"
#include "readers/tables/stated_units.h"

namespace circula::cli::tables {

enum class FigureKind : std::uint8_t { kAmount, kPrice, kCount };

struct Figure {
  Cell number;                    // without its unit
  int exponent = 0;               // multiplies it to give the main currency unit for one `measure`
  std::string measure = {};       // what a price is for, or what a count counts; empty if not stated
  std::string measure_text = {};  // as the sheet states it
  std::vector<StatedUnit> currencies = {};

  // The code of the currency that its units name; empty if there is none.
  [[nodiscard]] std::string currency() const;
};

class FigureColumn {
 public:
  // `units` are the sheet_units(). For `is_strict`, see heading_units().
  FigureColumn(Sheet& sheet, std::size_t column, FigureKind kind, const std::vector<StatedUnit>& units,
               const Options& options, bool is_strict = true);

  // Also reads the unit of each price from this column, whatever its heading.
  void add_unit_column(std::size_t column) { unit_columns_[column] = true; }
  [[nodiscard]] bool is_unit_column(std::size_t column) const { return unit_columns_.contains(column); }

  // Notes in the sheet's `reading` which units it has applied.
  [[nodiscard]] Figure read(const Row& row) const;
  // For a figure outside the column that has the column's unit, such as an opening balance.
  [[nodiscard]] Figure read(const Cell& cell, std::size_t row,
                            const std::vector<StatedUnit>& beside = {}) const;
  // In minor units of the parser's currency, times 10^`places`.
  [[nodiscard]] std::int64_t amount(const Figure& figure, const AmountParser& parser, const Location& where,
                                    int places = 0) const;

 private:
  [[nodiscard]] std::vector<StatedUnit> row_units(const Row& row) const;
  [[nodiscard]] Unit fitted(const StatedUnit& stated, const Location& where) const;

  Sheet& sheet_;
  std::size_t column_;
  std::string heading_;
  FigureKind kind_;
  const Options& options_;
  std::vector<StatedUnit> units_;             // of the whole column
  std::map<std::size_t, bool> unit_columns_;  // true if the heading says that the unit is the price's
};

// "1.5" for "1.5万元", and any other cell unchanged.
[[nodiscard]] Cell without_unit(const Cell& cell);
// A count in plain digits, if it is scaled; otherwise as written. Empty if it cannot be scaled.
[[nodiscard]] std::optional<std::string> count_text(const Figure& figure);

}  // namespace circula::cli::tables
