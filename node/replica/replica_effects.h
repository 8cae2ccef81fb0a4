// What a replica wants done, and in which order that must happen: replica.h.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "consensus/raft.h"
#include "ledger/format/block.h"
#include "node/budget/payer.h"
#include "node/finality/finality.h"
#include "node/replica/standing.h"

namespace circula::ledger {
class Ledger;
}

namespace circula::node {

using ledger::BlockPtr;

struct BlockWrite {
  consensus::AppendTicket ticket;
  std::optional<std::uint64_t> truncate_from;
  std::vector<BlockPtr> blocks;
};

struct PeerOutput {
  NodeNumber to = 0;
  std::shared_ptr<const Bytes> frame;  // a serialised PeerMessage; shared by the peers it goes to
};

// An answer to submit(): taken into the pool, or refused.
struct Admission {
  std::uint64_t token = 0;
  std::optional<ledger::Error> refusal;
};

// What a verifier finds out about an envelope.
enum class EnvelopeVerdict : std::uint8_t {
  kGood,
  kForged,    // a signature does not verify
  kExecuted,  // a block has listed it: another one with it would add nothing but replays
  kSpent,     // the same, but for all that is known its records may have come in other envelopes
};
// Of one whose signatures are good, when blocks have come to `time_ms`. Any thread, as the next.
[[nodiscard]] EnvelopeVerdict judge_executed(const ledger::Ledger& ledger, const ledger::Envelope& envelope,
                                             std::uint64_t time_ms);
// In the order in which they are verified. Those of registered keys come first, so that a stranger who names such a key
// has one signature verified, not 32.
[[nodiscard]] std::vector<crypto::VerifyJob> signatures_to_judge(const ledger::Ledger& ledger,
                                                                 const ledger::Envelope& envelope);
// Whether it has a signature that does not verify.
[[nodiscard]] bool is_forged(const ledger::Ledger& ledger, const ledger::Envelope& envelope);

// What one payer's envelopes in an executed block have used on this node.
struct PayerCost {
  Payer payer;
  ledger::BodyCost cost = {};
  std::size_t records = 0;
  std::size_t sm2_signatures = 0;
};

struct ReplicaEffects {
  std::optional<consensus::HardState> save;
  std::vector<BlockWrite> writes;
  std::vector<BlockCheckpoint> promises;  // ascending: syncing the last covers all
  std::vector<PeerOutput> messages;
  std::vector<ledger::EnvelopePtr> verify;  // answer each with on_verified
  std::vector<BlockPtr> execute;            // answer each with on_executed
  std::vector<Admission> admissions;
  std::vector<PayerCost> costs;              // to be charged to budgets
  std::vector<Digest> expired;               // envelopes that were taken, and that no block can have any more
  std::optional<FinalCheckpoint> finalised;  // to be kept in meta/, soon
  std::vector<FinalCheckpoint> handovers;    // the same, for ever
  std::optional<std::vector<ledger::proto::Member>> connect;  // who may be connected from now on
  std::vector<ledger::proto::Member> removed_learners;        // with `connect`: may dial, but get no snapshot
  std::optional<Standing::Kept> standing;                     // to be synced before the messages are sent
  std::optional<ledger::proto::RulesInForce> agreed_rules;    // to be kept in meta/
  std::vector<consensus::ReadOutcome> reads;                  // of ask_for_latest()
  std::vector<proto::Evidence> evidence;                      // to be kept on disk
  std::vector<std::string> alarms;
  std::vector<consensus::LeadershipChange> leadership_changes;  // of this node, for its log
  std::optional<std::string>
      stop;  // diverged: the node must not go on; nothing else comes with it or after it

  // The chain goes on with rules that this program does not have: it ends here.
  std::optional<std::string> outdated;

  [[nodiscard]] bool empty() const;
};

}  // namespace circula::node
