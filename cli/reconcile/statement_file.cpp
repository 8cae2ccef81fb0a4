#include "cli/reconcile/statement_file.h"

#include <algorithm>

#include "cli/reconcile/statement_iso20022.h"
#include "cli/reconcile/statement_table.h"
#include "cli/tables/table_file.h"
#include "cli/tables/vocabulary.h"
#include "crypto/try.h"

namespace circula::cli::bank {
namespace {

Statement workbook_statement(std::vector<tables::Table> tables, const ReadOptions& options) {
  std::vector<std::string> names;
  if (!options.sheet.empty()) {
    for (const tables::Table& table : tables) names.push_back(table.sheet);
    std::erase_if(tables, [&](const tables::Table& table) {
      return tables::normalized(table.sheet) != tables::normalized(options.sheet);
    });
    if (tables.empty()) throw tables::Refusal("sheets", {}, tables::excerpts(names));
    names.clear();
  }
  std::optional<std::pair<const tables::Table*, Layout>> chosen;
  for (const tables::Table& table : tables) {
    if (auto layout = find_layout(table, options)) {
      chosen.emplace(&table, std::move(*layout));
      names.push_back(table.sheet);
    }
  }
  if (!chosen) throw missing_headings(tables);
  if (names.size() > 1) throw tables::Refusal("sheets", {}, tables::excerpts(names));
  return table_statement(*chosen->first, chosen->second, options);
}

// The separator is the one that yields a heading row.
Statement csv_statement(std::string_view text, const ReadOptions& options) {
  std::vector<tables::Table> attempts;
  for (const char separator : tables::kCsvSeparators) {
    tables::Table& table = attempts.emplace_back(tables::read_csv(text, separator));
    if (const auto layout = find_layout(table, options)) return table_statement(table, *layout, options);
    table.rows.resize(std::min(table.rows.size(), tables::limit("title_rows")));
  }
  throw missing_headings(attempts);
}

Result<Statement> detect_and_read(std::string_view bytes, const ReadOptions& options) {
  tables::check_limit("file_bytes", bytes.size());
  if (tables::is_workbook(bytes)) return workbook_statement(tables::read_workbook(bytes), options);
  if (bytes.starts_with("%PDF")) throw tables::Refusal("format", {}, "PDF");
  CIRCULA_TRY(const auto decoded, tables::decoded_text(bytes));
  const std::string& text = decoded.text;
  const std::size_t start = text.find_first_not_of(" \t\n");
  if (start == std::string::npos || text.find('\0') != std::string::npos) throw tables::Refusal("empty");
  const std::string_view head = std::string_view(text).substr(start, 2048);
  if (tables::matches("mt940", head)) throw tables::Refusal("format", {}, "MT940");
  if (tables::matches("ofx", head)) throw tables::Refusal("format", {}, "OFX");
  if (!head.starts_with('<')) return csv_statement(text, options);
  if (tables::matches("markup_workbook", head)) throw tables::Refusal("markup_workbook");
  return camt_statement(text, options);
}

}  // namespace

Result<Statement> read_statement(std::string_view bytes, const ReadOptions& options) {
  try {
    return detect_and_read(bytes, options);
  } catch (const tables::Refusal& refusal) {
    return error(Code::E_FORMAT, refusal.what());
  }
}

}  // namespace circula::cli::bank
