// Reads ISO 20022 account reports (camt.052), statements (camt.053) and notifications (camt.054).
#pragma once

#include <string_view>

#include "readers/statements/read_options.h"
#include "readers/statements/statement.h"

namespace circula::cli::bank {

// Throws Refusal.
[[nodiscard]] Statement camt_statement(std::string_view text, const ReadOptions& options);

}  // namespace circula::cli::bank
