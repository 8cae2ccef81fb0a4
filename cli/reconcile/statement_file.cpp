#include "cli/reconcile/statement_file.h"

#include <iconv.h>

#include <fmt/core.h>
#include <algorithm>

#include "cli/reconcile/statement_iso20022.h"
#include "cli/reconcile/statement_table.h"
#include "cli/reconcile/vocabulary.h"
#include "crypto/try.h"
#include "crypto/utf8.h"

namespace circula::cli::bank {
namespace {

constexpr std::string_view kCsvSeparators = ",;\t|";
constexpr std::string_view kXlsxSignature = "PK\x03\x04";
constexpr std::string_view kXlsSignature = "\xD0\xCF\x11\xE0";

// Empty if the bytes are not valid in this encoding.
Result<std::string> to_utf8(const char* encoding, std::string_view bytes) {
  const iconv_t converter = iconv_open("UTF-8", encoding);
  if (converter == iconv_t(-1))
    return error(
        Code::E_FORMAT,
        fmt::format("the file is not UTF-8, and this system cannot convert {}; save the file as UTF-8, "
                    "or install glibc's gconv modules",
                    encoding));
  std::string text(bytes.size() * 3, '\0');
  char* from = const_cast<char*>(bytes.data());
  char* to = text.data();
  std::size_t from_left = bytes.size(), to_left = text.size();
  const bool is_valid = iconv(converter, &from, &from_left, &to, &to_left) != std::size_t(-1);
  iconv_close(converter);
  text.resize(is_valid ? text.size() - to_left : 0);
  return text;
}

Result<std::string> decode(std::string_view bytes) {
  if (bytes.starts_with("\xFF\xFE") || bytes.find('\0') == 1) return to_utf8("UTF-16LE", bytes);
  if (bytes.starts_with("\xFE\xFF") || bytes.starts_with('\0')) return to_utf8("UTF-16BE", bytes);
  if (!crypto::first_invalid_utf8(bytes)) return std::string(bytes);
  auto text = to_utf8("GB18030", bytes);
  return text && text->empty() ? to_utf8("WINDOWS-1252", bytes) : text;
}

// Without a byte-order mark, and with \n after every line.
std::string unix_text(std::string_view text) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  while (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  std::string result;
  result.reserve(text.size() + 1);
  char previous = 0;
  for (const char c : text) {
    if (c != '\n' || previous != '\r') result += c == '\r' ? '\n' : c;
    previous = c;
  }
  result += '\n';
  return result;
}

Statement workbook_statement(std::vector<Table> tables, const ReadOptions& options) {
  std::vector<std::string> names;
  if (!options.sheet.empty()) {
    for (const Table& table : tables) names.push_back(table.sheet);
    std::erase_if(tables,
                  [&](const Table& table) { return normalized(table.sheet) != normalized(options.sheet); });
    if (tables.empty()) throw Refusal("sheets", {}, excerpts(names));
    names.clear();
  }
  std::optional<std::pair<const Table*, Layout>> chosen;
  for (const Table& table : tables) {
    if (auto layout = find_layout(table, options)) {
      chosen.emplace(&table, std::move(*layout));
      names.push_back(table.sheet);
    }
  }
  if (!chosen) throw missing_headings(tables);
  if (names.size() > 1) throw Refusal("sheets", {}, excerpts(names));
  return table_statement(*chosen->first, chosen->second, options);
}

// The separator is the one that yields a heading row.
Statement csv_statement(std::string_view text, const ReadOptions& options) {
  std::vector<Table> attempts;
  for (const char separator : kCsvSeparators) {
    Table& table = attempts.emplace_back(read_csv(text, separator));
    if (const auto layout = find_layout(table, options)) return table_statement(table, *layout, options);
    table.rows.resize(std::min(table.rows.size(), limit("title_rows")));
  }
  throw missing_headings(attempts);
}

Result<Statement> detect_and_read(std::string_view bytes, const ReadOptions& options) {
  check_limit("file_bytes", bytes.size());
  if (bytes.starts_with(kXlsxSignature)) return workbook_statement(read_xlsx(bytes), options);
  if (bytes.starts_with(kXlsSignature)) return workbook_statement(read_xls(bytes), options);
  if (bytes.starts_with("%PDF")) throw Refusal("format", {}, "PDF");
  CIRCULA_TRY(const std::string text, decoded_text(bytes));
  const std::size_t start = text.find_first_not_of(" \t\n");
  if (start == std::string::npos || text.find('\0') != std::string::npos) throw Refusal("empty");
  const std::string_view head = std::string_view(text).substr(start, 2048);
  if (matches("mt940", head)) throw Refusal("format", {}, "MT940");
  if (matches("ofx", head)) throw Refusal("format", {}, "OFX");
  if (!head.starts_with('<')) return csv_statement(text, options);
  if (matches("markup_workbook", head)) throw Refusal("markup_workbook");
  return camt_statement(text, options);
}

}  // namespace

bool is_workbook(std::string_view bytes) {
  return bytes.starts_with(kXlsxSignature) || bytes.starts_with(kXlsSignature);
}

Result<std::string> decoded_text(std::string_view bytes) {
  CIRCULA_TRY(const std::string text, decode(bytes));
  return unix_text(text);
}

Result<Statement> read_statement(std::string_view bytes, const ReadOptions& options) {
  try {
    return detect_and_read(bytes, options);
  } catch (const Refusal& refusal) {
    return error(Code::E_FORMAT, refusal.what());
  }
}

Result<std::vector<Table>> read_tables(std::string_view bytes) {
  try {
    if (bytes.starts_with(kXlsxSignature)) return read_xlsx(bytes);
    if (bytes.starts_with(kXlsSignature)) return read_xls(bytes);
    CIRCULA_TRY(const std::string text, decoded_text(bytes));
    std::vector<Table> tables;
    for (const char separator : kCsvSeparators)
      tables.push_back(read_csv(text, separator, /*has_prose=*/true));
    return tables;
  } catch (const Refusal& refusal) {
    return error(Code::E_FORMAT, refusal.what());
  }
}

}  // namespace circula::cli::bank
