#include "cli/verify/verify_file.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "cli/documents/asked_document.h"
#include "cli/documents/document.h"
#include "cli/proofs/asset_report_content.h"
#include "cli/proofs/judged_file.h"
#include "cli/proofs/known_genesis.h"
#include "cli/proofs/proven_content.h"
#include "cli/proofs/story_content.h"
#include "cli/verify/given_file.h"
#include "cli/verify/signer_certificate.h"
#include "client/files/local_file.h"
#include "client/nodes/witness_policy.h"
#include "client/proofs/proven_answer.h"
#include "client/text/columns.h"
#include "client/text/date_text.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "crypto/encoding.h"
#include "crypto/tlog_proof.h"
#include "crypto/try.h"
#include "ledger/proof/proof_json.h"
#include "ledger/values/calendar.h"
#include "node/chain/evidence_file.h"
#include "node/chain/voters_file.h"
#include "node/messages/catalogue.h"

namespace circula::cli {
namespace {

// What verify answers about a file.
struct Finding {
  std::string_view kind;
  UserMessage shows = {};
  std::string does_not_show = {};
  std::string policy = {};   // by which it was judged; empty: by genesis
  std::string differs = {};  // from what was signed, where that accuses nobody
  ProvenContent content = {};
  std::optional<std::string> file = {};  // what goes into -o FILE in place of the answer
  std::string heading = {};
  boost::json::object checkpoint = {};
  std::optional<bool> is_details_valid = {};  // of FILE.details, if it was read
};

void set_heading(const ledger::BundleVerdict& verdict, Finding& finding) {
  const ledger::BlockProof& block = verdict.bundle->block;
  const ProvenAnswer answer{{}, {}, block.entry.time_ms, block.entry.height, block.index() + 1, {}};
  finding.heading = checkpoint_heading(answer);
  finding.checkpoint = checkpoint_json(answer);
}

// Without a block, only the voters' clocks date a checkpoint.
void set_heading(const crypto::AcceptedCheckpoint& checkpoint, Finding& finding) {
  const std::uint64_t time_ms = final_at_s(checkpoint) * 1000;
  const std::string time = ledger::format_time_ms(time_ms);
  finding.heading = tr("Checkpoint signed at {} ({} entries)\n", date_text(time), checkpoint.checkpoint.size);
  finding.checkpoint = {{"time_ms", std::to_string(time_ms)},
                        {"time", time},
                        {"log_size", std::to_string(checkpoint.checkpoint.size)}};
}

void set_heading(const ledger::ReceiptVerdict& verdict, Finding& finding) {
  set_heading(*verdict.checkpoint, finding);
}

boost::json::array steps_json(const ledger::Verdict& verdict) {
  boost::json::array steps;
  for (const ledger::VerifyStep& step : verdict.steps) {
    steps.push_back(boost::json::object{{"step", step.name}, {"ok", step.ok}, {"text", step.text.text()}});
  }
  return steps;
}

// A period without a start begins at time 0, which would be shown as 1970.
UserMessage without_epoch(const UserMessage& message) {
  std::vector<UserMessage::Argument> arguments = message.arguments();
  for (UserMessage::Argument& argument : arguments) {
    if (const auto* nested = std::get_if<UserMessage>(&argument))
      argument = without_epoch(*nested);
    else if (std::get<std::string>(argument) == ledger::format_time_ms(0))
      argument = UserMessage("the start of the chain");
  }
  return UserMessage::of(message.id(), std::move(arguments));
}

// Proof files and JSON keep their released sentences. The terminal prints clearer ones.
std::string proof_sentence(const UserMessage& released) {
  if (output_language() != Language::kEnglish) return translated_with_times(released);
  return node::english_catalogue().translate(released);
}

std::string steps_text(Terminal& terminal, const ledger::Verdict& verdict) {
  std::string text;
  for (const ledger::VerifyStep& step : verdict.steps) {
    text += (step.ok ? terminal.good() : terminal.bad()) + " " +
            align_left(translated(UserMessage(step.name)), 12) + " " + proof_sentence(step.text) + "\n";
  }
  return text;
}

std::string step_names(const ledger::Verdict& verdict) {
  std::vector<std::string> names;
  names.reserve(verdict.steps.size());
  for (const ledger::VerifyStep& step : verdict.steps) names.push_back(translated(UserMessage(step.name)));
  return enumerated(names);
}

// Why a file is not verified, and what its reader can do.
std::string reason(const ledger::Verdict& verdict, const Finding& finding) {
  if (!finding.differs.empty()) return finding.differs;
  if (verdict.contradicts)
    return tr("this file was altered, or the node that produced it is dishonest. Keep it as evidence.");
  if (verdict.fault == ledger::Code::E_TRUST &&
      verdict.steps.back().text.text().ends_with(fmt::format(": {}", kWitnessGroup)))
    return tr(
        "the trust policy {} requires cosignatures of outside witnesses, which this file lacks.\nDownload "
        "the proof again with that policy.",
        finding.policy);
  if (verdict.fault == ledger::Code::E_TRUST)
    return tr(
        "the file's signatures do not satisfy the trust policy {}.\nThis is not evidence of misconduct: the "
        "policy may be for another chain or other voters.\n`circula policy renew` updates the policy and "
        "keeps the old one for older files.",
        finding.policy);
  return tr("this is not evidence of misconduct. Ask for a new copy, or for a more complete proof.");
}

Result<int> conclude(Shell& shell, const ledger::Verdict& verdict, Finding finding) {
  Terminal& terminal = shell.terminal();
  std::string text;
  if (verdict.good()) {
    text = terminal.coloured_out(finding.policy.empty() ? tr("VERIFIED offline")
                                                        : tr("VERIFIED offline with {}", finding.policy),
                                 Colour::kGreen) +
           "\n" + finding.heading + terminal.good() + " " + step_names(verdict) + "\n\n" +
           finding.content.text + tr("\nProven: {}\n", proof_sentence(without_epoch(finding.shows))) +
           tr("Not proven: {}\n", proof_sentence(UserMessage(finding.does_not_show)));
  } else {
    text = steps_text(terminal, verdict) +
           with_label(terminal.coloured_out(tr("NOT VERIFIED"), Colour::kRed), reason(verdict, finding)) +
           "\n";
  }
  boost::json::object answer{{"verified", verdict.good()},
                             {"kind", finding.kind},
                             {"steps", steps_json(verdict)},
                             {"shows", finding.shows.text()},
                             {"does_not_show", finding.does_not_show}};
  if (!finding.policy.empty()) answer["policy"] = finding.policy;
  if (finding.is_details_valid) answer["details_verified"] = *finding.is_details_valid;
  if (verdict.good() && !finding.checkpoint.empty()) answer["checkpoint"] = std::move(finding.checkpoint);
  if (verdict.good())
    answer["proven"] = std::move(finding.content.json);
  else
    answer["contradicts"] = verdict.contradicts;
  if (verdict.good() && finding.file) {
    terminal.print(*finding.file);
    terminal.note(finding.heading.substr(0, finding.heading.find('\n')));
  } else {
    shell.answer("verify", answer, text);
  }
  CIRCULA_TRY(verdict.result());
  return 0;
}

// Against genesis, which says who the members were at first.
Result<int> verify_held_evidence(Shell& shell, const Arguments& arguments, const std::string& text) {
  CIRCULA_TRY(auto genesis, known_genesis(shell, arguments));
  CIRCULA_TRY(auto recoveries, read_recoveries(genesis, arguments));
  node::EvidenceVerdict verdict = node::verify_evidence(genesis, text, recoveries);
  if (verdict.unknown_recovery)
    return error(Code::E_USAGE, UserMessage("the membership proof depends on a recovery at block {}; get the "
                                            "recovery file from a node operator and specify --recovery FILE",
                                            *verdict.unknown_recovery));
  verdict.contradicts = false;  // of another chain it convinces nobody either
  const bool is_good = verdict.good();
  return conclude(shell, verdict,
                  {.kind = "evidence",
                   .shows = verdict.shows,
                   .does_not_show = is_good ? "It does not show whether the member meant to, had lost its "
                                              "keys, or had been given other blocks by a leader that lied."
                                            : ""});
}

Result<int> verify_voters(Shell& shell, const Arguments& arguments, const std::string& text) {
  CIRCULA_TRY(auto genesis, known_genesis(shell, arguments));
  CIRCULA_TRY(auto recoveries, read_recoveries(genesis, arguments));
  const auto proven = node::verify_voters_file(genesis, text, recoveries);
  ledger::Verdict verdict;
  Finding finding{.kind = "voters"};
  if (!proven) {
    verdict.add("voters", proven.error());
    verdict.contradicts = false;
    return conclude(shell, verdict, std::move(finding));
  }
  KnownNames names;
  names.add_genesis(genesis);
  boost::json::array voters;
  for (const ledger::proto::Member& member : proven->voters.back().members()) {
    if (!ledger::votes(member)) continue;
    finding.content.text += tr("  node {}", member.node_id()) + "  " + names.described(member.oid()) + "\n";
    voters.push_back(boost::json::object{{"node", member.node_id()}, {"oid", member.oid()}});
  }
  finding.content.json["voters"] = std::move(voters);
  finding.shows =
      UserMessage("These vote, proven from genesis to a final log of {} entries.", proven->log_size);
  finding.does_not_show = "It does not show whether they have changed since.";
  verdict.add("voters", "from genesis on each change was agreed by those before");
  return conclude(shell, verdict, std::move(finding));
}

// Between a file and the text that was signed, when it is no more than what editors and mail programs do.
std::string difference(std::string_view given) {
  const std::string advice =
      tr("The signed content is intact, so this is not evidence of misconduct.\nAsk for the original file, "
         "in an archive or as an unopened attachment.");
  if (given.starts_with(ledger::kByteOrderMark))
    return tr("the only difference is a byte-order mark, which some editors add.\n") + advice;
  if (given.find('\r') != std::string_view::npos)
    return tr("only the line endings differ (CR LF); `tr -d '\\r'` restores them.\n") + advice;
  return tr("only the white space differs; a program has reformatted the file.\n") + advice;
}

const ledger::Receipt& file_of(const ledger::ReceiptVerdict& verdict) { return *verdict.receipt; }
const ledger::Bundle& file_of(const ledger::BundleVerdict& verdict) { return *verdict.bundle; }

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
                           ledger::Verdict& verdict, Finding& finding) {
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

bool ends_with(Shell& shell, const Arguments& arguments, std::string_view ending) {
  return !shell.json() && arguments.text("output").ends_with(ending);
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
                                      Finding& finding) {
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
  Finding finding{.kind = kind, .policy = policy.path};
  if (!verdict.good() && verdict.steps.back().name == ledger::kFormStep) {
    if (const auto restored = ledger::restored_proof_text(text)) {
      FileVerdict content = judge(verify, *restored, policy);
      if (content.good())
        finding.differs = difference(text);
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
    if (ends_with(shell, arguments, ".csv")) finding.file = finding.content.csv;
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

UserMessage log_shown(const crypto::Checkpoint& tree) {
  return UserMessage("The log {} had {} entries with the root {}.", tree.origin, tree.size,
                     crypto::to_base64(tree.root.view()));
}

// Without what editors and mail programs add.
std::string restored_page(std::string_view page) {
  if (page.starts_with(ledger::kByteOrderMark)) page.remove_prefix(ledger::kByteOrderMark.size());
  std::string restored(page);
  std::erase(restored, '\r');
  return restored;
}

Result<void> add_document_content(Shell& shell, const DocumentParts& parts, const VerifiedParts& verified,
                                  Finding& finding) {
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
    finding.content = proven_content(story, {});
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

// A page with its proofs inside, which is made again from them.
Result<int> verify_document(Shell& shell, const Arguments& arguments, const std::string& page) {
  CIRCULA_TRY(auto newest, chosen_policy(shell));
  Finding finding{.kind = "document", .policy = newest.path};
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
    finding.differs = difference(page);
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
  CIRCULA_TRY(add_document_content(shell, *parts, verified, finding));
  if (!verified.proofs.empty())
    std::visit([&finding](const auto& first) { set_heading(first, finding); }, verified.proofs.front());
  if (verified.checkpoint) {
    set_heading(*verified.checkpoint, finding);
    finding.content.text = tr("This document is an audit report. Its conclusions are the author's own.\n");
    finding.shows = log_shown(verified.checkpoint->checkpoint);
    finding.does_not_show =
        "It does not show that the report is true: `circula audit --checkpoint FILE` does.";
  }
  if (ends_with(shell, arguments, ".csv")) finding.file = finding.content.csv;
  if (wants_document(shell, arguments)) finding.file = page;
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
  Finding finding{.kind = "bundles", .policy = policy->path};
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
  Finding finding{.kind = is_log_proof ? "tlog-proof" : "checkpoint", .policy = newest.path};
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
