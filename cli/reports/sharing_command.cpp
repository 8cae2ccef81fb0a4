// report sharing: displays the figures of GET /v1/reports/sharing.
#include <fmt/core.h>
#include <boost/json.hpp>

#include "cli/display/subject_words.h"
#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "cli/statements/statement_csv.h"
#include "client/files/local_file.h"
#include "client/nodes/names.h"
#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

// Rounded half up to one decimal. Empty if nothing was answered.
std::string mean_answer_days(api::SharingReportDepartmentsItem row) {
  const std::uint64_t answered = row.answered();
  if (answered == 0) return {};
  const std::uint64_t tenths = (10 * row.answer_days_total() + answered / 2) / answered;
  return fmt::format("{}.{}", tenths / 10, tenths % 10);
}

std::string sharing_table(const boost::json::array& departments, Names& names) {
  if (departments.empty()) return tr("There are no departments in your scope.\n");
  std::vector<std::vector<std::string>> table{{tr("Requests"), tr("Pending"), tr("Refusals"), tr("Mean days"),
                                               tr("Late answers"), tr("Closed unanswered"),
                                               tr("Overdue duties"), tr("Department")}};
  for (const boost::json::value& department : departments) {
    const api::SharingReportDepartmentsItem row = department;
    const auto figure = [&row](const char* name) { return std::to_string(number_at(row, name)); };
    table.push_back({figure("received"), figure("pending"), figure("refused"), mean_answer_days(row),
                     figure("answered_late"), figure("unanswered"), figure("overdue"),
                     names.described(code_text(row.oid()))});
  }
  for (std::size_t column = 0; column + 1 < table.front().size(); ++column) right_align_column(table, column);
  return tr("Sharing requests received by each department (reported by the node, unverified):\n") +
         aligned_rows(table) +
         tr("Answer times are in working days. `circula overdue` lists the overdue duties.\n");
}

std::string sharing_csv(const boost::json::array& departments) {
  constexpr const char* kFigures[] = {"entries",         "sent",          "received",  "pending",
                                      "answered",        "answered_late", "refused",   "answer_days_total",
                                      "answer_days_max", "overdue",       "unanswered"};
  std::vector<std::string> cells{"name", "oid"};
  for (const char* figure : kFigures) cells.emplace_back(figure);
  std::string text = std::string(kCsvBeginning) + csv_row(cells);
  for (const boost::json::value& department : departments) {
    const api::SharingReportDepartmentsItem row = department;
    cells = {row.name(), "organisation " + row.oid()};  // a spreadsheet would round a bare code
    for (const char* figure : kFigures) cells.push_back(std::to_string(number_at(row, figure)));
    text += csv_row(cells);
  }
  return text;
}

Result<int> report_sharing(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home, NamesFrom::kLedgerToo);
  const std::string query =
      arguments.has("period") ? "?period=" + percent_encoded(arguments.text("period")) : "";
  CIRCULA_TRY(const auto report, client.get("/v1/reports/sharing" + query));
  const boost::json::array& departments = array_at(report, "departments");
  std::string text = shell.json() ? std::string() : sharing_table(departments, names);
  if (arguments.has("output")) {
    CIRCULA_TRY(write_text(arguments.text("output"), sharing_csv(departments)));
    text += tr("Saved {}\n", arguments.text("output"));
  }
  shell.answer("sharing_report", report, text);
  return 0;
}

constexpr Option kSharingReportOptions[] = {
    {"--period", "PERIOD", "Count the requests made in this year, month or day (default: all)"},
    {"-o,--output", "FILE", "Also write the report to FILE as CSV"},
};
const Command kSharingReportCommands[] = {
    {"report sharing", "Report requests, answer times and refusals by department", kSharingReportOptions,
     &report_sharing, "--period 2026 -o sharing.csv",
     "For regulators and auditors. Departments with the most overdue duties come first. Overdue duties are "
     "current, regardless of the period."},
};

}  // namespace

std::span<const Command> sharing_report_commands() { return kSharingReportCommands; }

}  // namespace circula::cli
