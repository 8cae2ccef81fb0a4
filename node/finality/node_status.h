// How a node, an envelope and a subject stand, in the words that the node's parts and its interfaces share.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "ledger/ledger.h"

namespace circula::node {

using ledger::Bytes;
using ledger::ByteView;
using ledger::Digest;

// How a record stands, in the same words everywhere.
enum class Status : std::uint8_t { kUnknown, kPending, kOrdered, kFinal, kExpired, kRefused };
[[nodiscard]] std::string_view to_string(Status status);

enum class WaitFor : std::uint8_t { kPending, kOrdered, kFinal };

// Newest final checkpoint that this node holds.
struct FinalCheckpoint {
  std::uint64_t height = 0;
  std::uint64_t size = 0;
  Digest root{};
  std::string note;  // signed note, verbatim
};

// How an envelope stands. A record's own outcome stands in the index once it is ordered and executed.
struct EnvelopeStatus {
  Digest envelope_id{};
  Status status = Status::kUnknown;
  std::optional<ledger::Error> refusal;  // with kRefused: this node's answer; nothing is in the ledger
  std::uint64_t height = 0;              // from kOrdered on, when executed
  std::uint64_t first_entry = 0;         // its records' entries stand one after the other
  std::uint32_t records = 0;
  std::string waits_for;  // of one that is pending or ordered, in words: "2 of 3 cosignatures for block 17"
};

// How a node is by its own word, which it repeats every second.
struct Condition {
  bool in_doubt = false;       // its word as a voter does not count (node/replica/standing.h)
  bool has_forgotten = false;  // and never will again, under this id
  bool read_only = false;      // its disk is at its reserve
  bool disk_low = false;
  std::uint64_t disk_full_ms = 0;         // when that will be, at the pace of late; 0: not in sight
  std::uint64_t certificate_ends_ms = 0;  // of its HTTP API; 0: it has none
  std::uint64_t executed_height = 0;
  bool chain_damaged = false;  // chain/ or meta/ (node/health/storage_damage.h)
  bool store_rebuilt = false;  // state/, index/ or views/ was damaged recently
};

struct NodeStatus {
  std::uint16_t node_id = 0;
  std::string role;          // "leader", "follower", "candidate", "learner"; "guest", "leaving", "left"
  std::uint16_t leader = 0;  // 0: none known
  std::uint64_t term = 0;
  std::uint32_t rules = 1;           // the newest rules of execution that its program has
  std::uint32_t rules_in_force = 1;  // of the newest block that it has executed
  // To which rules officers have agreed to go over; absent once they are in force.
  struct AgreedRules {
    ledger::proto::RulesInForce rules;
    std::string waits_for;  // in words
  };
  std::optional<AgreedRules> agreed_rules;
  std::uint32_t voters = 0;
  std::uint32_t voters_up = 0;  // heard within the last election timeout, this node included
  std::uint32_t learners = 0;
  std::uint32_t learners_up = 0;
  std::uint64_t committed_height = 0;
  std::uint64_t executed_height = 0;
  std::uint64_t restart_height = 0;      // of the last executed recovery block; 0: none
  std::uint64_t reconciled_restart = 0;  // the setting
  bool is_isolated = false;    // a learner or guest without recent contact with a voter, direct or indirect
  bool is_far_behind = false;  // of what others know to be final
  std::uint64_t ledger_time_ms = 0;
  std::uint64_t log_size = 0;  // executed
  std::uint64_t pool_envelopes = 0;
  std::uint64_t pool_bytes = 0;
  std::uint64_t pool_waits_ms = 0;  // how long the oldest has waited
  bool read_only = false;           // disk reserve reached
  bool in_doubt = false;            // its word does not count (node/replica/standing.h)
  std::string why_in_doubt;         // empty: it does
  bool diverged = false;
  std::uint64_t disk_free_bytes = 0;
  std::uint64_t evidence = 0;  // pieces that are kept in evidence/
  FinalCheckpoint checkpoint;
  std::string why_not_leader;
  std::string why_not_final;  // empty when nothing waits
  struct Peer {
    std::uint16_t node_id = 0;
    std::string role;
    bool up = false;
    std::uint64_t acknowledged_height = 0;
    std::uint64_t cosigned_height = 0;
    std::string address = {};          // where it is dialled; empty: it dials itself
    std::string why_unreachable = {};  // what became of the last attempt
    std::uint64_t failures = 0;        // bad envelopes that it passed on lately (node/replica/peer_score.h)
    std::string program = {};          // its version; empty: it has not said
    std::uint32_t rules = 1;           // the newest that this program has
    std::uint32_t messages = 1;        // between nodes, the version that it speaks
    // What it has said last; absent: nothing yet.
    std::optional<Condition> condition = {};
    bool has_forgotten = false;                       // as above, or as this node knows by itself
    std::optional<std::int64_t> clock_ahead_ms = {};  // of this node's clock
    bool is_ignored = false;                          // by this node's ignore_voters
  };
  std::vector<Peer> peers;  // all members, this node too
};

// A refusal at admission, kept in a local ring.
struct Rejection {
  std::uint64_t wall_ms = 0;
  ledger::Code code{};
  UserMessage detail;
  std::string field;
  Digest envelope_id{};  // zero when the bytes did not decode
  std::string key;       // hex of the first signing key, when known
};

// What this node holds against a member.
struct HeldEvidence {
  std::string id;  // hex
  std::string kind;
  std::uint32_t signer = 0;
  std::string reason;
};

// Subjects as of one executed block that a final checkpoint covers.
struct ProvenState {
  std::vector<ledger::StateAnswer> answers;
  FinalCheckpoint checkpoint;
};

}  // namespace circula::node
