#include "readers/tables/table_file.h"

#include "crypto/try.h"

namespace circula::cli::tables {
namespace {

constexpr std::string_view kXlsxSignature = "PK\x03\x04";
constexpr std::string_view kXlsSignature = "\xD0\xCF\x11\xE0";

}  // namespace

bool is_workbook(std::string_view bytes) {
  return bytes.starts_with(kXlsxSignature) || bytes.starts_with(kXlsSignature);
}

std::vector<Table> read_workbook(std::string_view bytes) {
  return bytes.starts_with(kXlsxSignature) ? read_xlsx(bytes) : read_xls(bytes);
}

Result<std::vector<Table>> read_tables(std::string_view bytes, std::string_view encoding) {
  try {
    if (is_workbook(bytes)) return read_workbook(bytes);
    CIRCULA_TRY(const DecodedText decoded, decoded_text(bytes, encoding));
    std::vector<Table> tables;
    for (const char separator : kCsvSeparators)
      tables.emplace_back(read_csv(decoded.text, separator, /*has_prose=*/true)).encoding = decoded.encoding;
    return tables;
  } catch (const Refusal& refusal) {
    return error(Code::E_FORMAT, refusal.what());
  }
}

}  // namespace circula::cli::tables
