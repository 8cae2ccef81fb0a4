// The blocks of a chain for the audit, decoded and with their signatures verified by other threads while it executes
// earlier ones. Each signature gets its answer from libsodium.
//
// Invariants: 1. blocks, and the error at which reading ended, come in the chain's order; 2. at most nine portions
// are in memory. Threads: one asks, and the chain is read on that one.
#pragma once

#include <deque>
#include <future>

#include "ledger/audit/audit_threads.h"
#include "ledger/format/block.h"
#include "ledger/format/membership.h"
#include "ledger/proof/chain_source.h"

namespace circula::ledger {

struct VerifiedBlock {
  std::size_t signatures = 0;                      // of envelopes
  std::vector<PublicKey> forged = {};              // the keys of those that do not verify
  std::optional<PublicKey> header_signed_by = {};  // none: not by the key that its proposer was known to have
  Result<Block> block;
};

[[nodiscard]] inline bool is_signed_by(const BlockFrame& frame, const PublicKey& key) {
  const crypto::VerifyJob job = signature_job(frame, key);
  return crypto::verify_batch({&job, 1}).front();
}

class BlocksAhead {
 public:
  BlocksAhead(ChainSource& chain, const Digest& chain_id) : chain_(chain), chain_id_(chain_id) {}

  // None after the last one. `members`: the newest that are known.
  [[nodiscard]] Result<std::optional<VerifiedBlock>> next(const proto::Configuration& members) {
    while (!end_ && ahead_.size() < ahead_max_) read_portion(members);
    while (ready_.empty() && !ahead_.empty()) {
      ready_ = ahead_.front().get();
      ahead_.pop_front();
    }
    if (ready_.empty() && !*end_) return end_->error();
    if (ready_.empty()) return std::nullopt;
    std::optional<VerifiedBlock> first = std::move(ready_.front());
    ready_.pop_front();
    return first;
  }

 private:
  using Portion = std::deque<VerifiedBlock>;
  static constexpr std::size_t kPortionBytes = 128 << 10;  // and the rest of a block: worth a thread

  void read_portion(const proto::Configuration& members) {
    std::vector<Bytes> stored;
    for (std::size_t bytes = 0; !end_ && bytes < kPortionBytes;) {
      auto block = chain_.next();
      if (!block || !*block) {
        end_ = block ? Result<void>() : Result<void>(block.error());
      } else {
        bytes += 1 + stored.emplace_back(std::move(**block)).size();
      }
    }
    ahead_.push_back(std::async([stored = std::move(stored), members, chain_id = chain_id_] {
      Portion portion;
      for (const Bytes& bytes : stored) portion.push_back(verified(bytes, chain_id, members));
      return portion;
    }));
  }

  static VerifiedBlock verified(ByteView bytes, const Digest& chain_id, const proto::Configuration& members) {
    VerifiedBlock read{.block = decode_block(bytes, chain_id)};
    if (!read.block) return read;
    if (const proto::Member* proposer = find_member(members, read.block->frame.header.proposer)) {
      const auto key = PublicKey::from(crypto::as_bytes(proposer->node_key()));
      if (is_signed_by(read.block->frame, key)) read.header_signed_by = key;
    }
    for (const EnvelopePtr& body : read.block->bodies) {
      const std::vector<crypto::VerifyJob> jobs = body->signature_jobs();
      const std::vector<bool> good = crypto::verify_batch(jobs);
      read.signatures += jobs.size();
      for (std::size_t at = 0; at < jobs.size(); ++at) {
        if (!good[at]) read.forged.push_back(jobs[at].key);
      }
    }
    return read;
  }

  ChainSource& chain_;
  const Digest chain_id_;
  const std::size_t ahead_max_ = audit_threads();
  std::optional<Result<void>> end_;  // why nothing more is read
  std::deque<std::future<Portion>> ahead_;
  Portion ready_;
};

}  // namespace circula::ledger
