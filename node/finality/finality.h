// Finality: promises, cosignatures, final checkpoints (docs/reference/formats.md, "10. Checkpoints").
//
// A voter that has executed a block above its newest final height asks for one promise (size, root) to be
// synced; only then it signs. Whoever holds `finality_quorum` good cosignatures for the (size, root) that it
// executed itself assembles the note. A block is final when a checkpoint of its size or a larger one is.
//
// Invariants
//  1. nothing is signed before its promise is synced, and never two roots for one size, across restarts;
//  2. a checkpoint becomes final here only if its root is the one that this node executed, or the node says
//     that it diverged;
//  3. the newest final height never falls;
//  4. a note is taken by the size and root that it signs. The height beside it is a stranger's word;
//  5. whoever contradicts an executed block leaves evidence, also when the block has long been final;
//  6. a block is cosigned by those who vote as it is executed. The last block before others do gets a final
//     checkpoint of its own, the handover, before any later one counts: so who cosigns is proven from
//     genesis.
// Thread rule: belongs to the replica. Crash rule: promise and newest final note are restored; the rest is
// signed again or asked for.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "crypto/checkpoint.h"
#include "crypto/ed25519.h"
#include "crypto/note.h"
#include "ledger/format/genesis.h"
#include "node/finality/cosigners.h"
#include "node/finality/member_log.h"
#include "node/finality/node_status.h"
#include "node/finality/peer.pb.h"

namespace circula::node {

// The checkpoint of the log after one block, as its execution here came to it.
struct BlockCheckpoint {
  std::uint64_t height = 0;
  std::uint64_t size = 0;
  Digest root{};
  bool operator==(const BlockCheckpoint&) const = default;
};

// What the blocks above `final_height` came to, as execution left it.
[[nodiscard]] ledger::Result<std::vector<BlockCheckpoint>> checkpoints_above(std::uint64_t final_height,
                                                                             const ledger::Ledger& ledger);

class Finality {
 public:
  // Statements kept of one voter, and executed blocks that wait for finality: the newest. A checkpoint of
  // the newest covers all below it, so nothing is lost when finality stands still for longer.
  static constexpr std::size_t kHeightsMax = 4096;
  // Final blocks against which late statements are held: a minute at ten blocks a second and more.
  static constexpr std::size_t kSettledMax = 1024;
  // Own signatures that are sent again: a full pipeline and as much again.
  static constexpr std::size_t kResentMax = 16;

  struct Keys {
    const crypto::SigningKey* cosigning = nullptr;  // both null: a learner
    const crypto::SigningKey* log = nullptr;
  };
  struct Restored {
    std::optional<BlockCheckpoint> promise;
    FinalCheckpoint final_checkpoint;  // empty note: none yet
    std::map<std::uint64_t, FinalCheckpoint> handovers = {};
  };
  // What a call brought about.
  struct Outcome {
    std::vector<BlockCheckpoint> promises;  // to be synced, the last one covers those before it
    std::vector<proto::Cosigned> to_send;   // own signatures
    std::optional<FinalCheckpoint> finalised;
    std::vector<FinalCheckpoint> handovers;  // to be kept for ever
    std::vector<proto::Evidence> evidence;
    std::optional<std::string> diverged;  // the node must stop
  };

  // The replica writes `members`, this reads it.
  Finality(const ledger::Genesis& genesis, NodeNumber self, Keys keys, Restored restored,
           std::shared_ptr<const MemberLog> members);

  // Until then nothing is promised: the disk may have forgotten what this node signed
  // (node/replica/standing.h).
  [[nodiscard]] Outcome begin_signing();
  void end_signing() { signs_ = false; }
  // What others have said of a block that is not executed here yet; and that something of it does not count.
  [[nodiscard]] std::vector<std::pair<NodeNumber, proto::Cosigned>> statements_of(std::uint64_t height) const;
  void drop_statement(std::uint64_t height, NodeNumber node);
  // The greatest that this node has promised to cosign, or 0.
  [[nodiscard]] std::uint64_t promised_height() const { return promise_ ? promise_->height : 0; }
  // One that may be passed over (cosigning_pace.h) is promised only if it must be: as a handover, or again.
  [[nodiscard]] Outcome executed(const BlockCheckpoint& block, bool may_pass_over = false);
  // The newest block that is executed, if that was passed over.
  [[nodiscard]] Outcome promise_newest();
  [[nodiscard]] Outcome promised(const BlockCheckpoint& promise, std::uint64_t wall_s);
  [[nodiscard]] Outcome cosigned(NodeNumber from, const proto::Cosigned& message);
  // A statement of `signer` that somebody else brings as evidence: looked at only if it contradicts a block
  // that was executed here.
  [[nodiscard]] Outcome relayed(NodeNumber signer, const proto::Cosigned& message);
  [[nodiscard]] Outcome final_note(const proto::FinalNote& message);
  // The checkpoint of a note that enough have signed, as far as the members are known here.
  [[nodiscard]] std::optional<crypto::Checkpoint> good_checkpoint(const std::string& note) const;

  [[nodiscard]] CosignerRules rules() const;
  [[nodiscard]] const FinalCheckpoint& newest() const { return final_; }
  // What somebody needs who knows what is final up to `height`: the next handover, else the newest.
  [[nodiscard]] const FinalCheckpoint& next_for(std::uint64_t height) const;
  // Newest size that a good note signs, also one that is not executed here yet. A block that is executed on
  // a log of a smaller size is covered by it.
  [[nodiscard]] std::uint64_t known_final_size() const;
  [[nodiscard]] std::uint64_t newest_cosigned_height(NodeNumber node) const;
  // Whether most voters say that they have executed this block, or a later one: then it is committed.
  [[nodiscard]] bool is_executed_by_most(std::uint64_t height) const;
  // The newest own signatures for blocks above the final one, to send again.
  [[nodiscard]] std::vector<proto::Cosigned> own_unfinished() const;
  // "2 of 3 cosignatures for block 17: nodes 1, 2", or empty.
  [[nodiscard]] std::string waiting_for() const;

 private:
  struct Statement {
    proto::Cosigned message;
    bool verified = false;
  };
  [[nodiscard]] std::string text(std::uint64_t size, const Digest& root) const;
  [[nodiscard]] bool verify(NodeNumber node, const proto::Cosigned& message, std::string_view text) const;
  [[nodiscard]] std::optional<crypto::Checkpoint> checkpoint_of(const crypto::Note& note) const;
  // The newest height that may become final now.
  [[nodiscard]] std::uint64_t reachable() const;
  void promise(const BlockCheckpoint& block, Outcome& outcome);
  void remember_cosigners(const FinalCheckpoint& checkpoint);
  void keep_statement(NodeNumber from, Statement statement);
  void try_assemble(std::uint64_t height, Outcome& outcome);
  [[nodiscard]] bool assemble(const BlockCheckpoint& block, Outcome& outcome);
  // The block executed here at this height, if it is still known.
  [[nodiscard]] const BlockCheckpoint* executed_at(std::uint64_t height) const;
  enum class Heard : std::uint8_t { kFromItself, kFromOthers };
  void judge(NodeNumber signer, const proto::Cosigned& message, const BlockCheckpoint& block, Heard heard,
             Outcome& outcome);
  void judge_waiting(const BlockCheckpoint& block, Outcome& outcome);
  [[nodiscard]] std::uint64_t height_of(std::uint64_t size) const;
  void settle_pending_note(Outcome& outcome);
  void diverge_from_note(const FinalCheckpoint& note, const BlockCheckpoint& block, Outcome& outcome);
  void adopt(FinalCheckpoint checkpoint, Outcome& outcome);
  void settle(const BlockCheckpoint& block);

  std::string origin_;
  std::uint32_t extra_;
  std::shared_ptr<const MemberLog> members_;
  NodeNumber self_;
  Keys keys_;
  bool signs_ = false;
  std::optional<BlockCheckpoint> promise_;
  FinalCheckpoint final_;
  std::map<std::uint64_t, BlockCheckpoint> executed_;                    // above the final height
  std::map<std::uint64_t, BlockCheckpoint> settled_;                     // at and below it
  std::map<std::uint64_t, std::map<NodeNumber, Statement>> statements_;  // above the final height
  std::map<NodeNumber, std::set<std::uint64_t>> heights_of_;             // of the statements
  std::map<std::uint64_t, std::map<NodeNumber, Heard>> contradictions_;  // proven ones, by height
  std::map<NodeNumber, std::uint64_t> cosigned_height_;
  std::map<std::uint64_t, FinalCheckpoint> handovers_;
  std::optional<FinalCheckpoint> pending_note_;  // good, but of a size that is not executed here yet
};

}  // namespace circula::node
