// Which ids may be spent, without a look at the disk. LevelDB compacts a table after enough look-ups that
// pass it, also when its Bloom filter answers them: on a large ledger most of the work came from looking for
// ids that were not there.
//
// Invariants
//  1. once it is whole, it has every spent id that expires in the hour first_hour_ or later: one that it lacked
//     could be spent twice. Until then it may hold any id;
//  2. an id that it has need not be spent. It keeps 40 bits of a hash, and whoever meets another's looks at
//     the disk. The hash has a secret key, so nobody can choose ids that meet, or that crowd one place.
// Threads: one adds and drops, any asks. Crash: it is made again from the rows of state/.
#pragma once

#include <array>
#include <boost/unordered/unordered_flat_set.hpp>
#include <map>
#include <shared_mutex>

#include "crypto/bytes.h"

namespace circula::ledger {

struct SpentId {
  std::uint32_t hour = 0;  // of the record's expiry, since 1970
  crypto::Digest record_id{};
  auto operator<=>(const SpentId&) const = default;
};

class SpentFilter {
 public:
  // An hour of 3,300 records a second, in 6 to 12 bytes each: at most some 140 MB. When there are more, the
  // hours that end first are given up, and their ids looked for on the disk: what is new mostly expires last.
  static constexpr std::size_t kIdsMax = 12'000'000;

  explicit SpentFilter(std::size_t ids_max);
  [[nodiscard]] bool may_hold(const SpentId& id) const;
  // False when its hour is given up.
  bool add(const SpentId& id);
  void drop_before(std::uint32_t hour);
  // All ids that were spent before it was made have been added.
  void set_whole();

 private:
  // A set that is full moves all that it has, and the block waits. So an hour has many, each full at another time.
  using Hour = std::array<boost::unordered_flat_set<std::uint32_t>, 256>;
  struct Print {
    std::uint8_t set;
    std::uint32_t bits;
  };
  [[nodiscard]] Print print_of(const crypto::Digest& id) const;
  void give_up_before(std::uint32_t hour);

  const std::size_t ids_max_;
  const std::array<std::uint8_t, 16> hash_key_;
  mutable std::shared_mutex mutex_;  // guards the four below
  std::map<std::uint32_t, Hour> hours_;
  std::size_t ids_ = 0;
  std::uint32_t first_hour_ = 0;
  bool is_whole_ = false;
};

}  // namespace circula::ledger
