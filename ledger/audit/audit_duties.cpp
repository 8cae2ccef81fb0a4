#include "ledger/audit/audit_duties.h"

#include <fmt/core.h>
#include <algorithm>

#include "crypto/try.h"
#include "ledger/state/state_rows.h"
#include "ledger/tasks.h"

namespace circula::ledger {
namespace {

// Scans state/, because an audit keeps no index.
Result<std::vector<SubjectKey>> subjects_with_obligor(const Ledger& ledger) {
  std::set<SubjectKind> kinds;
  for (const SubjectKindRow& row : subject_kinds()) {
    if (can_be_open(row)) kinds.insert(row.kind);
  }
  std::vector<SubjectKey> keys;
  const auto collect = [&](ByteView, ByteView value) {
    if (!kinds.contains(kind_of(key_in_subject_row(value)))) return true;
    const auto row = decode_subject_row(value);
    if (row && openness_of(row->key, row->subject.fields).obligor) keys.push_back(row->key);
    return true;
  };
  CIRCULA_TRY(const auto rows, ledger.state_rows());
  CIRCULA_TRY(rows->scan(KeyRange::prefix(row_tag(kSubjectRows)), Direction::kForward, collect));
  return keys;
}

Result<void> observe_overdue(const Ledger& ledger, AuditFindings& findings) {
  constexpr std::size_t kBatch = 1000;
  CIRCULA_TRY(const auto all, subjects_with_obligor(ledger));
  const auto read = [&ledger](const SubjectKey& key) { return ledger.subject(key); };
  const Position& position = ledger.position();
  for (std::size_t first = 0; first < all.size(); first += kBatch) {
    const auto keys = std::span(all).subspan(first, std::min(kBatch, all.size() - first));
    CIRCULA_TRY(const auto found, find_tasks(ledger.genesis(), read, position.time_ms, keys, {}));
    for (std::size_t at = 0; at < keys.size(); ++at) {
      if (found[at].has_faulted)
        findings.observe("rule_fault", position.height,
                         fmt::format("a bug in a rule hides the duties on {}", shown_key(keys[at])),
                         position.log.size() - 1);
      for (const Duty& duty : found[at].duties) {
        if (!duty.is_overdue(position.time_ms)) continue;
        const std::string name =
            std::string(duty.action) + (duty.occasion.empty() ? "" : "/" + duty.occasion);
        findings.observe("overdue", position.height,
                         fmt::format("{} has not fulfilled the duty {} on {}, which was due by {}",
                                     duty.owed_by, name, shown_key(keys[at]), day_key(duty.due_s - 1)),
                         position.log.size() - 1);
      }
    }
  }
  return {};
}

class OverdueDuties final : public AuditRule {
 public:
  void entry(const AuditedEntry&, AuditFindings&) override {}
  void finish(const Ledger& ledger, AuditFindings& findings) override {
    if (!ledger.rules().has(Feature::kDuties)) return;
    if (const auto listed = observe_overdue(ledger, findings); !listed)
      findings.observe("overdue", ledger.position().height,
                       fmt::format("cannot list overdue duties: {}", listed.error().detail),
                       ledger.position().log.size() - 1);
  }
  void remember(AuditMemory&) override {}
  [[nodiscard]] std::string memory_name() const override { return "duties"; }
};

}  // namespace

std::unique_ptr<AuditRule> make_overdue_duties_rule() { return std::make_unique<OverdueDuties>(); }

}  // namespace circula::ledger
