// A statement for the terminal, in the output language.
#pragma once

#include "cli/display/statement_sheet.h"

namespace circula::cli {

// period_name() for printing.
[[nodiscard]] std::string period_text(const std::optional<ledger::Period>& period);
// "Income of @vendor-b"
[[nodiscard]] std::string sheet_title(const StatementSheet& sheet, const NameOf& name_of);
// "share on "Traffic index" (pd-3c9x2m), sold to @buyer"
[[nodiscard]] std::string line_sentence(const StatementSheet& sheet, const SheetLine& line,
                                        const NameOf& name_of);
// "3 lines"
[[nodiscard]] std::string counted_lines(std::size_t lines);
// The title, the opening balance, the subtotals and the closing balance.
[[nodiscard]] std::string sheet_summary(const StatementSheet& sheet, const NameOf& name_of);
// The summary, then every line.
[[nodiscard]] std::string sheet_text(const StatementSheet& sheet, const NameOf& name_of, std::size_t width);

}  // namespace circula::cli
