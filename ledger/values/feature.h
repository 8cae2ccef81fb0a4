// The behaviours that depend on the rules version. Code asks for a feature and never compares a version with a
// number; scripts/features enforces this.
#pragma once

#include <cstdint>

namespace circula::ledger {

enum class Feature : std::uint8_t {
#define CIRCULA_FEATURE(name, ...) name,
#include "ledger/values/features.inc"
#undef CIRCULA_FEATURE
};

// The rules version that introduces the feature. All later versions have it too.
[[nodiscard]] constexpr std::uint32_t first_rules(Feature feature) {
  constexpr std::uint32_t kFirst[] = {
#define CIRCULA_FEATURE(name, version, ...) version,
#include "ledger/values/features.inc"
#undef CIRCULA_FEATURE
  };
  return kFirst[static_cast<std::uint8_t>(feature)];
}

[[nodiscard]] constexpr bool has_feature(std::uint64_t rules, Feature feature) {
  return rules >= first_rules(feature);
}

}  // namespace circula::ledger
