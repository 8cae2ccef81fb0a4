#include "cli/import/import_report.h"

#include <fmt/core.h>

#include <boost/json.hpp>

#include "cli/client/names.h"
#include "cli/display/terms.h"
#include "cli/shell/language.h"
#include "cli/tables/refusal.h"
#include "ledger/values/text.h"

namespace circula::cli::importing {
namespace {

const boost::json::object& import_words(std::string_view table, std::string_view name) {
  static const boost::json::value words = boost::json::parse(imports::kWordsJson);
  return words.at(table).at(name).as_object();
}

std::string problem_message(const imports::Problem& problem) {
  const bool is_chinese = output_language() == Language::kChinese;
  std::string remedy =
      text_at(import_words("problems", problem.problem), is_chinese ? "command_zh" : "command");
  if (!problem.fix.empty()) remedy = tr("To do this automatically, use --fix {}.", problem.fix);
  const std::string text =
      import_word("problems", problem.problem) + (is_chinese || remedy.empty() ? "" : " ") + remedy;
  const bool is_refusal = problem.problem == "refused";
  const bool is_quoted = !is_refusal && problem.problem != "too_many";
  return fmt::format(
      fmt::runtime(text), fmt::arg("column", problem.column),
      fmt::arg("value", is_quoted ? tables::excerpt(problem.value) : ledger::shown_text(problem.value)),
      fmt::arg("detail", ledger::shown_text(is_refusal ? translated(problem.detail) : problem.detail)));
}

std::string heading_of(const InputSheet& sheet, const std::string& column) {
  const auto found = sheet.headings.find(column);
  return found == sheet.headings.end() ? column : found->second;
}

// "2-5, 9"
std::string row_ranges(const std::vector<std::size_t>& rows) {
  std::string text;
  for (std::size_t first = 0, last = 0; first < rows.size(); first = ++last) {
    while (last + 1 < rows.size() && rows[last + 1] == rows[last] + 1) ++last;
    text += (first == 0 ? "" : ", ") + std::to_string(rows[first]) +
            (last == first ? "" : "-" + std::to_string(rows[last]));
  }
  return rows.size() == 1 ? tr("row {}", text) : tr("rows {}", text);
}

// Rows with the same problem share a line.
std::string problem_lines(const Terminal& terminal, const InputSheet& sheet, const SheetPlan& plan) {
  std::map<std::pair<std::string, std::string>, std::vector<std::size_t>> groups;
  for (std::size_t at = 0; at < plan.rows.size(); ++at) {
    for (const imports::Problem& problem : plan.rows[at].problems)
      groups[{problem.column, problem_message(problem)}].push_back(sheet.rows[at].number);
  }
  std::map<std::size_t, std::string> lines;
  for (const auto& [group, rows] : groups) {
    const auto& [column, message] = group;
    const std::string place =
        column.empty() ? row_ranges(rows)
                       : tr("{}, column {}", row_ranges(rows), tables::excerpt(heading_of(sheet, column)));
    lines[rows.front()] += terminal.bad() + " " + with_label(place, message) + "\n";
  }
  std::string text;
  for (const auto& line : lines) text += line.second;
  return text;
}

// Only this organisation's own steps are "ready".
std::string_view row_status(const RunResult& result, std::size_t at) {
  const std::string_view status = result.plan.rows[at].status();
  const bool is_own = result.own_rows.contains(at) && !result.drafted_rows.contains(at);
  return status == "ready" && !is_own ? "waiting" : status;
}

std::string progress_label(Names& names, const RunResult& result, std::size_t at) {
  const imports::RowPlan& row = result.plan.rows[at];
  if (row.status() != "ready")
    return import_word("statuses", row.status() == "waiting" ? row.waiting : row.status());
  const std::string stage = import_word("stages", row.step->stage);
  if (result.drafted_rows.contains(at)) return with_label(tr("Waiting for cosigners"), stage);
  if (result.own_rows.contains(at)) return with_label(import_word("statuses", "ready"), stage);
  return with_label(row.step->party.empty() ? tr("Waiting for a registrar")
                                            : tr("Next for {}", names.display(row.step->party)),
                    stage);
}

boost::json::array problems_json(const InputSheet& sheet, const std::vector<imports::Problem>& problems) {
  boost::json::array list;
  for (const imports::Problem& one : problems) {
    list.push_back(boost::json::object{{"column", one.column},
                                       {"heading", heading_of(sheet, one.column)},
                                       {"problem", one.problem},
                                       {"value", one.value},
                                       {"fix", one.fix},
                                       {"message", problem_message(one)}});
  }
  return list;
}

}  // namespace

std::string import_word(std::string_view table, std::string_view name) {
  return text_at(import_words(table, name), output_language() == Language::kChinese ? "zh" : "en");
}

boost::json::object import_json(const InputSheet& sheet, const RunResult& result) {
  std::map<std::string, std::size_t> counts{{"done", 0}, {"ready", 0}, {"waiting", 0}, {"problem", 0}};
  boost::json::array rows;
  for (std::size_t at = 0; at < sheet.rows.size(); ++at) {
    const imports::RowPlan& row = result.plan.rows[at];
    ++counts[std::string(row_status(result, at))];
    rows.push_back(boost::json::object{{"row", sheet.rows[at].number},
                                       {"label", row.label},
                                       {"status", row_status(result, at)},
                                       {"subject", row.subject},
                                       {"next", row.step ? row.step->stage : row.waiting},
                                       {"problems", problems_json(sheet, row.problems)},
                                       {"fixed", problems_json(sheet, row.fixed)}});
  }
  std::set<std::string> drafts;
  for (const auto& cosigner : result.drafts) drafts.insert(cosigner.second.begin(), cosigner.second.end());
  return {{"sent", result.sent},
          {"counts", boost::json::value_from(counts)},
          {"drafts", boost::json::array(drafts.begin(), drafts.end())},
          {"ignored_headings", boost::json::value_from(sheet.ignored)},
          {"rows", std::move(rows)}};
}

std::string import_text(Importer& importer, const InputSheet& sheet, const RunResult& result,
                        const std::string& handover) {
  const Terminal& terminal = importer.shell.terminal();
  Names names(importer.client, importer.home);
  std::map<std::string, std::vector<std::size_t>> progress;
  std::set<std::string> held;  // labels whose rows are listed
  std::vector<std::size_t> fixed;
  bool needs_handover = false;
  for (std::size_t at = 0; at < sheet.rows.size(); ++at) {
    const imports::RowPlan& row = result.plan.rows[at];
    const std::string label = progress_label(names, result, at);
    progress[label].push_back(sheet.rows[at].number);
    if (row.status() == "waiting") held.insert(label);
    if (!row.fixed.empty()) fixed.push_back(sheet.rows[at].number);
    needs_handover = needs_handover || (row.status() == "ready" && !result.own_rows.contains(at));
  }
  const std::string problems = problem_lines(terminal, sheet, result.plan);
  std::string text = problems;
  if (!fixed.empty()) text += tr("Changed by --fix: {}\n", row_ranges(fixed));
  text += tr("Records sent: {}\n", result.sent) + tr("Rows: {}\n", sheet.rows.size());
  for (const auto& [label, rows] : progress)
    text += fmt::format("{:>8}  {}\n", rows.size(),
                        held.contains(label) ? with_remark(label, row_ranges(rows)) : label);
  if (!problems.empty())
    text += tr("Correct the problems and repeat the command. With --skip-invalid, the other rows proceed.\n");
  if (needs_handover) text += tr("Send the file to the next party, which runs:\n  {}\n", handover);
  for (const auto& [cosigner, paths] : result.drafts) {
    std::vector<std::string> words{"import", "sign"};
    words.insert(words.end(), paths.begin(), paths.end());
    text += tr("Send the drafts to the signer at {}, who runs:\n  {}\n", names.display(cosigner),
               terminal.command(words));
  }
  if (needs_handover || !result.drafts.empty()) text += tr("Then repeat your command to continue.\n");
  return text;
}

}  // namespace circula::cli::importing
