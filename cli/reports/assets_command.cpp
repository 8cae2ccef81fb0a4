// report assets: fetches the proofs of an asset report, and writes it as text, JSON, CSV or a document.
#include <fmt/core.h>
#include <deque>

#include "cli/client/proven_answer.h"
#include "cli/display/document_text.h"
#include "cli/documents/document.h"
#include "cli/proofs/asset_report_content.h"
#include "cli/shell/language.h"
#include "cli/statements/proven_rows.h"
#include "cli/statements/statement_period.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<std::string> asset_report_format(Shell& shell, const Arguments& arguments) {
  if (shell.json() && arguments.has("format"))
    return error(Code::E_USAGE, "--json and --format cannot be combined");
  const std::string file = shell.json() ? "" : arguments.text("output");
  const std::size_t dot = file.find_last_of("./");
  const bool has_extension = dot != std::string::npos && file[dot] == '.' && !file.ends_with(".txt");
  std::string format = arguments.has("format") ? arguments.text("format")
                       : has_extension         ? file.substr(dot + 1)
                                               : "text";
  if (format == "text" || format == "csv" || format == "html") return format;
  return error(
      Code::E_USAGE,
      fmt::format("the report's format must be text, csv or html, not \"{}\"; for JSON, use --json", format));
}

Result<ledger::Period> reporting_year(NodeClient& client, const Arguments& arguments) {
  const AskNow ask_now = [&client] { return ledger_time(client); };
  CIRCULA_TRY(const auto year, statement_period(arguments, ask_now));
  if (!year) return error(Code::E_USAGE, "a year is required, such as --year last or --year 2026");
  CIRCULA_TRY(const auto now, ask_now());
  if (year->from > 0 && year->from <= now) return *year;
  return error(Code::E_USAGE, fmt::format("--year must be from 1971 to the ledger's current year, {}",
                                          ledger::year_key(now)));
}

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

class AssetProofs {
 public:
  AssetProofs(NodeClient& client, const crypto::Policy& policy) : client_(client), policy_(policy) {}

  Result<const ledger::BundleVerdict*> operator()(const ledger::SubjectKey& key,
                                                  const ledger::BundleQuestion& question) {
    CIRCULA_TRY(auto text, client_.get_text("/v1/proofs/" + key + proof_query(question)));
    const auto& verdict = verdicts_.emplace_back(ledger::verify_answer(text, policy_, key, question));
    CIRCULA_TRY(verdict.result());
    texts_.push_back(std::move(text));
    return &verdict;
  }

  Result<std::string> into_document(Language language) {
    DocumentParts parts;
    parts.language = language;
    parts.proofs = std::move(texts_);
    parts.version = kAssetReportVersion;
    VerifiedParts verified;
    for (ledger::BundleVerdict& verdict : verdicts_) verified.proofs.emplace_back(std::move(verdict));
    CIRCULA_TRY(auto page, document_page(parts, verified));
    if (parts.proofs.size() <= kAssetReportProofsMax && page.size() <= kDocumentBytesMax) return page;
    return error(Code::E_LIMIT,
                 fmt::format("the report exceeds a document's limit of {} proofs or {} MiB; use --format csv",
                             kAssetReportProofsMax, kDocumentBytesMax >> 20U));
  }

 private:
  NodeClient& client_;
  const crypto::Policy& policy_;
  std::deque<ledger::BundleVerdict> verdicts_;
  std::vector<std::string> texts_;
};

void print_asset_report(Shell& shell, const AssetReport& report, bool as_csv) {
  const auto note = [&shell](std::string_view name) { return word(shell.language(), "asset_notes", name); };
  ProvenContent content = proven_content(report);
  if (as_csv) {
    shell.terminal().print(content.csv);
    if (report.is_provisional()) shell.terminal().note(note("provisional"));
    return shell.terminal().note(tr("CSV contains no proofs. For a verifiable report, use -o FILE.html."));
  }
  content.json["shows"] = word(Language::kEnglish, "asset_notes", "proven");
  content.json["does_not_show"] = word(Language::kEnglish, "asset_notes", "unproven");
  shell.answer(
      "asset_report", content.json,
      content.text + tr("\nProven: {}\n", note("proven")) + tr("Not proven: {}\n", note("unproven")));
}

Result<int> report_assets(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto format, asset_report_format(shell, arguments));
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(const auto policy, shell.trust_policy());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(const auto year, reporting_year(client, arguments));
  Names names(client, home, NamesFrom::kLedgerToo);
  CIRCULA_TRY(const auto holder,
              names.organisation(arguments.has("org") ? arguments.text("org") : home.settings.oid));
  CIRCULA_TRY(const auto candidates, fetch_asset_candidates(client, holder, year));
  AssetProofs proofs(client, policy);
  CIRCULA_TRY(const auto report, compute_asset_report(holder, year, candidates, std::ref(proofs)));
  if (format != "html") {
    print_asset_report(shell, report, format == "csv");
    return 0;
  }
  CIRCULA_TRY(const auto page, proofs.into_document(shell.language()));
  shell.terminal().print(page);
  if (arguments.has("output"))
    shell.terminal().note(tr("{}: printable document with embedded proof. Verify it with: {}",
                             arguments.text("output"),
                             shell.next_command({"verify", arguments.text("output")})));
  return 0;
}

constexpr Option kAssetReportOptions[] = {
    {"--year", "YEAR", "Report the end of this year: 2026, last or this"},
    {"--org", "@ORG", "Report this holder's titles (default: your organisation)"},
    {"--format", "FORMAT", "Write text, csv or html (default: the extension of -o FILE, or text)"},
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
