// Interprets the rows of a CSV file or worksheet as a statement.
#pragma once

#include "readers/statements/layout.h"
#include "readers/statements/statement.h"

namespace circula::cli::bank {

// Throws Refusal.
[[nodiscard]] Statement table_statement(tables::Sheet& sheet, tables::Headings headings,
                                        const ReadOptions& options);

}  // namespace circula::cli::bank
