// Tells rules of the audit what a block did, as the ledger that has just executed it has it in its index.
#pragma once

#include <initializer_list>
#include <vector>

#include "ledger/audit/audit_rule.h"

namespace circula::ledger::testing {

[[nodiscard]] inline Result<void> tell_rules(const Ledger& ledger, const ExecutedBlock& block,
                                             std::initializer_list<AuditRule*> rules,
                                             AuditFindings& findings) {
  const AuditedState state(ledger);
  return ledger.index().entries(block.first, [&](std::uint64_t index, const proto::IndexedEntry& row) {
    const auto entry = decode_entry(crypto::as_bytes(row.entry()));
    std::vector<AppliedEffect> effects;
    for (const proto::IndexedEffect& effect : row.effects()) {
      const auto bytes = crypto::as_bytes(effect.effect());
      effects.push_back({effect.subject(), {bytes.begin(), bytes.end()}});
    }
    const AuditedEntry audited{index, row.height(), block.time_ms, *entry, nullptr, {}, effects, &state};
    for (AuditRule* rule : rules) rule->entry(audited, findings);
    return index + 1 < block.log_size;
  });
}

}  // namespace circula::ledger::testing
