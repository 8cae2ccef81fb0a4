// The ways in which a price list writes the extent of a tier: 0-1万, ≤10,000, 1万<调用量≤10万, 10万次以上 or unlimited.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace circula::cli {

// Each bound is a number with its unit, or empty if it is not stated.
struct TierRange {
  std::string from;
  std::string to;
  bool excludes_from = false;
  bool excludes_to = false;
};

// Empty for any other text, including a single number and 0-1万（不含）.
[[nodiscard]] std::optional<TierRange> tier_range(std::string_view text);

}  // namespace circula::cli
