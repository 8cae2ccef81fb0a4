// The steps of a recovery, each at the data directory of a node that is down (ledger/format/recovery.h says
// what one is). Between them travels a file:
//
//   {"format": "circula-recovery-1", "plan": base64 of a RecoveryPlan; "view": for people}
//
// Crash: each step can be done again.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "crypto/ed25519.h"
#include "ledger/format/key_handle.h"
#include "node/chain/config.h"
#include "node/chain/recovery.pb.h"
#include "node/finality/member_log.h"

namespace circula::node {

[[nodiscard]] std::string write_recovery(const proto::RecoveryPlan& plan);
[[nodiscard]] bool is_recovery(std::string_view text);
[[nodiscard]] ledger::Result<proto::RecoveryPlan> read_recovery(std::string_view text);  // E_FORMAT

// What an officer signs, and where the signature goes. E_DRAFT when two others have signed.
[[nodiscard]] ledger::Result<void> sign_recovery(const ledger::KeyHandle& officer, proto::RecoveryPlan& plan);

// What an applied plan asks others to accept. E_STATE when it has no block yet; E_CHAIN, E_FORMAT.
[[nodiscard]] ledger::Result<ledger::AcceptedRecovery> applied_recovery(const ledger::Genesis& genesis,
                                                                        const proto::RecoveryPlan& plan);

class ChainStore;

// Records an applied plan as accepted, without checking it.
[[nodiscard]] ledger::Result<void> save_recovery(ChainStore& store, const proto::RecoveryPlan& plan,
                                                 const crypto::Digest& block_hash);

class Recovery {
 public:
  // REQUIRES: `genesis` is the chain's of `config`, and outlives this.
  Recovery(const ledger::Genesis& genesis, const NodeConfig& config) : genesis_(genesis), config_(config) {}

  // This node goes on from where its chain ends.
  [[nodiscard]] ledger::Result<proto::RecoveryPlan> plan(const std::set<std::uint32_t>& lost) const;
  // At any other node, before the plan is applied. E_STATE when it has executed what the survivor may lack:
  // once that goes on alone, it can take it over no more.
  [[nodiscard]] ledger::Result<void> check(const proto::RecoveryPlan& plan) const;
  // Appends the block, and adds it to the plan. E_STATE when the chain has another end by now.
  [[nodiscard]] ledger::Result<void> apply(proto::RecoveryPlan& plan, const crypto::SigningKey& node_key,
                                           std::uint64_t wall_ms) const;
  // At any other node: it will take the block when it comes. E_STATE as check().
  [[nodiscard]] ledger::Result<void> accept(const proto::RecoveryPlan& plan) const;

 private:
  const ledger::Genesis& genesis_;
  const NodeConfig& config_;
};

}  // namespace circula::node
