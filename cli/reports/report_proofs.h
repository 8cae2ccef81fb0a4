// The options, proofs and output that the yearly reports share.
#pragma once

#include <deque>

#include "cli/documents/document.h"
#include "cli/proofs/proven_content.h"

namespace circula::cli {

inline constexpr Option kReportFormatOption = {
    "--format", "FORMAT", "Write text, csv or html (default: the extension of -o FILE, or text)"};

// "text", "csv" or "html"
[[nodiscard]] Result<std::string> report_format(Shell& shell, const Arguments& arguments);
// The period of --year, which must have begun.
[[nodiscard]] Result<ledger::Period> reporting_year(NodeClient& client, const Arguments& arguments);

// A ProveSubject that fetches and verifies each proof, and keeps it for the document.
class ReportProofs {
 public:
  ReportProofs(NodeClient& client, const crypto::Policy& policy) : client_(client), policy_(policy) {}

  [[nodiscard]] Result<const ledger::BundleVerdict*> operator()(const ledger::SubjectKey& key,
                                                                const ledger::BundleQuestion& question);
  // Consumes the proofs.
  [[nodiscard]] Result<int> print_document(Shell& shell, const Arguments& arguments, unsigned version);

 private:
  NodeClient& client_;
  const crypto::Policy& policy_;
  std::deque<ledger::BundleVerdict> verdicts_;
  std::vector<std::string> texts_;
};

struct PrintedReport {
  std::string_view kind;   // of the JSON answer
  std::string_view notes;  // a list in words.json with "provisional", "proven" and "unproven"
  bool is_provisional;
  ProvenContent content;
};
void print_yearly_report(Shell& shell, PrintedReport report, bool as_csv);

}  // namespace circula::cli
