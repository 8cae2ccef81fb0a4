// Applies to an import's amounts, percentages and counts what their sheet states about them.
#pragma once

#include "readers/imports/import_sheet.h"
#include "readers/tables/layout.h"

namespace circula::cli::importing {

// `layout` has the kind's columns by name, and for deposits the kBookingRoles. Writes amounts as 1234.50, fills in a
// stated currency or pricing unit, and adds problems to the rows. Records the rows to leave out in `sheet.reading`.
// Throws Refusal for a fault that concerns several rows.
[[nodiscard]] LayoutReview read_figures(const imports::Kind& kind, tables::Sheet& sheet,
                                        tables::Layout& layout, const SheetOptions& options,
                                        std::vector<InputRow>& rows);

}  // namespace circula::cli::importing
