// What an audit has come to, for people.
#pragma once

#include <optional>
#include <string>

#include "cli/shell/terminal.h"
#include "client/proofs/proven_answer.h"
#include "ledger/audit/audit.h"

namespace circula::cli {

// Nothing that follows genesis is under a final checkpoint.
[[nodiscard]] bool is_one_nodes_word(const ledger::AuditReport& report);
inline constexpr std::string_view kOneNodesWord =
    "no quorum has signed this chain, so a single node could have fabricated or omitted records";

// The position of the final checkpoint, for the heading. Absent if this run did not pass one.
[[nodiscard]] std::optional<ProvenAnswer> audited_checkpoint(const ledger::AuditReport& report);

// A finding or observation in one line, with the names of organisations.
[[nodiscard]] std::string finding_sentence(const ledger::AuditFinding& finding,
                                           const ledger::AuditReport& report);

// `genesis_path` may be empty.
[[nodiscard]] std::string audit_text(const Terminal& terminal, const ledger::AuditReport& report,
                                     const std::string& genesis_path, std::uint64_t took_ms);

}  // namespace circula::cli
