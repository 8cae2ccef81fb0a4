#include "readers/imports/row_joining.h"

#include <boost/json.hpp>

namespace circula::cli::importing {
namespace {

// Lines are a list's strongest separator. False if the cell adds nothing.
bool add_items(boost::json::value& items, const boost::json::value& cell) {
  if (cell.is_null() || cell == items) return false;
  const auto text_of = [](const boost::json::value& one) {
    return one.is_string() ? std::string(one.get_string()) : boost::json::serialize(one);
  };
  if (items.is_null()) {
    items = cell;
  } else {
    if (!items.is_string()) items = text_of(items);
    items.get_string().append("\n").append(text_of(cell));
  }
  return true;
}

}  // namespace

void join_rows(const imports::Kind& kind, const std::set<std::size_t>& continuations,
               std::vector<InputRow>& rows, tables::Reading& reading) {
  std::vector<std::string> lists;
  for (const imports::Column& column : kind.columns) {
    if (column.type == "list") lists.push_back(column.name);
  }
  if (lists.empty()) return;
  std::map<std::string, InputRow*> first_with;
  InputRow* above = nullptr;
  for (InputRow& row : rows) {
    if (!reading.reason(row.number).empty()) {
      // What continues a row that is left out must not be given to another.
      if (reading.reason(row.number) != "merged") above = nullptr;
      continue;
    }
    if (!continuations.contains(row.number)) {
      boost::json::object others = row.cells;
      for (const std::string& name : lists) others[name] = nullptr;
      above = row.problems.empty() ? first_with.emplace(boost::json::serialize(others), &row).first->second
                                   : &row;
    }
    if (above == nullptr || above == &row || !row.problems.empty()) continue;
    bool adds = false;
    for (const std::string& name : lists) {
      if (const auto* cell = row.cells.if_contains(name)) adds = add_items(above->cells[name], *cell) || adds;
    }
    reading.skipped[adds ? "joined" : "repeated"].insert(row.number);
  }
}

}  // namespace circula::cli::importing
