// Checks that catalogue entries, requests and their duties have in common. They read only public subjects.
#pragma once

#include "ledger/sharing/share.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

// The regulator that issued an active department's credential: E_CRED, E_ORG_SUSPENDED, E_STATE.
[[nodiscard]] Result<std::string> regulator_of_department(Execution& execution, const std::string& oid,
                                                          const std::string& field);
// The same checks for both sides.
[[nodiscard]] Result<void> check_share_departments(Execution& execution, const proto::ShareState& share,
                                                   const std::string& field);

// Whether `oid` is another organisation, and a regulator with jurisdiction over the department.
[[nodiscard]] bool oversees_department(Execution& execution, const std::string& oid,
                                       const std::string& department);

// E_FORMAT, E_PI_FIELD.
[[nodiscard]] Result<void> check_sharing_text(std::uint32_t rules, const std::string& text,
                                              const std::string& field, std::size_t bytes_max = 500);

}  // namespace circula::ledger
