#include "cli/verify/verify_document.h"

#include <boost/json.hpp>

#include "cli/documents/asked_document.h"
#include "cli/documents/document.h"
#include "cli/proofs/asset_report_content.h"
#include "cli/proofs/story_content.h"
#include "cli/verify/finding.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "ledger/proof/proof_json.h"

namespace circula::cli {
namespace {

// Without what editors and mail programs add.
std::string restored_page(std::string_view page) {
  if (page.starts_with(ledger::kByteOrderMark)) page.remove_prefix(ledger::kByteOrderMark.size());
  std::string restored(page);
  std::erase(restored, '\r');
  return restored;
}

Result<void> add_document_content(Shell& shell, const DocumentParts& parts, const VerifiedParts& verified,
                                  bool as_csv, FileFinding& finding) {
  const Language language = shell.json() ? Language::kEnglish : shell.language();
  if (parts.version == kOperationReportVersion) {
    CIRCULA_TRY(const auto report, operation_report_in(verified));
    finding.content = proven_content(report, language);
    finding.shows = UserMessage(word(language, "operation_report", "proven"));
    finding.does_not_show = word(language, "operation_report", "unproven");
    return {};
  }
  if (parts.version == kTitleExtractVersion) {
    CIRCULA_TRY(const auto story, title_story_in(verified));
    finding.content = proven_content(story, {}, shell.json());
    if (as_csv) finding.content.csv = with_rows(proven_content(story, {}, true)).csv;
    boost::json::object& proven = finding.content.json;
    proven["subject"] = std::get<ledger::BundleVerdict>(verified.proofs.front()).bundle->subject;
    // As for a bundle of the first right.
    if (const boost::json::array rights = array_at(proven, "rights"); !rights.empty())
      proven.insert(object_in(rights.front()).begin(), object_in(rights.front()).end());
    finding.shows = UserMessage(word(language, "story_notes", "proven"));
    finding.does_not_show = word(language, "story_notes", "unproven");
    return {};
  }
  if (parts.version == kAssetReportVersion) {
    CIRCULA_TRY(const auto report, asset_report_in(verified));
    finding.content = proven_content(report);
    finding.shows = UserMessage(word(language, "asset_notes", "proven"));
    finding.does_not_show = word(language, "asset_notes", "unproven");
    return {};
  }
  for (const ProofVerdict& proof : verified.proofs) {
    std::visit(
        [&](const auto& one) {
          ProvenContent content = proven_content(one, verified.details, shell.terminal().width());
          finding.content.text += (finding.content.text.empty() ? "" : "\n") + content.text;
          finding.content.csv += content.csv;
          if (!finding.content.json.empty()) return;
          finding.content.json = std::move(content.json);
          finding.shows = file_of(one).shows();
          finding.does_not_show = file_of(one).does_not_show();
        },
        proof);
  }
  return {};
}

}  // namespace

Result<int> verify_document(Shell& shell, const Arguments& arguments, const std::string& page) {
  CIRCULA_TRY(auto newest, chosen_policy(shell));
  FileFinding finding{.kind = "document", .policy = newest.path};
  ledger::Verdict verdict;
  const std::string restored = restored_page(page);
  const auto parts = read_document(restored);
  if (!parts) {
    verdict.add(ledger::kFormStep, ledger::proof_error("the document contains no readable proof"));
    return conclude(shell, verdict, std::move(finding));
  }
  VerifiedParts verified = verify_parts(*parts, newest);
  verdict = std::move(verified.verdict);
  finding.policy = verified.policy;
  if (!verdict.good()) return conclude(shell, verdict, std::move(finding));
  CIRCULA_TRY(const auto made, document_page(*parts, verified));
  if (made != page && made == restored) {
    verdict.add(ledger::kFormStep, ledger::proof_error("the document differs from the original"));
    finding.differs = harmless_difference(page);
    return conclude(shell, verdict, std::move(finding));
  }
  if (made != page) {
    const ChangedPassage changed = first_change(page, made);
    verdict.add("document", error(ledger::Code::E_PROOF,
                                  UserMessage("the document shows {}, but its proof gives {}",
                                              quoted_text(changed.said), quoted_text(changed.shown))));
    verdict.contradicts = false;
    finding.differs =
        tr("this document was edited, or saved again by another program.\nIts embedded proof is valid. Ask "
           "for the original file.");
    return conclude(shell, verdict, std::move(finding));
  }
  verdict.add("document", "the page says what its proof shows, to the last character");
  CIRCULA_TRY(add_document_content(shell, *parts, verified, wants_csv(shell, arguments), finding));
  if (!verified.proofs.empty())
    std::visit([&finding](const auto& first) { set_heading(first, finding); }, verified.proofs.front());
  if (verified.checkpoint) {
    set_heading(*verified.checkpoint, finding);
    finding.content.text = tr("This document is an audit report. Its conclusions are the author's own.\n");
    finding.shows = log_shown(verified.checkpoint->checkpoint);
    finding.does_not_show =
        "It does not show that the report is true: `circula audit --checkpoint FILE` does.";
  }
  if (wants_csv(shell, arguments)) finding.file = finding.content.csv;
  if (wants_document(shell, arguments)) finding.file = page;
  return conclude(shell, verdict, std::move(finding));
}

}  // namespace circula::cli
