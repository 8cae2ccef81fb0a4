// Reads a bank statement in any supported format (docs/guides/reconciliation.md). The format is detected from the content.
//
// Every cell that affects the result is either understood completely, or reading stops with E_FORMAT, naming the row,
// the column and the option that resolves it.
#pragma once

#include <string_view>

#include "cli/reconcile/read_options.h"
#include "cli/reconcile/statement.h"
#include "cli/reconcile/table.h"

namespace circula::cli::bank {

[[nodiscard]] Result<Statement> read_statement(std::string_view bytes, const ReadOptions& options);

[[nodiscard]] bool is_workbook(std::string_view bytes);

// Converts UTF-16, GB18030 or Windows-1252 to UTF-8, without a byte-order mark and with \n after every line.
[[nodiscard]] Result<std::string> decoded_text(std::string_view bytes);

// For other tabular files: the sheets of a workbook, or a text file parsed once with each possible separator.
[[nodiscard]] Result<std::vector<Table>> read_tables(std::string_view bytes);

}  // namespace circula::cli::bank
