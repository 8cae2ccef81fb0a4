#include "cli/audit/audit_text.h"

#include <re2/re2.h>
#include <algorithm>
#include <span>

#include "cli/shell/shell.h"
#include "client/text/columns.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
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

// Names an overdue duty as `circula overdue` does.
std::string observation_text(const ledger::AuditFinding& observation) {
  static const RE2 duty(R"( the duty ((\w+)/?(\S*)) on )");
  std::string text = translated_report(observation.text), whole, action, occasion;
  if (!RE2::PartialMatch(observation.text, duty, &whole, &action, &occasion)) return text;
  const std::string label = quoted_text(word_or(output_language(), "task_actions", action, action));
  if (const auto at = text.find(whole); at != std::string::npos)
    text.replace(at, whole.size(), occasion.empty() ? label : with_remark(label, occasion));
  return text;
}

std::string rows_of(const std::string& text, const ledger::AuditReport& report, std::size_t width) {
  return "    " + sentence_rows(with_names(text, report), {4, 4, width}) + "\n";
}

std::string finding_text(const Terminal& terminal, const ledger::AuditFinding& finding,
                         const ledger::AuditReport& report, const std::string& mark) {
  std::string text = mark + " " + finding.rule + tr("  block {}", finding.height);
  if (finding.entry) text += tr("  entry {}", *finding.entry);
  if (finding.time_ms > 0) text += "  " + ledger::format_time_ms(finding.time_ms);
  text += "\n" + rows_of(translated_report(finding.text), report, terminal.width());
  if (!finding.about.empty())
    text += rows_of(tr("record {}", translated_report(finding.about)), report, terminal.width());
  return text;
}

std::string findings_text(const Terminal& terminal, const ledger::AuditReport& report) {
  const auto& kept = report.findings.kept();
  std::string text;
  for (const ledger::AuditFinding& finding : std::span(kept).first(std::min(kept.size(), kFindingsShown)))
    text += finding_text(terminal, finding, report, terminal.bad());
  const std::uint64_t count = report.findings.count();
  text += terminal.bad() +
          tr(" Findings: {}. The audit rules are described in docs/reference/proofs.md.\n", count);
  if (count > kFindingsShown)
    text += tr("  Only the first {} are shown; use --json for more.\n", kFindingsShown);
  return text;
}

std::string guarantees_text(const Terminal& terminal, const ledger::AuditReport& report) {
  const auto notice = [&](const std::string& sentence) {
    return terminal.attention() + " " + sentence_rows(sentence, {2, 4, terminal.width()}) + "\n";
  };
  const ledger::AuditList& legacy = report.guarantees.legacy;
  if (legacy.count == 0) return {};
  std::string text;
  for (const auto& violation : std::span(legacy.kept).first(std::min(legacy.kept.size(), kFindingsShown)))
    text += finding_text(terminal, violation, report, terminal.attention());
  text +=
      notice(tr("Guarantee violations that rules 1 or 2 permitted: {}. They do not fail the audit; see "
                "docs/guarantees.md.",
                legacy.count));
  if (legacy.count > kFindingsShown)
    text += tr("  Only the first {} are shown; use --json for more.\n", kFindingsShown);
  return text;
}

std::string counts_text(const ledger::AuditReport& report) {
  std::vector<std::vector<std::string>> rows;
  const auto add = [&rows](const std::string& label, std::uint64_t count, const std::string& remark = {}) {
    rows.push_back({label, std::to_string(count), remark});
  };
  if (report.continued_from > 0) add(tr("Resumed after block"), report.continued_from);
  add(tr("Blocks re-executed"), report.blocks);
  add(tr("Log entries"), report.entries);
  add(tr("Records"), report.records);
  add(tr("Signatures verified"), report.signatures);
  add(tr("Effects"), report.effects);
  add(tr("Root hashes compared"), report.roots_compared);
  if (report.checkpoint_size > 0) add(tr("Final entries"), report.checkpoint_size);
  if (report.checkpoint_size < report.log_size)
    add(tr("Entries not yet final"), report.log_size - report.checkpoint_size,
        tr("unverified: signed only by their proposers, up to block {}", report.height));
  if (report.torn_tails > 0)
    add(tr("Files with a torn write"), report.torn_tails,
        tr("truncated; the removed bytes are in quarantine/"));
  right_align_column(rows, 1);
  return aligned_rows(rows);
}

}  // namespace

std::string finding_sentence(const ledger::AuditFinding& finding, const ledger::AuditReport& report) {
  return shown_sentence(with_names(observation_text(finding), report));
}

bool is_one_nodes_word(const ledger::AuditReport& report) {
  return report.good() && report.checkpoint_size == 0 && report.height > 0;
}

std::optional<ProvenAnswer> audited_checkpoint(const ledger::AuditReport& report) {
  if (report.checkpoint.empty()) return std::nullopt;
  return ProvenAnswer{{}, {}, report.checkpoint_time_ms, report.checkpoint_height, report.checkpoint_size,
                      {}};
}

std::string audit_text(const Terminal& terminal, const ledger::AuditReport& report,
                       const std::string& genesis_path, std::uint64_t took_ms) {
  const auto checkpoint = audited_checkpoint(report);
  std::string text = checkpoint ? checkpoint_heading(*checkpoint) +
                                      tr("Audit of {} up to block {}\n", report.origin, checkpoint->height)
                                : tr("Audit of {}: no new block is verified as final\n", report.origin);
  text += tr("  Chain id: {}\n", crypto::to_hex(report.chain_id.view()));
  if (!genesis_path.empty()) text += tr("  Genesis: {}\n", genesis_path);
  text += counts_text(report);
  const ledger::AuditList& observed = report.findings.observed();
  std::size_t shown = 0;
  for (const ledger::AuditFinding& one : observed.kept) {
    if (shown >= kObservationsShown && one.rule != ledger::kKeyRecoveryPattern) continue;
    ++shown;
    text += terminal.attention() + " " +
            sentence_rows(tr("Observation ({}): {}", one.rule, with_names(observation_text(one), report)),
                          {2, 4, terminal.width()}) +
            "\n";
  }
  if (observed.count > shown) text += tr("  Further observations: {} (see --json)\n", observed.count - shown);
  if (observed.count > 0) text += tr("  Observations deserve a review, but do not fail the audit.\n");
  text += guarantees_text(terminal, report);
  if (report.earlier.count > 0)
    text += terminal.attention() + tr(" Findings of earlier audits: {} (see --json)\n", report.earlier.count);
  if (is_one_nodes_word(report)) return text + terminal.bad() + " " + translated(kOneNodesWord) + "\n";
  if (!report.good()) return text + findings_text(terminal, report);
  return text + terminal.good() +
         (report.continued_from > 0 ? tr(" no findings since the last audit ({} ms)\n", took_ms)
                                    : tr(" no findings ({} ms)\n", took_ms));
}

}  // namespace circula::cli
