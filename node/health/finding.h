// What is wrong with the nodes of a chain, as one of them sees it, and how many more failures are survived.
//
// Each node says how it is (`Condition`), and the others add what they see: that it is silent, behind, by
// another clock, or that its disk has forgotten. So every node comes to the same findings, and
// `/v1/status`, `/readyz`, the log, the metrics and the command line all show these.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crypto/user_message.h"
#include "ledger/members/key_recovery.h"
#include "node/finality/node_status.h"

namespace circula::node {

// The most urgent first.
enum class FindingKind : std::uint8_t {
  kKeyRecovery,
  kRuleFault,
  kIsolated,
  kVoterIgnored,
  kDoesNotCount,
  kDiskFull,
  kUnreachable,
  kBehind,
  kChainDamaged,
  kCertificateEnded,
  kStoreRebuilt,
  kDiskLow,
  kDiskFullSoon,
  kCertificateEnds,
  kClockOff,
  kProgramTooOld,
  kBudgetLow,
  kCalendarEnds,
};
// A stable word, such as "does_not_count".
[[nodiscard]] std::string_view word_of(FindingKind kind);

struct Finding {
  FindingKind kind{};
  std::uint16_t node = 0;      // that it is about
  UserMessage text;            // a sentence
  UserMessage remedy;          // what to do
  std::string command;         // that does it, where there is one
  std::uint64_t since_ms = 0;  // when this node first saw it
  std::uint64_t until_ms = 0;  // when it comes to pass; 0: it has

  std::optional<ledger::KeyRecovery> recovery = {};  // for kKeyRecovery, where `node` is the reporting node
};

// How many more voters may fail. Below 0: so many are missing.
struct Margin {
  int ordering = 0;
  int finality = 0;
  UserMessage text;
};

struct Health {
  std::vector<Finding> findings;
  Margin margin;
};

// By which a node is judged, beside what it says.
struct Expectation {
  std::uint64_t height = 0;  // who has not executed this is behind
  std::uint32_t finality_quorum = 1;
  std::uint64_t wall_ms = 0;
};

// False for a node that does not vote and sees no voter: it cannot tell an outage from its own exclusion.
[[nodiscard]] bool can_assess_chain(const NodeStatus& status);

[[nodiscard]] Health judge_health(const NodeStatus& status, const Expectation& expected);

}  // namespace circula::node
