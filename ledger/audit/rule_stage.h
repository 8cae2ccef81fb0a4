// The audit's stage after execution. It applies the audit's rules to a batch of blocks while the ledger executes the next.
//
// A rule must see the state as of its block, which the ledger has left by then. The stage reconstructs that state from
// the stored one, which predates the batch, and the values in the batch's entries.
//
// Threads: one at a time. It uses only the ledger's index and genesis, which any thread may read.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>

#include "ledger/audit/audit.h"

namespace circula::ledger {

struct BlockToCheck {
  std::uint64_t height = 0;
  const Rules* rules = nullptr;
  std::vector<EnvelopePtr> bodies;
  AuditFindings
      earlier;  // made by execution since the previous block, and reported before those of the rules
};

class RuleStage {
 public:
  RuleStage(const Ledger& ledger, const Reader& stored_state, const AuditRules& rules,
            GuaranteeAudit& guarantees)
      : ledger_(ledger), stored_state_(stored_state), rules_(rules), guarantees_(guarantees) {}

  // Throws StorageFault. REQUIRES: the ledger has written every earlier batch, and not this one.
  [[nodiscard]] Result<void> check(const std::vector<BlockToCheck>& batch);
  // Adds its counts to the report, and puts its findings before those that are there.
  void finish(AuditReport& report);

 private:
  [[nodiscard]] Result<void> check_block(const BlockToCheck& block);
  [[nodiscard]] Result<proto::IndexedEntry> apply_entry(std::uint64_t index);
  [[nodiscard]] Result<void> check_entry(const BlockToCheck& block, std::uint64_t time_ms,
                                         std::uint64_t index, const proto::IndexedEntry& row);
  [[nodiscard]] Result<std::optional<Subject>> subject(const SubjectKey& key) const;

  const Ledger& ledger_;
  const Reader& stored_state_;
  const AuditRules& rules_;
  GuaranteeAudit& guarantees_;
  boost::unordered_flat_map<SubjectKey, Subject, SeededHash> changed_;  // by the batch so far
  AuditFindings findings_;
  std::uint64_t entries_ = 0, records_ = 0, effects_ = 0;
};

}  // namespace circula::ledger
