// Finds the units that a sheet states outside its data: in its name, titles, headings, totals and footnotes.
#pragma once

#include "readers/tables/sheet.h"
#include "readers/tables/unit.h"

namespace circula::cli::tables {

struct StatedUnit {
  std::string text;
  std::optional<Unit> unit;  // empty if the text is not understood
  bool is_mention = false;   // a currency within a sentence, which can contradict but not decide
};

// The units that apply to the whole sheet. REQUIRES that its notes and totals are in `sheet.reading`. Throws Refusal
// for a text that may state a unit, but is not understood.
[[nodiscard]] std::vector<StatedUnit> sheet_units(const Sheet& sheet, const Options& options);

// The units in one column's heading. With `is_strict`, every bracketed note must be understood.
[[nodiscard]] std::vector<StatedUnit> heading_units(const Sheet& sheet, std::size_t column, bool is_strict);

}  // namespace circula::cli::tables
