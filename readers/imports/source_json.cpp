// JSON Lines, JSON arrays, DCAT catalogues and responses of CKAN's API. Values stay JSON, because the planner interprets them.

#include <boost/json.hpp>
#include <deque>

#include "client/text/json_fields.h"
#include "crypto/try.h"
#include "ledger/format/json_text.h"
#include "node/imports/definition.h"
#include "readers/imports/source_table.h"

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
      return error(Code::E_FORMAT, UserMessage("row {} must be a JSON object", number));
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

struct Records {
  void append(const boost::json::value& record) { numbered.emplace_back(numbered.size() + 1, &record); }

  std::vector<std::pair<std::size_t, const boost::json::value*>> numbered;
  std::uint64_t portal_rows = 0;
};

const boost::json::value* member_named(const boost::json::value& node, std::string_view name) {
  if (!node.is_object()) return nullptr;
  for (const auto& member : node.get_object()) {
    if (local_name(member.key()) == name) return &member.value();
  }
  return nullptr;
}

bool has_type(const boost::json::value& node, std::string_view name) {
  const auto* types = member_named(node, "@type");
  return types != nullptr && std::ranges::any_of(one_or_many(*types), [name](const auto& type) {
           return type.is_string() && local_name(type.get_string()) == name;
         });
}

// A JSON-LD node that only refers to a resource, or states its type.
bool is_bare_node(const boost::json::value& node) {
  return member_named(node, "@id") != nullptr &&
         std::ranges::all_of(node.get_object(), [](const auto& one) { return one.key().starts_with('@'); });
}

bool is_ckan_response(const boost::json::value& document) {
  const auto* success = member_named(document, "success");
  return success != nullptr && success->is_bool() &&
         (member_named(document, "result") != nullptr || member_named(document, "error") != nullptr);
}

Result<void> add_ckan_datasets(const boost::json::value& response, Records& records) {
  const auto* result = member_named(response, "result");
  if (result == nullptr || response.at("success") != true)
    return error(Code::E_FORMAT,
                 "the file contains an error from CKAN instead of datasets; repeat the request");
  const auto* page = member_named(*result, "results");
  if (page != nullptr) records.portal_rows = number_at(result->get_object(), "count");
  for (const auto& dataset : one_or_many(page == nullptr ? *result : *page)) {
    if (dataset.is_string())
      return error(
          Code::E_FORMAT,
          "the file lists only the names of CKAN's datasets; save the response of package_search instead");
    records.append(dataset);
  }
  return {};
}

// The recursion is bounded by the JSON parser's depth limit.
void add_datasets(const boost::json::value& document, Records& records) {
  for (const std::string& key : node::imports::definition().dataset_keys) {
    const auto* found = document.is_object() ? document.get_object().if_contains(key) : nullptr;
    if (found == nullptr || !found->is_structured()) continue;
    for (const auto& item : one_or_many(*found)) {
      if (key != "@graph" || has_type(item, "Dataset")) {
        records.append(item);
      } else if (has_type(item, "Catalog")) {
        add_datasets(item, records);
      }
    }
    return;
  }
  if (has_type(document, "Catalog")) return;
  for (const auto& item : one_or_many(document)) records.append(item);
}

std::string_view skip_reason(const boost::json::object& record) {
  // An exported catalogue also contains listed products.
  if (record.contains("@type") && record.contains("listing")) return "listing";
  if (!record.contains("name") || !record.contains("title")) return {};
  const std::string state = text_at(record, "state");
  const bool is_private = record.contains("private") && record.at("private") == true;
  return is_private || state == "draft" || state == "deleted" ? "unpublished" : "";
}

Result<SourceTable> rows_of_records(const Records& records) {
  JsonRows rows;
  for (const auto& [number, record] : records.numbered) {
    if (is_bare_node(*record)) continue;
    CIRCULA_TRY(rows.add(number, *record));
    rows.table.rows.back().skip_reason = skip_reason(record->get_object());
  }
  rows.table.portal_rows = records.portal_rows;
  return std::move(rows.table);
}

}  // namespace

Result<SourceTable> read_json_source(std::string_view text) {
  if (text.substr(text.find_first_not_of(" \t\n")).starts_with("```"))
    return error(Code::E_FORMAT,
                 "the JSON is inside a Markdown code block; remove the lines that start with ```");
  Records records;
  const auto document = ledger::parse_json(text);
  if (document && is_ckan_response(*document)) {
    CIRCULA_TRY(add_ckan_datasets(*document, records));
  } else if (document) {
    add_datasets(*document, records);
  }
  std::deque<boost::json::value> lines;
  for (std::size_t number = 1; !document && !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(line.size() + 1);
    if (line.find_first_not_of(" \t") == std::string_view::npos) continue;
    auto record = ledger::parse_json(line);
    if (!record && lines.empty()) return document.error();  // not JSON Lines either
    if (!record) return error(Code::E_FORMAT, UserMessage("line {}: {}", number, record.error().detail));
    if (is_ckan_response(lines.emplace_back(std::move(*record)))) {
      CIRCULA_TRY(add_ckan_datasets(lines.back(), records));
    } else {
      records.numbered.emplace_back(number, &lines.back());
    }
  }
  return rows_of_records(records);
}

}  // namespace circula::cli::importing
