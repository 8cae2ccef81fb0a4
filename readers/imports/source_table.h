// Reads a CSV, workbook, JSON Lines or DCAT file into headings and rows. The format is detected from the content.
#pragma once

#include <boost/json/value.hpp>
#include <functional>
#include <map>

#include "readers/tables/headings.h"

namespace circula::cli::importing {

struct SourceRow {
  std::size_t number = 0;  // as a spreadsheet or editor counts, or the position in a JSON array
  std::map<std::size_t, boost::json::value> cells;  // by the position of their heading
  bool has_extra_cells = false;
  std::string_view skip_reason = {};  // set by the JSON reader, from definitions/reconciliation/notes.json
};

struct SourceTable {
  std::vector<std::string> headings;
  std::vector<SourceRow> rows;
  tables::Sheet sheet = {};       // the same rows with all that a table displays, and its notes and totals
  std::uint64_t portal_rows = 0;  // the number of datasets that a CKAN search has found, on all its pages
};

// The number of columns that a candidate heading row supplies.
using HeadingScore = std::function<std::size_t(const std::vector<std::string>&)>;

[[nodiscard]] Result<SourceTable> read_source(std::string_view bytes, const tables::Options& options,
                                              const HeadingScore& score, const tables::IsHeading& is_heading);

// `text` is UTF-8, with \n after every line.
[[nodiscard]] Result<SourceTable> read_json_source(std::string_view text);

}  // namespace circula::cli::importing
