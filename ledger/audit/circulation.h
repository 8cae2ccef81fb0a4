// Circulations in a directed graph with capacities, solved by LEMON. Pure functions; any thread.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

namespace circula::ledger {

struct FlowArc {
  std::uint32_t from = 0, to = 0;
  std::int64_t capacity = 0;
  std::uint64_t tie_break = 0;
};

// Whether each arc lies on a cycle. No other arc can carry flow. Takes linear time.
[[nodiscard]] std::vector<bool> on_cycles(std::span<const FlowArc> arcs);

// The flow on each arc that balances at every node and maximises the sum of flow × (2^96 + tie_break).
[[nodiscard]] std::vector<std::int64_t> best_circulation(std::span<const FlowArc> arcs);

}  // namespace circula::ledger
