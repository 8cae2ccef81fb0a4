// XML: an ISO 20022 statement, or the parts of an .xlsx file separated by NUL. The parts are zipped here, because the
// archive's checksums would reject every mutation.
#include <zip.h>

#include <cstdlib>

#include "readers/statements/statement_file.h"

namespace {

std::string zipped(std::string_view parts) {
  zip_source_t* buffer = zip_source_buffer_create(nullptr, 0, 0, nullptr);
  zip_source_keep(buffer);
  zip_t* archive = zip_open_from_source(buffer, ZIP_TRUNCATE, nullptr);
  for (const char* name : {"xl/workbook.xml", "xl/_rels/workbook.xml.rels", "xl/sharedStrings.xml",
                           "xl/worksheets/sheet1.xml", "xl/styles.xml"}) {
    const std::string_view part = parts.substr(0, parts.find('\0'));
    parts.remove_prefix(std::min(parts.size(), part.size() + 1));
    const auto index =
        zip_file_add(archive, name, zip_source_buffer(archive, part.data(), part.size(), 0), 0);
    zip_set_file_compression(archive, static_cast<zip_uint64_t>(index), ZIP_CM_STORE, 0);
  }
  zip_stat_t written{};
  if (zip_close(archive) != 0 || zip_source_stat(buffer, &written) != 0 || zip_source_open(buffer) != 0)
    std::abort();
  std::string bytes(written.size, '\0');
  zip_source_read(buffer, bytes.data(), bytes.size());
  zip_source_free(buffer);
  return bytes;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace circula::cli::bank;
  const std::string text(reinterpret_cast<const char*>(data), size);
  const auto statement = read_statement(text.find('\0') == std::string::npos ? text : zipped(text), {});
  if (!statement) return 0;
  for (const Line& line : statement->lines) {
    if (line.amount_minor == 0 || (statement->period && !statement->period->contains(line.day))) std::abort();
  }
  return 0;
}
