// report operation: fetches the proofs of an operation's yearly report, and writes it as text, JSON, CSV or a document.
#include "client/nodes/names.h"

#include "cli/reports/report_proofs.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<int> report_operation(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto format, report_format(shell, arguments));
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(const auto policy, shell.trust_policy());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(const auto year, reporting_year(client, arguments));
  Names names(client, home, NamesFrom::kLedgerToo);
  CIRCULA_TRY(const auto typed, names.object(arguments.text("OPERATION"), "operation"));
  CIRCULA_TRY(const auto id, ledger::parse_object_id(ledger::ObjectKind::kOperation, typed));
  ReportProofs proofs(client, policy, format == "html");
  CIRCULA_TRY(const auto report,
              proofs.compute([&] { return compute_operation_report(id, year, std::ref(proofs)); }));
  if (year.to <= report.operation.from_s())
    return error(Code::E_USAGE, UserMessage("--year must not be before the operation's first year, {}",
                                            ledger::year_key(report.operation.from_s())));
  if (format == "html") return proofs.print_document(shell, arguments, kOperationReportVersion);
  proofs.print(shell,
               {"operation_report", "operation_report", report.is_provisional(),
                proven_content(report, shell.language())},
               format == "csv");
  return 0;
}

constexpr Option kOperationReportOptions[] = {
    {"OPERATION", "", "Operation id (op-…)", Take::kValue, true},
    {"--year", "YEAR", "Report this year: 2026, last or this"},
    kReportFormatOption,
};
const Command kOperationReportCommands[] = {
    {"report operation", "Report a year of an authorised operation", kOperationReportOptions,
     &report_operation, "op-4h8d2r --year last -o report.html",
     "Compares the year's income with its revenue cap, and lists the resources, products and price caps. The "
     "HTML "
     "document contains a proof of every figure, for `circula verify`. The department files it with `circula "
     "submit "
     "attest year-report`."},
};

}  // namespace

std::span<const Command> operation_commands() { return kOperationReportCommands; }

}  // namespace circula::cli
