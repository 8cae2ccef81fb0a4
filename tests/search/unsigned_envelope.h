// Nodes verify signatures before execution, so a search needs only the signers' public keys.
#pragma once

#include <span>

#include "ledger/ledger.h"

namespace circula::ledger::testing {

// Null if a node would not admit the envelope because of its form or size.
[[nodiscard]] EnvelopePtr unsigned_envelope(const Ledger& ledger, std::span<const proto::Record> records);

// The signatures that a record still lacks, according to its dry run.
[[nodiscard]] std::vector<Requirement> missing_signatures(const DryRun& run);

}  // namespace circula::ledger::testing
