#include "node/replica/pool.h"

#include <algorithm>

#include "crypto/try.h"

namespace circula::node {

using crypto::Digest;
using ledger::EnvelopePtr;

ledger::Result<void> RecordPool::check_room(const Payer& payer, std::size_t size) const {
  const auto room = [&payer](std::size_t all) { return payer.has_reserve() ? all : all - all / 16; };
  if (by_arrival_.size() >= room(limits_.envelopes_max) || bytes_ + size > room(limits_.bytes_max))
    return ledger::error(ledger::Code::E_QUOTA, "this node's pool is full");
  const auto found = shares_.find(payer);
  const std::size_t envelopes = 1 + (found != shares_.end() ? found->second.envelopes : 0);
  const std::size_t bytes = size + (found != shares_.end() ? found->second.bytes : 0);
  if (envelopes * limits_.share_divisor > limits_.envelopes_max ||
      bytes * limits_.share_divisor > limits_.bytes_max)
    return ledger::error(ledger::Code::E_QUOTA, "this organisation has reached its limit of 10% of the pool");
  // Budgets are charged after execution, and a whole share would exceed a small allowance.
  const bool is_small = payer.has_reserve() || payer.allowance == Allowance::kSuspended ||
                        payer.allowance == Allowance::kInvalidKeys;
  if (is_small && bytes > ledger::kEnvelopeBytesMax)
    return ledger::error(ledger::Code::E_QUOTA,
                         "this organisation already has 1 MiB of such records pending");
  return {};
}

ledger::Result<void> RecordPool::add(EnvelopePtr envelope, const Payer& payer) {
  if (arrival_of_.contains(envelope->body_hash())) return {};
  const std::size_t size = envelope->bytes().size();
  CIRCULA_TRY(check_room(payer, size));
  Share& share = shares_.try_emplace(payer, Share{payer}).first->second;
  share.listed_records += envelope->records().size();  // until count_unlisted()
  share.bytes += size;
  ++share.envelopes;
  bytes_ += size;
  arrival_of_[envelope->body_hash()] = next_arrival_;
  hashes_of_[envelope->id()].push_back(envelope->body_hash());
  by_arrival_[next_arrival_] = {std::move(envelope), &share};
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
  Share& share = *node.mapped().share;
  share.bytes -= envelope->bytes().size();
  share.listed_records -= envelope->records().size();
  if (--share.envelopes == 0) shares_.erase(shares_.find(share.payer));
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

const RecordPool::Share* RecordPool::share_of(const Digest& envelope_hash) const {
  const auto place = arrival_of_.find(envelope_hash);
  return place == arrival_of_.end() ? nullptr : by_arrival_.at(place->second).share;
}

void RecordPool::set_acknowledged(const Digest& envelope_hash) {
  by_arrival_.at(arrival_of_.at(envelope_hash)).is_acknowledged = true;
}

bool RecordPool::is_acknowledged(const Digest& envelope_hash) const {
  return by_arrival_.at(arrival_of_.at(envelope_hash)).is_acknowledged;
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
  const Waiting& waiting = by_arrival_.at(arrival);
  unlisted_load_.bytes += waiting.envelope->bytes().size();
  unlisted_load_.records += waiting.envelope->records().size();
  waiting.share->listed_records -= waiting.envelope->records().size();
}

void RecordPool::count_listed(std::uint64_t arrival) {
  if (unlisted_.erase(arrival) == 0) return;
  const Waiting& waiting = by_arrival_.at(arrival);
  unlisted_load_.bytes -= waiting.envelope->bytes().size();
  unlisted_load_.records -= waiting.envelope->records().size();
  waiting.share->listed_records += waiting.envelope->records().size();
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
