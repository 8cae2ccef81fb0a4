// Refuses an envelope that would hold up the chain by itself. A block cannot split an envelope, and budgets are charged
// only after execution, so this is the only bound on a single wait.
//
// Work is counted in accesses to subjects, which are the same on every machine. Each record has some free accesses, which
// it cannot pass on, so padding with cheap records gains nothing. A dry run of every record would double the cost of a
// large import, so an envelope is admitted without one if a random sample succeeds with the free accesses.
// Thread rule: any thread.
#pragma once

#include <chrono>

#include "ledger/ledger.h"

namespace circula::node {

// Smaller envelopes are always admitted.
inline constexpr std::size_t kUncheckedRecordsMax = 8;
// Honest clients rarely submit expensive records that fail, and an abuser can repeat them for ever.
inline constexpr std::size_t kFailureWeight = 20;

struct WorkLimit {
  std::uint64_t accesses = 0;  // beyond the free ones
  bool runs_all = false;       // no sample is enough
  std::size_t free_per_record = 200;
};

// E_LIMIT, with the number of records that would fit.
[[nodiscard]] ledger::Result<void> check_envelope_work(const ledger::Ledger& ledger,
                                                       const ledger::Envelope& envelope,
                                                       std::uint64_t time_ms, const WorkLimit& limit);

// Whether records that took `excess` longer than ordinary ones may have hidden more than `accesses` from the sample.
// Cold caches and busy machines cause shorter delays, which a full dry run would only add to.
[[nodiscard]] bool may_have_evaded_sample(std::chrono::nanoseconds excess, std::uint64_t accesses);

}  // namespace circula::node
