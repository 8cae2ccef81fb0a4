// The lines of an account's statement as JSON: what moved money, with its cause and the account on the other
// side. They come from the bytes of the history's effects (ledger/proof/statement.h).
#pragma once

#include <boost/json/array.hpp>
#include <span>

#include "cli/display/statement_sheet.h"
#include "cli/shell/command.h"
#include "ledger/proof/statement_rows.h"

namespace circula::cli {

// REQUIRES the sheet that was made of these rows.
[[nodiscard]] Result<boost::json::array> account_lines(std::span<const ledger::StatementRow> rows,
                                                       const StatementSheet& sheet);

}  // namespace circula::cli
