#include "crypto/signature_equation.h"

#include <sodium.h>

#include "crypto/prime_subgroup.h"

namespace circula::crypto {
namespace {

// B of RFC 8032, 5.1: y is 4/5, and x is even.
const PointMultiples& multiples_of_base() {
  constexpr unsigned kWidth = 8;  // 120 KiB; beyond that caches are too small
  static const PointMultiples multiples = [] {
    const FieldElement y = FieldElement{{4}} * inverse({{5}});
    return PointMultiples(decode_point(canonical_bytes(y)).value(), kWidth);
  }();
  return multiples;
}

// k of RFC 8032, 5.1.7.
std::array<std::uint8_t, 32> challenge(const VerifyJob& job) {
  crypto_hash_sha512_state state;
  std::array<std::uint8_t, crypto_hash_sha512_BYTES> hash;
  crypto_hash_sha512_init(&state);
  crypto_hash_sha512_update(&state, job.signature.view().data(), 32);
  crypto_hash_sha512_update(&state, job.key.data(), job.key.size());
  crypto_hash_sha512_update(&state, job.message.data(), job.message.size());
  crypto_hash_sha512_final(&state, hash.data());
  std::array<std::uint8_t, 32> k;
  crypto_core_ed25519_scalar_reduce(k.data(), hash.data());
  return k;
}

}  // namespace

std::vector<bool> do_equations_hold(std::span<const PreparedJob> jobs) {
  std::vector<Point> points;
  points.reserve(jobs.size());
  for (const auto& [job, key] : jobs) {
    const auto s = job->signature.view().last<32>();
    points.push_back(is_below_order(s)
                         ? PointMultiples::difference(multiples_of_base(), s, *key, challenge(*job))
                         : kNeutralPoint);  // which no R may be
  }
  const auto encoded = encode_points(points);
  std::vector<bool> verdicts(jobs.size());
  for (std::size_t i = 0; i < jobs.size(); ++i) {
    const auto r = jobs[i].job->signature.view().first<32>();
    verdicts[i] = !is_neutral(r) && std::ranges::equal(r, encoded[i]);
  }
  return verdicts;
}

}  // namespace circula::crypto
