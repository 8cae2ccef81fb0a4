// Makes a contained rule fault fail the running test. circula_test() links this into every program that can run rules.
// A test that plants faults opts out with ExpectedFaults (expected_faults.h).
#include <gtest/gtest.h>

#include <cstdlib>

#include "ledger/values/rule_fault.h"

namespace circula {
namespace {

void fail_test(std::string_view activity, std::string_view cause) {
  ADD_FAILURE() << "contained rule fault (" << activity << "): " << cause;
}

[[maybe_unused]] const bool kIsListening = [] {
  ledger::set_fault_listener(fail_test);
  return setenv("CIRCULA_ABORT_ON_RULE_FAULT", "1", 1) == 0;  // for child processes
}();

}  // namespace
}  // namespace circula
