// Suspensions at one exchange, since rules 4. The member's status stays active. Its listings, deals and accounts at that
// exchange, and at its predecessors and successor, are treated as those of a suspended organisation.
#pragma once

#include <string>
#include <string_view>

#include "ledger/members/identity.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kSuspensionFamily;

inline constexpr std::uint16_t kEffectSuspendedAtExchange = 106;
inline constexpr std::uint16_t kEffectReinstatedAtExchange = 107;

// The author is the exchange. REQUIRES: the member is active, and not suspended there.
void suspend_at_exchange(Execution& execution, const std::string& oid, const std::string& reason);
// REQUIRES: it is suspended there.
void reinstate_at_exchange(Execution& execution, const std::string& oid);

// Whether the organisation is suspended everywhere or at this exchange. REQUIRES: it exists.
[[nodiscard]] bool is_suspended_at(Execution& execution, const std::string& oid, const std::string& exchange);
// As active_organisation(), and not suspended at the exchange. An empty one means business outside any exchange.
[[nodiscard]] Result<void> check_active_at(Execution& execution, const std::string& oid,
                                           const std::string& exchange, std::string_view field);
// The same for every exchange at which the record has changed a subject.
[[nodiscard]] Result<void> check_active_where_changed(Execution& execution, const std::string& oid);

}  // namespace circula::ledger
