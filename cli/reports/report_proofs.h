// The options, proofs and output that the yearly reports share.
#pragma once

#include <deque>
#include <utility>

#include "cli/documents/document.h"
#include "cli/proofs/proven_content.h"
#include "client/home/progress_notes.h"

namespace circula::cli {

inline constexpr Option kReportFormatOption = {
    "--format", "FORMAT", "Write text, csv or html (default: the extension of -o FILE, or text)"};

// "text", "csv" or "html"
[[nodiscard]] Result<std::string> report_format(Shell& shell, const Arguments& arguments);
// The period of --year, which must have begun.
[[nodiscard]] Result<ledger::Period> reporting_year(NodeClient& client, const Arguments& arguments);

struct PrintedReport {
  std::string_view kind;   // of the JSON answer
  std::string_view notes;  // a list in words.json with "provisional", "proven" and "unproven"
  bool is_provisional;
  ProvenContent content;
};

// A ProveSubject that fetches and verifies each proof, and keeps it for the document. All its answers are true at the
// block of the first.
class ReportProofs {
 public:
  ReportProofs(NodeClient& client, const crypto::Policy& policy) : client_(client), policy_(policy) {}

  [[nodiscard]] Result<const ledger::BundleVerdict*> operator()(const ledger::SubjectKey& key,
                                                                const ledger::BundleQuestion& question);
  // Returns `build()`, which is repeated if the ledger changes an answer meanwhile.
  [[nodiscard]] auto compute(const auto& build) {
    for (int attempt = 1;; ++attempt) {
      auto report = build();
      if (!std::exchange(has_changed_, false) || attempt == kAttemptsMax) return report;
      verdicts_.clear();
      texts_.clear();
    }
  }
  // These consume the proofs.
  void print(Shell& shell, PrintedReport report, bool as_csv);
  [[nodiscard]] Result<int> print_document(Shell& shell, const Arguments& arguments, unsigned version);

 private:
  static constexpr int kAttemptsMax = 5;

  [[nodiscard]] Result<bool> differs_from_first_block(const ledger::BundleVerdict& verdict);

  NodeClient& client_;
  const crypto::Policy& policy_;
  std::deque<ledger::BundleVerdict> verdicts_;
  std::vector<std::string> texts_;
  ProgressNotes progress_{client_.context()};
  bool has_changed_ = false;
};

}  // namespace circula::cli
