// Finds the headings of a sheet, which may follow title rows and may occupy several rows.
#pragma once

#include <functional>

#include "readers/tables/sheet.h"

namespace circula::cli::tables {

struct Headings {
  Row row;  // one text for each column
  std::vector<std::vector<std::string>> remarks = {};
  std::size_t begin = 0, end = 0;  // their positions in Sheet::rows
};

// Whether the reader knows a column by this text.
using IsHeading = std::function<bool(const std::string&)>;

// For each of the first rows: the headings, if they were to start there.
[[nodiscard]] std::vector<Headings> heading_candidates(const Sheet& sheet, const IsHeading& is_heading);

// Separates titles, headings and the rows below, and leaves out repeated headings. Throws the sheet's fault.
void take_headings(Sheet& sheet, Headings headings);

}  // namespace circula::cli::tables
