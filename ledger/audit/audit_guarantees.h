// Runs the guarantee checks in an audit. Violations are findings G1 to G7; legacy violations are listed separately.
#pragma once

#include "ledger/audit/guarantee_checker.h"
#include "ledger/audit/table_store.h"

namespace circula::ledger {

struct GuaranteeReport {
  bool checked = true;  // false if the audit resumed from a file without the state of the checks
  AuditList legacy;     // since genesis; `rule` is "<guarantee>/<cause>"
};

class GuaranteeAudit {
 public:
  void entry(const AuditedEntry& entry, std::uint32_t rules, AuditFindings& findings);
  [[nodiscard]] const GuaranteeReport& report() const { return report_; }

  // Writes or spills the state of the checks, unless they are off.
  void save(AuditMemory& memory);
  // Turns the checks off if the state is empty or has another layout. Returns false if it is damaged.
  [[nodiscard]] bool restore(ByteView saved, TableStore& tables);

 private:
  GuaranteeChecker checker_;
  GuaranteeReport report_;
};

}  // namespace circula::ledger
