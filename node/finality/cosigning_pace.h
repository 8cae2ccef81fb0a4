// Which blocks a voter cosigns. With a record in each block that is a third of all that a node does: a sync, two
// signatures, a message to each voter and the check of theirs. But a checkpoint makes all blocks below it final.
// So while blocks come quickly, and no client waits for finality, most of them are passed over.
//
// Invariants
//  1. voters need not agree on it: all cosign every kEvery-th block, and the last one before a pause;
//  2. whatever peers say, a block waits for three pauses at the most: 60 ms.
// Thread rule: belongs to the replica. Times are of its monotonic clock, as of its last tick.
#pragma once

#include <cstdint>
#include <optional>

namespace circula::node {

// Whether whoever sent an envelope waits until it is final.
enum class Hurry : std::uint8_t { kForFinality, kNone };

class CosigningPace {
 public:
  static constexpr std::uint64_t kEvery = 4;
  static constexpr std::uint64_t kQuickMs = 10;  // of ledger time, from a block to the next
  static constexpr std::uint64_t kPauseMs = 20;  // two ticks: one may come right after the block
  static constexpr std::uint64_t kRememberedMs = 1'000;

  explicit CosigningPace(std::uint64_t quick_ms) : quick_ms_(quick_ms) {}

  void heard_client(Hurry hurry, std::uint64_t now_ms) {
    (hurry == Hurry::kNone ? calm_until_ms_ : clients_hurry_until_ms_) = now_ms + kRememberedMs;
  }
  void heard_peer(Hurry hurry, std::uint64_t now_ms) {
    (hurry == Hurry::kNone ? calm_until_ms_ : peers_hurry_until_ms_) = now_ms + kRememberedMs;
  }
  // What peers are told. Of this node's clients alone: else two nodes would keep each other in a hurry.
  [[nodiscard]] Hurry of_clients(std::uint64_t now_ms) const {
    return now_ms < clients_hurry_until_ms_ || now_ms >= calm_until_ms_ ? Hurry::kForFinality : Hurry::kNone;
  }

  // Asked for each block that is executed.
  [[nodiscard]] bool passes_over(std::uint64_t height, std::uint64_t after_parent_ms, std::uint64_t now_ms) {
    const bool is_calm = of_clients(now_ms) == Hurry::kNone && now_ms >= peers_hurry_until_ms_;
    const bool passes = is_calm && height % kEvery != 0 && after_parent_ms < quick_ms_;
    pause_at_ms_ = passes ? std::optional(now_ms + kPauseMs) : std::nullopt;
    return passes;
  }
  // True once, when no block has followed one that was passed over.
  [[nodiscard]] bool takes_pause(std::uint64_t now_ms) {
    if (!pause_at_ms_ || now_ms < *pause_at_ms_) return false;
    pause_at_ms_.reset();
    return true;
  }

 private:
  const std::uint64_t quick_ms_;
  std::uint64_t calm_until_ms_ = 0;
  std::uint64_t clients_hurry_until_ms_ = 0;
  std::uint64_t peers_hurry_until_ms_ = 0;
  std::optional<std::uint64_t> pause_at_ms_;
};

}  // namespace circula::node
