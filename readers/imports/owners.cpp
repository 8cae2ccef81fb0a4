#include "readers/imports/owners.h"

#include <boost/json.hpp>

#include "node/imports/cell_text.h"
#include "node/imports/cell_value.h"
#include "readers/tables/refusal.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::importing {
namespace {

std::string first_text(const InputRow& row, std::string_view column) {
  const auto* cell = row.cells.if_contains(column);
  const auto texts = cell == nullptr ? std::vector<std::string>() : imports::cell_texts(*cell, "zh").texts;
  return texts.empty() ? "" : imports::clean_text(texts.front());
}

}  // namespace

Result<void> assign_owners(const InputSheet& owners, InputSheet& sheet) {
  if (!owners.headings.contains("oid") || !owners.headings.contains("name"))
    return error(Code::E_FORMAT, "the table of owners requires the headings Name and Organisation code");
  if (!sheet.headings.contains("owner_name"))
    return error(Code::E_FORMAT,
                 "no column has the owners' names; choose it with --column owner_name=HEADING");
  std::map<std::string, std::string> codes;
  for (const InputRow& row : owners.rows) {
    const std::string name = first_text(row, "name"), code = first_text(row, "oid");
    if (name.empty() || code.empty()) continue;
    const std::string& known = codes.emplace(tables::word_key(name), code).first->second;
    if (tables::word_key(known) != tables::word_key(code))
      return error(Code::E_FORMAT, UserMessage("the table of owners has two codes for {}; remove one",
                                               tables::excerpt(name)));
  }
  for (InputRow& row : sheet.rows) {
    if (!first_text(row, "owner").empty()) continue;
    const std::string name = first_text(row, "owner_name");
    const auto code = codes.find(tables::word_key(name));
    // An empty cell would stand for the caller.
    row.cells["owner"] = code == codes.end() ? "?" : code->second;
    if (code == codes.end()) row.problems.push_back({"owner", "unknown_owner", name});
  }
  return {};
}

Result<void> keep_rows_of(const std::string& oid, InputSheet& sheet) {
  std::erase_if(sheet.rows, [&](const InputRow& row) {
    if (imports::organisation_in(first_text(row, "owner")) == oid) return false;
    sheet.reading.skipped["other_owner"].insert(row.number);
    return true;
  });
  if (!sheet.rows.empty()) return {};
  return error(Code::E_NOT_FOUND,
               UserMessage("no row belongs to {}; add your name and this code to the table of owners", oid));
}

}  // namespace circula::cli::importing
