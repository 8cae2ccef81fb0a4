#include "readers/logs/key_table.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/values/object_id.h"
#include "readers/tables/sheet.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli {
namespace {

// The width of the row if no cell has one of the headings.
std::size_t key_table_column(const tables::Row& row, std::initializer_list<std::string_view> headings,
                             std::size_t from = 0) {
  const auto found = std::ranges::find_if(std::span(row.cells).subspan(from), [&](const tables::Cell& cell) {
    return std::ranges::count(headings, tables::word_key(cell.text)) != 0;
  });
  return static_cast<std::size_t>(found - std::span(row.cells).begin());
}

// An id decides over a name, or over the seller's own number.
std::size_t key_table_contracts(std::span<const tables::Row> rows) {
  const std::initializer_list<std::string_view> headings{"CONTRACT", "CONTRACTID", "合同", "合同编号"};
  const std::size_t first = key_table_column(rows[0], headings);
  for (std::size_t at = first; rows.size() > 1 && at < rows[0].cells.size();
       at = key_table_column(rows[0], headings, at + 1)) {
    if (ledger::parse_object_id(ledger::ObjectKind::kContract, rows[1].at(at).text)) return at;
  }
  return first;
}

Result<ContractsByKey> key_table_rows(std::span<const tables::Row> rows, std::size_t key_column,
                                      std::size_t contract_column) {
  ContractsByKey contracts;
  for (const tables::Row& row : rows) {
    const std::string key = tables::padded_text(row.at(key_column)), &contract = row.at(contract_column).text;
    if (row.at(key_column).is_number && tables::may_have_lost_digits(row.at(key_column)))
      return error(Code::E_FORMAT, UserMessage("the key in row {} of --contracts is a number that may have "
                                               "been rounded; format the column as text, and enter it again",
                                               row.number));
    if (key.empty() || !ledger::parse_object_id(ledger::ObjectKind::kContract, contract))
      return error(
          Code::E_FORMAT,
          UserMessage("row {} of --contracts needs a key and a full contract id (ct-…)", row.number));
    if (contracts.emplace(key, contract).first->second != contract)
      return error(
          Code::E_FORMAT,
          UserMessage(
              "row {} of --contracts assigns a key to a second contract; keep only the one for this month",
              row.number));
  }
  return contracts;
}

}  // namespace

Result<ContractsByKey> read_key_table(std::string_view bytes) {
  CIRCULA_TRY(const auto sheets, tables::read_sheets(bytes));
  for (const tables::Table& table : sheets) {
    for (auto row = table.rows.begin(); row != table.rows.end(); ++row) {
      const std::size_t key = key_table_column(*row, {"KEY", "APIKEY", "密钥", "调用方标识"});
      const std::size_t contract = key_table_contracts({row, table.rows.end()});
      if (std::max(key, contract) == row->cells.size()) continue;
      if (table.fault) return error(Code::E_FORMAT, table.fault->what());
      return key_table_rows({row + 1, table.rows.end()}, key, contract);
    }
  }
  return error(Code::E_FORMAT, "--contracts needs a table with the headings \"key\" and \"contract\"");
}

}  // namespace circula::cli
