// Collects the sales, top-ups and parents that turnover.h classifies. Each fact keeps its entry, so a question can end
// at any log size. Payments are kept by organisation, because groups change between audits.
#pragma once

#include <set>

#include "ledger/audit/audit_rule.h"
#include "ledger/audit/audit_table.h"
#include "ledger/audit/turnover.h"

namespace circula::ledger {

class TurnoverFacts final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override;
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(months_, profiles_, sales_, top_ups_); }
  [[nodiscard]] std::string memory_name() const override { return "turnover"; }

  // `size` is the log size at which the question ends.
  [[nodiscard]] Groups groups(const TurnoverQuestion& question, std::uint64_t size) const;
  // E_USAGE for a question that the log cannot answer, and the errors of classify().
  [[nodiscard]] Result<Turnover> turnover(const TurnoverQuestion& question, std::uint64_t size,
                                          const Ledger& ledger);

 private:
  struct Profile {
    std::uint64_t entry = 0;
    Seconds time_s = 0;
    std::string name, parent, region, industry;
    void remember(AuditMemory& memory) { memory(entry, time_s, name, parent, region, industry); }
  };
  // An income line, or without a payee a refund of the sale.
  struct Line {
    std::uint64_t entry = 0;
    std::string payee;
    std::int64_t minor = 0;
    void remember(AuditMemory& memory) { memory(entry, payee, minor); }
  };
  struct Sale : ClassifiedSale {
    std::vector<Line> booked;
    void remember(AuditMemory& memory) {
      memory(entry, time_s, product, currency, exchange, seller, buyer, gross_minor, booked);
    }
  };
  struct TopUp : PostedTopUp {
    Seconds time_s = 0;
    void remember(AuditMemory& memory) { memory(entry, time_s, currency, payer, payee, minor); }
  };

  void follow_organisation(const AuditedEntry& entry, const std::string& oid, const Effect& effect);
  void follow_income(const AuditedEntry& entry, const SubjectKey& key, const Effect& effect);
  [[nodiscard]] Period period_of(const TurnoverQuestion& question, std::uint64_t size) const;
  [[nodiscard]] const Profile* profile_at(const std::string& oid, std::uint64_t size,
                                          Seconds before_s = kTimeMax) const;
  [[nodiscard]] Result<std::set<std::string>> covered_by(const std::string& regulator, std::uint64_t size,
                                                         const Ledger& ledger) const;

  std::map<std::uint64_t, Seconds> months_;  // the first entry of each month, and the month's end
  std::map<std::string, std::vector<Profile>> profiles_;   // by oid, oldest first
  AuditTable<ObjectId, Sale> sales_;                       // by event
  AuditTable<std::uint64_t, std::vector<TopUp>> top_ups_;  // by entry
};

}  // namespace circula::ledger
