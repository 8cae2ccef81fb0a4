#include "cli/import/import_words.h"

#include <fmt/core.h>

#include <boost/json.hpp>

#include "client/text/language.h"
#include "client/text/terms.h"
#include "ledger/values/text.h"
#include "readers/tables/refusal.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::importing {
namespace {

const boost::json::object& import_words(std::string_view table, std::string_view name) {
  static const boost::json::value words = boost::json::parse(imports::kWordsJson);
  return words.at(table).at(name).as_object();
}

std::string heading_of(const InputSheet& sheet, const std::string& column) {
  const auto found = sheet.headings.find(column);
  return found == sheet.headings.end() ? column : found->second;
}

// The file's heading, and the name that options use if it differs.
std::string column_place(const InputSheet& sheet, const std::string& column) {
  const std::string heading = heading_of(sheet, column), shown = tables::excerpt(heading);
  return tables::word_key(heading) == tables::word_key(column) ? shown : with_remark(shown, column);
}

// For a command line.
std::string heading_argument(const std::string& heading) {
  const bool is_plain = heading.find_first_of(" !#$&'()*;<>?[]`{|}~") == std::string::npos;
  return is_plain ? ledger::shown_text(heading) : tables::excerpt(heading);
}

std::string finding_message(const InputSheet& sheet, const imports::Problem& problem, Findings list) {
  const bool is_chinese = output_language() == Language::kChinese,
             is_change = list == &imports::RowPlan::fixed;
  const std::string_view table = is_change ? "changes" : "problems";
  const std::string& name = problem.cause.empty() ? problem.problem : problem.cause;
  std::string remedy = text_at(import_words(table, name), is_chinese ? "command_zh" : "command");
  if (!is_change && problem.fix == "links") {
    remedy =
        tr("Use --fix links to repair links and leave out the irreparable ones, or --column {}= to ignore "
           "the column.",
           problem.column);
  } else if (!is_change && !problem.fix.empty()) {
    remedy = tr("To do this automatically, use --fix {}.", problem.fix);
  }
  const std::string text = import_word(table, name) + (is_chinese || remedy.empty() ? "" : " ") + remedy;
  const bool is_refusal = problem.problem == "refused";
  const bool is_quoted = !is_refusal && problem.problem != "too_many";
  return fmt::format(
      fmt::runtime(text), fmt::arg("column", problem.column),
      fmt::arg("name_heading", heading_argument(heading_of(sheet, "name"))),
      fmt::arg("value", is_quoted ? tables::excerpt(problem.value) : ledger::shown_text(problem.value)),
      fmt::arg("detail", ledger::shown_text(is_refusal ? translated(problem.refusal) : problem.detail)));
}

}  // namespace

std::string import_word(std::string_view table, std::string_view name) {
  return text_at(import_words(table, name), output_language() == Language::kChinese ? "zh" : "en");
}

std::string row_ranges(const std::vector<std::size_t>& rows) {
  std::string text;
  for (std::size_t first = 0, last = 0; first < rows.size(); first = ++last) {
    while (last + 1 < rows.size() && rows[last + 1] == rows[last] + 1) ++last;
    text += (first == 0 ? "" : ", ") + std::to_string(rows[first]) +
            (last == first ? "" : "-" + std::to_string(rows[last]));
  }
  return rows.size() == 1 ? tr("row {}", text) : tr("rows {}", text);
}

std::string finding_lines(const Terminal& terminal, const InputSheet& sheet, const SheetPlan& plan,
                          Findings list) {
  std::map<std::pair<std::string, std::string>, std::vector<std::size_t>> groups;
  for (std::size_t at = 0; at < plan.rows.size(); ++at) {
    for (const imports::Problem& problem : plan.rows[at].*list)
      groups[{problem.column, finding_message(sheet, problem, list)}].push_back(sheet.rows[at].number);
  }
  const std::string mark = list == &imports::RowPlan::fixed ? terminal.attention() : terminal.bad();
  std::map<std::size_t, std::string> lines;
  for (const auto& [group, rows] : groups) {
    const auto& [column, message] = group;
    const std::string place = column.empty()
                                  ? row_ranges(rows)
                                  : tr("{}, column {}", row_ranges(rows), column_place(sheet, column));
    lines[rows.front()] += mark + " " + with_label(place, message) + "\n";
  }
  std::string text;
  for (const auto& line : lines) text += line.second;
  return text;
}

boost::json::array findings_json(const InputSheet& sheet, const imports::RowPlan& row, Findings list) {
  boost::json::array all;
  for (const imports::Problem& one : row.*list) {
    all.push_back(boost::json::object{{"column", one.column},
                                      {"heading", heading_of(sheet, one.column)},
                                      {"problem", one.problem},
                                      {"cause", one.cause},
                                      {"value", one.value},
                                      {"detail", one.refusal.empty() ? one.detail : one.refusal.text()},
                                      {"fix", one.fix},
                                      {"message", finding_message(sheet, one, list)}});
  }
  return all;
}

}  // namespace circula::cli::importing
