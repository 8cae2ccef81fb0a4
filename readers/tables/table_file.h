// Reads the tables of a file. The format is detected from the content.
#pragma once

#include <string_view>
#include <vector>

#include "readers/tables/file_text.h"
#include "readers/tables/table.h"

namespace circula::cli::tables {

inline constexpr std::string_view kCsvSeparators = ",;\t|";

[[nodiscard]] bool is_workbook(std::string_view bytes);
// REQUIRES is_workbook(). Throws Refusal.
[[nodiscard]] std::vector<Table> read_workbook(std::string_view bytes);

// The sheets of a workbook, or a text file parsed once with each possible separator. For `encoding`, see decoded_text().
[[nodiscard]] Result<std::vector<Table>> read_tables(std::string_view bytes, std::string_view encoding = {});

}  // namespace circula::cli::tables
