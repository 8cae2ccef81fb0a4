// A test chain that passes every entry to the guarantee checker and the other audit rules, and keeps its steps
// for replay. A replayed record has the same bytes, so it has the same time and creates the same object ids.
// A contained rule fault is a violation too.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ledger/audit/guarantee_checker.h"
#include "tests/ledger/test_chain.h"
#include "tests/search/fault_watch.h"

namespace circula::ledger::testing {

struct ChainStep {
  EnvelopePtr envelope = {};  // of one record and its repetitions; null for a configuration change
  std::string signers = {};   // for display
  bool leaves_rules_1 = false;
  bool joins_next = false;  // shares its block with the next step
};

class CheckedChain : public TestChain {
 public:
  struct Breach {
    Violation violation;
    std::size_t steps = 0;  // up to and including the one that caused it
  };

  // The blocks with several steps.
  struct SharedBlocks {
    int with_deadlines = 0, with_rejections = 0;
  };

  CheckedChain(std::uint32_t rules, proto::Profile profile, std::uint64_t seed);

  // Returns the changed subjects. A step without an envelope applies the configuration that is due, if any.
  std::vector<SubjectKey> apply(const ChainStep& step);
  // Executes the steps that wait for a next one.
  std::vector<SubjectKey> close_block();
  // Runs the queries about these subjects, and reports their faults and those of earlier dry runs.
  void check_queries(std::span<const SubjectKey> keys);
  // Starts again from genesis.
  void run_only(const std::vector<ChainStep>& steps);

  [[nodiscard]] const SharedBlocks& shared_blocks() const { return shared_blocks_; }
  // Of the last block's first record.
  [[nodiscard]] const Error& last_outcome() const { return last_outcome_; }
  // For properties that no effect shows.
  void report(const std::string& property, const std::string& text);
  // The types of all effects so far, each with whether a deadline caused it.
  [[nodiscard]] const std::set<std::pair<std::uint16_t, bool>>& effect_types() const { return effect_types_; }
  // The steps that succeeded, shared a block or caused a violation.
  [[nodiscard]] const std::vector<ChainStep>& steps() const { return steps_; }
  // The first violation of each kind, such as "royalties/underpaid (rules 2, legacy)" or "audit/I29 (rules 3)".
  [[nodiscard]] const std::map<std::string, Breach>& breaches() const { return breaches_; }

 private:
  bool apply_configuration(bool leaves_rules_1);
  std::vector<SubjectKey> check_entries(std::uint64_t first, const std::vector<EnvelopePtr>& bodies = {});
  void check_faults();

  FaultWatch watch_;
  GuaranteeChecker checker_;
  AuditRules audit_;
  std::vector<ChainStep> steps_, open_;
  SharedBlocks shared_blocks_;
  Error last_outcome_;
  std::set<std::pair<std::uint16_t, bool>> effect_types_;
  std::map<std::string, Breach> breaches_;
};

}  // namespace circula::ledger::testing
