// Joins the rows that describe one object, as in a catalogue with one row for each data item.
#pragma once

#include "readers/imports/import_sheet.h"

namespace circula::cli::importing {

// Rows that differ only in lists become one, with all their items. The same applies to the `continuations`, which are the
// numbers of rows with nothing but lists, and the row above each. Notes the joined rows in `reading`.
void join_rows(const imports::Kind& kind, const std::set<std::size_t>& continuations,
               std::vector<InputRow>& rows, tables::Reading& reading);

}  // namespace circula::cli::importing
