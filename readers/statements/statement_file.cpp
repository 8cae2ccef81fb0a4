#include "readers/statements/statement_file.h"

#include <algorithm>

#include "crypto/try.h"
#include "readers/statements/statement_iso20022.h"
#include "readers/statements/statement_table.h"
#include "readers/tables/table_file.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::bank {
namespace {

Statement workbook_statement(std::vector<tables::Table> tables, const ReadOptions& options) {
  auto sheets = tables::visible_sheets(std::move(tables), options);
  std::vector<std::string> names;
  std::optional<std::pair<tables::Sheet*, tables::Headings>> chosen;
  for (tables::Sheet& sheet : sheets) {
    if (auto headings = find_headings(sheet, options)) {
      chosen.emplace(&sheet, std::move(*headings));
      names.push_back(sheet.sheet);
    }
  }
  if (!chosen) throw missing_headings(sheets);
  if (names.size() > 1) throw tables::Refusal("sheets", {}, tables::excerpts(names));
  return table_statement(*chosen->first, std::move(chosen->second), options);
}

// The separator is the one that yields a heading row.
Statement csv_statement(const tables::DecodedText& decoded, const ReadOptions& options) {
  std::vector<tables::Sheet> attempts;
  for (const char separator : tables::kCsvSeparators) {
    tables::Table table = tables::read_csv(decoded.text, separator);
    table.encoding = decoded.encoding;
    tables::Sheet& sheet = attempts.emplace_back(tables::visible_sheet(std::move(table), options));
    if (auto headings = find_headings(sheet, options))
      return table_statement(sheet, std::move(*headings), options);
    sheet.rows.resize(std::min(sheet.rows.size(), tables::limit("title_rows")));
  }
  throw missing_headings(attempts);
}

Result<Statement> detect_and_read(std::string_view bytes, const ReadOptions& options) {
  tables::check_limit("file_bytes", bytes.size());
  if (tables::is_workbook(bytes)) return workbook_statement(tables::read_workbook(bytes), options);
  if (bytes.starts_with("%PDF")) throw tables::Refusal("format", {}, "PDF");
  CIRCULA_TRY(const auto decoded, tables::decoded_text(bytes, options.encoding));
  const std::string& text = decoded.text;
  const std::size_t start = text.find_first_not_of(" \t\n");
  if (start == std::string::npos || text.find('\0') != std::string::npos) throw tables::Refusal("empty");
  const std::string_view head = std::string_view(text).substr(start, 2048);
  if (tables::matches("mt940", head)) throw tables::Refusal("format", {}, "MT940");
  if (tables::matches("ofx", head)) throw tables::Refusal("format", {}, "OFX");
  if (!head.starts_with('<')) return csv_statement(decoded, options);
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
