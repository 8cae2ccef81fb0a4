// --on-behalf and --mandate: the principal and the mandate of a record that an agent signs.
#pragma once

#include "client/drafts/drafting.h"

namespace circula::cli {

// Without --mandate, chooses the principal's only mandate in force for the record's type. REQUIRES: the type is set.
[[nodiscard]] Result<void> set_principal(Names& names, const std::string& agent,
                                         const DraftingOptions& options, ledger::proto::Record& record);

}  // namespace circula::cli
