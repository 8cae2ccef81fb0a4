// The checkpoints that an audit holds the executed log against: the final one, which the voters signed, and one that
// somebody kept. Each is compared at the block where its size is reached.
// Thread rule: one thread.
#pragma once

#include <optional>
#include <string>

#include "crypto/checkpoint.h"
#include "crypto/policy.h"
#include "ledger/audit/audit.h"
#include "ledger/ledger.h"

namespace circula::ledger {

class CheckpointAudit {
 public:
  // All of them outlive it. An empty note: nothing is final. REQUIRES: the report names the origin.
  CheckpointAudit(const std::string& final_note, const std::optional<crypto::Checkpoint>& known,
                  AuditReport& report);

  // Of an audit that goes on from here. E_USAGE when what somebody kept is older.
  [[nodiscard]] Result<void> begin_at(const Position& here);
  // After a block was executed. `voters` are those before it: its cosigners.
  void block(const Ledger& ledger, const proto::Configuration& voters);
  // What was not final before a recovery has been made so by the survivor.
  void recovered(const Ledger& ledger, const proto::Configuration& survivors);
  void finish(const Position& here);

 private:
  void compare_final(const Ledger& ledger, const proto::Configuration& voters);
  void report_final(const Position& here);
  void compare_known(const Position& here);
  [[nodiscard]] crypto::Policy policy_of(const Ledger& ledger, const proto::Configuration& voters) const;
  [[nodiscard]] crypto::Result<crypto::AcceptedCheckpoint> accept_note(
      const Ledger& ledger, const proto::Configuration& voters) const;

  const std::string& final_note_;
  AuditReport& report_;
  std::optional<crypto::Checkpoint> final_;  // until its block has come
  std::optional<crypto::Checkpoint> known_;  // the same
  std::optional<AuditFinding> unaccepted_;   // of a checkpoint that the voters of then did not sign
};

}  // namespace circula::ledger
