#include "cli/import/import_report.h"

#include <fmt/core.h>

#include <boost/json.hpp>

#include "cli/import/import_words.h"
#include "client/nodes/names.h"
#include "client/text/language.h"
#include "client/text/terms.h"

namespace circula::cli::importing {
namespace {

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

}  // namespace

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
                                       {"problems", findings_json(sheet, row, &imports::RowPlan::problems)},
                                       {"fixed", findings_json(sheet, row, &imports::RowPlan::fixed)}});
  }
  std::set<std::string> drafts;
  for (const auto& cosigner : result.drafts) drafts.insert(cosigner.second.begin(), cosigner.second.end());
  boost::json::array reviews;
  for (const Review& review : result.reviews) reviews.push_back(review_json(review));
  boost::json::object json{{"sent", result.sent},
                           {"reviews", std::move(reviews)},
                           {"counts", boost::json::value_from(counts)},
                           {"drafts", boost::json::array(drafts.begin(), drafts.end())},
                           {"ignored_headings", boost::json::value_from(sheet.ignored)},
                           {"rows", std::move(rows)}};
  tables::add_reading_json(json, sheet.reading);
  return json;
}

std::string import_text(Importer& importer, const InputSheet& sheet, const RunResult& result,
                        const std::string& handover) {
  const Terminal& terminal = importer.shell.terminal();
  Names names(importer.client, importer.home);
  std::map<std::string, std::vector<std::size_t>> progress;
  std::set<std::string> held;  // labels whose rows are listed
  bool needs_handover = false;
  for (std::size_t at = 0; at < sheet.rows.size(); ++at) {
    const imports::RowPlan& row = result.plan.rows[at];
    const std::string label = progress_label(names, result, at);
    progress[label].push_back(sheet.rows[at].number);
    if (row.status() == "waiting") held.insert(label);
    needs_handover = needs_handover || (row.waiting == "owner" && importer.approves_imports()) ||
                     (row.status() == "ready" && !result.own_rows.contains(at));
  }
  const std::string problems = finding_lines(terminal, sheet, result.plan, &imports::RowPlan::problems);
  std::string text = tables::reading_text(sheet.reading) +
                     finding_lines(terminal, sheet, result.plan, &imports::RowPlan::fixed) + problems;
  if (result.is_check) {
    for (const Review& review : result.reviews) text += totals_text(review);
  }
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
