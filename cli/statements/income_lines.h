// The lines of an income statement as JSON, each with what made it. They come from the bytes of the history's
// effects (ledger/proof/statement.h).
#pragma once

#include <boost/json/array.hpp>
#include <span>

#include "cli/shell/command.h"
#include "ledger/format/json_view.h"
#include "ledger/proof/statement_rows.h"

namespace circula::cli {

[[nodiscard]] Result<boost::json::array> income_lines(std::span<const ledger::StatementRow> rows,
                                                      const ledger::ObjectKindOf& kind_of);

}  // namespace circula::cli
