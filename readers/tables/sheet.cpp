#include "readers/tables/sheet.h"

#include <algorithm>

#include "crypto/try.h"
#include "readers/tables/cell_amount.h"
#include "readers/tables/number_format.h"
#include "readers/tables/table_file.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

void repeat_merged_cells(Sheet& sheet) {
  std::size_t cells = 0, bytes = 0;
  for (const CellRange& range : sheet.merges) {
    auto row = std::ranges::lower_bound(sheet.rows, range.first_row, {}, &Row::number);
    if (row == sheet.rows.end() || row->number != range.first_row) continue;
    const Cell first = row->at(range.first_column);
    while (++row != sheet.rows.end() && row->number <= range.last_row) {
      const std::size_t width = std::max(row->cells.size(), range.first_column + 1);
      check_limit("cells", cells += width - row->cells.size() + 1);
      check_limit("unpacked_bytes", bytes += first.text.size());
      row->cells.resize(width);
      row->cells[range.first_column] = first;
      sheet.merged.emplace(row->number, range.first_column);
    }
  }
}

bool is_struck_row(const Sheet& sheet, const Row& row) {
  for (std::size_t at = 0; at < row.cells.size(); ++at) {
    if (!row.cells[at].text.empty() && !row.cells[at].is_struck && !sheet.is_merged(row, at)) return false;
  }
  return std::ranges::any_of(row.cells, &Cell::is_struck);
}

std::string omission(const Sheet& sheet, const Row& row, const Options& options) {
  if (options.skip_rows.contains(row.number)) return "requested";
  if (options.hidden_rows == "read") return {};
  if (is_struck_row(sheet, row)) return "struck";
  return row.is_hidden && options.hidden_rows == "skip" ? "hidden" : "";
}

}  // namespace

std::string Sheet::heading(std::size_t column) const {
  return headings.at(column).text.empty() ? "#" + std::to_string(column + 1) : headings.at(column).text;
}

std::vector<std::string> Sheet::own_texts(const Row& row) const {
  std::vector<std::string> texts;
  for (std::size_t at = 0; at < row.cells.size(); ++at) {
    if (!row.cells[at].text.empty() && !is_merged(row, at)) texts.push_back(normalized(row.cells[at].text));
  }
  return texts;
}

Sheet visible_sheet(Table table, const Options& options) {
  Sheet sheet;
  static_cast<Table&>(sheet) = std::move(table);
  if (!sheet.encoding.empty() && sheet.encoding != "utf-8")
    sheet.reading.add({"encoding", normalized(sheet.encoding)});
  repeat_merged_cells(sheet);
  std::set<std::size_t> undecided;
  for (Row& row : std::exchange(sheet.rows, {})) {
    const std::string reason = omission(sheet, row, options);
    if (!reason.empty()) sheet.reading.skipped[reason].insert(row.number);
    if (reason.empty() && row.is_hidden && options.hidden_rows.empty()) undecided.insert(row.number);
    (reason.empty() ? sheet.rows : sheet.omitted).push_back(std::move(row));
  }
  if (!sheet.fault && !undecided.empty()) sheet.fault = Refusal("hidden_rows", {}, row_list(undecided));
  return sheet;
}

std::vector<Sheet> visible_sheets(std::vector<Table> tables, const Options& options) {
  std::vector<Sheet> sheets;
  std::vector<std::string> names, hidden;
  for (Table& table : tables) {
    names.push_back(table.sheet);
    if (options.sheet.empty() && table.is_hidden) {
      if (!table.rows.empty()) hidden.push_back(table.sheet);
    } else if (options.sheet.empty() || table.sheet.empty() ||
               normalized(table.sheet) == normalized(options.sheet)) {
      sheets.push_back(visible_sheet(std::move(table), options));
    }
  }
  if (sheets.empty()) throw names.empty() ? Refusal("empty") : Refusal("sheets", {}, excerpts(names));
  for (Sheet& sheet : sheets) {
    if (!hidden.empty()) sheet.reading.add({"hidden_sheets", excerpts(hidden)});
  }
  return sheets;
}

Result<std::vector<Sheet>> read_sheets(std::string_view bytes) {
  CIRCULA_TRY(auto tables, read_tables(bytes));
  for (Table& table : tables) {
    for (Row& row : table.rows) {
      for (const std::size_t column : table.hidden_columns) {
        if (column < row.cells.size()) row.cells[column] = {};
      }
    }
  }
  try {
    auto sheets = visible_sheets(std::move(tables), {});
    for (Sheet& sheet : sheets) {
      if (sheet.fault) sheet.fault = sheet.fault->without_options();
    }
    return sheets;
  } catch (const Refusal& refusal) {
    return error(Code::E_FORMAT, refusal.without_options().what());
  }
}

std::string formatted_text(const Cell& cell, bool has_1904_dates) {
  if (!cell.format || !cell.is_number) return {};
  if (cell.format->is_percent) return shifted_decimal(cell.text, cell.format->scale) + "%";
  if (cell.format->is_date) return date_text(cell, has_1904_dates);
  const std::string padded = padded_text(cell);
  return padded == cell.text ? "" : padded;
}

}  // namespace circula::cli::tables
