#include "ledger/assets/holder_table.h"

#include <fmt/core.h>

#include "ledger/assets/rights.pb.h"
#include "ledger/audit/audit_rule.h"
#include "ledger/audit/audit_table.h"

namespace circula::ledger {
namespace {

// I18: every table of holders sums to 1,000,000 after every event; I19: no ppm moves that its holder does not
// have. At the end the tables are those of the state.
class HoldersRule final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    for (const AppliedEffect& effect : entry.effects) {
      if (!effect.subject.starts_with("right/")) continue;
      HolderTable& table = tables_[effect.subject];
      if (auto applied = table.apply(effect.bytes); !applied) {
        findings.add("I19", entry.height, effect.subject + ": " + applied.error().detail.text(), entry.index);
      }
      if (table.sum_ppm() != kWholePpm) {
        findings.add("I18", entry.height, fmt::format("{} sums to {} ppm", effect.subject, table.sum_ppm()),
                     entry.index);
      }
    }
  }

  void finish(const Ledger& ledger, AuditFindings& findings) override {
    tables_.each([&](const SubjectKey& key, const HolderTable& table) {
      const auto subject = ledger.subject(key);
      proto::RightState state;
      std::map<std::string, std::uint64_t> stored;
      if (subject && *subject && state.ParseFromString((*subject)->fields)) {
        for (const proto::Holder& holder : state.holders()) stored[holder.oid()] += holder.ppm();
      }
      if (stored != table.ppm_by_oid()) {
        findings.add("I18", ledger.position().height,
                     fmt::format("the holders of {} differ from its history", key));
      }
    });
  }

  void remember(AuditMemory& memory) override { memory(tables_); }

 private:
  struct SavedTable : HolderTable {
    using HolderTable::HolderTable;
    void remember(AuditMemory& memory) {
      auto shares = ppm_by_oid();
      memory(shares);
      if (memory.reads()) *this = SavedTable(std::move(shares));
    }
  };

  AuditTable<SubjectKey, SavedTable> tables_;
};

}  // namespace

std::unique_ptr<AuditRule> make_holders_rule() { return std::make_unique<HoldersRule>(); }

}  // namespace circula::ledger
