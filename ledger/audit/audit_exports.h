// I25: every export filing is counted, and has the route and term that its exporter's totals require.
#pragma once

#include "ledger/audit/gate_facts.h"
#include "ledger/security/exports.pb.h"

namespace circula::ledger {

class ExportsCheck {
 public:
  void check(const CheckedEntry& entry, const GateFacts& facts, AuditFindings& findings);
  void remember(AuditMemory& memory) { memory(totals_); }

 private:
  std::map<SubjectKey, proto::ExportsState> totals_;
};

}  // namespace circula::ledger
