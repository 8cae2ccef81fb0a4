// The censorship watch: a leader that keeps an envelope out of its blocks is convicted by its own signatures.
// Nothing here triggers an election.
//
// A node asks the leader about the envelope that has waited longest in its own pool. An honest leader answers
// with a signed acknowledgement when the envelope stands so near to the front of its pool that its next
// kBlocks blocks of records have room for it, however large what stands before it is. When they come without
// it, and ten seconds have passed, the acknowledgement and the headers of these blocks are evidence: all
// signed by the leader, in one term. A leader that does not answer leaves no evidence, and an alarm.
//
// Invariants
//   1. an honest leader is never convicted: it orders the oldest first and one envelope of an intent, and it
//      acknowledges none whose intent stands in its log already;
//   2. the evidence names an envelope by its hash and shows nothing of it;
//   3. one envelope is watched at a time, so that memory is bounded by the headers of kFramesMax blocks.
// Thread rule: belongs to the replica. Crash rule: lost; an envelope that still waits is asked about again.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "ledger/format/block.h"
#include "node/finality/member_log.h"
#include "node/finality/node_status.h"
#include "node/finality/peer.pb.h"
#include "node/replica/pool.h"

namespace circula::node {

class CensorshipWatch {
 public:
  static constexpr std::uint64_t kAskAfterMs = 2'000;
  static constexpr std::uint64_t kPatienceMs = 10'000;
  static constexpr std::size_t kBlocks = 100;     // of records
  static constexpr std::size_t kFramesMax = 128;  // with those that change the members

  struct Leader {
    NodeNumber node = 0;  // 0: nobody is known
    std::uint64_t term = 0;
    bool operator==(const Leader&) const = default;
  };

  // Once a second. The envelope that the leader is to be asked about now, if any.
  [[nodiscard]] std::optional<Digest> look(const RecordPool& pool, const Leader& leader,
                                           std::uint64_t now_ms);
  // REQUIRES: the leader of the last look() has signed it, for a height that it can have reached.
  void acknowledged(const proto::Acknowledgement& acknowledgement, const RecordPool& pool,
                    std::uint64_t now_ms);
  void executed(const ledger::BlockFrame& frame);

  // The evidence was good: nothing more is looked for in this term.
  void convicted() { convicted_ = true; }

  // What the last look() has found.
  struct Finding {
    std::optional<proto::Evidence> evidence;
    std::string alarm;  // without evidence: there is no acknowledgement
  };
  [[nodiscard]] std::optional<Finding> take_finding() { return std::exchange(finding_, std::nullopt); }
  // How long the oldest envelope of the pool has been seen there by look().
  [[nodiscard]] std::uint64_t longest_wait_ms(std::uint64_t now_ms) const {
    return oldest_ ? now_ms - oldest_->since_ms : 0;
  }

 private:
  struct Seen {
    Digest hash{};
    std::uint64_t since_ms = 0;
  };
  struct Watched : Seen {
    std::optional<std::uint64_t> asked_ms = {};
    std::optional<std::uint64_t> acknowledged_ms = {};
    proto::Acknowledgement acknowledgement = {};
    std::deque<ledger::BlockFrame> frames = {};  // above the acknowledged height, or since it was asked about
    std::size_t blocks = 0;                      // of records, since then
  };
  void choose(const RecordPool& pool, std::uint64_t now_ms);
  void judge(std::uint64_t now_ms);

  Leader leader_;
  std::optional<Seen> oldest_;
  std::optional<Watched> watched_;
  std::set<Digest> passed_over_;  // the leader says nothing about them
  bool convicted_ = false;        // this leader in this term
  bool alarmed_ = false;
  std::uint64_t executed_ = 0;
  std::optional<Finding> finding_;
};

// Whether an envelope of the leader's pool is in one of its next CensorshipWatch::kBlocks blocks for certain.
[[nodiscard]] bool is_near_front(const RecordPool& pool, const Digest& hash);

// The leader holds `envelope` and will order it above `height`.
[[nodiscard]] proto::Acknowledgement acknowledge(const ledger::Envelope& envelope, std::uint64_t term,
                                                 std::uint64_t height, const Digest& chain_id,
                                                 const crypto::SigningKey& node_key);
[[nodiscard]] bool is_signed_by(const MemberLog::Member& leader,
                                const proto::Acknowledgement& acknowledgement, const Digest& chain_id);

// What evidence of the kind "censorship" shows of its signer, as the rest of a sentence; or why it shows
// nothing.
[[nodiscard]] ledger::Result<UserMessage> check_censorship(const proto::Evidence& evidence,
                                                           const Digest& chain_id, const MemberLog& members);

}  // namespace circula::node
