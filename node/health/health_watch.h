// What is wrong over time: since when, and what of it is news for the log.
//
// Invariants
//  1. what comes and goes with every start and every slow second (who is not reached, behind, by another
//     clock) is a finding only when it has lasted kSettledMs, and so is the doubt in which each voter begins;
//  2. a finding is said when it begins, once a day while it lasts, and when it ends.
// Thread rule: one thread. Crash rule: nothing is kept.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "node/health/finding.h"

namespace circula::node {

class HealthWatch {
 public:
  static constexpr std::uint64_t kSettledMs = 10'000;
  static constexpr std::uint64_t kRepeatMs = 24ULL * 3600 * 1000;

  struct News {
    std::vector<Finding> said;
    std::vector<Finding> ended;
  };
  // Once a second or so; `now_ms` by a clock that nobody puts back.
  [[nodiscard]] News look(NodeStatus status, std::uint32_t finality_quorum, std::uint64_t now_ms,
                          std::uint64_t wall_ms, const std::vector<Finding>& recoveries = {});
  [[nodiscard]] const Health& health() const { return health_; }

 private:
  struct Known {
    Finding last;
    std::uint64_t since_ms = 0;  // by now_ms
    std::uint64_t said_ms = 0;   // 0: not yet
  };
  // What was final when this began: who is well has executed it by its end.
  struct Mark {
    std::uint64_t at_ms = 0;
    std::uint64_t height = 0;
  };

  Health health_;
  std::map<std::tuple<FindingKind, std::uint16_t, std::string>, Known> known_;  // by kind, node, recovery key
  Mark mark_;
  std::map<std::uint16_t, std::uint64_t> doubts_;  // since when, by now_ms
  std::uint64_t expected_height_ = 0;
};

}  // namespace circula::node
