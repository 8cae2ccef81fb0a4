// I20: a pledge covers only shares that its holder has, is listed while it is open, and its shares move
// only by enforcement after the due date.
//
// Tables of holders can predate the rule's memory, so they come from the re-executed state. A table that changes
// several times in one block is checked at its last change.
#pragma once

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

[[nodiscard]] std::unique_ptr<AuditRule> make_pledges_rule();

}  // namespace circula::ledger
