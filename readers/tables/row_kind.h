// Recognises the rows below the headings that are not data, and checks totals.
#pragma once

#include <functional>

#include "readers/tables/sheet.h"

namespace circula::cli::tables {

// A footnote, a line for signatures, or a statement of the unit.
[[nodiscard]] bool is_note_row(const Sheet& sheet, const Row& row);
// A label such as 合计 or "Subtotal", followed only by figures.
[[nodiscard]] bool is_total_row(const Sheet& sheet, const Row& row);
// A weaker test, for rows that are known not to be data.
[[nodiscard]] bool mentions_total(const Row& row);

// Records the notes and totals in `sheet.reading`.
void skip_notes_and_totals(Sheet& sheet);

// Whether the row only continues the one above: its cells in these columns are merged or empty.
[[nodiscard]] bool is_continuation(const Sheet& sheet, const Row& row,
                                   const std::vector<std::size_t>& columns);

struct Addend {
  std::int64_t amount = 0;
  bool is_debit = false;
};
// The totals of `sheet.reading` that equal neither the sum of the adjacent rows, nor that of all rows above, nor that
// of the whole table. A sum may include or exclude each kind of skipped row, and may subtract debits. `stated` has
// further totals by row number, such as those in titles.
[[nodiscard]] std::set<std::size_t> wrong_totals(
    const Sheet& sheet, const std::function<std::optional<Addend>(const Row&)>& addend,
    const std::multimap<std::size_t, std::int64_t>& stated = {});

}  // namespace circula::cli::tables
