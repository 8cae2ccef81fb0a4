#include "cli/documents/document.h"

#include <algorithm>

#include "cli/documents/asset_sheet.h"
#include "cli/documents/audit_sheet.h"
#include "cli/documents/sheet.h"
#include "cli/proofs/asset_report_content.h"
#include "cli/proofs/dated_proof.h"
#include "cli/proofs/judged_file.h"
#include "cli/proofs/story_content.h"
#include "client/nodes/witness_policy.h"
#include "client/text/document_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/proof/bundle_file.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

constexpr std::string_view kPartsBegin = "<template id=\"proofs\">\ncircula-document-";
constexpr std::string_view kProof = "proof ", kDetails = "details ", kCheckpoint = "checkpoint ",
                           kReport = "report ";
constexpr std::string_view kDocumentVersions = "123456";
constexpr std::size_t kProofsMax = 100;

// The words before the line end, which are taken from `text`.
std::string_view take_line(std::string_view& text) {
  const std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(text.size(), line.size() + 1));
  return line;
}

std::optional<std::string> decoded(std::string_view base64) {
  const auto bytes = crypto::from_base64(base64);
  if (!bytes) return std::nullopt;
  return std::string(bytes->begin(), bytes->end());
}

void add_language(json::object& values, Language language) {
  values["language"] = language_name(language);
  values[language_name(language)] = true;
}

// What the page says around each part: of when it is, and by which checkpoint it is proven.
json::object part_values(Sheet sheet, std::uint64_t time_ms, const crypto::Checkpoint& checkpoint,
                         Language language) {
  add_language(sheet.values, language);
  return json::object{{"title", word(language, "titles", sheet.kind)},
                      {"date", day_text(time_ms)},
                      {"as_of", minute_text(time_ms)},
                      {"content", filled(std::string(sheet.kind) + ".html", std::move(sheet.values))},
                      {"log", checkpoint.origin},
                      {"size", std::to_string(checkpoint.size)},
                      {"root", crypto::to_base64(checkpoint.root.view())}};
}

json::object dated_part(Sheet sheet, const ledger::Bundle& bundle, const ledger::BundleFacts& facts,
                        const Beside& beside) {
  const ledger::BlockEntry& block = bundle.block.entry;
  json::object values =
      part_values(std::move(sheet), block.time_ms, facts.checkpoint.checkpoint, beside.language);
  values["height"] = std::to_string(block.height);
  if (beside.version == 1) return values;
  const Cutoff cutoff = cutoff_of(bundle);
  if (cutoff.before_ms) {
    const std::string as_of = cutoff_text(*cutoff.before_ms);
    values["as_of"] = as_of;
    values["date"] = as_of.substr(0, 10);
  } else if (cutoff.height) {
    values["as_of"] = word(beside.language, "cutoffs", "block") + " " + std::to_string(*cutoff.height);
    values["date"] = values.at("as_of");
  }
  return values;
}

Result<json::object> part_of(const ledger::BundleVerdict& verdict, const Beside& beside) {
  CIRCULA_TRY(auto sheet, sheet_for(verdict, beside));
  return dated_part(std::move(sheet), *verdict.bundle, *verdict.facts, beside);
}

json::object title_part(const TitleStory& story, const ledger::Bundle& first,
                        const ledger::BundleFacts& facts, Language language) {
  return dated_part({"title", story_values(story, language)}, first, facts,
                    {ProofDetails(), language, kTitleExtractVersion});
}

// When it was final, by the clocks of the voters.
std::uint64_t final_ms(const crypto::AcceptedCheckpoint& checkpoint) { return final_at_s(checkpoint) * 1000; }

Result<json::object> part_of(const ledger::ReceiptVerdict& verdict, const Beside& beside) {
  return part_values(record_sheet(verdict, beside), final_ms(*verdict.checkpoint),
                     verdict.checkpoint->checkpoint, beside.language);
}

// Takes a line that begins with this word, decoded; nothing when there is none, or another one.
std::optional<std::string> take_part(std::string_view& rest, std::string_view word) {
  if (!rest.starts_with(word)) return std::nullopt;
  return decoded(take_line(rest).substr(word.size()));
}

// The end of the passage that begins before `at`: a text between two marks, or a mark.
std::string passage(std::string_view page, std::size_t begin, std::size_t at) {
  constexpr std::size_t kCharactersMax = 200;
  const std::size_t end = std::min(page.find_first_of(page[begin] == '<' ? ">\n" : "<\n", at), page.size());
  return std::string(page.substr(begin, std::min(end - begin, kCharactersMax)));
}

// Of an audit only the checkpoint is proven.
VerifiedParts verify_audit(const DocumentParts& parts, const ChosenPolicy& policy) {
  VerifiedParts verified;
  const ChosenPolicy own = policy_of_then(policy, parts.checkpoint);
  verified.policy = own.path;
  auto accepted = own.policy.accept(parts.checkpoint);
  if (!accepted) {
    verified.verdict.add("checkpoint", error(Code::E_TRUST, accepted.error().detail));
    return verified;
  }
  const crypto::Checkpoint& log = accepted->checkpoint;
  verified.verdict.add("checkpoint", UserMessage("final, of {} entries of {}", log.size, log.origin));
  if (const auto report = read_audit_report(parts.report); !report)
    verified.verdict.add("report", report.error());
  verified.checkpoint = std::move(*accepted);
  return verified;
}

// Statements stay at version 1, which release 0.2.0 can verify.
bool fits_version_1(const ProofVerdict& proof) {
  const auto* verdict = std::get_if<ledger::BundleVerdict>(&proof);
  if (verdict == nullptr) return false;
  const ledger::Bundle& bundle = *verdict->bundle;
  return is_statement(bundle) && (bundle.value || !cutoff_of(bundle).unreached);
}

Result<json::array> proof_sheets(const VerifiedParts& verified, const Beside& beside) {
  json::array sheets;
  if (beside.version == kAssetReportVersion) {
    CIRCULA_TRY(const auto report, asset_report_in(verified));
    const auto& first = std::get<ledger::BundleVerdict>(verified.proofs.front());
    json::object sheet = part_values(asset_sheet(report, beside.language), ledger::ledger_ms(report.moment()),
                                     first.facts->checkpoint.checkpoint, beside.language);
    sheet["as_of"] = asset_report_date(report);
    sheets.push_back(std::move(sheet));
    return sheets;
  }
  if (beside.version == kOperationReportVersion) {
    CIRCULA_TRY(const auto report, operation_report_in(verified));
    const auto& first = std::get<ledger::BundleVerdict>(verified.proofs.front());
    sheets.push_back(part_values({"operation", operation_values(report, beside.language)}, report.proven_ms,
                                 first.facts->checkpoint.checkpoint, beside.language));
    return sheets;
  }
  if (beside.version == kTitleExtractVersion) {
    CIRCULA_TRY(const auto story, title_story_in(verified));
    const auto& first = std::get<ledger::BundleVerdict>(verified.proofs.front());
    sheets.push_back(title_part(story, *first.bundle, *first.facts, beside.language));
    return sheets;
  }
  const auto render = [&beside](const auto& proof) { return part_of(proof, beside); };
  for (const ProofVerdict& verdict : verified.proofs) {
    CIRCULA_TRY(auto sheet, std::visit(render, verdict));
    sheets.push_back(std::move(sheet));
  }
  return sheets;
}

Result<std::vector<const ledger::BundleVerdict*>> report_bundles(const VerifiedParts& verified) {
  std::vector<const ledger::BundleVerdict*> bundles;
  for (const ProofVerdict& proof : verified.proofs) {
    bundles.push_back(std::get_if<ledger::BundleVerdict>(&proof));
    if (bundles.back() == nullptr) return error(Code::E_PROOF, "a report cannot contain a receipt");
  }
  return bundles;
}

std::string page_of(const DocumentParts& parts, unsigned version, json::array sheets) {
  json::array proofs;
  for (const std::string& proof : parts.proofs)
    proofs.push_back(json::string(crypto::to_base64(crypto::as_bytes(proof))));
  const json::object& first = sheets.front().get_object();
  json::object values{
      {"title", first.at("title")},          {"date", first.at("date")},
      {"version", std::to_string(version)},  {"version_1", version == 1 || version == kTurnoverVersion},
      {"style", document_file("style.css")}, {"details", crypto::to_base64(crypto::as_bytes(parts.details))}};
  add_language(values, parts.language);
  if (!parts.report.empty())
    values["audit"] = json::object{{"checkpoint", crypto::to_base64(crypto::as_bytes(parts.checkpoint))},
                                   {"report", crypto::to_base64(crypto::as_bytes(parts.report))}};
  values["sheets"] = std::move(sheets);
  values["proofs"] = std::move(proofs);
  return filled("page.html", std::move(values));
}

}  // namespace

Result<AssetReport> asset_report_in(const VerifiedParts& verified) {
  CIRCULA_TRY(const auto bundles, report_bundles(verified));
  return asset_report_from(bundles);
}

Result<OperationReport> operation_report_in(const VerifiedParts& verified) {
  CIRCULA_TRY(const auto bundles, report_bundles(verified));
  return operation_report_from(bundles);
}

Result<TitleStory> title_story_in(const VerifiedParts& verified) {
  CIRCULA_TRY(const auto bundles, report_bundles(verified));
  if (bundles.empty() || !is_about_rights(bundles.front()->bundle->subject) ||
      !bundles.front()->bundle->value)
    return error(Code::E_PROOF, "an extract must begin with the proof of an asset, a product or a right");
  EmbeddedHistories source;
  for (const ledger::BundleVerdict* bundle : bundles) source.add(*bundle);
  for (const ledger::EntryProofs& entries : verified.entries) source.add(entries);
  return title_story(source, bundles.front()->bundle->subject);
}

bool has_known_document_version(std::string_view head) {
  return std::ranges::any_of(kDocumentVersions, [head](char version) {
    return head.find(std::string("circula-document-") + version) != std::string_view::npos;
  });
}

std::optional<DocumentParts> read_document(std::string_view page) {
  const auto begin = page.rfind(kPartsBegin);
  if (begin == std::string_view::npos) return std::nullopt;
  std::string_view rest = page.substr(begin + kPartsBegin.size());
  if (rest.find_first_of(kDocumentVersions) != 0 || rest.find(' ') != 1) return std::nullopt;
  DocumentParts parts;
  parts.version = static_cast<unsigned>(rest.front() - '0');
  parts.language = take_line(rest).substr(2) == "zh" ? Language::kChinese : Language::kEnglish;
  while (parts.proofs.size() < (parts.version >= kAssetReportVersion ? kAssetReportProofsMax : kProofsMax)) {
    auto proof = take_part(rest, kProof);
    if (!proof) break;
    parts.proofs.push_back(std::move(*proof));
  }
  parts.checkpoint = take_part(rest, kCheckpoint).value_or("");
  parts.report = take_part(rest, kReport).value_or("");
  auto details = take_part(rest, kDetails);
  if (!details || parts.proofs.empty() == parts.report.empty()) return std::nullopt;
  if (parts.version == kTurnoverVersion && parts.report.empty()) return std::nullopt;
  parts.details = std::move(*details);
  return parts;
}

VerifiedParts verify_parts(const DocumentParts& parts, const ChosenPolicy& policy) {
  if (!parts.report.empty()) return verify_audit(parts, policy);
  VerifiedParts verified;
  // Whether to go on.
  const auto add = [&](auto verdict, const ChosenPolicy& own) {
    const bool is_good = verdict.good();
    if (verified.proofs.empty() || !is_good) {
      verified.verdict = verdict;
      verified.policy = own.path;
    }
    verified.proofs.emplace_back(std::move(verdict));
    return is_good;
  };
  for (const std::string& proof : parts.proofs) {
    ChosenPolicy own = policy;
    if (parts.version == kTitleExtractVersion && ledger::looks_like_entry_proofs(proof)) {
      auto verdict = judge(&ledger::verify_entry_proofs, proof, own);
      if (verdict.good()) {
        verified.entries.push_back(std::move(*verdict.proofs));
        continue;
      }
      verified.verdict = verdict;
      return verified;
    }
    const bool is_good = ledger::looks_like_bundle(proof)
                             ? add(judge(&ledger::verify_bundle, proof, own), own)
                             : add(judge(&ledger::verify_receipt, proof, own), own);
    if (!is_good) return verified;
    if (parts.version == kTitleExtractVersion) continue;  // its story has its own names
    if (const auto* bundle = std::get_if<ledger::BundleVerdict>(&verified.proofs.back()))
      verified.details.add(*bundle->bundle, *bundle->facts);
  }
  const auto verify = [&policy](std::string_view text) {
    ChosenPolicy own = policy;
    return judge(&ledger::verify_bundle, text, own);
  };
  if (add_details(parts.details, verify, verified.details) > 0)
    verified.verdict.add("names",
                         error(Code::E_PROOF, "a proof of a name or time in the document is invalid"));
  return verified;
}

Result<std::string> document_page(const DocumentParts& parts, const VerifiedParts& verified) {
  const unsigned version =
      parts.version.value_or(std::ranges::all_of(verified.proofs, fits_version_1) ? 1U : 2U);
  const Beside beside{verified.details, parts.language, version};
  CIRCULA_TRY(auto sheets, proof_sheets(verified, beside));
  if (verified.checkpoint) {
    const json::object report = read_audit_report(parts.report).value();
    sheets.push_back(part_values(
        version == kTurnoverVersion ? turnover_sheet(report, parts.language) : audit_sheet(report),
        final_ms(*verified.checkpoint), verified.checkpoint->checkpoint, parts.language));
  }
  return page_of(parts, version, std::move(sheets));
}

Result<std::string> make_document(NodeClient& client, Shell& shell, std::vector<std::string> proofs) {
  CIRCULA_TRY(const auto policy, chosen_policy(shell));
  DocumentParts parts;
  parts.language = shell.language();
  parts.proofs = std::move(proofs);
  const std::vector<std::string_view> views(parts.proofs.begin(), parts.proofs.end());
  // The lines of an income have dates of their own.
  const auto is_income = [](std::string_view proof) {
    const auto file = ledger::read_bundle(proof);
    return file && file->bundle.subject.starts_with("income/");
  };
  FetchedDetails details = fetch_details(client, views, std::ranges::none_of(views, is_income));
  parts.details = std::move(details.text);
  const VerifiedParts verified = verify_parts(parts, policy);
  CIRCULA_TRY(verified.verdict.result());
  CIRCULA_TRY(details.status);
  return document_page(parts, verified);
}

Result<std::string> title_extract(Language language, NodeHistories& source,
                                  const ledger::SubjectKey& subject) {
  CIRCULA_TRY(const auto story, story_from_node(source, subject));
  const DocumentParts parts{language, source.take_proofs(), {}, {}, {}, kTitleExtractVersion};
  json::array sheets;
  sheets.push_back(title_part(story, source.first_bundle(), source.heading().value().facts, language));
  std::string page = page_of(parts, kTitleExtractVersion, std::move(sheets));
  if (parts.proofs.size() <= kAssetReportProofsMax && page.size() <= kDocumentBytesMax) return page;
  return error(Code::E_LIMIT, "the title's history is too long for one document; use --json");
}

Result<std::string> audit_document(Shell& shell, std::string checkpoint, const json::object& report) {
  CIRCULA_TRY(const auto policy, chosen_policy(shell));
  const DocumentParts parts{shell.language(),
                            {},
                            {},
                            std::move(checkpoint),
                            json::serialize(report),
                            report.contains("page") ? kTurnoverVersion : 1};
  if (read_audit_report(parts.report)) {
    const VerifiedParts verified = verify_parts(parts, policy);
    CIRCULA_TRY(verified.verdict.result());
    CIRCULA_TRY(auto page, document_page(parts, verified));
    if (page.size() <= kDocumentBytesMax) return page;
  }
  return error(Code::E_LIMIT,
               "the report is too large for one document; use --for, a shorter period, or -o FILE.csv");
}

ChangedPassage first_change(std::string_view page, std::string_view made) {
  const auto at = static_cast<std::size_t>(std::ranges::mismatch(page, made).in1 - page.begin());
  const auto before = page.substr(0, at);
  const auto mark = before.find_last_of("<>\n");
  const std::size_t begin = mark == std::string_view::npos ? 0 : mark + (before[mark] == '<' ? 0 : 1);
  return {passage(page, begin, at), passage(made, begin, at)};
}

}  // namespace circula::cli
