#include "cli/verify/verify_file.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "cli/documents/asked_document.h"
#include "cli/documents/document.h"
#include "cli/proofs/judged_file.h"
#include "cli/proofs/known_genesis.h"
#include "cli/verify/finding.h"
#include "cli/verify/given_file.h"
#include "cli/verify/signer_certificate.h"
#include "cli/verify/verify_document.h"
#include "cli/verify/verify_membership.h"
#include "client/files/local_file.h"
#include "client/proofs/proven_answer.h"
#include "client/text/language.h"
#include "client/text/terms.h"
#include "crypto/encoding.h"
#include "crypto/tlog_proof.h"
#include "crypto/try.h"
#include "ledger/proof/proof_json.h"

namespace circula::cli {
namespace {

void add_subjects(const ledger::ReceiptVerdict& verdict, KnownNames& names) {
  for (const ledger::Receipt::Effect& effect : verdict.receipt->effects) names.add_proven(effect.subject, {});
}
void add_subjects(const ledger::BundleVerdict& verdict, KnownNames& names) {
  names.add_proven(verdict.bundle->subject, {});
}

// The names in the reader's own files. Returns whether a genesis of this log is among them.
Result<bool> add_own_names(Shell& shell, const Arguments& arguments, std::string_view checkpoint,
                           KnownNames& names) {
  const std::string_view origin = checkpoint.substr(0, checkpoint.find('\n'));
  // The home is no condition: who got a file by mail has none. One of another chain has names for others.
  const auto home = shell.home();
  if (home && (home->settings.origin.empty() || home->settings.origin == origin)) {
    if (const auto aliases = read_aliases(*home)) names.add_aliases(*aliases);
  }
  const auto genesis = known_genesis(shell, arguments);
  if (!genesis && arguments.has("genesis")) return genesis.error();
  const bool is_of_this_log = genesis && genesis->message().origin() == origin;
  if (is_of_this_log) names.add_genesis(*genesis);
  return is_of_this_log;
}

// FILE.details, if it exists, is one more step of the verdict. REQUIRES: FILE itself is valid.
Result<void> check_details(const Arguments& arguments, const ChosenPolicy& policy, ProofDetails& details,
                           ledger::Verdict& verdict, FileFinding& finding) {
  const std::string path = details_path(arguments.text("FILE"));
  if (!exists(path)) return {};
  CIRCULA_TRY(const auto text, read_text(path, ledger::kBundleFileBytesMax));
  bool contradicts = false;
  const auto verify_one = [&](std::string_view bundle) {
    ChosenPolicy own = policy;
    ledger::BundleVerdict one = judge(&ledger::verify_bundle, bundle, own);
    contradicts = contradicts || one.contradicts;
    return one;
  };
  const std::size_t failed = add_details(text, verify_one, details);
  finding.is_details_valid = failed == 0;
  if (failed == 0) {
    verdict.add("names", UserMessage("every proof in {} is valid", path));
    return {};
  }
  verdict.add("names", error(Code::E_PROOF, UserMessage("invalid proofs in {}: {}", path, failed)));
  verdict.contradicts = contradicts;
  finding.differs =
      tr("{} is valid, but {} is not.\nAsk for a new copy, or move it away to verify the proof "
         "without names.",
         arguments.text("FILE"), path);
  return {};
}

// The file and what stands beside it, as a page.
Result<std::string> document_of_file(Shell& shell, const Arguments& arguments, const std::string& text,
                                     const ChosenPolicy& policy) {
  DocumentParts parts;
  parts.language = shell.language();
  parts.proofs.push_back(text);
  const std::string path = details_path(arguments.text("FILE"));
  if (exists(path)) {
    CIRCULA_TRY(auto details, read_text(path, ledger::kBundleFileBytesMax));
    parts.details = std::move(details);
  }
  const VerifiedParts verified = verify_parts(parts, policy);
  CIRCULA_TRY(verified.verdict.result());
  return document_page(parts, verified);
}

// REQUIRES: the receipt is valid.
Result<void> check_signer_certificate(const Arguments& arguments, ledger::ReceiptVerdict& verdict,
                                      FileFinding& finding) {
  if (!arguments.has("certificate")) return {};
  const auto signer = certify_signer(*verdict.receipt, final_at_s(*verdict.checkpoint),
                                     arguments.text("certificate"), arguments.text("ca"));
  if (!signer && signer.error().code != Code::E_TRUST) return signer.error();
  if (!signer) {
    verdict.add("X.509", signer.error());
    finding.differs = tr("the receipt is valid, but the certificate does not identify its signer.");
    return {};
  }
  verdict.add("X.509", UserMessage(signer->subject));
  const std::string key = crypto::to_hex(signer->key.view());
  finding.content.json["signer_certificate"] = {
      {"key", key}, {"subject", signer->subject}, {"issuer", signer->issuer}, {"revocation_checked", false}};
  finding.content.text +=
      tr("\nCertificate of key {}\n  Subject  {}\n  Issuer   {}\nIt was valid at the checkpoint's time. "
         "Revocation was not checked.\n",
         key, signer->subject, signer->issuer);
  return {};
}

template <class FileVerdict>
Result<int> verify_proof(Shell& shell, const Arguments& arguments, std::string_view kind,
                         VerifyText<FileVerdict> verify, const std::string& text) {
  CIRCULA_TRY(auto chosen, chosen_policy(shell));
  ChosenPolicy policy = std::move(chosen);
  FileVerdict verdict = judge(verify, text, policy);
  FileFinding finding{.kind = kind, .policy = policy.path};
  if (!verdict.good() && verdict.steps.back().name == ledger::kFormStep) {
    if (const auto restored = ledger::restored_proof_text(text)) {
      FileVerdict content = judge(verify, *restored, policy);
      if (content.good())
        finding.differs = harmless_difference(text);
      else
        verdict = std::move(content);
    }
  }
  finding.policy = policy.path;
  ProofDetails details;
  bool has_genesis = false;
  if (verdict.good()) {
    CIRCULA_TRY(has_genesis, add_own_names(shell, arguments, checkpoint_in(verdict), details.names));
    CIRCULA_TRY(check_details(arguments, policy, details, verdict, finding));
  }
  if (verdict.good()) {
    set_heading(verdict, finding);
    add_subjects(verdict, details.names);
    finding.content = proven_content(verdict, details, shell.terminal().width());
    // The receipts that `submit` saves have no details file.
    if (!finding.is_details_valid && (kind == "bundle" || !has_genesis))
      finding.content.text += tr("Names, times and certificates require {}, which was not found.\n",
                                 details_path(arguments.text("FILE")));
    if (wants_csv(shell, arguments)) finding.file = finding.content.csv;
    if (wants_document(shell, arguments)) {
      CIRCULA_TRY(auto page, document_of_file(shell, arguments, text, policy));
      finding.file = std::move(page);
    }
    finding.shows = file_of(verdict).shows();
    finding.does_not_show = file_of(verdict).does_not_show();
    if constexpr (std::is_same_v<FileVerdict, ledger::ReceiptVerdict>) {
      CIRCULA_TRY(check_signer_certificate(arguments, verdict, finding));
    }
  }
  return conclude(shell, verdict, std::move(finding));
}

// Many bundles, one behind the other, as a regulator hands in a case: each is judged by itself, and has names
// or times for the others.
Result<int> verify_bundles(Shell& shell, const Arguments& arguments, const std::string& text) {
  const auto policy = chosen_policy(shell);
  if (!policy) return policy.error();
  std::vector<ledger::BundleVerdict> all;
  ProofDetails details;
  const std::size_t failed = add_details(
      text,
      [&policy, &all](std::string_view bundle) {
        ChosenPolicy own = *policy;
        all.push_back(judge(&ledger::verify_bundle, bundle, own));
        return all.back();
      },
      details);
  const std::string count = std::to_string(all.size());
  FileFinding finding{.kind = "bundles", .policy = policy->path};
  ledger::Verdict verdict;
  if (failed > 0) {
    const auto first = std::ranges::find_if(all, [](const auto& one) { return !one.good(); });
    const ledger::VerifyStep& step = first->steps.back();
    verdict.add("proofs", error(first->fault, UserMessage("{} of {} proofs failed, the first at step {}: {}",
                                                          failed, count, step.name, step.text)));
    verdict.contradicts = first->contradicts;
    return conclude(shell, verdict, std::move(finding));
  }
  verdict.add("proofs", UserMessage("all {} hold", count));
  CIRCULA_TRY(check_details(arguments, *policy, details, verdict, finding));
  // Only the oldest proof's time is reached by all of them.
  set_heading(
      *std::ranges::min_element(all, {}, [](const auto& one) { return one.bundle->block.entry.height; }),
      finding);
  boost::json::array contents;
  for (const ledger::BundleVerdict& one : all) {
    const ledger::Bundle& bundle = *one.bundle;
    const auto* period = std::get_if<ledger::AskPeriod>(&bundle.question);
    const bool is_timestamp = period != nullptr && period->to_ms == period->from_ms + 1;
    if (bundle.subject.starts_with("org/") || is_timestamp) continue;
    ProvenContent content = proven_content(one, details, shell.terminal().width());
    finding.content.text += content.text + "\n";
    contents.emplace_back(std::move(content.json));
  }
  finding.content.json = {{"bundles", std::move(contents)}};
  finding.shows = UserMessage("What each of the {} proofs in this file says, by itself.", count);
  finding.does_not_show = all.front().bundle->does_not_show();
  return conclude(shell, verdict, std::move(finding));
}

// A signed checkpoint alone, or with a path to it from an entry that somebody else must bring.
Result<int> verify_checkpoint(Shell& shell, const GivenFile& file) {
  CIRCULA_TRY(auto newest, chosen_policy(shell));
  const bool is_log_proof = file.kind == ProofKind::kLogProof;
  const auto proof = is_log_proof
                         ? crypto::TlogProof::parse(file.text)
                         : crypto::Result<crypto::TlogProof>(crypto::TlogProof{{}, 0, {}, file.text});
  ledger::Verdict verdict;
  FileFinding finding{.kind = is_log_proof ? "tlog-proof" : "checkpoint", .policy = newest.path};
  if (!proof) {
    verdict.add(ledger::kFormStep, ledger::proof_error(proof.error().detail));
    return conclude(shell, verdict, std::move(finding));
  }
  const ChosenPolicy policy = policy_of_then(std::move(newest), proof->checkpoint);
  finding.policy = policy.path;
  const auto accepted = policy.policy.accept(proof->checkpoint);
  if (!accepted) {
    verdict.add("checkpoint", error(ledger::Code::E_TRUST, accepted.error().detail));
    verdict.contradicts = accepted.error().fault == crypto::Fault::kBadSignature;
    return conclude(shell, verdict, std::move(finding));
  }
  const crypto::Checkpoint& tree = accepted->checkpoint;
  verdict.add("checkpoint", UserMessage("final, of {} entries of {}", tree.size, tree.origin));
  if (is_log_proof) {
    verdict.add("entry",
                error(ledger::Code::E_STATE, UserMessage("the file contains an inclusion proof for entry {}, "
                                                         "but not the entry itself; ask for a receipt",
                                                         proof->index)));
  }
  set_heading(*accepted, finding);
  finding.shows = log_shown(tree);
  finding.does_not_show = "It does not show what the entries say: `circula audit --checkpoint FILE` does.";
  return conclude(shell, verdict, std::move(finding));
}

// FILE.2 is the statement of another currency or, from earlier releases, of another period.
void note_unchecked_files(Shell& shell, const std::string& path, ProofKind kind) {
  std::vector<std::string> others;
  if (kind != ProofKind::kReceipt && kind != ProofKind::kBundle && exists(details_path(path)))
    others.push_back(details_path(path));
  for (unsigned number = 2; exists(fmt::format("{}.{}", path, number)); ++number)
    others.push_back(fmt::format("{}.{}", path, number));
  if (!others.empty())
    shell.terminal().complain(tr("NOT CHECKED: {}. The verdict covers only {}.\n", enumerated(others), path));
}

}  // namespace

Result<int> verify(Shell& shell, const Arguments& arguments) {
  auto file = read_given_file(arguments.text("FILE"));
  if (!file && file.error().code != ledger::Code::E_PROOF) return file.error();
  if (!file) {
    ledger::Verdict verdict;
    verdict.add(ledger::kFormStep, ledger::proof_error("not a proof file"));
    return conclude(shell, verdict, {.kind = "unknown", .differs = translated(file.error().detail)});
  }
  if (arguments.has("certificate") != arguments.has("ca") ||
      (arguments.has("ca") && file->kind != ProofKind::kReceipt))
    return error(Code::E_USAGE, "--certificate and --ca must be used together, and only with a receipt");
  note_unchecked_files(shell, arguments.text("FILE"), file->kind);
  if (file->kind == ProofKind::kEvidence) return verify_held_evidence(shell, arguments, file->text);
  if (file->kind == ProofKind::kVoters) return verify_voters(shell, arguments, file->text);
  if (arguments.has("recovery"))
    return error(ledger::Code::E_USAGE,
                 "--recovery applies only to evidence and voter lists; verify this file with --policy FILE");
  if (file->kind == ProofKind::kReceipt)
    return verify_proof(shell, arguments, "receipt", &ledger::verify_receipt, file->text);
  if (file->kind == ProofKind::kBundle && file->text.find("\n}\n{") != std::string::npos)
    return verify_bundles(shell, arguments, file->text);
  if (file->kind == ProofKind::kBundle)
    return verify_proof(shell, arguments, "bundle", &ledger::verify_bundle, file->text);
  if (file->kind == ProofKind::kDocument) return verify_document(shell, arguments, file->text);
  return verify_checkpoint(shell, *file);
}

}  // namespace circula::cli
