// What a replica is made with, and from what it goes on after a start.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "consensus/raft.h"
#include "ledger/format/block.h"
#include "ledger/format/recovery.h"
#include "ledger/ledger.h"
#include "node/finality/cosigning_pace.h"
#include "node/finality/finality.h"
#include "node/replica/block_log.h"
#include "node/replica/pool.h"
#include "node/replica/standing.h"

namespace circula::node {

struct ReplicaOptions {
  NodeNumber self = 0;
  std::string program;      // its version, as the other nodes show it
  std::uint32_t rules = 1;  // the newest rules of execution that it has
  consensus::Options raft;  // self and random are set from here
  std::function<std::uint64_t(std::uint64_t bound)> random;
  // A committed or appended block that is not in memory. Reads chain/.
  BlockLog::ReadBlock read_block;
  // As node/finality/block_proof.h has it. Reads index/.
  std::function<ledger::Result<proto::BlockProof>(std::uint64_t height, const FinalCheckpoint& covering)>
      prove_block;
  // Whether the executed state agrees to these rules in a block of this time (ledger/officers.h).
  std::function<ledger::Result<void>(const ledger::proto::RulesInForce& rules, std::uint64_t time_ms)>
      judge_rules;
  const crypto::SigningKey* node_key = nullptr;
  Finality::Keys finality_keys;
  RecordPool::Limits pool;
  std::uint64_t quick_block_ms = CosigningPace::kQuickMs;
};

// What its disk remembers.
struct RestoredReplica {
  consensus::HardState hard_state;
  std::optional<consensus::Log> log;  // absent: genesis only
  ledger::ParentLink tip;             // last block of chain/
  ledger::Position executed;
  std::vector<BlockCheckpoint> checkpoints;  // checkpoints_above() the final checkpoint
  Finality::Restored finality;
  Incarnation incarnation;  // raised and synced for this start
  Standing::Kept standing;
  MemberLog::ByHeight members;                         // empty: as in genesis
  std::optional<MemberLog::Configuration> authorised;  // by what is executed
  bool whole = true;        // false: blocks are missing that came before a snapshot
  bool lacks_past = false;  // so is what they came to in index/, until they have been executed
  ledger::AcceptedRecoveries recoveries = {};
  std::optional<ledger::proto::RulesInForce> agreed_rules = {};
};

}  // namespace circula::node
