// The health of a chain for people, in English and Chinese: one sentence for the whole, and of each finding its
// symptom, impact, cause and action. `circula status`, /v1/status and /v1/nodes show these.
#pragma once

#include <string>
#include <string_view>

#include "node/health/finding.h"

namespace circula::node {

struct Words {
  std::string english;
  std::string chinese;
};

struct FindingWords {
  Words symptom;
  Words impact;
  Words cause;
  Words action;
};
// `node` is the one that the finding is about.
[[nodiscard]] FindingWords words_of(const Finding& finding, const NodeStatus::Peer& node,
                                    const Margin& margin);

// Whether the node votes, and nothing keeps it from the next block.
[[nodiscard]] bool counts(const NodeStatus::Peer& node, const Health& health);

enum class HealthState : std::uint8_t {
  kRunning,
  kAtRisk,    // the next failure of a voter stops it
  kNotFinal,  // records are ordered, and do not become final
  kStopped,   // nothing is ordered
  kUnknown,   // this node does not see it
};
// A stable word, such as "at_risk".
[[nodiscard]] std::string_view word_of(HealthState state);

struct Summary {
  HealthState state = HealthState::kUnknown;
  Words words;  // "Running; one more failure is survived", or what to do now
};
[[nodiscard]] Summary summarize(const NodeStatus& status, const Health& health);

}  // namespace circula::node
