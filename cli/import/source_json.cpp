// JSON Lines, JSON arrays and DCAT catalogues. Values stay JSON, because the planner interprets them.
#include <fmt/core.h>

#include <boost/json.hpp>

#include "cli/import/source_table.h"
#include "crypto/try.h"
#include "ledger/format/json_text.h"
#include "node/imports/definition.h"

namespace circula::cli::importing {
namespace {

// "title" for "dct:title".
std::string local_name(std::string_view key) { return std::string(key.substr(key.find_last_of(":#") + 1)); }

std::span<const boost::json::value> one_or_many(const boost::json::value& value) {
  if (const auto* items = value.if_array()) return {items->data(), items->size()};
  return {&value, 1};
}

class JsonRows {
 public:
  // The members of a nested object also get headings, such as "publisher.name".
  Result<void> add(std::size_t number, const boost::json::value& record) {
    if (!record.is_object())
      return error(Code::E_FORMAT, fmt::format("row {} must be a JSON object", number));
    SourceRow row{number, {}};
    for (const auto& [key, value] : record.get_object()) {
      row.cells[position(local_name(key))] = value;
      for (const auto& item : one_or_many(value)) {
        if (!item.is_object()) continue;
        for (const auto& [inner_key, inner] : item.get_object()) {
          boost::json::value& cell = row.cells[position(local_name(key) + "." + local_name(inner_key))];
          (cell.is_array() ? cell.get_array() : cell.emplace_array()).push_back(inner);
        }
      }
    }
    table.rows.push_back(std::move(row));
    return {};
  }

  SourceTable table;

 private:
  std::size_t position(const std::string& heading) {
    const auto [found, is_new] = positions_.emplace(heading, table.headings.size());
    if (is_new) table.headings.push_back(heading);
    return found->second;
  }

  std::map<std::string, std::size_t> positions_;
};

bool is_dataset_node(const boost::json::value& node) {
  const auto* types = node.is_object() ? node.get_object().if_contains("@type") : nullptr;
  return types != nullptr && std::ranges::any_of(one_or_many(*types), [](const auto& type) {
           return type.is_string() && local_name(type.get_string()) == "Dataset";
         });
}

Result<SourceTable> document_rows(const boost::json::value& document) {
  const boost::json::value* records = &document;
  bool is_graph = false;
  for (const std::string& key : node::imports::definition().dataset_keys) {
    const auto* found = document.is_object() ? document.get_object().if_contains(key) : nullptr;
    if (found == nullptr || !found->is_structured()) continue;
    records = found;
    is_graph = key == "@graph";
    break;
  }
  JsonRows rows;
  std::size_t number = 0;
  for (const auto& record : one_or_many(*records)) {
    if (is_graph && !is_dataset_node(record)) continue;
    CIRCULA_TRY(rows.add(++number, record));
  }
  return std::move(rows.table);
}

}  // namespace

Result<SourceTable> read_json_source(std::string_view text) {
  const auto document = ledger::parse_json(text);
  if (document) return document_rows(*document);
  JsonRows rows;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(line.size() + 1);
    if (line.find_first_not_of(" \t") == std::string_view::npos) continue;
    const auto record = ledger::parse_json(line);
    if (!record && rows.table.rows.empty()) return document.error();  // not JSON Lines either
    if (!record) return error(Code::E_FORMAT, fmt::format("line {}: {}", number, record.error().detail));
    CIRCULA_TRY(rows.add(number, *record));
  }
  return std::move(rows.table);
}

}  // namespace circula::cli::importing
