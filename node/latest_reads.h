// Linearizable reads, and whether this node is current. A reader waits for the height that a quorum confirms
// (consensus/read_index.h), and then until this node has executed that block and holds a final checkpoint for it. A
// refused read is repeated, so it outlasts an election.
//
// The node probes itself with one such read each second, and is current while the probes succeed. That single test
// covers every role and every cause: a lost leader or quorum, a partitioned upstream node, slow execution, stalled
// finality.
//
// Invariants: 1. every reader is answered exactly once; 2. at most `kReadersMax` wait, besides the probes.
// Thread rule: belongs to the replica's thread. Crash rule: lost; a reader asks again.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "ledger/values/outcome.h"

namespace circula::node {

class LatestReads {
 public:
  using Done = std::function<void(ledger::Result<void>)>;
  static constexpr std::size_t kReadersMax = 4'096;  // as the core has
  static constexpr std::uint64_t kProbeIntervalMs = 1'000;
  static constexpr std::uint64_t kProbeTimeoutMs = 5'000;  // two elections
  static constexpr std::uint64_t kStaleTimeoutMs = 500;    // enough to succeed if contact has just returned

  // The token under which the replica asks; 0: too many wait, and the reader has been answered. Once a probe has
  // timed out, the timeout is kStaleTimeoutMs until another succeeds.
  [[nodiscard]] std::uint64_t add(std::uint64_t now_ms, std::uint64_t timeout_ms, Done done);
  // Without a height, the read was refused.
  void confirmed(std::uint64_t token, std::optional<std::uint64_t> height);
  void reached(std::uint64_t executed_height, std::uint64_t final_height);
  // Fails the overdue readers. Returns the tokens to ask for: refused reads, and a new probe when one is due.
  [[nodiscard]] std::vector<std::uint64_t> tick(std::uint64_t now_ms);

  // The node is stale from this time, unless another probe succeeds.
  [[nodiscard]] std::uint64_t current_until_ms() const { return current_until_ms_; }

 private:
  struct Reader {
    std::uint64_t deadline_ms = 0;
    Done done;                 // empty for a probe
    std::uint64_t height = 0;  // that was confirmed; 0: none yet
    bool must_ask = false;
  };
  void answer(std::uint64_t token, const ledger::Result<void>& result);
  [[nodiscard]] ledger::Error timeout_error(const Reader& reader) const;

  std::map<std::uint64_t, Reader> readers_;
  std::set<std::pair<std::uint64_t, std::uint64_t>> by_height_;  // confirmed: height and token
  std::uint64_t next_token_ = 1;
  std::uint64_t executed_height_ = 0;
  std::uint64_t next_probe_ms_ = 0, current_until_ms_ = 0;
  bool has_probe_failed_ = false;  // false while a starting node awaits its first election
};

}  // namespace circula::node
