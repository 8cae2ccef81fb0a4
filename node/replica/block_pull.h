// Whom this node asks for blocks and for the newest final note, and when. A learner always pulls blocks, a
// voter while it hears no leader: from one peer at a time, and from the next in turn when that one does not
// answer, or not well.
//
// Invariants
//  1. one question for blocks is open at a time;
//  2. after a silence whoever is asked next has twice the time, up to kPatienceMaxMs, until an answer comes:
//     answers that come after all are of no use, and would keep a slow line busy for ever.
// Thread rule: belongs to the replica. Crash rule: nothing is kept.
#pragma once

#include <algorithm>
#include <cstdint>

#include "node/replica/peers.h"

namespace circula::node {

class BlockPull {
 public:
  static constexpr std::uint64_t kIntervalMs = 50;
  static constexpr std::uint64_t kPatienceMs = 2'000;
  static constexpr std::uint64_t kPatienceMaxMs = 64'000;  // for a line on which a block takes that long
  static constexpr std::uint64_t kLeaderLostMs = 5'000;    // several elections
  static constexpr std::uint64_t kIsolatedMs = 10'000;     // without contact with a voter

  void heard_leader(std::uint64_t now_ms) { leader_heard_ms_ = now_ms; }
  [[nodiscard]] bool has_lost_leader(std::uint64_t now_ms) const {
    return now_ms >= leader_heard_ms_ + kLeaderLostMs;
  }

  void heard_voter(std::uint64_t now_ms) { isolated_at_ms_ = now_ms + kIsolatedMs; }
  // From the answer to the open question. The silence is counted back from the question, so that learners
  // that ask each other cannot prolong their contact.
  void heard_of_voter(NodeNumber from, std::uint64_t silent_ms) {
    if (open_ && from == asked_ && silent_ms < kIsolatedMs)
      isolated_at_ms_ = std::max(isolated_at_ms_, asked_at_ms_ + kIsolatedMs - silent_ms);
  }
  // At most kIsolatedMs.
  [[nodiscard]] std::uint64_t voter_silent_ms(std::uint64_t now_ms) const {
    return std::min(kIsolatedMs, now_ms + kIsolatedMs - isolated_at_ms_);
  }

  [[nodiscard]] bool is_due(std::uint64_t now_ms) const {
    return now_ms >= asked_at_ms_ + (open_ ? patience_ms_ : kIntervalMs);
  }
  // Whom to ask now; 0: nobody is up.
  [[nodiscard]] NodeNumber ask(const Peers& peers, std::uint64_t now_ms);
  // The question is closed when it comes from the peer that was asked; false: it does not.
  [[nodiscard]] bool take_answer(NodeNumber from);
  void got_blocks();
  // Two learners that ask each other would wait for ever.
  void got_none(const Peers& peers);
  void turn_to_next(const Peers& peers) { asked_ = peers.next(asked_); }
  // The next in turn is asked at once.
  void leave_peer();
  void disconnected(NodeNumber peer) { open_ = open_ && asked_ != peer; }

  // Once a second: whom to ask for the newest final note; 0: nobody. It is missing when finality has stood
  // still since the last time while `is_waited_for`.
  [[nodiscard]] NodeNumber ask_for_note(const Peers& peers, std::uint64_t final_height, bool is_waited_for);

  [[nodiscard]] bool has_asked(NodeNumber peer) const { return peer == asked_ || peer == note_asked_; }

 private:
  std::uint64_t leader_heard_ms_ = 0;
  std::uint64_t isolated_at_ms_ = 0;
  NodeNumber asked_ = 0;
  std::uint64_t asked_at_ms_ = 0;  // 0: may be asked again at once
  bool open_ = false;
  std::uint64_t patience_ms_ = kPatienceMs;
  std::uint64_t final_seen_ = 0;
  NodeNumber note_asked_ = 0;
};

}  // namespace circula::node
