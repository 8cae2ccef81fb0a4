// When a node may submit to a witness again after a failure. The caller supplies the time.
#pragma once

#include <algorithm>
#include <cstdint>

namespace circula::node {

class WitnessBackoff {
 public:
  // The delay doubles with each consecutive failure, unless the witness has requested a longer one. Returns it.
  std::uint64_t fail(std::uint64_t now_ms, std::uint64_t retry_after_s) {
    doubled_s_ = std::clamp<std::uint64_t>(doubled_s_ * 2, 1, kDoubledSecondsMax);
    const std::uint64_t delay_s = std::clamp(retry_after_s, doubled_s_, kRetryAfterSecondsMax);
    until_ms_ = now_ms + delay_s * 1000;
    return delay_s;
  }

  [[nodiscard]] std::uint64_t until_ms() const { return until_ms_; }

 private:
  static constexpr std::uint64_t kDoubledSecondsMax = 60;
  static constexpr std::uint64_t kRetryAfterSecondsMax = 86'400;  // allowances are daily

  std::uint64_t doubled_s_ = 0;
  std::uint64_t until_ms_ = 0;
};

}  // namespace circula::node
