// A hazard is a result of a valid record that its signers almost certainly do not intend (docs/reference/hazards.md).
// A dry run reports it, and clients refuse to sign. No rule depends on it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "ledger/format/subject.h"
#include "ledger/values/outcome.h"

namespace circula::ledger {

struct Hazard {
  std::string_view name;
  UserMessage detail;                     // the fault and its remedy
  std::vector<SubjectKey> subjects = {};  // the private ones that it follows from; only their readers see it

  // Only a connector knows whether this hazard is real. It is void if that one confirms the path.
  struct Question {
    std::string process;  // the delivery's provider_process
    std::string path;
  };
  std::optional<Question> unless_served = {};

  [[nodiscard]] Error as_error() const { return error(Code::E_HAZARD, detail, std::string(name)); }
};
using Hazards = std::vector<Hazard>;

}  // namespace circula::ledger
