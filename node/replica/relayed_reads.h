// Linearizable reads on their way between a learner and a voter. A learner has no Raft core, so a voter performs
// ReadIndex for it, and other learners may relay the read. Each node tracks the reads that it has sent and received.
//
// Invariants: 1. ids start at random, so a response to an earlier process matches nothing; 2. ids never collide with
// the node's own read tokens; 3. each peer has a bounded number of reads.
// Thread rule: belongs to the replica. Crash rule: lost; the reader asks again.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "node/finality/member_log.h"

namespace circula::node {

class RelayedReads {
 public:
  static constexpr std::size_t kPerPeerMax = 256;
  static constexpr std::uint64_t kTimeoutMs = 3'000;

  struct Read {
    NodeNumber peer = 0;
    std::uint64_t token = 0;  // to report the result under
    std::uint64_t began_ms = 0;
  };

  explicit RelayedReads(std::uint64_t random) : next_id_(kFirstId + random / 4) {}
  [[nodiscard]] static bool is_id(std::uint64_t number) { return number >= kFirstId; }

  // Empty if the peer has too many.
  [[nodiscard]] std::optional<std::uint64_t> add(const Read& read) {
    if (counts_[read.peer] == kPerPeerMax) return std::nullopt;
    ++counts_[read.peer];
    reads_.emplace(next_id_, read);
    return next_id_++;
  }
  // With `peer`, only a read of that peer.
  std::optional<Read> take(std::uint64_t id, std::optional<NodeNumber> peer = {}) {
    const auto found = reads_.find(id);
    if (found == reads_.end() || (peer && found->second.peer != *peer)) return std::nullopt;
    --counts_[found->second.peer];
    return reads_.extract(found).mapped();
  }
  [[nodiscard]] std::optional<Read> take_expired(std::uint64_t now_ms) {
    if (reads_.empty() || now_ms < reads_.begin()->second.began_ms + kTimeoutMs) return std::nullopt;
    return take(reads_.begin()->first);
  }

 private:
  static constexpr std::uint64_t kFirstId = std::uint64_t{1} << 63;

  std::map<std::uint64_t, Read> reads_;
  std::map<NodeNumber, std::size_t> counts_;
  std::uint64_t next_id_;
};

}  // namespace circula::node
