#include "ledger/state/spent_filter.h"

#include <sodium/crypto_shorthash.h>

#include <mutex>

#include "crypto/ed25519.h"
#include "crypto/encoding.h"

namespace circula::ledger {

SpentFilter::SpentFilter(std::size_t ids_max)
    : ids_max_(ids_max), hash_key_(crypto::random_fixed<std::array<std::uint8_t, 16>>()) {
  static_assert(sizeof(hash_key_) == crypto_shorthash_KEYBYTES);
}

SpentFilter::Print SpentFilter::print_of(const crypto::Digest& id) const {
  std::array<std::uint8_t, crypto_shorthash_BYTES> hash;
  crypto_shorthash(hash.data(), id.data(), id.size(), hash_key_.data());
  return {hash.back(), crypto::Reader(hash).u32be()};
}

bool SpentFilter::may_hold(const SpentId& id) const {
  const Print print = print_of(id.record_id);
  const std::shared_lock lock(mutex_);
  if (!is_whole_ || id.hour < first_hour_) return true;
  const auto hour = hours_.find(id.hour);
  return hour != hours_.end() && hour->second[print.set].contains(print.bits);
}

bool SpentFilter::add(const SpentId& id) {
  const Print print = print_of(id.record_id);
  const std::unique_lock lock(mutex_);
  if (id.hour < first_hour_) return false;
  if (hours_[id.hour][print.set].insert(print.bits).second) ++ids_;
  if (ids_ > ids_max_) give_up_before(hours_.begin()->first + 1);
  return id.hour >= first_hour_;
}

void SpentFilter::drop_before(std::uint32_t hour) {
  const std::unique_lock lock(mutex_);
  if (hour > first_hour_) give_up_before(hour);
}

void SpentFilter::set_whole() {
  const std::unique_lock lock(mutex_);
  is_whole_ = true;
}

void SpentFilter::give_up_before(std::uint32_t hour) {
  while (!hours_.empty() && hours_.begin()->first < hour) {
    for (const auto& set : hours_.begin()->second) ids_ -= set.size();
    hours_.erase(hours_.begin());
  }
  first_hour_ = hour;
}

}  // namespace circula::ledger
