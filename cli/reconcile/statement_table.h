// Interprets the rows of a CSV file or worksheet as a statement.
#pragma once

#include "cli/reconcile/layout.h"
#include "cli/reconcile/statement.h"

namespace circula::cli::bank {

// Throws Refusal.
[[nodiscard]] Statement table_statement(const tables::Table& table, const Layout& layout,
                                        const ReadOptions& options);

}  // namespace circula::cli::bank
