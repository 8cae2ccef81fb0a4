// The rule of docs/reference/formats.md, "Algorithms", computed step by step, against verify_batch(): over signatures as
// nobody makes them by chance. CTest runs this file a second time with a libsodium that forgives
// (preload/forgiving_sodium.cpp): the verdicts are the same.
#include <sodium.h>

#include <cstdlib>
#include <random>

#include "crypto/ed25519.h"
#include "crypto/prime_subgroup.h"
#include "tests/crypto/vectors.h"

namespace circula::crypto {
namespace {

using Block = std::array<std::uint8_t, 32>;  // a scalar or a point

constexpr Block kNeutral{1};

Block sum(const Block& a, const Block& b) {
  Block out{};
  EXPECT_EQ(crypto_core_ed25519_add(out.data(), a.data(), b.data()), 0);
  return out;
}

Block times_base(const Block& scalar) {
  Block out{};
  EXPECT_EQ(crypto_scalarmult_ed25519_base_noclamp(out.data(), scalar.data()), 0);
  return out;
}

// All eight points whose order divides the cofactor, the neutral one first.
const std::array<Block, 8>& points_of_small_order() {
  static const std::array<Block, 8> points = [] {
    std::array<Block, 8> all{kNeutral};
    const Bytes eighth = from_hex("26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05").value();
    std::copy(eighth.begin(), eighth.end(), all[1].begin());
    for (std::size_t n = 2; n < all.size(); ++n) all[n] = sum(all[n - 1], all[1]);
    return all;
  }();
  return points;
}

Block challenge(const Block& r, const Block& key, ByteView message) {
  Bytes bytes(r.begin(), r.end());
  put_bytes(bytes, key);
  put_bytes(bytes, message);
  std::array<std::uint8_t, crypto_hash_sha512_BYTES> hash;
  crypto_hash_sha512(hash.data(), bytes.data(), bytes.size());
  Block k;
  crypto_core_ed25519_scalar_reduce(k.data(), hash.data());
  return k;
}

struct Signed {
  Block key, r, s;
  Bytes message;
  [[nodiscard]] bool is_accepted() const {
    Bytes signature(r.begin(), r.end());
    put_bytes(signature, s);
    const VerifyJob job{PublicKey::from(key), message, Signature::from(signature)};
    return verify_batch({&job, 1})[0];
  }
  // Step by step, and by functions that verify_batch() does not use.
  [[nodiscard]] bool is_valid() const {
    if (crypto_core_ed25519_is_valid_point(key.data()) != 1) return false;
    Block reduced, wide_hash;
    std::array<std::uint8_t, crypto_core_ed25519_NONREDUCEDSCALARBYTES> wide{};
    std::copy(s.begin(), s.end(), wide.begin());
    crypto_core_ed25519_scalar_reduce(reduced.data(), wide.data());
    if (reduced != s || r == kNeutral) return false;
    wide_hash = challenge(r, key, message);
    Block of_key, of_base = kNeutral, expected;
    if (crypto_scalarmult_ed25519_noclamp(of_key.data(), wide_hash.data(), key.data()) != 0) return false;
    if (s != Block{}) of_base = times_base(s);
    return crypto_core_ed25519_sub(expected.data(), of_base.data(), of_key.data()) == 0 && expected == r;
  }
};

class Maker {
 public:
  explicit Maker(std::uint64_t seed) : random_(seed) {}

  // A signature whose key and R are off by points of small order.
  Signed make(std::size_t key_off, std::size_t r_off) {
    const Block secret = scalar(), nonce = scalar();
    Signed out{sum(times_base(secret), points_of_small_order()[key_off]),
               sum(times_base(nonce), points_of_small_order()[r_off]),
               {},
               {}};
    out.message.resize(number(100));
    for (std::uint8_t& byte : out.message) byte = static_cast<std::uint8_t>(number(256));
    const Block k = challenge(out.r, out.key, out.message);
    Block product;
    crypto_core_ed25519_scalar_mul(product.data(), k.data(), secret.data());
    crypto_core_ed25519_scalar_add(out.s.data(), product.data(), nonce.data());
    return out;
  }
  // Something else in one of its parts: a bit, a point of small order, S and L added, all ones.
  void spoil(Signed& what) {
    Block& part = *std::array{&what.key, &what.r, &what.s}[number(3)];
    switch (number(5)) {
      case 0:
        part[number(32)] ^= static_cast<std::uint8_t>(1U << number(8));
        break;
      case 1:
        part = points_of_small_order()[number(8)];
        break;
      case 2:
        sodium_add(what.s.data(), kGroupOrder.data(), kGroupOrder.size());
        break;
      case 3:
        part.fill(0xff);
        part[0] = static_cast<std::uint8_t>(0xec + number(20));  // y about the field's prime
        part[31] = number(2) == 0 ? 0x7f : 0xff;
        break;
      default:
        part = {};
    }
  }
  std::size_t number(std::size_t below) { return random_() % below; }

 private:
  Block scalar() {
    std::array<std::uint8_t, crypto_core_ed25519_NONREDUCEDSCALARBYTES> wide;
    for (std::uint8_t& byte : wide) byte = static_cast<std::uint8_t>(number(256));
    Block out;
    crypto_core_ed25519_scalar_reduce(out.data(), wide.data());
    return out;
  }
  std::mt19937_64 random_;
};

class Ed25519Rule : public ::testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(init()); }
};

TEST_F(Ed25519Rule, takes_a_point_of_small_order_nowhere) {
  Maker maker(1);
  for (std::size_t key_off = 0; key_off < 8; ++key_off) {
    for (std::size_t r_off = 0; r_off < 8; ++r_off) {
      EXPECT_EQ(maker.make(key_off, r_off).is_accepted(), key_off == 0 && r_off == 0) << key_off << r_off;
    }
  }
}

TEST_F(Ed25519Rule, is_what_its_steps_say_of_anything) {
  Maker maker(2);
  int valid = 0;
  for (int n = 0; n < 2'000; ++n) {
    Signed one = maker.make(maker.number(2) * maker.number(8), maker.number(2) * maker.number(8));
    if (maker.number(2) == 0) maker.spoil(one);
    const bool expected = one.is_valid();
    ASSERT_EQ(one.is_accepted(), expected) << "case " << n;
    valid += expected ? 1 : 0;
  }
  EXPECT_GT(valid, 300);
}

TEST_F(Ed25519Rule, refuses_what_a_later_library_forgives) {
  const Signed off = Maker(3).make(0, 4);
  EXPECT_FALSE(off.is_accepted());
  if (std::getenv("CIRCULA_FORGIVING_SODIUM") == nullptr) return;
  Bytes signature(off.r.begin(), off.r.end());
  put_bytes(signature, off.s);
  EXPECT_EQ(
      crypto_sign_verify_detached(signature.data(), off.message.data(), off.message.size(), off.key.data()),
      0)
      << "the other library is not there";
}

}  // namespace
}  // namespace circula::crypto
