// The options, proofs and output that the yearly reports share.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <utility>

#include "cli/documents/document.h"
#include "cli/proofs/proven_content.h"
#include "client/home/progress_notes.h"
#include "client/proofs/current_checkpoint.h"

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

// A ProveSubject that fetches and verifies each proof. All its answers are true at the block of the first.
class ReportProofs {
 public:
  // Only a document needs all proofs at once.
  ReportProofs(NodeClient& client, const crypto::Policy& policy, bool is_for_document)
      : client_(client), policy_(policy), is_for_document_(is_for_document) {}

  // Subjects that will probably be asked for: those of one kind in order, and with one question. They are fetched in batches.
  void expect(std::set<ledger::SubjectKey> subjects) { expected_ = std::move(subjects); }

  [[nodiscard]] Result<const ledger::BundleVerdict*> operator()(const ledger::SubjectKey& key,
                                                                const ledger::BundleQuestion& question);
  // Returns `build()`, which is repeated if the ledger changes an answer meanwhile.
  [[nodiscard]] auto compute(const auto& build) {
    for (int attempt = 1;; ++attempt) {
      auto report = build();
      if (!std::exchange(has_changed_, false) || attempt == kAttemptsMax) return report;
      verdicts_.clear();
      texts_.clear();
      ahead_.clear();
    }
  }
  // These consume the proofs.
  void print(Shell& shell, PrintedReport report, bool as_csv);
  [[nodiscard]] Result<int> print_document(Shell& shell, const Arguments& arguments, unsigned version);

 private:
  static constexpr int kAttemptsMax = 5;

  [[nodiscard]] Result<FetchedBundle> fetch(const ledger::SubjectKey& key,
                                            const ledger::BundleQuestion& question);
  [[nodiscard]] Result<void> fetch_ahead(const ledger::SubjectKey& first,
                                         const ledger::BundleQuestion& question);
  [[nodiscard]] Result<bool> differs_from_first_block(const ledger::BundleVerdict& verdict);

  NodeClient& client_;
  const crypto::Policy& policy_;
  const bool is_for_document_;
  std::set<ledger::SubjectKey> expected_;
  std::map<ledger::SubjectKind, std::map<ledger::SubjectKey, FetchedBundle>>
      ahead_;  // each kind's last batch
  std::size_t count_ = 0;
  std::deque<ledger::BundleVerdict> verdicts_;  // all for a document, and otherwise the first and the last
  std::vector<std::string> texts_;
  ProgressNotes progress_{client_.context()};
  bool has_changed_ = false;
};

}  // namespace circula::cli
