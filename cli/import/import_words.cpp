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
  if (name == "other_name" && !problem.column.starts_with("owner")) remedy.clear();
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
  const std::string value = is_quoted ? tables::excerpt(problem.value) : ledger::shown_text(problem.value);
  const bool is_named = problem.problem == "not_member" && !problem.detail.empty();
  return fmt::format(
      fmt::runtime(text), fmt::arg("column", problem.column),
      fmt::arg("name_heading", heading_argument(heading_of(sheet, "name"))),
      fmt::arg("value", is_named ? with_remark(value, ledger::shown_text(problem.detail)) : value),
      fmt::arg("detail", ledger::shown_text(is_refusal ? translated(problem.refusal) : problem.detail)));
}

// The rows that have one message.
struct Finding {
  const imports::Problem* problem;
  std::vector<std::size_t> rows = {};
};

// Organisations are listed in full, because somebody has to contact each of them.
std::string other_values(std::span<const Finding> others) {
  constexpr std::size_t kShownMax = 5;
  const std::string& name = others.front().problem->problem;
  const bool are_organisations = name == "not_member" || name == "unknown_owner";
  std::string text = tr("  The same for {} other values; --json lists them all:\n", others.size());
  if (are_organisations) text = tr("  The same for {} other organisations:\n", others.size());
  for (const Finding& one :
       others.first(are_organisations ? others.size() : std::min(others.size(), kShownMax))) {
    const imports::Problem& problem = *one.problem;
    const bool has_detail = !problem.detail.empty() && (are_organisations || name == "approximated");
    const std::string value =
        problem.value.empty() || name == "refused" ? row_ranges(one.rows) : tables::excerpt(problem.value);
    text += "    " + (has_detail ? with_remark(value, ledger::shown_text(problem.detail)) : value) + "\n";
  }
  return text;
}

}  // namespace

std::string import_word(std::string_view table, std::string_view name) {
  return text_at(import_words(table, name), output_language() == Language::kChinese ? "zh" : "en");
}

std::string row_ranges(const std::vector<std::size_t>& rows) {
  const std::string text = tables::row_list({rows.begin(), rows.end()});
  return rows.size() == 1 ? tr("row {}", text) : tr("rows {}", text);
}

std::string finding_lines(const Terminal& terminal, const InputSheet& sheet, const SheetPlan& plan,
                          Findings list) {
  std::map<std::vector<std::string>, std::map<std::string, Finding>> causes;  // then by message
  for (std::size_t at = 0; at < plan.rows.size(); ++at) {
    for (const imports::Problem& one : plan.rows[at].*list) {
      auto& messages =
          causes[{one.column, one.problem, one.cause, one.problem == "refused" ? one.value : ""}];
      messages.try_emplace(finding_message(sheet, one, list), Finding{&one})
          .first->second.rows.push_back(sheet.rows[at].number);
    }
  }
  const std::string mark = list == &imports::RowPlan::fixed ? terminal.attention() : terminal.bad();
  std::map<std::size_t, std::string> lines;
  const auto add_line = [&](const Finding& finding, const std::string& more) {
    const std::string& column = finding.problem->column;
    const std::string rows = row_ranges(finding.rows);
    const std::string place = column.empty() ? rows : tr("{}, column {}", rows, column_place(sheet, column));
    lines[finding.rows.front()] +=
        mark + " " + with_label(place, finding_message(sheet, *finding.problem, list)) + "\n" + more;
  };
  for (const auto& [cause, messages] : causes) {
    std::vector<Finding> findings;
    for (const auto& one : messages) findings.push_back(one.second);
    std::ranges::sort(findings, {}, &Finding::rows);
    if (findings.size() <= imports::definition().messages_per_cause) {
      for (const Finding& one : findings) add_line(one, "");
      continue;
    }
    Finding all{findings.front().problem};
    for (const Finding& one : findings) all.rows.insert(all.rows.end(), one.rows.begin(), one.rows.end());
    std::ranges::sort(all.rows);
    add_line(all, other_values(std::span(findings).subspan(1)));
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
