// Cell values of an Excel 97-2003 workbook, read with FreeXL. It returns formula cells as empty.
#include <freexl.h>

#include <cstdio>
#include <memory>

#include "cli/tables/table.h"

namespace circula::cli::tables {
namespace {

void check_freexl(int status) {
  if (status != FREEXL_OK) throw Refusal("workbook");
}

Cell xls_cell(const void* workbook, unsigned row, unsigned short column) {
  FreeXL_CellValue cell{};
  check_freexl(freexl_get_cell_value(workbook, row, column, &cell));
  switch (cell.type) {
    case FREEXL_CELL_NULL:
      return {};
    case FREEXL_CELL_INT:
      return number_cell(cell.value.int_value);
    case FREEXL_CELL_DOUBLE:
      return number_cell(cell.value.double_value);
    default:  // text, or a date in ISO 8601
      return text_cell(cell.value.text_value == nullptr ? "" : cell.value.text_value, std::size_t{row} + 1);
  }
}

Table xls_sheet(const void* workbook, unsigned short index, TableBudget& budget) {
  const char* name = nullptr;
  unsigned rows = 0, date_mode = 0;
  unsigned short columns = 0;
  check_freexl(freexl_get_info(workbook, FREEXL_BIFF_DATEMODE, &date_mode));
  check_freexl(freexl_get_worksheet_name(workbook, index, &name));
  check_freexl(freexl_select_active_worksheet(workbook, index));
  check_freexl(freexl_worksheet_dimensions(workbook, &rows, &columns));
  check_limit("rows", rows);
  check_limit("columns", columns);
  Table table;
  table.sheet = text_cell(name == nullptr ? "Sheet" : name, 0).text;
  table.has_1904_dates = date_mode == FREEXL_BIFF_DATEMODE_1904;
  for (unsigned at = 0; at < rows; ++at) {
    Row row{std::size_t{at} + 1, {}};
    for (unsigned short column = 0; column < columns; ++column)
      row.cells.push_back(xls_cell(workbook, at, column));
    budget.append(table, std::move(row));
  }
  return table;
}

}  // namespace

std::vector<Table> read_xls(std::string_view bytes) {
  // FreeXL opens only paths, and the statement may have come from a pipe.
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> copy(std::tmpfile(), &std::fclose);
  if (!copy || std::fwrite(bytes.data(), 1, bytes.size(), copy.get()) != bytes.size() ||
      std::fflush(copy.get()) != 0)
    throw Refusal("temporary_file");
  const void* workbook = nullptr;
  const int opened = freexl_open(("/dev/fd/" + std::to_string(fileno(copy.get()))).c_str(), &workbook);
  const std::unique_ptr<const void, decltype(&freexl_close)> owner(workbook, &freexl_close);
  check_freexl(opened);
  unsigned protection = 0, sheets = 0;
  check_freexl(freexl_get_info(workbook, FREEXL_BIFF_PASSWORD, &protection));
  if (protection == FREEXL_BIFF_OBFUSCATED) throw Refusal("workbook");
  check_freexl(freexl_get_info(workbook, FREEXL_BIFF_SHEET_COUNT, &sheets));
  std::vector<Table> tables;
  TableBudget budget;
  for (unsigned index = 0; index < sheets; ++index)
    tables.push_back(xls_sheet(workbook, static_cast<unsigned short>(index), budget));
  return tables;
}

}  // namespace circula::cli::tables
