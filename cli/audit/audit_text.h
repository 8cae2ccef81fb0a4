// What an audit has come to, for people.
#pragma once

#include <string>

#include "cli/shell/terminal.h"
#include "ledger/audit/audit.h"

namespace circula::cli {

// Nothing that follows genesis is under a final checkpoint.
[[nodiscard]] bool is_one_nodes_word(const ledger::AuditReport& report);
inline constexpr std::string_view kOneNodesWord =
    "no quorum has signed this chain, so a single node could have fabricated or omitted records";

[[nodiscard]] std::string audit_text(const Terminal& terminal, const ledger::AuditReport& report,
                                     std::uint64_t took_ms);

}  // namespace circula::cli
