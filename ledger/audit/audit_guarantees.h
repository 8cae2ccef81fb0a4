// Runs the guarantee checks in an audit. Violations are findings G1 to G7; legacy violations are listed separately.
#pragma once

#include "ledger/audit/guarantee_checker.h"
#include "ledger/audit/table_store.h"

namespace circula::ledger {

struct GuaranteeReport {
  AuditList legacy;  // since genesis; `rule` is "<guarantee>/<cause>"
};

class GuaranteeAudit {
 public:
  void entry(const AuditedEntry& entry, std::uint32_t rules, AuditFindings& findings);
  [[nodiscard]] const GuaranteeReport& report() const { return report_; }

  // Writes or spills the state of the checks.
  void save(AuditMemory& memory);
  // Returns false if the state is damaged or has another layout.
  [[nodiscard]] bool restore(ByteView saved, TableStore& tables);

 private:
  GuaranteeChecker checker_;
  GuaranteeReport report_;
};

}  // namespace circula::ledger
