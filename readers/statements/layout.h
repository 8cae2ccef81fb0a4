// Finds the headings of a statement, and the columns that it uses. The functions throw Refusal.
#pragma once

#include "readers/statements/read_options.h"
#include "readers/tables/headings.h"
#include "readers/tables/layout.h"

namespace circula::cli::bank {

// Has "date" with "amount" or with "credit" and "debit"; or else "member" and "balance", but no "date".
struct Layout : tables::Layout {
  std::vector<tables::Column> references;
  std::vector<tables::Column> members;  // every column that identifies a member

  // A code decides over a name.
  [[nodiscard]] const std::string& member(const tables::Row& row) const;
};

[[nodiscard]] std::optional<tables::Headings> find_headings(const tables::Sheet& sheet,
                                                            const ReadOptions& options);
// REQUIRES that the sheet has taken the result of find_headings().
[[nodiscard]] Layout statement_layout(tables::Sheet& sheet, const ReadOptions& options);
// The error for a file in which no sheet has headings. It quotes the row that most resembles them.
[[nodiscard]] tables::Refusal missing_headings(const std::vector<tables::Sheet>& sheets);

}  // namespace circula::cli::bank
