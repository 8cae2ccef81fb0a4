#include "ledger/audit/audit_guarantees.h"

#include <algorithm>

#include "ledger/audit/audit_memory.h"

namespace circula::ledger {
namespace {

constexpr std::uint64_t kGuaranteeMemoryVersion = 2;

}  // namespace

void GuaranteeAudit::entry(const AuditedEntry& entry, std::uint32_t rules, AuditFindings& findings) {
  for (Violation& violation : checker_.entry(entry, rules)) {
    if (violation.legacy) {
      report_.legacy.add({violation.guarantee + "/" + violation.cause, entry.height, entry.index,
                          std::move(violation.text), entry.time_ms});
      continue;
    }
    const auto position = std::ranges::find(kGuaranteeNames, violation.guarantee) - kGuaranteeNames.begin();
    findings.add("G" + std::to_string(position + 1), entry.height, std::move(violation.text), entry.index);
  }
}

void GuaranteeAudit::save(AuditMemory& memory) {
  std::uint64_t version = kGuaranteeMemoryVersion;
  memory(version, checker_, report_.legacy);
}

bool GuaranteeAudit::restore(ByteView saved, TableStore& tables) {
  AuditMemory memory(saved, &tables);
  std::uint64_t version = 0;
  memory(version);
  if (version != kGuaranteeMemoryVersion) return false;
  memory(checker_, report_.legacy);
  return memory.good() && memory.at_end();
}

}  // namespace circula::ledger
