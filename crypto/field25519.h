// The field of Ed25519's curve: numbers modulo p = 2^255 - 19, in five limbs of 51 bits.
//
// Invariant: limbs of factors stay below 2^54. Then no sum of five products, some of them times 19, leaves its
// 128 bits, nor its carry 64. A product has limbs below 2^51 + 2^13, so two of them can be added, or one or
// two subtracted from up to three, without carrying anything.
// For public values only: what is computed from them may show in the time that it takes.
#pragma once

#include <array>
#include <cstdint>
#include <span>

namespace circula::crypto {

struct FieldElement {
  std::array<std::uint64_t, 5> limbs{};
};

inline constexpr FieldElement kFieldOne{{1}};

// Ignores the highest bit, which is no part of the number. Takes numbers from p on as well.
[[nodiscard]] FieldElement field_element(std::span<const std::uint8_t, 32> bytes);
// The one number below p, little endian.
[[nodiscard]] std::array<std::uint8_t, 32> canonical_bytes(const FieldElement& a);
[[nodiscard]] bool are_equal(const FieldElement& a, const FieldElement& b);

// a^((p - 5) / 8), of which square roots are made (RFC 8032, 5.1.3).
[[nodiscard]] FieldElement root_power(const FieldElement& a);
// a^(p - 2), which is 1/a, and 0 for 0.
[[nodiscard]] FieldElement inverse(const FieldElement& a);
// Inverts each, for the price of one inversion and three products an element (Montgomery, "Speeding the Pollard
// and Elliptic Curve Methods of Factorization", 1987). REQUIRES: none is 0.
void invert_all(std::span<FieldElement> elements);

namespace field {

__extension__ typedef unsigned __int128 Wide;

inline constexpr int kLimbBits = 51;
inline constexpr std::uint64_t kLimbMask = (std::uint64_t{1} << kLimbBits) - 1;

// 2^255 is 19 modulo p: what the last limb carries comes back to the first.
[[nodiscard]] inline FieldElement carried(Wide r0, Wide r1, Wide r2, Wide r3, Wide r4) {
  const auto limb = [](Wide r) { return static_cast<std::uint64_t>(r) & kLimbMask; };
  const auto carry = [](Wide r) { return static_cast<std::uint64_t>(r >> kLimbBits); };
  r1 += carry(r0);
  r2 += carry(r1);
  r3 += carry(r2);
  r4 += carry(r3);
  const std::uint64_t first = limb(r0) + 19 * carry(r4);
  return {{first & kLimbMask, limb(r1) + (first >> kLimbBits), limb(r2), limb(r3), limb(r4)}};
}

}  // namespace field

[[nodiscard]] inline FieldElement operator+(const FieldElement& a, const FieldElement& b) {
  const auto &x = a.limbs, &y = b.limbs;
  return {{x[0] + y[0], x[1] + y[1], x[2] + y[2], x[3] + y[3], x[4] + y[4]}};
}

// Adds 4p, so that no limb gets negative. REQUIRES: b is a product, or the sum of two.
[[nodiscard]] inline FieldElement operator-(const FieldElement& a, const FieldElement& b) {
  constexpr std::uint64_t kLimb = 4 * field::kLimbMask, kFirst = kLimb - 4 * 18;
  const auto &x = a.limbs, &y = b.limbs;
  return {{x[0] + kFirst - y[0], x[1] + kLimb - y[1], x[2] + kLimb - y[2], x[3] + kLimb - y[3],
           x[4] + kLimb - y[4]}};
}

[[nodiscard]] inline FieldElement operator*(const FieldElement& a, const FieldElement& b) {
  using field::Wide;
  const auto [a0, a1, a2, a3, a4] = a.limbs;
  const auto [b0, b1, b2, b3, b4] = b.limbs;
  const std::uint64_t c1 = 19 * b1, c2 = 19 * b2, c3 = 19 * b3, c4 = 19 * b4;
  return field::carried(Wide{a0} * b0 + Wide{a1} * c4 + Wide{a2} * c3 + Wide{a3} * c2 + Wide{a4} * c1,
                        Wide{a0} * b1 + Wide{a1} * b0 + Wide{a2} * c4 + Wide{a3} * c3 + Wide{a4} * c2,
                        Wide{a0} * b2 + Wide{a1} * b1 + Wide{a2} * b0 + Wide{a3} * c4 + Wide{a4} * c3,
                        Wide{a0} * b3 + Wide{a1} * b2 + Wide{a2} * b1 + Wide{a3} * b0 + Wide{a4} * c4,
                        Wide{a0} * b4 + Wide{a1} * b3 + Wide{a2} * b2 + Wide{a3} * b1 + Wide{a4} * b0);
}

[[nodiscard]] inline FieldElement square(const FieldElement& a) {
  using field::Wide;
  const auto [a0, a1, a2, a3, a4] = a.limbs;
  const std::uint64_t d0 = 2 * a0, d1 = 2 * a1, c3 = 19 * a3, c4 = 19 * a4;
  return field::carried(
      Wide{a0} * a0 + Wide{d1} * c4 + Wide{2 * a2} * c3, Wide{d0} * a1 + Wide{2 * a2} * c4 + Wide{a3} * c3,
      Wide{d0} * a2 + Wide{a1} * a1 + Wide{2 * a3} * c4, Wide{d0} * a3 + Wide{d1} * a2 + Wide{a4} * c4,
      Wide{d0} * a4 + Wide{d1} * a3 + Wide{a2} * a2);
}

}  // namespace circula::crypto
