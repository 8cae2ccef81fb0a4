// Executes mutations of the corpora's records (docs/internals/testing.md, "Execution fuzzer").
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdlib>
#include <future>

#include "crypto/ed25519.h"
#include "tests/corpus/released_rules.h"
#include "tests/fuzz/execution/fuzz_case.h"
#include "tests/search/fault_watch.h"
#include "tests/search/record_operations.h"

namespace circula::ledger::testing {
namespace {

std::optional<std::uint64_t> fuzz_setting(const std::string& name) {
  const char* text = std::getenv(("CIRCULA_FUZZ_" + name).c_str());
  return text == nullptr ? std::nullopt : std::optional(std::stoull(text));
}

class ExecutionFuzzer : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(crypto::init());
    // Another thread has its own heap. Loading fragments it, which would slow every case.
    samples_ = std::async(std::launch::async, load_samples).get();
  }

  // Reports each fault once, with its first seed.
  void run(std::uint64_t seed, bool prints = false) {
    FaultWatch watch(seed);
    std::set<std::string> faults;
    try {
      run_fuzz_case(samples_, seed, counts_, prints);
    } catch (const std::exception& thrown) {
      faults.insert(fmt::format("uncontained: {}", thrown.what()));
    }
    faults.merge(watch.take());
    for (const std::string& fault : faults) {
      if (reported_.insert(fault).second)
        ADD_FAILURE() << fault << "\nReplay with CIRCULA_FUZZ_SEED=" << seed;
    }
    ++cases_;
  }

  // Only released operations have samples.
  [[nodiscard]] std::vector<std::string> unreached() const {
    const Rules& released = *rule_book().find(std::ranges::max(corpus::kReleasedVersions));
    std::vector<std::string> names;
    for (const auto& [name, operation] : record_operations()) {
      if (released.find_record_type(operation.type->number, operation.type->version) != nullptr &&
          !counts_.succeeded.contains(name))
        names.push_back(name);
    }
    return names;
  }

  void print_counts() const {
    std::uint64_t succeeded = 0, stretched = 0;
    for (const auto& [operation, count] : counts_.succeeded) succeeded += count;
    for (const auto& [kind, count] : counts_.stretched) stretched += count;
    fmt::print("{} cases, {} dry runs, {} records, {} deadlines; {} fields and {} counts at their limits\n",
               cases_, counts_.dry_runs, counts_.records, counts_.deadlines, stretched,
               counts_.repeated_to_limit);
    fmt::print("{} mutated records succeeded, in {} of {} operations; in {} with a mutated body\n", succeeded,
               counts_.succeeded.size(), record_operations().size(), counts_.with_other_body.size());
  }

  Samples samples_;
  FuzzCounts counts_;
  std::set<std::string> reported_;
  std::uint64_t cases_ = 0;
};

TEST_F(ExecutionFuzzer, reaches_every_operation_without_a_fault) {
  const auto first = fuzz_setting("SEED"), minutes = fuzz_setting("MINUTES");
  if (first && !minutes) return run(*first, true);
  if (minutes) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(*minutes);
    for (std::uint64_t seed = first.value_or(1); std::chrono::steady_clock::now() < end; ++seed) run(seed);
    for (const auto& [operation, count] : counts_.succeeded) fmt::print("{}: {}\n", operation, count);
  } else {
    // One seed for each operation, and more for those that have not succeeded yet.
    const std::size_t round = record_operations().size();
    for (std::uint64_t seed = 1; seed <= 20 * round; ++seed) {
      if (seed <= round || !counts_.succeeded.contains(operation_for_seed(seed))) run(seed);
    }
  }
  print_counts();
  EXPECT_THAT(unreached(), ::testing::IsEmpty());
  for (const Extreme kind : kExtremes) EXPECT_GT(counts_.stretched[kind], 0U) << static_cast<int>(kind);
  EXPECT_GT(counts_.repeated_to_limit, 0U);
  EXPECT_GT(counts_.deadlines, 0U);
}

}  // namespace
}  // namespace circula::ledger::testing
