#include "ledger/audit/audit_key_recoveries.h"

#include "ledger/members/key_recovery.h"

namespace circula::ledger {
namespace {

class KeyRecoveries final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings&) override {
    const auto* result = std::get_if<RecordEntry>(&entry.entry);
    if (result != nullptr && result->outcome == 0 && entry.record != nullptr &&
        recovers_a_key(entry.record->fields))
      started_.push_back({entry.height, entry.index, entry.record->fields});
  }

  // Newest first: the report keeps a limited number of observations.
  void finish(const Ledger& ledger, AuditFindings& findings) override {
    const SubjectReader read = [&ledger](const SubjectKey& key) { return ledger.subject(key); };
    for (auto one = started_.rbegin(); one != started_.rend(); ++one) {
      const auto recovery = institution_key_recovery(one->record, read);
      if (!recovery) {
        findings.add("I38", one->height, recovery.error().detail.text(), one->index);
      } else if (*recovery) {
        findings.observe(kKeyRecoveryPattern, one->height, (*recovery)->describe(ledger.time_ms()).text(),
                         one->index);
      }
    }
  }

  // The format of the --continue file is released, so a continued audit covers only the recoveries in its own blocks.
  void remember(AuditMemory&) override {}

 private:
  struct Started {
    std::uint64_t height = 0;
    std::uint64_t index = 0;
    proto::Record record;
  };
  std::vector<Started> started_;
};

}  // namespace

std::unique_ptr<AuditRule> make_key_recoveries_rule() { return std::make_unique<KeyRecoveries>(); }

}  // namespace circula::ledger
