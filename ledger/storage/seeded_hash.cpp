#include "ledger/storage/seeded_hash.h"

#include <xxhash.h>

#include "crypto/ed25519.h"

namespace circula::ledger {

std::size_t SeededHash::operator()(crypto::ByteView key) const {
  static const std::uint64_t seed =
      crypto::first_u64be(crypto::random_fixed<std::array<std::uint8_t, sizeof seed>>().data());
  return XXH3_64bits_withSeed(key.data(), key.size(), seed);
}

}  // namespace circula::ledger
