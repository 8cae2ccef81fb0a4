// Wall clocks that are wrong, and processes that stand still for a while (SIGSTOP, a frozen machine).
//
// Most voters have the right time at any moment: when they do not, nobody can say what time it is, and the
// ledger waits for its blocks' times to pass (docs/operations/reliability.md).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <vector>

#include "node/finality/member_log.h"
#include "tests/sim/random.h"

namespace circula::sim {

using node::NodeNumber;

class NodeTimes {
 public:
  static constexpr std::uint64_t kOffMaxMs = 3 * 3'600'000;

  // Draws by itself, so that these faults shift no others.
  explicit NodeTimes(std::uint64_t seed);

  // Each tick while faults are on.
  void strike(std::uint64_t now_us, const std::vector<NodeNumber>& nodes, const std::set<NodeNumber>& voters);
  void set_clocks_right() { offsets_ms_.clear(); }
  void set_clock_right(NodeNumber node) { offsets_ms_.erase(node); }
  // But for one that is less than an hour ahead, which is how long records live here.
  void set_most_clocks_right();
  void set_ahead(NodeNumber node, std::uint64_t by_ms) {
    offsets_ms_[node] = static_cast<std::int64_t>(by_ms);
    were_ahead_.insert(node);
  }
  void leave_clocks() { clock_every_ms_ = 0; }
  void leave_but_one_clock() { one_clock_ = true; }
  void leave_processes() { pause_every_ms_ = 0; }

  // How many clocks ever were.
  [[nodiscard]] std::size_t were_ahead() const { return were_ahead_.size(); }
  [[nodiscard]] std::uint64_t wall_ms(NodeNumber node, std::uint64_t true_ms) const;

  [[nodiscard]] bool stands_still(NodeNumber node) const { return until_us_.contains(node); }
  // What happens to it then, in this order, once it goes on.
  void defer(NodeNumber node, std::function<void()> event) { waiting_[node].push_back(std::move(event)); }
  // Those that go on now, with what has waited for them.
  [[nodiscard]] std::vector<std::function<void()>> go_on(std::uint64_t now_us);
  void ended(NodeNumber node);  // its process

  [[nodiscard]] std::uint64_t clocks_set() const { return clocks_set_; }
  [[nodiscard]] std::uint64_t pauses() const { return pauses_; }

 private:
  void set_clock(NodeNumber node, const std::set<NodeNumber>& voters);

  Random random_;
  bool one_clock_ = false;            // at most is wrong at a time
  std::uint64_t clock_every_ms_ = 0;  // mean; 0: never
  std::uint64_t pause_every_ms_ = 0;
  std::map<NodeNumber, std::int64_t> offsets_ms_;
  std::set<NodeNumber> were_ahead_;
  std::map<NodeNumber, std::uint64_t> until_us_;
  std::map<NodeNumber, std::vector<std::function<void()>>> waiting_;
  std::uint64_t clocks_set_ = 0;
  std::uint64_t pauses_ = 0;
};

}  // namespace circula::sim
