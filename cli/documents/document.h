// Documents for people: one HTML page to print and hand in, with the proofs of all that it says inside.
//
// The whole file follows from its proofs and its language. So who has it makes it again, and compares every byte:
// nothing stands in it, and nothing is hidden by a style, that the proofs do not show. docs/reference/proofs.md has the form.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "cli/proofs/asset_report.h"
#include "cli/proofs/node_histories.h"
#include "cli/proofs/operation_report.h"
#include "cli/proofs/policy_of_then.h"
#include "cli/proofs/proof_details.h"
#include "cli/proofs/title_story.h"
#include "cli/shell/shell.h"
#include "ledger/proof/bundle.h"
#include "ledger/proof/receipt.h"

namespace circula::cli {

inline constexpr std::size_t kDocumentBytesMax = std::size_t{128} * 1024 * 1024;
// A document of these versions renders all its proofs as one report.
inline constexpr unsigned kAssetReportVersion = 3;
inline constexpr unsigned kOperationReportVersion = 4;
inline constexpr unsigned kTitleExtractVersion = 5;
inline constexpr unsigned kTurnoverVersion = 6;  // of an audit report

// What is inside a document.
struct DocumentParts {
  Language language = Language::kEnglish;
  std::vector<std::string> proofs;  // receipts and bundles, each as a file has it
  std::string details;              // names and times, as FILE.details has them
  // Of an audit, in place of proofs: the checkpoint that it ended at, and its report, which nothing proves.
  std::string checkpoint;
  std::string report;
  // Of a document that was read. A new one gets the oldest version that displays its proofs correctly.
  std::optional<unsigned> version = {};
};

using ProofVerdict = std::variant<ledger::ReceiptVerdict, ledger::BundleVerdict>;

struct VerifiedParts {
  std::vector<ProofVerdict> proofs;
  std::vector<ledger::EntryProofs> entries;  // of a title extract
  ProofDetails details;
  std::optional<crypto::AcceptedCheckpoint> checkpoint;  // of an audit
  ledger::Verdict verdict;  // of the first proof, or of the one that does not hold
  std::string policy;       // the path of the one that the first was judged by
};

[[nodiscard]] bool has_known_document_version(std::string_view head);
[[nodiscard]] std::optional<DocumentParts> read_document(std::string_view page);
[[nodiscard]] VerifiedParts verify_parts(const DocumentParts& parts, const ChosenPolicy& policy);
// REQUIRES a good verdict. E_PROOF when nobody could read what a proof shows.
[[nodiscard]] Result<std::string> document_page(const DocumentParts& parts, const VerifiedParts& verified);
// REQUIRES a good verdict. E_PROOF unless the proofs form such a report.
[[nodiscard]] Result<AssetReport> asset_report_in(const VerifiedParts& verified);
[[nodiscard]] Result<OperationReport> operation_report_in(const VerifiedParts& verified);
[[nodiscard]] Result<TitleStory> title_story_in(const VerifiedParts& verified);

// The page of these proofs, with what the node knows of names and times; each is verified here.
[[nodiscard]] Result<std::string> make_document(NodeClient& client, Shell& shell,
                                                std::vector<std::string> proofs);

// E_LIMIT if it would be too large to verify. REQUIRES: `source` has a trust policy, and has read nothing.
[[nodiscard]] Result<std::string> title_extract(Language language, NodeHistories& source,
                                                const ledger::SubjectKey& subject);

// Of an audit that ended at a final checkpoint. E_LIMIT if it would be too large to verify.
[[nodiscard]] Result<std::string> audit_document(Shell& shell, std::string checkpoint,
                                                 const boost::json::object& report);

// What a page says first that differs from the page that its proofs give: both passages. REQUIRES two pages that differ.
struct ChangedPassage {
  std::string said;
  std::string shown;
};
[[nodiscard]] ChangedPassage first_change(std::string_view page, std::string_view made);

}  // namespace circula::cli
