// Refuses an envelope that would hold up the chain by itself. A block cannot split an envelope, and budgets are charged
// only after execution, so this is the only bound on a single wait.
//
// Work is counted in accesses to subjects, which are the same on every machine. Dry runs of a random sample estimate
// them: running every record would double the cost of a large import.
// Thread rule: any thread.
#pragma once

#include "ledger/ledger.h"

namespace circula::node {

// Smaller envelopes are not worth a sample.
inline constexpr std::size_t kUnsampledRecordsMax = 128;

// E_LIMIT, with the number of records that would fit, if the estimate exceeds `accesses_max`.
[[nodiscard]] ledger::Result<void> check_envelope_work(const ledger::Ledger& ledger,
                                                       const ledger::Envelope& envelope,
                                                       std::uint64_t time_ms, std::uint64_t accesses_max);

}  // namespace circula::node
