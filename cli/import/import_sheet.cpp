#include "cli/import/import_sheet.h"

#include <fmt/format.h>

#include <fmt/core.h>
#include <algorithm>
#include <boost/json.hpp>
#include <set>

#include "cli/import/source_table.h"
#include "cli/tables/cell_amount.h"
#include "cli/tables/cell_date.h"
#include "cli/tables/vocabulary.h"
#include "crypto/try.h"
#include "ledger/values/currency.h"
#include "node/imports/cell_text.h"

namespace circula::cli::importing {
namespace {

// For each column that the file supplies, the positions of its best-matching headings.
using ColumnMatches = std::map<std::string, std::vector<std::size_t>>;

ColumnMatches match_columns(const imports::Kind& kind, const std::vector<std::string>& headings,
                            const SheetOptions& options) {
  std::map<std::string, std::vector<std::size_t>> exact, without_note;
  for (std::size_t at = 0; at < headings.size(); ++at) {
    const std::string key = tables::word_key(headings[at]);
    exact[key].push_back(at);
    exact["#" + std::to_string(at + 1)] = {at};
    without_note[key.substr(0, key.find('('))].push_back(at);
  }
  exact.merge(without_note);
  exact.erase("");
  ColumnMatches matches;
  for (const imports::Column& column : kind.columns) {
    const auto chosen = options.headings.find(column.name);
    for (const std::string& name : chosen == options.headings.end()
                                       ? imports::column_headings(column, headings)
                                       : std::vector{chosen->second}) {
      if (const auto found = exact.find(tables::word_key(name)); found != exact.end())
        matches.emplace(column.name, found->second);
    }
  }
  return matches;
}

Result<void> check_source(const SourceTable& source, const ColumnMatches& matches,
                          const SheetOptions& options) {
  if (source.rows.empty()) return error(Code::E_FORMAT, "the file has no rows to import");
  if (const std::size_t most = imports::definition().rows; source.rows.size() > most)
    return error(Code::E_LIMIT, fmt::format("the file has more than {} rows; split it", most));
  for (const auto& [column, heading] : options.headings) {
    if (!heading.empty() && !matches.contains(column))
      return error(Code::E_USAGE, fmt::format("the file has no heading {}; choose one of {}",
                                              tables::excerpt(heading), tables::excerpts(source.headings)));
  }
  if (matches.empty())
    return error(Code::E_FORMAT, fmt::format("none of the headings {} is known; assign them with --column "
                                             "NAME=HEADING, or start from --template",
                                             tables::excerpts(source.headings)));
  for (const auto& [column, positions] : matches) {
    if (positions.size() > 1)
      return error(
          Code::E_FORMAT,
          fmt::format("columns #{} and #{} have the same heading; choose one with --column {}=#NUMBER",
                      positions[0] + 1, positions[1] + 1, column));
  }
  return {};
}

// An exported catalogue also contains listed products, which are not entries.
void drop_listings(SourceTable& source) {
  const auto listing =
      static_cast<std::size_t>(std::ranges::find(source.headings, "listing") - source.headings.begin());
  if (listing == source.headings.size() || std::ranges::count(source.headings, "@type") == 0) return;
  std::erase_if(source.rows, [listing](const SourceRow& row) { return row.cells.contains(listing); });
}

std::vector<std::string> ignored_headings(const std::vector<std::string>& headings,
                                          const ColumnMatches& matches) {
  const auto outer = [](const std::string& heading) { return heading.substr(0, heading.find('.')); };
  std::set<std::string> seen{""};
  for (const auto& match : matches) seen.insert(outer(headings[match.second.front()]));
  std::vector<std::string> ignored;
  for (const std::string& heading : headings) {
    if (!heading.starts_with('@') && seen.insert(outer(heading)).second) ignored.push_back(heading);
  }
  return ignored;
}

InputRow input_row(const SourceRow& source, const ColumnMatches& matches, const SheetOptions& options) {
  InputRow row{source.number, {}};
  if (source.has_extra_cells) row.problems.push_back({"", "extra_cells"});
  for (const auto& [column, positions] : matches) {
    const auto cell = source.cells.find(positions.front());
    row.cells[column] = cell == source.cells.end() ? boost::json::value() : cell->second;
  }
  for (const auto& [column, value] : options.defaults) {
    const auto given = imports::cell_texts(row.cells[column], "en");
    if (given.is_understood && given.texts.empty()) row.cells[column] = value;
  }
  if (const std::size_t most = imports::definition().request_bytes;
      boost::json::serialize(row.cells).size() > most) {
    row.cells.clear();
    row.problems.push_back({"", "row_size", "", std::to_string(most)});
  }
  return row;
}

tables::Cell scalar_cell(const InputRow& row, const std::string& column) {
  const auto* cell = row.cells.if_contains(column);
  if (cell != nullptr && cell->is_double()) return tables::number_cell(cell->get_double());
  const auto texts = cell == nullptr ? std::vector<std::string>() : imports::cell_texts(*cell, "en").texts;
  return texts.size() == 1 ? tables::Cell{imports::clean_text(texts.front()), cell->is_number()}
                           : tables::Cell();
}

std::string row_currency(const imports::Kind& kind, const InputRow& row) {
  const std::string named = tables::currency_named(scalar_cell(row, "currency").text);
  return named.empty() ? kind.find("currency")->otherwise : named;
}

// "Price (CNY)" and "单价（元/次）" agree with CNY, but "金额（万元）" does not.
bool unit_agrees(const std::string& heading, const std::string& currency) {
  const std::string form = tables::normalized(heading);
  const std::size_t open = form.find('(');
  return open == std::string::npos ||
         tables::denotes_currency(form.substr(open + 1, form.find_first_of("/)", open) - open - 1), currency);
}

void normalise_amounts(const imports::Kind& kind, const std::string& column, InputSheet& sheet) {
  const std::string heading = sheet.headings.contains(column) ? sheet.headings.at(column) : "";
  std::map<std::string, tables::AmountParser> parsers;
  for (const InputRow& row : sheet.rows) {
    const std::string currency = row_currency(kind, row);
    parsers.try_emplace(currency, currency, "").first->second.observe(scalar_cell(row, column));
  }
  for (InputRow& row : sheet.rows) {
    const tables::Cell cell = scalar_cell(row, column);
    if (cell.text.empty()) continue;
    const std::string currency = row_currency(kind, row);
    if (!unit_agrees(heading, currency)) row.problems.push_back({column, "unit", heading, currency});
    const bool is_free = cell.text == "免费" || tables::word_key(cell.text) == "FREE";
    try {
      row.cells[column] = ledger::format_amount(is_free ? 0 : parsers.at(currency).parse(cell, {}), currency);
    } catch (const tables::Refusal&) {
      row.problems.push_back({column, "amount", cell.text, currency});
    }
  }
}

void normalise_dates(const std::string& column, bool has_1904_dates, InputSheet& sheet) {
  tables::DateParser parser({}, has_1904_dates);
  for (const InputRow& row : sheet.rows) parser.observe(scalar_cell(row, column));
  for (InputRow& row : sheet.rows) {
    const tables::Cell cell = scalar_cell(row, column);
    try {
      if (!cell.text.empty()) row.cells[column] = ledger::format_date(parser.parse(cell, {}));
    } catch (const tables::Refusal&) {
      row.problems.push_back({column, "date", cell.text});
    }
  }
}

}  // namespace

Result<InputSheet> read_sheet(const imports::Kind& kind, std::string_view bytes,
                              const SheetOptions& options) {
  const auto score = [&](const std::vector<std::string>& headings) {
    return match_columns(kind, headings, options).size();
  };
  CIRCULA_TRY(auto source, read_source(bytes, options.sheet, score));
  if (kind.name == "catalogue") drop_listings(source);
  const ColumnMatches matches = match_columns(kind, source.headings, options);
  CIRCULA_TRY(check_source(source, matches, options));
  InputSheet sheet;
  for (const auto& [column, positions] : matches) sheet.headings[column] = source.headings[positions.front()];
  sheet.ignored = ignored_headings(source.headings, matches);
  for (const SourceRow& row : source.rows) sheet.rows.push_back(input_row(row, matches, options));
  for (const imports::Column& column : kind.columns) {
    if (column.type == "amount") normalise_amounts(kind, column.name, sheet);
    if (column.type == "date") normalise_dates(column.name, source.has_1904_dates, sheet);
  }
  return sheet;
}

std::string template_text(const imports::Kind& kind, bool in_chinese) {
  std::vector<std::string> headings, example;
  for (const imports::Column& column : kind.columns) {
    if (!column.is_in_template) continue;
    headings.push_back((in_chinese ? column.zh : column.en) + (column.is_required ? "*" : ""));
    example.push_back(in_chinese ? column.example_zh : column.example);
  }
  return fmt::format("\xEF\xBB\xBF{}\r\n{}\r\n", fmt::join(headings, ","), fmt::join(example, ","));
}

}  // namespace circula::cli::importing
