// Observations about open pledges: `round_trip` and `pledged_twice` (docs/reference/proofs.md, "Observations").
#pragma once

#include "ledger/audit/audit_rule.h"
#include "ledger/audit/audit_table.h"
#include "ledger/audit/turnover.h"
#include "ledger/pledges/pledge.pb.h"

namespace circula::ledger {

class PledgePatterns final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override;
  void finish(const Ledger& ledger, AuditFindings& findings) override;
  void remember(AuditMemory& memory) override { memory(open_, moves_); }
  [[nodiscard]] std::string memory_name() const override { return "pledge_patterns"; }

  // An organisation that is in none of the groups counts as its own.
  void observe_round_trips(const Groups& groups, AuditFindings& findings) const;

 private:
  struct Opened {
    std::uint64_t entry = 0, height = 0;
    proto::PledgeState state;
    void remember(AuditMemory& memory) { memory(entry, height, state); }
  };
  struct Move {
    std::uint64_t entry = 0;
    Seconds time_s = 0;
    std::string from, to;
    void remember(AuditMemory& memory) { memory(entry, time_s, from, to); }
  };

  std::map<SubjectKey, Opened> open_;
  AuditTable<SubjectKey, std::vector<Move>> moves_;  // by right, oldest first
};

}  // namespace circula::ledger
