// Verified envelopes that wait for a block: bounded in bytes and number, with a share for each payer (payer.h),
// oldest first.
//
// Invariants: 1. an envelope hash stands once; 2. the bounds hold after every call: what does not fit is
// refused with E_QUOTA, never dropped in silence.
// Thread rule: belongs to the replica. Crash rule: lost; clients send again.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <vector>

#include "crypto/keyed_hash.h"
#include "ledger/format/envelope.h"
#include "node/budget/payer.h"

namespace circula::node {

class RecordPool {
 public:
  struct Limits {
    std::size_t bytes_max = 64UL * 1024 * 1024;
    std::size_t envelopes_max = 50'000;
    std::size_t share_divisor = 10;  // one payer fills at most a tenth of either
  };
  // One payer's part of the pool.
  struct Share {
    Payer payer;
    std::size_t bytes = 0;
    std::size_t envelopes = 0;
    std::size_t listed_records = 0;  // in blocks that are not executed
  };

  RecordPool() : RecordPool(Limits{}) {}
  explicit RecordPool(Limits limits) : limits_(limits) {}

  // One that is there already is no error. Envelopes whose keys this node does not know (yet) have one
  // share together: keys cost nothing. The last sixteenth of the pool is kept for urgent envelopes.
  [[nodiscard]] ledger::Result<void> add(ledger::EnvelopePtr envelope, const Payer& payer = {});
  void remove(const crypto::Digest& envelope_hash);
  // All envelopes of an intent; a spent one would only become E_REPLAY.
  void remove_intent(const crypto::Digest& envelope_id);
  [[nodiscard]] ledger::EnvelopePtr find(const crypto::Digest& envelope_hash) const;
  // Null if the envelope is not here.
  [[nodiscard]] const Share* share_of(const crypto::Digest& envelope_hash) const;
  // The leader has promised to order it soon (censorship.h). REQUIRES of both: the envelope is here.
  void set_acknowledged(const crypto::Digest& envelope_hash);
  [[nodiscard]] bool is_acknowledged(const crypto::Digest& envelope_hash) const;
  [[nodiscard]] bool holds_intent(const crypto::Digest& envelope_id) const;
  // Of the envelopes of one intent only the oldest is ordered. REQUIRES: the envelope is here.
  [[nodiscard]] bool is_first_of_intent(const ledger::Envelope& envelope) const;
  // Oldest first, until `visit` returns false.
  void visit(const std::function<bool(const ledger::EnvelopePtr&)>& visit) const;
  // The same of those that no block in the log lists: all others wait for that one.
  void visit_unlisted(const std::function<bool(const ledger::EnvelopePtr&)>& visit) const;
  void set_listed(const crypto::Digest& envelope_hash, bool listed);
  struct Load {
    std::size_t bytes = 0;
    std::size_t records = 0;
  };
  [[nodiscard]] const Load& unlisted() const { return unlisted_load_; }
  // Takes out what can only expire now, and returns it.
  [[nodiscard]] std::vector<ledger::EnvelopePtr> drop_expired(std::uint64_t ledger_time_ms);

  [[nodiscard]] bool empty() const { return by_arrival_.empty(); }
  [[nodiscard]] std::size_t size() const { return by_arrival_.size(); }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }

 private:
  struct Waiting {
    ledger::EnvelopePtr envelope;
    Share* share = nullptr;  // of shares_
    bool is_acknowledged = false;
  };
  [[nodiscard]] ledger::Result<void> check_room(const Payer& payer, std::size_t size) const;
  void count_unlisted(std::uint64_t arrival);
  void count_listed(std::uint64_t arrival);

  Limits limits_;
  std::map<std::uint64_t, Waiting> by_arrival_;
  std::set<std::uint64_t> unlisted_;  // of by_arrival_
  Load unlisted_load_;
  crypto::DigestMap<std::uint64_t> arrival_of_;               // by envelope hash
  crypto::DigestMap<std::vector<crypto::Digest>> hashes_of_;  // by envelope id
  std::map<Payer, Share> shares_;
  std::uint64_t next_arrival_ = 0;
  std::size_t bytes_ = 0;
};

}  // namespace circula::node
