// The texts of definitions/import/words.json in the output language, and the lines that report problems and changes with them.
#pragma once

#include "cli/import/planning.h"
#include "cli/shell/shell.h"

namespace circula::cli::importing {

[[nodiscard]] std::string import_word(std::string_view table, std::string_view name);

// "rows 2-5, 9", shortened if necessary.
[[nodiscard]] std::string row_ranges(const std::vector<std::size_t>& rows);

// RowPlan::problems or RowPlan::fixed.
using Findings = std::vector<imports::Problem> imports::RowPlan::*;

// Rows with the same message share a line, and so do many messages with one cause.
[[nodiscard]] std::string finding_lines(const Terminal& terminal, const InputSheet& sheet,
                                        const SheetPlan& plan, Findings list);
[[nodiscard]] boost::json::array findings_json(const InputSheet& sheet, const imports::RowPlan& row,
                                               Findings list);

}  // namespace circula::cli::importing
