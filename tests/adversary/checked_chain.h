// A test chain that passes every entry to the guarantee checker and the other audit rules, and keeps its steps
// for replay. A replayed record has the same bytes, so it has the same time and creates the same object ids.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ledger/audit/guarantee_checker.h"
#include "tests/ledger/test_chain.h"

namespace circula::ledger::testing {

struct ChainStep {
  EnvelopePtr envelope = {};  // of one record; null for a configuration change
  std::string signers = {};   // for display
  bool leaves_rules_1 = false;
};

class CheckedChain : public TestChain {
 public:
  struct Breach {
    Violation violation;
    std::size_t steps = 0;  // up to and including the one that caused it
  };

  CheckedChain(std::uint32_t rules, proto::Profile profile);

  // Returns the changed subjects. A step without an envelope applies the configuration that is due, if any.
  std::vector<SubjectKey> apply(const ChainStep& step);
  // Starts again from genesis.
  void run_only(const std::vector<ChainStep>& steps);

  // The steps that succeeded.
  [[nodiscard]] const std::vector<ChainStep>& steps() const { return steps_; }
  // The first violation of each kind, such as "royalties/underpaid (rules 2, legacy)" or "audit/I29 (rules 3)".
  [[nodiscard]] const std::map<std::string, Breach>& breaches() const { return breaches_; }

 private:
  bool apply_configuration(bool leaves_rules_1);
  std::vector<SubjectKey> check_entries(std::uint64_t first, const SignedRecord* record);

  GuaranteeChecker checker_;
  AuditRules audit_;
  std::vector<ChainStep> steps_;
  std::map<std::string, Breach> breaches_;
};

}  // namespace circula::ledger::testing
