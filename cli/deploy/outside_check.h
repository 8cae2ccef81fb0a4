// Checks a running deployment through its public names only.
#pragma once

#include "cli/deploy/inventory.h"

namespace circula::cli::deploy {

struct Finding {
  enum class Verdict : std::uint8_t { kPassed, kSkipped, kFailed };

  std::string subject;  // a public name
  std::string check;    // such as "certificate"
  Verdict verdict = Verdict::kPassed;
  UserMessage detail;  // after a failure, with its fix
};

// `link` is a customer's download link, or empty. Sends one mail to the operator.
[[nodiscard]] std::vector<Finding> check_from_outside(const Deployment& deployment, const std::string& link);

}  // namespace circula::cli::deploy
