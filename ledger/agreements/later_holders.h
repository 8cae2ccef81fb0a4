// A revenue agreement outlasts the holders that signed it, and its claims cannot be dropped. These checks keep a holder
// from burdening a title that it is about to lose (docs/reference/records/agreements.md, "Protection of later holders").
#pragma once

#include "ledger/assets/registered.h"
#include "ledger/state/guard.h"

namespace circula::ledger {

// Whether the title is frozen, and a regulator of the title that can lift every freeze has signed with an officer and a CDO key.
[[nodiscard]] bool is_imposed_by_regulator(Execution& execution, const ShortId& title);

// Requires the signatures of regulators, lenders and recipients for a new version or the agreement's end.
[[nodiscard]] Result<void> require_later_holders(Execution& execution, const Registered& title,
                                                 const std::string& field);

// For Action::kDispose: refuses a record that is older than the title's newest agreement version or product change.
[[nodiscard]] std::optional<Veto> outdated_draft_guard(Execution& execution, const Target& target);

}  // namespace circula::ledger
