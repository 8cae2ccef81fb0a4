// The rows of the re-executed state in a saved audit (audit_point.h): their number, then each key and value.
//
// The guarantee checks have state on every chain, and 0.2.0 rejects trailing bytes. Their state is therefore an extra
// row, placed before the first one and under the same key: 0.2.0 overwrites it when it loads the rows.
#pragma once

#include "ledger/audit/audit_guarantees.h"
#include "ledger/audit/audit_memory.h"

namespace circula::ledger {

[[nodiscard]] Result<void> save_state(AuditMemory& memory, const Reader& state, GuaranteeAudit& guarantees);
// Returns the state of the guarantee checks, which is empty if 0.2.0 saved the audit.
[[nodiscard]] Result<ByteView> restore_state(AuditMemory& memory, Storage& state);

}  // namespace circula::ledger
