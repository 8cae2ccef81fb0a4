#include "cli/import/source_table.h"

#include <fmt/core.h>

#include <algorithm>
#include <boost/json.hpp>

#include "cli/tables/table_file.h"
#include "cli/tables/vocabulary.h"
#include "crypto/try.h"
#include "node/imports/definition.h"

namespace circula::cli::importing {
namespace {

std::vector<std::string> row_texts(const tables::Row& row) {
  std::vector<std::string> texts;
  for (const tables::Cell& cell : row.cells) texts.push_back(cell.text);
  while (!texts.empty() && texts.back().empty()) texts.pop_back();
  return texts;
}

struct HeadingRow {
  const tables::Table* table = nullptr;
  std::size_t position = 0, score = 0;
};

HeadingRow best_heading_row(const tables::Table& table, const HeadingScore& score) {
  HeadingRow best{&table};
  for (std::size_t at = 0; at < std::min(table.rows.size(), node::imports::definition().title_rows); ++at) {
    if (const std::size_t columns = score(row_texts(table.rows[at])); columns > best.score)
      best = {&table, at, columns};
  }
  return best;
}

Result<HeadingRow> find_heading_row(const std::vector<tables::Table>& tables, const std::string& sheet,
                                    const HeadingScore& score) {
  std::vector<HeadingRow> found;
  std::vector<std::string> sheets;
  for (const tables::Table& table : tables) {
    sheets.push_back(table.sheet);
    if (sheet.empty() || table.sheet.empty() || tables::normalized(table.sheet) == tables::normalized(sheet))
      found.push_back(best_heading_row(table, score));
  }
  std::ranges::stable_sort(found, std::greater(), &HeadingRow::score);
  // A sheet of instructions can mention one heading per row.
  if (found.empty() || (found.size() > 1 && !found[1].table->sheet.empty() && found[1].score > 1))
    return error(Code::E_FORMAT,
                 fmt::format("choose one of the sheets {} with --sheet", tables::excerpts(sheets)));
  const tables::Table& table = *found.front().table;
  if (table.fault) return error(Code::E_FORMAT, table.fault->what());
  if (table.rows.empty()) return error(Code::E_FORMAT, "the file has no rows to import");
  return found.front();
}

boost::json::value source_cell(const tables::Cell& cell) {
  boost::json::error_code invalid;
  boost::json::value number = cell.is_number ? boost::json::parse(cell.text, invalid) : nullptr;
  // A number with an exponent has lost digits, which the planner reports.
  if (number.is_number() && cell.text.find('e') == std::string::npos) return number;
  return boost::json::value(cell.lines.empty() ? cell.text : cell.lines);
}

SourceTable rows_below(const HeadingRow& heading) {
  const tables::Table& table = *heading.table;
  SourceTable source{row_texts(table.rows[heading.position]), {}, table.has_1904_dates};
  for (const tables::Row& row : std::span(table.rows).subspan(heading.position + 1)) {
    const auto texts = row_texts(row);
    if (texts == source.headings) continue;  // repeated on each printed page
    SourceRow& added = source.rows.emplace_back();
    added.number = row.number;
    added.has_extra_cells = table.sheet.empty() && texts.size() > source.headings.size();
    for (std::size_t at = 0; at < texts.size(); ++at) {
      if (!texts[at].empty()) added.cells[at] = source_cell(row.cells[at]);
    }
  }
  return source;
}

}  // namespace

Result<SourceTable> read_source(std::string_view bytes, const std::string& sheet, const HeadingScore& score) {
  if (!tables::is_workbook(bytes)) {
    CIRCULA_TRY(const auto decoded, tables::decoded_text(bytes));
    const std::string& text = decoded.text;
    const std::size_t start = text.find_first_not_of(" \t\n");
    if (start == std::string::npos || text[start] == '<' || text.starts_with("%PDF") ||
        text.find('\0') != std::string::npos)
      return error(
          Code::E_FORMAT,
          "the file is empty or in an unsupported format; save it as CSV, .xlsx, JSON Lines or data.json");
    // The JSON parser also explains the comments and code fences that it refuses.
    for (const std::string_view opening : {"{", "[", "//", "```json"}) {
      if (text.compare(start, opening.size(), opening) == 0) return read_json_source(text);
    }
  }
  CIRCULA_TRY(const auto tables, tables::read_tables(bytes));
  CIRCULA_TRY(const auto heading, find_heading_row(tables, sheet, score));
  return rows_below(heading);
}

}  // namespace circula::cli::importing
