// Going on after a majority of the voters is lost for good (docs/operations/runbook.md, "Loss of a majority").
//
// No protocol can answer that safely: what the lost voters alone knew is gone. Two officers
// sign which node goes on alone, after which block and without whom. The block that carries their signatures
// is the first of what follows, so everybody who reads the chain meets it; and a node takes it only when its
// own operator has said so.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "ledger/format/block.h"

namespace circula::ledger {

inline constexpr int kRecoveryOfficers = 2;

// Whether one organisation runs every node, learners included.
[[nodiscard]] bool has_one_operator(const proto::Configuration& members);
// Otherwise the two officers must belong to different organisations.
[[nodiscard]] bool may_recover_alone(const proto::Configuration& members);

// A recovery that the operator of a node has accepted, by the height of its block.
struct AcceptedRecovery {
  Digest block_hash{};
  proto::Configuration configuration;
};
using AcceptedRecoveries = std::map<std::uint64_t, AcceptedRecovery>;

// The survivor votes alone. Who is not lost follows without a vote, until a decision promotes it. E_USAGE.
[[nodiscard]] Result<proto::Configuration> members_after_loss(const proto::Configuration& now,
                                                              std::uint32_t survivor,
                                                              const std::set<std::uint32_t>& lost,
                                                              std::uint64_t final_height);

// What an officer signs: the configuration without signatures, and the place of its block.
[[nodiscard]] Bytes recovery_statement(const Digest& chain_id, std::uint64_t height, const Digest& parent,
                                       const proto::Configuration& configuration);

// "2, 3, 4"
[[nodiscard]] std::string lost_nodes(const proto::Recovery& recovery);

// Whether a recovery block may carry `next` where `now` is in force: E_FORMAT. As check_configuration_step(),
// never of executed state; whether officers signed is for the state to say.
[[nodiscard]] Result<void> check_recovery_step(const proto::Configuration& now, ByteView next,
                                               const BlockHeader& header);

}  // namespace circula::ledger
