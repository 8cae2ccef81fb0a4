#include "cli/reports/report_proofs.h"

#include "cli/statements/proven_rows.h"
#include "cli/statements/statement_period.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/proof/bundle_batch.h"

namespace circula::cli {
namespace {

Error report_too_large() {
  return error(Code::E_LIMIT,
               UserMessage("the report exceeds a document's limit of {} proofs or {} MiB; use --format csv",
                           kAssetReportProofsMax, kDocumentBytesMax >> 20U));
}

}  // namespace

Result<std::string> report_format(Shell& shell, const Arguments& arguments) {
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
      UserMessage("the report's format must be text, csv or html, not \"{}\"; for JSON, use --json", format));
}

Result<ledger::Period> reporting_year(NodeClient& client, const Arguments& arguments) {
  const AskNow ask_now = [&client] { return ledger_time(client); };
  CIRCULA_TRY(const auto year, statement_period(arguments, ask_now));
  if (!year) return error(Code::E_USAGE, "a year is required, such as --year last or --year 2026");
  CIRCULA_TRY(const auto now, ask_now());
  if (year->from > 0 && year->from <= now) return *year;
  return error(Code::E_USAGE, UserMessage("--year must be from 1971 to the ledger's current year, {}",
                                          ledger::year_key(now)));
}

Result<const ledger::BundleVerdict*> ReportProofs::operator()(const ledger::SubjectKey& key,
                                                              const ledger::BundleQuestion& question) {
  progress_.tell([this] { return tr("Verifying: {} proofs so far", count_); });
  ++count_;
  if (texts_.size() == kAssetReportProofsMax) return report_too_large();
  auto found = fetch(key, question);
  if (!found && found.error().code == Code::E_LIMIT && is_for_document_) return report_too_large();
  CIRCULA_TRY(auto fetched, std::move(found));
  if (!is_for_document_ && verdicts_.size() > 1) verdicts_.pop_back();
  const auto& verdict = verdicts_.emplace_back(std::move(fetched.verdict));
  CIRCULA_TRY(verdict.result());
  if (is_for_document_) texts_.push_back(std::move(fetched.text));
  CIRCULA_TRY(has_changed_, differs_from_first_block(verdict));
  if (has_changed_)
    return error(Code::E_UNAVAILABLE,
                 UserMessage("{} keeps changing during the report; retry later", ledger::shown_key(key)));
  return &verdict;
}

Result<FetchedBundle> ReportProofs::fetch(const ledger::SubjectKey& key,
                                          const ledger::BundleQuestion& question) {
  if (expected_.contains(key)) {
    CIRCULA_TRY(fetch_ahead(key, question));
  }
  auto known = ahead_[ledger::kind_of(key)].extract(key);
  if (known && known.mapped().verdict.bundle->question == question) return std::move(known.mapped());
  return current_bundle(client_, key, question, policy_);
}

Result<void> ReportProofs::fetch_ahead(const ledger::SubjectKey& first,
                                       const ledger::BundleQuestion& question) {
  const ledger::SubjectKind kind = ledger::kind_of(first);
  std::vector<ledger::SubjectKey> keys;
  for (auto next = expected_.find(first);
       next != expected_.end() && ledger::kind_of(*next) == kind && keys.size() < ledger::kBatchBundlesMax;
       ++next)
    keys.push_back(*next);
  CIRCULA_TRY(auto bundles, current_bundles(client_, keys, question, policy_));
  // After a failure they are requested singly, instead of failing a batch each.
  if (!bundles.empty()) keys.resize(bundles.size());
  for (const ledger::SubjectKey& key : keys) expected_.erase(key);
  ahead_[kind].clear();
  for (std::size_t at = 0; at < bundles.size(); ++at) ahead_[kind].emplace(keys[at], std::move(bundles[at]));
  return {};
}

Result<bool> ReportProofs::differs_from_first_block(const ledger::BundleVerdict& verdict) {
  const ledger::BlockProof& first = verdicts_.front().bundle->block;
  if (verdict.bundle->block.index() == first.index() || !verdict.facts->value) return false;
  if (!std::holds_alternative<ledger::AskState>(verdict.bundle->question))
    return !verdict.facts->answer.empty() && verdict.facts->answer.back().log_index > first.index();
  CIRCULA_TRY(const auto then, proven_answer(client_, verdict.bundle->subject,
                                             ledger::AskHeight{first.entry.height}, policy_));
  return then.facts.after.has_value();
}

Result<int> ReportProofs::print_document(Shell& shell, const Arguments& arguments, unsigned version) {
  DocumentParts parts;
  parts.language = shell.language();
  parts.proofs = std::move(texts_);
  parts.version = version;
  VerifiedParts verified;
  for (ledger::BundleVerdict& verdict : verdicts_) verified.proofs.emplace_back(std::move(verdict));
  CIRCULA_TRY(const auto page, document_page(parts, verified));
  if (page.size() > kDocumentBytesMax) return report_too_large();
  shell.terminal().print(page);
  if (arguments.has("output"))
    shell.terminal().note(tr("{}: printable document with embedded proof. Verify it with: {}",
                             arguments.text("output"),
                             shell.next_command({"verify", arguments.text("output")})));
  return 0;
}

void ReportProofs::print(Shell& shell, PrintedReport report, bool as_csv) {
  const ProvenAnswer first = answer_from(std::move(verdicts_.front()), {});
  const auto note = [&](std::string_view name) { return word(shell.language(), report.notes, name); };
  ProvenContent& content = report.content;
  if (as_csv) {
    shell.terminal().complain(checkpoint_heading(first));
    shell.terminal().print(content.csv);
    if (report.is_provisional) shell.terminal().note(note("provisional"));
    return shell.terminal().note(tr("CSV contains no proofs. For a verifiable report, use -o FILE.html."));
  }
  content.json["checkpoint"] = checkpoint_json(first);
  content.json["shows"] = word(Language::kEnglish, report.notes, "proven");
  content.json["does_not_show"] = word(Language::kEnglish, report.notes, "unproven");
  shell.answer(report.kind, content.json,
               checkpoint_heading(first) + content.text + tr("\nProven: {}\n", note("proven")) +
                   tr("Not proven: {}\n", note("unproven")));
}

}  // namespace circula::cli
