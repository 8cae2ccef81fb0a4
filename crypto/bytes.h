// Byte strings of fixed meaning. Their text forms are in crypto/encoding.h.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cassert>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace circula::crypto {

using Bytes = std::vector<std::uint8_t>;
using ByteView = std::span<const std::uint8_t>;

// REQUIRES: eight bytes are there.
[[nodiscard]] inline std::uint64_t first_u64be(const std::uint8_t* bytes) {
  std::uint64_t value = 0;
  std::memcpy(&value, bytes, sizeof value);
  return std::endian::native == std::endian::little ? std::byteswap(value) : value;
}

// A byte array of N bytes with a meaning: tags keep a digest from being passed for a key.
template <std::size_t N, class Tag>
struct FixedBytes : std::array<std::uint8_t, N> {
  static constexpr std::size_t kSize = N;
  static_assert(N >= sizeof(std::uint64_t));
  [[nodiscard]] ByteView view() const { return {this->data(), N}; }
  [[nodiscard]] std::string_view text() const { return {reinterpret_cast<const char*>(this->data()), N}; }

  // The caller checks the length. A mistake throws, so that in a rule it fails one entry and not the node.
  [[nodiscard]] static FixedBytes from(ByteView bytes) {
    if (bytes.size() != N) [[unlikely]]
      throw std::length_error("an id, key, digest or signature has the wrong length");
    FixedBytes out{};
    std::copy_n(bytes.data(), N, out.data());
    return out;
  }

  // Of hashes and keys the first bytes decide nearly always.
  friend bool operator==(const FixedBytes& a, const FixedBytes& b) {
    return std::memcmp(a.data(), b.data(), N) == 0;
  }
  friend std::strong_ordering operator<=>(const FixedBytes& a, const FixedBytes& b) {
    const std::uint64_t left = first_u64be(a.data()), right = first_u64be(b.data());
    return left != right ? left <=> right : std::memcmp(a.data(), b.data(), N) <=> 0;
  }
};

using Digest = FixedBytes<32, struct DigestTag>;        // SHA-256
using PublicKey = FixedBytes<32, struct PublicKeyTag>;  // Ed25519, RFC 8032; or an SM2 point's x
using Signature = FixedBytes<64, struct SignatureTag>;  // Ed25519, RFC 8032
using ShortId = FixedBytes<16, struct ShortIdTag>;      // first 16 bytes of a record id, a nonce

[[nodiscard]] inline ByteView as_bytes(std::string_view text) {
  return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}
[[nodiscard]] inline std::string_view as_text(ByteView bytes) {
  return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

}  // namespace circula::crypto
