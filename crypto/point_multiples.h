// A point prepared so that any multiple of it is a sum of few points.
//
// A scalar is written in its non-adjacent form of some width: with digits that are 0 or odd and below
// 2^(width - 1) in size, of which one in width + 1 is not 0 (Hankerson, Menezes, Vanstone, "Guide to Elliptic
// Curve Cryptography", 3.3.1). Kept are the odd multiples of [2^0]P, [2^kStep]P, [2^(2 kStep)]P and so on. So
// digits that stand kStep apart are summed between the same two doublings, and of 255 doublings kStep - 1 remain
// (as in the comb of Lim and Lee, "More Flexible Exponentiation with Precomputation", 1994).
#pragma once

#include "crypto/edwards_point.h"

namespace circula::crypto {

class PointMultiples {
 public:
  static constexpr std::size_t kStep = 16;

  PointMultiples(const Point& point, unsigned width);

  // [s]P of the one and [k]Q of the other, the second subtracted from the first.
  // REQUIRES: both scalars are reduced modulo the group order; a carry out of bit 255 would be lost.
  [[nodiscard]] static Point difference(const PointMultiples& p, std::span<const std::uint8_t, 32> s,
                                        const PointMultiples& q, std::span<const std::uint8_t, 32> k);

 private:
  static constexpr std::size_t kScalarBits = 256;
  static constexpr std::size_t kPlaces = kScalarBits / kStep;

  struct Term {
    const Summand* summand;
    bool is_negative;
  };
  // What is summed before the first doubling, before the second, and so on.
  class Terms {
   public:
    void add(std::size_t place, Term term) { terms_[place][counts_[place]++] = term; }
    [[nodiscard]] std::span<const Term> at(std::size_t place) const {
      return {terms_[place].data(), counts_[place]};
    }

   private:
    std::array<std::array<Term, 2 * kPlaces>, kStep> terms_;
    std::array<std::size_t, kStep> counts_{};
  };
  void add_terms(std::span<const std::uint8_t, 32> scalar, bool is_negative, Terms& terms) const;

  unsigned width_;
  std::vector<Summand> odd_multiples_;  // 2^(width - 2) of [2^0]P, as many of [2^kStep]P ...
};

}  // namespace circula::crypto
