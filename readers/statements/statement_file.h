// Reads a bank statement in any supported format (docs/guides/reconciliation.md). The format is detected from the content.
//
// Every cell that affects the result is either understood completely, or reading stops with E_FORMAT, naming the row,
// the column and the option that resolves it.
#pragma once

#include <string_view>

#include "readers/statements/read_options.h"
#include "readers/statements/statement.h"

namespace circula::cli::bank {

[[nodiscard]] Result<Statement> read_statement(std::string_view bytes, const ReadOptions& options);

}  // namespace circula::cli::bank
