// One case of the execution fuzzer (docs/internals/testing.md, "Execution fuzzer"). It depends only on its seed.
#pragma once

#include <map>
#include <string>

#include "tests/fuzz/execution/samples.h"
#include "tests/search/extremes.h"

namespace circula::ledger::testing {

struct FuzzCounts {
  std::uint64_t dry_runs = 0;
  std::uint64_t records = 0;  // executed after the fork
  std::uint64_t deadlines = 0;
  // The mutated records that succeeded in a block, by operation; and those of them whose body was mutated.
  std::map<std::string, std::uint64_t> succeeded, with_other_body;
  std::map<Extreme, std::uint64_t> stretched;
  std::uint64_t repeated_to_limit = 0;
};

// The operation whose record this seed mutates first. Consecutive seeds go through all operations.
[[nodiscard]] const std::string& operation_for_seed(std::uint64_t seed);

// Faults go to the fault listener. `prints` shows each executed record with its outcome.
void run_fuzz_case(const Samples& samples, std::uint64_t seed, FuzzCounts& counts, bool prints);

}  // namespace circula::ledger::testing
