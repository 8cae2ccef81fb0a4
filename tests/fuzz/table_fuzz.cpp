// CSV, workbooks and JSON, as `circula reconcile` and `circula import` read them.
#include <cstdlib>

#include "crypto/utf8.h"
#include "readers/imports/source_table.h"
#include "readers/statements/statement_file.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace circula;
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  (void)cli::bank::read_statement(bytes, {});
  const auto table = cli::importing::read_source(
      bytes, {}, [](const auto& headings) { return headings.size(); },
      [](const std::string& text) { return text.size() % 2 == 0; });
  if (!table) return 0;
  for (const cli::importing::SourceRow& row : table->rows) {
    for (const auto& [column, cell] : row.cells) {
      if (cell.is_string() && crypto::first_invalid_utf8(cell.get_string().subview())) std::abort();
    }
  }
  return 0;
}
