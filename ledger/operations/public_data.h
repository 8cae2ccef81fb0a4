// The guards that reserve public resources for authorised operations, and keep an operation's products within its terms.
// They read only public subjects.
#pragma once

#include "ledger/assets/registered.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kPublicDataFamily;

// An asset of class PUBLIC with a department among its applicants, or one that an operation has added.
[[nodiscard]] bool is_public_resource(Execution& execution, const Registered& title);

}  // namespace circula::ledger
