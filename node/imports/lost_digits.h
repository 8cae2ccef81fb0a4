// Spreadsheets read a code or reference as a number: they keep 15 significant digits, and may add separators or
// decimals. The result is a different identifier, which would import the same row twice.
#pragma once

#include <functional>

#include "node/imports/row.h"

namespace circula::node::imports {

// Whether the text is a number of more than 15 digits, with only zeros after the 15th.
[[nodiscard]] bool may_be_rounded(std::string_view text);

// Whether more of the rows' identifiers end in such zeros than chance explains. `rows` are those of a valid request.
[[nodiscard]] bool shows_rounding(const PlanRequest& request, const boost::json::array& rows);

// Whether the ledger has the row's object under this spelling of its identifier.
using IsImportedAs = std::function<bool(const std::string& spelling)>;

// Reports the identifier of a new object if a spreadsheet may have altered it, now or in an earlier import.
void check_digits(Row& row, const std::string& column, const IsImportedAs& is_imported_as);

}  // namespace circula::node::imports
