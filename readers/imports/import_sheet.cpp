#include "readers/imports/import_sheet.h"

#include <fmt/format.h>

#include <fmt/core.h>
#include <algorithm>
#include <boost/json.hpp>
#include <set>

#include "crypto/try.h"
#include "node/imports/cell_text.h"
#include "node/imports/cell_value.h"
#include "readers/imports/deposit_selection.h"
#include "readers/imports/row_joining.h"
#include "readers/imports/sheet_figures.h"
#include "readers/imports/source_table.h"
#include "readers/tables/cell_date.h"
#include "readers/tables/row_kind.h"
#include "readers/tables/unit.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::importing {
namespace {

// For each column that the file supplies, the positions of its best-matching headings.
using ColumnMatches = std::map<std::string, std::vector<std::size_t>>;

using Positions = std::map<std::string, std::size_t>;

tables::Cell scalar_cell(const boost::json::value& cell) {
  if (cell.is_double()) return tables::number_cell(cell.get_double());
  const auto texts = imports::cell_texts(cell, "en").texts;
  if (texts.size() > 1) return {fmt::format("{}", fmt::join(texts, "; "))};
  return texts.empty() ? tables::Cell() : tables::Cell{imports::clean_text(texts.front()), cell.is_number()};
}

ColumnMatches match_columns(const imports::Kind& kind, const std::vector<std::string>& headings,
                            const SheetOptions& options) {
  std::map<std::string, std::vector<std::size_t>> exact, without_note;
  for (std::size_t at = 0; at < headings.size(); ++at) {
    const std::string key = tables::word_key(headings[at]);
    exact[key].push_back(at);
    exact["#" + std::to_string(at + 1)] = {at};
    const std::string name = tables::word_key(tables::split_heading(headings[at]).name);
    without_note[name].push_back(at);
  }
  exact.merge(without_note);
  if (kind.name == "deposits") {
    for (const auto& [key, positions] : std::map(exact)) exact.emplace(tables::simplified(key), positions);
  }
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

// For the columns without a single heading of their own: the candidates in the vocabulary of bank statements.
tables::Candidates statement_columns(const imports::Kind& kind, const std::vector<std::string>& headings,
                                     const ColumnMatches& matches, const SheetOptions& options) {
  tables::Row row;
  for (const std::string& heading : headings) row.cells.push_back({heading});
  tables::Candidates by_role = tables::role_candidates(row, options.table), found;
  for (const imports::Column& column : kind.columns) {
    const auto own = matches.find(column.name);
    if ((own != matches.end() && own->second.size() == 1) || options.headings.contains(column.name) ||
        options.defaults.contains(column.name))
      continue;
    for (const std::string& role : column.roles) {
      if (by_role.contains(role)) found.emplace(column.name, by_role.at(role));
    }
  }
  return found;
}

std::size_t heading_score(const imports::Kind& kind, const std::vector<std::string>& headings,
                          const SheetOptions& options) {
  ColumnMatches matches = match_columns(kind, headings, options);
  const std::size_t own = matches.size();
  for (const auto& [name, candidates] : statement_columns(kind, headings, matches, options))
    matches.try_emplace(name);
  // A title can have a statement's words too, but not all of them.
  const auto is_found = [&](const imports::Column& column) {
    return column.roles.empty() || matches.contains(column.name);
  };
  return std::ranges::all_of(kind.columns, is_found) ? matches.size() : own;
}

// Released versions ignored a loose heading. It must neither refuse their files nor change a row's owner.
void drop_doubtful_matches(const imports::Kind& kind, const SourceTable& source, const SheetOptions& options,
                           ColumnMatches& matches) {
  std::erase_if(matches, [&](const auto& match) {
    const std::size_t at = match.second.front();
    const std::string key = tables::word_key(tables::split_heading(source.headings[at]).name);
    const auto has_code = [at](const SourceRow& row) {
      return row.cells.contains(at) && !imports::organisation_in(scalar_cell(row.cells.at(at)).text).empty();
    };
    return !options.headings.contains(match.first) &&
           std::ranges::count(kind.find(match.first)->loose_headings, key, &tables::word_key) > 0 &&
           (match.second.size() > 1 || std::ranges::any_of(source.rows, has_code));
  });
}

// A hidden column is used only if no visible one matches.
ColumnMatches match_visible_columns(const imports::Kind& kind, const SourceTable& source,
                                    const SheetOptions& options) {
  std::vector<std::string> visible = source.headings;
  for (const std::size_t at : source.sheet.hidden_columns) {
    if (at < visible.size()) visible[at].clear();
  }
  ColumnMatches matches = match_columns(kind, visible, options);
  if (visible != source.headings) matches.merge(match_columns(kind, source.headings, options));
  drop_doubtful_matches(kind, source, options, matches);
  return matches;
}

Result<void> check_source(const SourceTable& source, const ColumnMatches& matches,
                          const tables::Candidates& others, const SheetOptions& options) {
  if (source.rows.empty()) return error(Code::E_FORMAT, "the file has no rows to import");
  if (const std::size_t most = imports::definition().rows; source.rows.size() > most)
    return error(Code::E_LIMIT, UserMessage("the file has more than {} rows; split it", most));
  for (const auto& [column, heading] : options.headings) {
    if (!heading.empty() && !matches.contains(column))
      return error(Code::E_USAGE, UserMessage("the file has no heading {}; choose one of {}",
                                              tables::excerpt(heading), tables::excerpts(source.headings)));
  }
  if (matches.empty() && others.empty())
    return error(Code::E_FORMAT,
                 UserMessage("none of the headings {} is known; assign them with --column "
                             "NAME=HEADING, or start from --template. If they look garbled, use --encoding",
                             tables::excerpts(source.headings)));
  for (const auto& [column, positions] : matches) {
    if (positions.size() > 1)
      return error(
          Code::E_FORMAT,
          UserMessage("columns #{} and #{} have the same heading; choose one with --column {}=#NUMBER",
                      positions[0] + 1, positions[1] + 1, column));
  }
  return {};
}

void note_json_omissions(const imports::Kind& kind, const SourceTable& source, tables::Reading& reading) {
  for (const SourceRow& row : source.rows) {
    if (row.skip_reason.empty() || (row.skip_reason == "listing" && kind.name != "catalogue")) continue;
    if (reading.reason(row.number).empty()) reading.skipped[std::string(row.skip_reason)].insert(row.number);
  }
  if (source.portal_rows > source.rows.size()) reading.add({"partial", std::to_string(source.portal_rows)});
}

std::vector<std::string> ignored_headings(const std::vector<std::string>& headings,
                                          const tables::Layout& layout) {
  const auto outer = [](const std::string& heading) { return heading.substr(0, heading.find('.')); };
  std::set<std::string> seen{""};
  for (const auto& [name, column] : layout.columns) seen.insert(outer(column.heading));
  std::vector<std::string> ignored;
  for (const std::string& heading : headings) {
    if (!heading.starts_with('@') && seen.insert(outer(heading)).second) ignored.push_back(heading);
  }
  return ignored;
}

InputRow input_row(const SourceRow& source, const Positions& positions, const SheetOptions& options) {
  InputRow row{source.number, {}};
  if (source.has_extra_cells) row.problems.push_back({"", "extra_cells"});
  for (const auto& [column, position] : positions) {
    const auto cell = source.cells.find(position);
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

const imports::Column* amount_column(const imports::Kind& kind) {
  const auto found = std::ranges::find(kind.columns, "amount", &imports::Column::type);
  return found == kind.columns.end() ? nullptr : &*found;
}

// JSON can state units and statuses too, but they matter only beside amounts.
void add_json_sheet(SourceTable& source, bool has_amounts, const tables::Options& options) {
  tables::Table table;
  tables::TableBudget budget;
  for (const SourceRow& row : source.rows) {
    std::vector<tables::Cell>& cells = table.rows.emplace_back(tables::Row{row.number, {}}).cells;
    if (!has_amounts) continue;
    budget.spend(source.headings.size(), 0);
    cells.resize(source.headings.size());
    for (const auto& [at, value] : row.cells) cells[at] = scalar_cell(value);
  }
  source.sheet = tables::visible_sheet(std::move(table), options);
  for (const std::string& heading : source.headings) source.sheet.headings.cells.push_back({heading});
}

// The kind's columns by name, with the currency that belongs to the amounts; and for deposits the kBookingRoles.
tables::Layout import_layout(const imports::Kind& kind, tables::Sheet& sheet, const ColumnMatches& matches,
                             const tables::Candidates& others, const SheetOptions& options) {
  tables::Layout layout;
  layout.assign(sheet, others, options.table);
  for (const auto& [name, positions] : matches) {
    layout.columns[name] = {positions.front(), sheet.heading(positions.front())};
    tables::check_visible(sheet, positions.front(), name, kind.find(name)->type == "amount",
                          options.headings.contains(name));
  }
  const imports::Column* amount = amount_column(kind);
  if (amount == nullptr || !layout.has(amount->name)) return layout;
  tables::Candidates candidates = tables::role_candidates(sheet.headings, options.table);
  tables::check_chosen_columns(sheet, candidates, options.table);
  const bool finds_currency = !options.headings.contains("currency");
  std::erase_if(candidates, [&](const auto& role) {
    if (role.first == "currency") return !finds_currency || layout.has("currency");
    return kind.name != "deposits" || std::ranges::count(kBookingRoles, role.first) == 0 ||
           role.second.front().index == layout.columns.at(amount->name).index;
  });
  layout.assign(sheet, candidates, options.table);
  if (finds_currency)
    layout.pair_currency(sheet, layout.columns.at(amount->name).index, kind.find("currency")->otherwise,
                         options.table);
  return layout;
}

void normalise_dates(const std::string& column, tables::DateParser parser, std::vector<InputRow>& rows) {
  const auto date_in = [&](const InputRow& row) {
    return row.cells.contains(column) ? scalar_cell(row.cells.at(column)) : tables::Cell();
  };
  for (const InputRow& row : rows) parser.observe(date_in(row));
  for (InputRow& row : rows) {
    const tables::Cell cell = date_in(row);
    try {
      if (!cell.text.empty()) row.cells[column] = ledger::format_date(parser.parse(cell, {}));
    } catch (const tables::Refusal& refusal) {
      row.problems.push_back({column, "date", cell.text});
      if (refusal.problem() == "date_order")
        row.problems.back() = {column, "date", cell.text, refusal.cause(), {}, "table"};
    }
  }
}

std::set<std::size_t> list_only_rows(const imports::Kind& kind, const tables::Sheet& sheet,
                                     const Positions& positions) {
  std::set<std::size_t> numbers;
  for (const tables::Row& row : sheet.rows) {
    std::set<std::string_view> types;
    for (const auto& [name, position] : positions) {
      if (!row.at(position).text.empty()) types.insert(kind.find(name)->type);
    }
    if (types == std::set<std::string_view>{"list"}) numbers.insert(row.number);
  }
  return numbers;
}

// Throws Refusal.
InputSheet input_sheet(const imports::Kind& kind, SourceTable& source, const ColumnMatches& matches,
                       const tables::Candidates& others, const SheetOptions& options) {
  tables::Sheet& sheet = source.sheet;
  if (sheet.headings.cells.empty()) add_json_sheet(source, amount_column(kind) != nullptr, options.table);
  note_json_omissions(kind, source, sheet.reading);
  tables::Layout layout = import_layout(kind, sheet, matches, others, options);
  InputSheet input;
  Positions positions;
  std::vector<std::size_t> used;
  for (const auto& [name, column] : layout.columns) {
    used.push_back(column.index);
    if (kind.find(name) == nullptr) continue;
    positions[name] = column.index;
    input.headings[name] = column.heading;
  }
  for (const tables::Row& row : sheet.rows) {
    if (sheet.reading.reason(row.number).empty() && tables::is_continuation(sheet, row, used))
      sheet.reading.skipped["merged"].insert(row.number);
  }
  if (kind.name == "deposits" && sheet.headings.number != 0) skip_non_transfers(sheet, layout);
  for (const SourceRow& row : source.rows) input.rows.push_back(input_row(row, positions, options));
  input.review = read_figures(kind, sheet, layout, options, input.rows);
  input.ignored = ignored_headings(source.headings, layout);
  for (const imports::Column& column : kind.columns) {
    if (column.type == "date")
      normalise_dates(column.name, tables::DateParser(options.table.date_order, sheet.has_1904_dates),
                      input.rows);
  }
  if (sheet.headings.number != 0)
    join_rows(kind, list_only_rows(kind, sheet, positions), input.rows, sheet.reading);
  for (const InputRow& row : input.rows) {
    if (sheet.reading.reason(row.number) != "reversed") continue;
    input.reversals.push_back({row.number, row.cells});
    boost::json::object& cells = input.reversals.back().cells;
    cells[imports::kReversalCell] = true;
    if (const std::string amount = scalar_cell(cells["amount"]).text; amount.starts_with('-'))
      cells["amount"] = amount.substr(1);
  }
  sheet.reading.skipped.erase("payout");  // only the checks of deposits leave them out
  std::erase_if(input.rows, [&](const InputRow& row) { return !sheet.reading.reason(row.number).empty(); });
  input.reading = std::move(sheet.reading);
  return input;
}

}  // namespace

Result<InputSheet> read_sheet(const imports::Kind& kind, std::string_view bytes,
                              const SheetOptions& options) {
  const auto score = [&](const std::vector<std::string>& headings) {
    return heading_score(kind, headings, options);
  };
  std::set<std::string> keys;
  for (const imports::Column& column : kind.columns) {
    for (const std::string& heading : column.headings) keys.insert(tables::word_key(heading));
  }
  for (const auto& [column, heading] : options.headings) keys.insert(tables::word_key(heading));
  keys.erase("");
  const auto is_heading = [&](const std::string& text) {
    return keys.contains(tables::word_key(text)) ||
           keys.contains(tables::word_key(tables::split_heading(text).name)) ||
           !tables::heading_role(text).empty();
  };
  CIRCULA_TRY(auto source, read_source(bytes, options.table, score, is_heading));
  ColumnMatches matches = match_visible_columns(kind, source, options);
  const tables::Candidates others = statement_columns(kind, source.headings, matches, options);
  for (const auto& [name, candidates] : others) matches.erase(name);
  CIRCULA_TRY(check_source(source, matches, others, options));
  try {
    return input_sheet(kind, source, matches, others, options);
  } catch (const tables::Refusal& refusal) {
    return error(Code::E_FORMAT, refusal.what());
  }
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
