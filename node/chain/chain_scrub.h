// Reads all final blocks and meta/ in the background, so that damage is found while other nodes still have intact
// copies. The stores verify the hash of every value; the scrub adds that no block is missing.
//
// A pass begins at startup and a day after the previous one ended. It ends at the first error.
//
// Thread rule: step() on one thread, height() on any. Crash rule: the next pass begins at block 1.
#pragma once

#include <atomic>

#include "node/health/storage_damage.h"

namespace circula::node {

// The error for a block that was executed and is no longer stored.
[[nodiscard]] ledger::Error missing_block(std::uint64_t height);

class ChainScrub {
 public:
  static constexpr std::uint64_t kPauseSteps = 24ULL * 3600;

  // REQUIRES: both stores report their failed reads to `damage`.
  ChainScrub(const ledger::Reader& chain, const ledger::Reader& meta, StorageDamage& damage,
             std::uint64_t bytes_per_step)
      : chain_(chain), meta_(meta), damage_(damage), bytes_per_step_(bytes_per_step) {}

  // To be called once a second. Blocks 1 to `final_height` must have been written.
  void step(std::uint64_t final_height);
  // The last block that the current or previous pass has verified.
  [[nodiscard]] std::uint64_t height() const { return height_; }

 private:
  struct Pass {
    std::uint64_t last_height;
    std::uint64_t errors_before;
  };

  // False after an error.
  [[nodiscard]] bool read_blocks();

  const ledger::Reader& chain_;
  const ledger::Reader& meta_;
  StorageDamage& damage_;
  const std::uint64_t bytes_per_step_;
  std::optional<Pass> pass_;
  std::uint64_t pause_steps_ = 0;
  std::uint64_t spent_bytes_ = 0;  // a block that exceeds one step's budget is charged to the next steps
  std::atomic<std::uint64_t> height_{0};
};

}  // namespace circula::node
