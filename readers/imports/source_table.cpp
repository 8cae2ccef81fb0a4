#include "readers/imports/source_table.h"

#include <algorithm>
#include <boost/json.hpp>

#include "crypto/try.h"
#include "readers/tables/cell_date.h"
#include "readers/tables/row_kind.h"
#include "readers/tables/table_file.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::importing {
namespace {

std::vector<std::string> row_texts(const tables::Row& row) {
  std::vector<std::string> texts;
  for (const tables::Cell& cell : row.cells) texts.push_back(cell.text);
  while (!texts.empty() && texts.back().empty()) texts.pop_back();
  return texts;
}

struct HeadingRow {
  tables::Sheet* sheet = nullptr;
  tables::Headings headings = {};
  std::size_t score = 0;
};

// Numbered columns fit any row, so a first row of data would be taken for the headings, and be lost.
bool is_data(const tables::Row& row, const tables::IsHeading& is_heading) {
  const auto is_amount = [](const tables::Cell& cell) {
    return !tables::looks_like_date(cell) && tables::matches("figure", cell.text);
  };
  return std::ranges::none_of(row.cells, is_heading, &tables::Cell::text) &&
         std::ranges::any_of(row.cells, tables::looks_like_date) && std::ranges::any_of(row.cells, is_amount);
}

tables::Headings numbered_headings(std::size_t width) {
  tables::Headings headings;
  for (std::size_t at = 1; at <= width; ++at) headings.row.cells.push_back({"#" + std::to_string(at)});
  return headings;
}

HeadingRow best_heading_row(tables::Sheet& sheet, const HeadingScore& score,
                            const tables::IsHeading& is_heading) {
  HeadingRow best{&sheet};
  for (tables::Headings& headings : tables::heading_candidates(sheet, is_heading)) {
    if (headings.begin == 0 && is_data(headings.row, is_heading))
      headings = numbered_headings(headings.row.cells.size());
    const std::size_t columns = score(row_texts(headings.row));
    if (columns > best.score || headings.begin == 0) best = {&sheet, std::move(headings), columns};
  }
  return best;
}

tables::Sheet choose_sheet(std::vector<tables::Sheet> sheets, const HeadingScore& score,
                           const tables::IsHeading& is_heading) {
  std::vector<HeadingRow> found;
  std::vector<std::string> names;
  for (tables::Sheet& sheet : sheets) {
    names.push_back(sheet.sheet);
    found.push_back(best_heading_row(sheet, score, is_heading));
  }
  std::ranges::stable_sort(found, std::greater(), &HeadingRow::score);
  // A sheet of instructions can mention one heading per row.
  if (found.size() > 1 && !found[1].sheet->sheet.empty() && found[1].score > 1)
    throw tables::Refusal("sheets", {}, tables::excerpts(names));
  tables::Sheet& sheet = *found.front().sheet;
  tables::take_headings(sheet, std::move(found.front().headings));
  tables::skip_notes_and_totals(sheet);
  return std::move(sheet);
}

boost::json::value source_cell(const tables::Cell& cell, bool has_1904_dates) {
  if (const std::string text = tables::formatted_text(cell, has_1904_dates); !text.empty())
    return boost::json::value(text);
  boost::json::error_code invalid;
  boost::json::value number = cell.is_number ? boost::json::parse(cell.text, invalid) : nullptr;
  // A number with an exponent has lost digits, which the planner reports.
  if (number.is_number() && cell.text.find('e') == std::string::npos) return number;
  return boost::json::value(cell.lines.empty() ? cell.text : cell.lines);
}

SourceTable table_source(tables::Sheet sheet) {
  SourceTable source{row_texts(sheet.headings), {}};
  for (const tables::Row& row : sheet.rows) {
    const auto texts = row_texts(row);
    SourceRow& added = source.rows.emplace_back();
    added.number = row.number;
    added.has_extra_cells = sheet.sheet.empty() && texts.size() > source.headings.size();
    for (std::size_t at = 0; at < texts.size(); ++at) {
      if (!texts[at].empty()) added.cells[at] = source_cell(row.cells[at], sheet.has_1904_dates);
    }
  }
  source.sheet = std::move(sheet);
  return source;
}

}  // namespace

Result<SourceTable> read_source(std::string_view bytes, const tables::Options& options,
                                const HeadingScore& score, const tables::IsHeading& is_heading) {
  if (!tables::is_workbook(bytes)) {
    CIRCULA_TRY(const auto decoded, tables::decoded_text(bytes, options.encoding));
    const std::string& text = decoded.text;
    const std::size_t start = text.find_first_not_of(" \t\n");
    if (start == std::string::npos || text[start] == '<' || text.starts_with("%PDF") ||
        text.find('\0') != std::string::npos)
      return error(
          Code::E_FORMAT,
          "the file is empty or in an unsupported format; save it as CSV, .xlsx, JSON Lines or data.json");
    // The JSON reader also explains the comments and code fences that it refuses.
    if (tables::matches("json", text)) return read_json_source(text);
  }
  CIRCULA_TRY(auto tables, tables::read_tables(bytes, options.encoding));
  try {
    return table_source(choose_sheet(tables::visible_sheets(std::move(tables), options), score, is_heading));
  } catch (const tables::Refusal& refusal) {
    return error(Code::E_FORMAT, refusal.what());
  }
}

}  // namespace circula::cli::importing
