#include <csv.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "readers/tables/table.h"

namespace circula::cli::tables {
namespace {

constexpr std::size_t kChunkBytes = std::size_t{64} * 1024;

struct CsvState {
  char separator = ',';
  bool trusts_quotes = false;
  Table table;
  TableBudget budget;
  Row row{1, {}};
};

// Exceptions must not pass through libcsv.
template <class Step>
void csv_step(void* opaque, const Step& step) {
  CsvState& state = *static_cast<CsvState*>(opaque);
  try {
    if (!state.table.fault) step(state);
  } catch (const Refusal& refusal) {
    state.table.fault = refusal;
  }
}

void end_csv_cell(void* data, std::size_t size, void* opaque) {
  const std::string_view text(static_cast<const char*>(data), size);
  csv_step(opaque, [text](CsvState& state) {
    // A stray opening quote swallows the following rows, up to the end of the next quoted cell.
    const std::string_view later_lines = text.substr(std::min(text.find('\n'), text.size()));
    if (!state.trusts_quotes && text.find('"') != std::string_view::npos &&
        std::ranges::count(later_lines, state.separator) > 1)
      throw Refusal("quote", {state.row.number});
    state.row.cells.push_back(text_cell(text, state.row.number));
    check_limit("columns", state.row.cells.size(), {state.row.number});
  });
}

void end_csv_row(int /*terminator*/, void* opaque) {
  csv_step(opaque, [](CsvState& state) {
    Row row = std::exchange(state.row, Row{state.row.number + 1, {}});
    state.budget.spend(row.cells.size(), 0);
    if (std::ranges::all_of(row.cells, [](const Cell& cell) { return cell.text.empty(); })) return;
    state.table.rows.push_back(std::move(row));
    check_limit("rows", state.table.rows.size());
  });
}

bool is_strict_csv(std::string_view text, char separator) {
  csv_parser parser{};
  csv_init(&parser, CSV_STRICT | CSV_STRICT_FINI);
  const std::unique_ptr<csv_parser, decltype(&csv_free)> owner(&parser, &csv_free);
  csv_set_delim(&parser, static_cast<unsigned char>(separator));
  csv_set_blk_size(&parser, kChunkBytes);
  return csv_parse(&parser, text.data(), text.size(), nullptr, nullptr, nullptr) == text.size() &&
         csv_fini(&parser, nullptr, nullptr, nullptr) == 0;
}

}  // namespace

Table read_csv(std::string_view text, char separator, bool has_prose) {
  csv_parser parser{};
  // Not strict: payment services leave quotes inside cells unescaped.
  csv_init(&parser, CSV_REPALL_NL);
  const std::unique_ptr<csv_parser, decltype(&csv_free)> owner(&parser, &csv_free);
  csv_set_delim(&parser, static_cast<unsigned char>(separator));
  csv_set_blk_size(&parser, kChunkBytes);
  CsvState state;
  state.separator = separator;
  state.trusts_quotes = has_prose && is_strict_csv(text, separator);
  for (std::size_t at = 0; at < text.size() && !state.table.fault; at += kChunkBytes) {
    const std::string_view chunk = text.substr(at, kChunkBytes);
    if (csv_parse(&parser, chunk.data(), chunk.size(), &end_csv_cell, &end_csv_row, &state) != chunk.size())
      throw std::bad_alloc();
  }
  csv_set_opts(&parser, CSV_STRICT | CSV_STRICT_FINI);
  if (!state.table.fault && csv_fini(&parser, nullptr, nullptr, nullptr) != 0)
    state.table.fault = Refusal("quote", {state.row.number});
  return std::move(state.table);
}

}  // namespace circula::cli::tables
