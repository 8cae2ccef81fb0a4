#include "node/replica/pool.h"

#include <algorithm>

namespace circula::node {

using crypto::Digest;
using ledger::EnvelopePtr;

ledger::Result<void> RecordPool::add(EnvelopePtr envelope, bool by_stranger) {
  if (arrival_of_.contains(envelope->body_hash())) return {};
  const std::size_t size = envelope->bytes().size();
  if (by_arrival_.size() >= limits_.envelopes_max || bytes_ + size > limits_.bytes_max) {
    return ledger::error(ledger::Code::E_QUOTA, "this node's pool is full");
  }
  const crypto::PublicKey share_of = by_stranger ? crypto::PublicKey{} : envelope->keys().front();
  Share& share = shares_[share_of];
  const bool over = (share.envelopes + 1) * limits_.key_share_divisor > limits_.envelopes_max ||
                    (share.bytes + size) * limits_.key_share_divisor > limits_.bytes_max;
  if (over) {
    if (share.envelopes == 0) shares_.erase(share_of);
    return ledger::error(ledger::Code::E_QUOTA, "this key has reached its limit of 10% of the pool");
  }
  share.bytes += size;
  ++share.envelopes;
  bytes_ += size;
  arrival_of_[envelope->body_hash()] = next_arrival_;
  hashes_of_[envelope->id()].push_back(envelope->body_hash());
  by_arrival_[next_arrival_] = {std::move(envelope), share_of};
  count_unlisted(next_arrival_++);
  return {};
}

void RecordPool::remove(const Digest& envelope_hash) {
  const auto place = arrival_of_.find(envelope_hash);
  if (place == arrival_of_.end()) return;
  count_listed(place->second);
  const auto node = by_arrival_.extract(place->second);
  const EnvelopePtr& envelope = node.mapped().envelope;
  arrival_of_.erase(place);
  bytes_ -= envelope->bytes().size();
  const auto share = shares_.find(node.mapped().share_of);
  share->second.bytes -= envelope->bytes().size();
  if (--share->second.envelopes == 0) shares_.erase(share);
  const auto intent = hashes_of_.find(envelope->id());
  std::erase(intent->second, envelope_hash);
  if (intent->second.empty()) hashes_of_.erase(intent);
}

void RecordPool::remove_intent(const Digest& envelope_id) {
  const auto intent = hashes_of_.find(envelope_id);
  if (intent == hashes_of_.end()) return;
  const std::vector<Digest> hashes = intent->second;
  for (const Digest& hash : hashes) remove(hash);
}

EnvelopePtr RecordPool::find(const Digest& envelope_hash) const {
  const auto place = arrival_of_.find(envelope_hash);
  return place == arrival_of_.end() ? nullptr : by_arrival_.at(place->second).envelope;
}

bool RecordPool::holds_intent(const Digest& envelope_id) const { return hashes_of_.contains(envelope_id); }

bool RecordPool::is_first_of_intent(const ledger::Envelope& envelope) const {
  return hashes_of_.at(envelope.id()).front() == envelope.body_hash();
}

void RecordPool::visit(const std::function<bool(const EnvelopePtr&)>& visit) const {
  for (const auto& [arrival, waiting] : by_arrival_) {
    if (!visit(waiting.envelope)) return;
  }
}

void RecordPool::visit_unlisted(const std::function<bool(const EnvelopePtr&)>& visit) const {
  for (const std::uint64_t arrival : unlisted_) {
    if (!visit(by_arrival_.at(arrival).envelope)) return;
  }
}

void RecordPool::set_listed(const Digest& envelope_hash, bool listed) {
  const auto place = arrival_of_.find(envelope_hash);
  if (place == arrival_of_.end()) return;
  listed ? count_listed(place->second) : count_unlisted(place->second);
}

void RecordPool::count_unlisted(std::uint64_t arrival) {
  if (!unlisted_.insert(arrival).second) return;
  const EnvelopePtr& envelope = by_arrival_.at(arrival).envelope;
  unlisted_load_.bytes += envelope->bytes().size();
  unlisted_load_.records += envelope->records().size();
}

void RecordPool::count_listed(std::uint64_t arrival) {
  if (unlisted_.erase(arrival) == 0) return;
  const EnvelopePtr& envelope = by_arrival_.at(arrival).envelope;
  unlisted_load_.bytes -= envelope->bytes().size();
  unlisted_load_.records -= envelope->records().size();
}

std::vector<EnvelopePtr> RecordPool::drop_expired(std::uint64_t ledger_time_ms) {
  std::vector<EnvelopePtr> expired;
  for (const auto& [arrival, waiting] : by_arrival_) {
    const bool all = std::ranges::all_of(waiting.envelope->records(), [&](const auto& record) {
      return record.fields.expires_at_ms() <= ledger_time_ms;
    });
    if (all) expired.push_back(waiting.envelope);
  }
  for (const EnvelopePtr& envelope : expired) remove(envelope->body_hash());
  return expired;
}

}  // namespace circula::node
