// Statements as CSV for spreadsheets and programs: RFC 4180 in UTF-8, with a byte-order mark, without which
// some spreadsheets take the text for another encoding. A row for each line, between an opening and a closing
// row for each statement.
//
// Spreadsheets compute a cell that begins with = + - or @, turn "1-2" into a date and round organisation codes
// to 15 digits. So an organisation or object is one cell, its name in quotes and its id behind them,
// "Harbour Exchange" (91…), and every other text begins with a word of the program's.
//
// The web UI writes the same file (web/src/ledger/statement_csv.ts).
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/display/statement_sheet.h"

namespace circula::cli {

inline constexpr std::string_view kCsvBeginning = "\xEF\xBB\xBF";  // a byte-order mark
// One row with its line end. Quotes cells where necessary, and prefixes an apostrophe to any cell that a spreadsheet
// would evaluate as a formula. Negative numbers are left as they are.
[[nodiscard]] std::string csv_row(const std::vector<std::string>& cells);

// `name_of` gives the names as they are recorded, without quotes; an empty one for what has none. `made`: the ledger time
// at which a period that is not over closes; 0: not known, and the closing row has no date.
[[nodiscard]] std::string csv_text(std::span<const StatementSheet> sheets, const NameOf& name_of,
                                   ledger::Seconds made);

// As in a cell: "\"Harbour Exchange\" (91…)"; nothing without an id.
[[nodiscard]] std::string name_and_id(const NameOf& name_of, const std::string& id);

}  // namespace circula::cli
