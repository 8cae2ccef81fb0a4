// The other nodes as this one sees them: who is connected, what each has said of itself, and what it has
// cost.
//
// Thread rule: belongs to the replica. Crash rule: nothing is kept; peers say it again.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "consensus/types.h"
#include "node/finality/member_log.h"
#include "node/finality/node_status.h"
#include "node/replica/peer_score.h"

namespace circula::node {

struct PeerView {
  static constexpr std::uint64_t kLatelyMs = 5'000;  // what it said of itself before that counts no more

  bool up = false;
  bool is_ignored = false;             // by this node's operator
  bool is_removed = false;             // a former learner, connected only to fetch its removal
  FinalCheckpoint removal;             // the first one here that covered that block
  std::string program;                 // the version that it names; empty: it has said nothing of its program
  std::uint32_t rules = 1;             // the newest that this program has
  std::uint32_t messages = 1;          // the version of peer.proto that it speaks
  std::optional<Condition> condition;  // its last word
  std::int64_t clock_ahead_ms = 0;     // of this node's clock, by that
  std::uint64_t served_bytes = 0;      // on request, since `served_since_ms`
  std::uint64_t served_since_ms = 0;
  std::size_t unsent_bytes = 0;      // in the effects that nobody has taken yet
  std::uint64_t clock_ms = 0;        // its own, told at `clock_told_ms`
  std::uint64_t judge_ahead_ms = 0;  // of that: the clock by which it judges blocks
  bool takes_no_blocks = false;
  std::uint64_t clock_told_ms = 0;
  std::uint64_t block_ms = UINT64_MAX;  // that one would take it as a leader, told at `pace_told_ms`
  std::uint64_t pace_told_ms = 0;
  std::uint64_t note_sent_ms = 0;
  std::uint64_t read_failed_ms = 0;      // 0: it did not fail the last read that was relayed to it
  std::uint64_t evidence = 0;            // pieces that it brought
  consensus::Term term;                  // the newest that it spoke in
  std::optional<std::uint64_t> joining;  // what it holds, once a node that is to vote says that it is ready
  PeerScore score;
  std::uint64_t acknowledgement_at_ms = 0;  // asked for by it

  // What its clock says now; absent when it has not told lately.
  [[nodiscard]] std::optional<std::uint64_t> clock_at(std::uint64_t now_ms) const;
  // Whether its questions have not cost too much yet in this second.
  [[nodiscard]] bool may_be_served(std::uint64_t now_ms);
};

class Peers {
 public:
  // One that was never met is met now.
  PeerView& operator[](NodeNumber peer) { return views_[peer]; }
  [[nodiscard]] const PeerView* find(NodeNumber peer) const;
  [[nodiscard]] bool is_ignored(NodeNumber peer) const;
  // These three omit ignored and removed peers, on which this node must not depend.
  [[nodiscard]] bool is_up(NodeNumber peer) const;
  [[nodiscard]] std::set<NodeNumber> up() const;
  [[nodiscard]] NodeNumber next(NodeNumber after) const;  // of those that are up, in turn; 0: none is

  [[nodiscard]] auto begin() { return views_.begin(); }
  [[nodiscard]] auto end() { return views_.end(); }
  [[nodiscard]] auto begin() const { return views_.begin(); }
  [[nodiscard]] auto end() const { return views_.end(); }

 private:
  std::map<NodeNumber, PeerView> views_;
};

}  // namespace circula::node
