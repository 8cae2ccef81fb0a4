// Collects contained rule faults, which a search treats as failures. Single-threaded.
#pragma once

#include <set>
#include <span>
#include <string>

#include "ledger/ledger.h"
#include "ledger/values/rule_fault.h"

namespace circula::ledger::testing {

// Replaces the process's fault listener while it exists. If the process aborts or crashes meanwhile, it prints the seed.
class FaultWatch {
 public:
  explicit FaultWatch(std::uint64_t seed);
  ~FaultWatch();
  FaultWatch(const FaultWatch&) = delete;
  FaultWatch& operator=(const FaultWatch&) = delete;

  // The faults since the previous call, each as "activity: cause".
  [[nodiscard]] std::set<std::string> take();

 private:
  FaultListener previous_;
};

// Runs the rule code that answers queries about these subjects: tasks, duties, restrictions and recipients.
void run_queries(const Ledger& ledger, std::span<const SubjectKey> keys, std::uint64_t time_ms,
                 const std::string& candidate);

}  // namespace circula::ledger::testing
