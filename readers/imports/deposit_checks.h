// Compares deposits with what their sheet also states about them: balances, amounts in words, counts and totals
// (docs/reference/tables.md#deposits).
#pragma once

#include "readers/imports/deposit_selection.h"

namespace circula::cli::importing {

// The deposits that contradict a running balance or an amount in Chinese capitals, by row number. REQUIRES that the other
// transfers are in `sheet.reading`.
[[nodiscard]] std::map<std::size_t, tables::Refusal> contradicted_deposits(
    tables::Sheet& sheet, const tables::Layout& layout, const std::vector<Transfer>& transfers,
    const tables::Options& options);

// Throws Refusal if a title, footnote or total contradicts the number of rows, or says that they are not deposits.
void check_descriptions(const tables::Sheet& sheet);

// The totals that titles and footnotes state in running text, as cells by row number.
[[nodiscard]] std::multimap<std::size_t, tables::Cell> stated_totals(const tables::Sheet& sheet);

}  // namespace circula::cli::importing
