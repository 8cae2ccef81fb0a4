// report assets: fetches the proofs of an asset report, and writes it as text, JSON, CSV or a document.
#include <boost/json.hpp>

#include "cli/proofs/asset_report_content.h"
#include "cli/reports/report_proofs.h"
#include "client/nodes/names.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<std::set<ledger::SubjectKey>> fetch_asset_candidates(NodeClient& client, const std::string& holder,
                                                            const ledger::Period& year) {
  CIRCULA_TRY(const auto response,
              client.get("/v1/reports/assets?holder=" + holder + "&before=" + ledger::day_key(year.to)));
  std::set<ledger::SubjectKey> candidates;
  for (const boost::json::value& key : array_at(response, "candidates")) {
    if (key.is_string() && ledger::is_subject_key(key.get_string())) candidates.emplace(key.get_string());
  }
  return candidates;
}

Result<int> report_assets(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto format, report_format(shell, arguments));
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(const auto policy, shell.trust_policy());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(const auto year, reporting_year(client, arguments));
  Names names(client, home, NamesFrom::kLedgerToo);
  CIRCULA_TRY(const auto holder,
              names.organisation(arguments.has("org") ? arguments.text("org") : home.settings.oid));
  ReportProofs proofs(client, policy, format == "html");
  const auto build = [&]() -> Result<AssetReport> {
    CIRCULA_TRY(const auto candidates, fetch_asset_candidates(client, holder, year));
    proofs.expect(asset_report_subjects(holder, candidates));
    return compute_asset_report(holder, year, candidates, std::ref(proofs),
                                format == "html" ? BusyMonths::kRefused : BusyMonths::kSplit);
  };
  CIRCULA_TRY(const auto report, proofs.compute(build));
  if (format == "html") return proofs.print_document(shell, arguments, kAssetReportVersion);
  proofs.print(shell, {"asset_report", "asset_notes", report.is_provisional(), proven_content(report)},
               format == "csv");
  return 0;
}

constexpr Option kAssetReportOptions[] = {
    {"--year", "YEAR", "Report the end of this year: 2026, last or this"},
    {"--org", "@ORG", "Report this holder's titles (default: your organisation)"},
    kReportFormatOption,
};
const Command kAssetReportCommands[] = {
    {"report assets", "Report the titles held at the end of a year", kAssetReportOptions, &report_assets,
     "--year last -o assets.html",
     "Lists each title with its rights, end, valuation, pledges, licences and the year's income. Every "
     "figure is computed from a verified proof. The HTML document contains these proofs, for `circula "
     "verify`.\n\nAppraised values are not book values. The node selects the titles, so their list is not "
     "proven to be complete."},
};

}  // namespace

std::span<const Command> asset_report_commands() { return kAssetReportCommands; }

}  // namespace circula::cli
