// While it exists, contained rule faults do not fail the test (fault_listener.cpp).
#pragma once

#include "ledger/values/rule_fault.h"

namespace circula {

class ExpectedFaults {
 public:
  ExpectedFaults() = default;
  ~ExpectedFaults() { ledger::set_fault_listener(previous_); }
  ExpectedFaults(const ExpectedFaults&) = delete;
  ExpectedFaults& operator=(const ExpectedFaults&) = delete;

 private:
  ledger::FaultListener previous_ = ledger::set_fault_listener(nullptr);
};

}  // namespace circula
