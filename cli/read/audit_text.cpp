#include "cli/read/audit_text.h"

#include <algorithm>
#include <span>

#include "cli/shell/quoted_text.h"
#include "crypto/encoding.h"
#include "ledger/audit/audit_key_recoveries.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

constexpr std::size_t kFindingsShown = 20;
constexpr std::size_t kObservationsShown = 5;

// "\"Harbour Exchange\" (9131…)" in place of the code alone.
std::string with_names(std::string text, const ledger::AuditReport& report) {
  for (const auto& [oid, name] : report.names) {
    if (name.empty()) continue;
    const std::string named = quoted_text(name) + " (" + oid + ")";
    for (auto at = text.find(oid); at != std::string::npos; at = text.find(oid, at + named.size()))
      text.replace(at, oid.size(), named);
  }
  return text;
}

std::string rows_of(const std::string& text, const ledger::AuditReport& report, std::size_t width) {
  return "    " + sentence_rows(with_names(text, report), {4, 4, width}) + "\n";
}

std::string finding_text(const Terminal& terminal, const ledger::AuditFinding& finding,
                         const ledger::AuditReport& report) {
  std::string text = terminal.bad() + " " + finding.rule + "  block " + std::to_string(finding.height);
  if (finding.entry) text += ", entry " + std::to_string(*finding.entry);
  if (finding.time_ms > 0) text += ", " + ledger::format_time_ms(finding.time_ms);
  text += "\n" + rows_of(finding.text, report, terminal.width());
  if (!finding.about.empty()) text += rows_of("record " + finding.about, report, terminal.width());
  return text;
}

std::string findings_text(const Terminal& terminal, const ledger::AuditReport& report) {
  const auto& kept = report.findings.kept();
  std::string text;
  for (const ledger::AuditFinding& finding : std::span(kept).first(std::min(kept.size(), kFindingsShown)))
    text += finding_text(terminal, finding, report);
  const std::uint64_t count = report.findings.count();
  text += terminal.bad() + " " + std::to_string(count) + (count == 1 ? " finding" : " findings");
  if (count > kFindingsShown) text += ": --json lists them";
  return text + "; docs/reference/proofs.md says what each rule is\n";
}

std::string counts_text(const ledger::AuditReport& report) {
  std::string text;
  for (const auto& [name, count] :
       {std::pair("blocks executed again", report.blocks), std::pair("entries", report.entries),
        std::pair("records", report.records), std::pair("signatures verified", report.signatures),
        std::pair("effects", report.effects), std::pair("roots compared", report.roots_compared)}) {
    std::string line = name;
    line.resize(24, ' ');
    text += "  " + line + std::to_string(count) + "\n";
  }
  return text;
}

}  // namespace

bool is_one_nodes_word(const ledger::AuditReport& report) {
  return report.good() && report.checkpoint_size == 0 && report.height > 0;
}

std::string audit_text(const Terminal& terminal, const ledger::AuditReport& report, std::uint64_t took_ms) {
  std::string text = report.origin + "  height " + std::to_string(report.height) + "\n  chain " +
                     crypto::to_hex(report.chain_id.view()) + "\n";
  if (report.continued_from > 0)
    text += "  went on after            block " + std::to_string(report.continued_from) + "\n";
  text += counts_text(report);
  if (report.checkpoint_size > 0) {
    text += "  final checkpoint at      " + std::to_string(report.checkpoint_size) + " entries\n";
    if (report.checkpoint_size < report.log_size) {
      text += "  after that               " + std::to_string(report.log_size - report.checkpoint_size) +
              " entries that only their proposers signed\n";
    }
  }
  if (report.torn_tails > 0) {
    text +=
        "  files with a torn end    " + std::to_string(report.torn_tails) + ", cut and kept in quarantine/\n";
  }
  const ledger::AuditList& observed = report.findings.observed();
  std::size_t shown = 0;
  for (const ledger::AuditFinding& one : observed.kept) {
    if (shown >= kObservationsShown && one.rule != ledger::kKeyRecoveryPattern) continue;
    ++shown;
    text += terminal.attention() + " " +
            sentence_rows(one.rule + ": " + with_names(one.text, report), {2, 4, terminal.width()}) + "\n";
  }
  if (observed.count > shown)
    text += "  " + std::to_string(observed.count - shown) + " more such patterns: --json lists them\n";
  if (report.earlier.count > 0)
    text += terminal.attention() + " earlier audits had " + std::to_string(report.earlier.count) +
            (report.earlier.count == 1 ? " finding" : " findings") + " up to there: --json lists them\n";
  if (is_one_nodes_word(report)) return text + terminal.bad() + " " + std::string(kOneNodesWord) + "\n";
  if (!report.good()) return text + findings_text(terminal, report);
  return text + terminal.good() + " no findings" + (report.continued_from > 0 ? " since then, " : ", ") +
         std::to_string(took_ms) + " ms\n";
}

}  // namespace circula::cli
