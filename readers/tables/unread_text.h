// Finds the texts that a reader does not apply, so that it can show or question them.
#pragma once

#include "readers/tables/layout.h"

namespace circula::cli::tables {

struct UnreadText {
  std::size_t row = 0;  // 0 for a comment, a text box or a print header
  std::string text;
  std::string rest;  // normalized(), and without the clauses that are units
};

// Adds the text to `texts`, unless it consists of units.
void add_unread_text(std::vector<UnreadText>& texts, std::size_t row, const std::string& text);
// The titles, footnotes and annotations. REQUIRES that the notes are in `sheet.reading`.
[[nodiscard]] std::vector<UnreadText> unread_texts(const Sheet& sheet);
void report_unread_texts(Sheet& sheet, const std::vector<UnreadText>& texts);

// The first column without a role whose "HEADING:CELL" matches the pattern. A cell that repeats one with a role is
// harmless, and so is a column that the user ignores.
[[nodiscard]] std::optional<std::size_t> doubtful_column(const Sheet& sheet, const Layout& layout,
                                                         const Row& row, std::string_view pattern,
                                                         const Options& options);

}  // namespace circula::cli::tables
