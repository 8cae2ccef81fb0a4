// Gives the SDK's tests access to the binary's table readers (sdk/js/tests/tables/readers.ts).
//
// Each input line is a JSON object with a file's `hex` and its reading options. Each output line has the file's `tables`
// and its `statement` in the shapes of the SDK or, if the input has a `kind`, its rows to import. A refusal is a string.
#include <boost/json.hpp>
#include <iostream>

#include "crypto/encoding.h"
#include "readers/imports/import_sheet.h"
#include "readers/statements/statement_file.h"
#include "readers/tables/table_file.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

template <class Range, class Convert>
json::array array_of(const Range& range, const Convert& convert) {
  json::array all;
  for (const auto& one : range) all.push_back(convert(one));
  return all;
}

json::value cell_json(const tables::Cell& cell) {
  json::object result{{"text", cell.text},
                      {"isNumber", cell.is_number},
                      {"lines", cell.lines},
                      {"isStruck", cell.is_struck},
                      {"isError", cell.is_error}};
  if (const auto& format = cell.format)
    result["format"] = {{"code", format->code},      {"unit", format->unit},
                        {"scale", format->scale},    {"decimals", format->decimals},
                        {"width", format->width},    {"isPercent", format->is_percent},
                        {"isDate", format->is_date}, {"hidesValue", format->hides_value}};
  return result;
}

json::value row_json(const tables::Row& row) {
  return {{"number", row.number}, {"isHidden", row.is_hidden}, {"cells", array_of(row.cells, cell_json)}};
}

json::value range_json(const tables::CellRange& range) {
  return {{"firstRow", range.first_row},
          {"lastRow", range.last_row},
          {"firstColumn", range.first_column},
          {"lastColumn", range.last_column}};
}

json::value table_json(const tables::Table& table) {
  json::object result{{"sheet", table.sheet},
                      {"rows", array_of(table.rows, row_json)},
                      {"has1904Dates", table.has_1904_dates},
                      {"isHidden", table.is_hidden},
                      {"hiddenColumns", json::value_from(table.hidden_columns)},
                      {"merges", array_of(table.merges, range_json)},
                      {"annotations", json::value_from(table.annotations)},
                      {"encoding", table.encoding}};
  if (table.fault) result["fault"] = {{"message", table.fault->what()}};
  return result;
}

json::value line_json(const bank::Line& line) {
  return {{"row", line.row},
          {"day", line.day},
          {"amountMinor", std::to_string(line.amount_minor)},
          {"references", json::value_from(line.references)}};
}

json::value gap_json(const bank::BalanceGap& gap) {
  return {{"row", gap.row},
          {"statedMinor", std::to_string(gap.stated_minor)},
          {"computedMinor", std::to_string(gap.computed_minor)}};
}

json::value statement_json(const bank::Statement& statement) {
  json::object result{{"lines", array_of(statement.lines, line_json)},
                      {"gaps", array_of(statement.gaps, gap_json)},
                      {"reading", tables::reading_text(statement.reading)}};
  if (const auto& period = statement.period)
    result["period"] = {{"first", period->first}, {"last", period->last}};
  if (const auto& balances = statement.balances)
    result["balances"] = {{"openingMinor", std::to_string(balances->opening_minor)},
                          {"closingMinor", std::to_string(balances->closing_minor)}};
  return result;
}

json::value import_json(const importing::InputSheet& sheet) {
  const auto input_json = [](const importing::InputRow& row) -> json::value {
    const auto names = array_of(row.problems, [](const auto& one) { return json::value(one.problem); });
    return {{"row", row.number}, {"cells", row.cells}, {"problems", names}};
  };
  return {{"rows", array_of(sheet.rows, input_json)}, {"reading", tables::reading_text(sheet.reading)}};
}

json::value read_file(const json::object& request) {
  const crypto::Bytes file = crypto::from_hex(request.at("hex").as_string()).value();
  const std::string bytes(file.begin(), file.end());
  bank::ReadOptions options = bank::parse_profile(request.at("profile")).value();
  options.currency = request.at("currency").as_string();
  options.skip_rows = json::value_to<std::set<std::size_t>>(request.at("skipRows"));
  if (const json::value* kind = request.if_contains("kind")) {
    const auto sheet = importing::read_sheet(
        *node::imports::definition().find(std::string(kind->as_string())), bytes, {options});
    return sheet ? import_json(*sheet) : json::value(sheet.error().detail.text());
  }
  const auto found = tables::read_tables(bytes, request.at("encoding").as_string());
  const auto statement = bank::read_statement(bytes, options);
  json::object result;
  result["tables"] =
      found ? json::value(array_of(*found, table_json)) : json::value(found.error().detail.text());
  result["statement"] = statement ? statement_json(*statement) : json::value(statement.error().detail.text());
  return result;
}

}  // namespace
}  // namespace circula::cli

int main() {
  std::ios::sync_with_stdio(false);
  for (std::string line; std::getline(std::cin, line);)
    std::cout << circula::cli::read_file(boost::json::parse(line).as_object()) << '\n';
}
