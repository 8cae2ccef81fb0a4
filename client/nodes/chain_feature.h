// Whether the rules in force have a feature, as reported by the node.
#pragma once

#include "client/nodes/subjects.h"
#include "crypto/try.h"
#include "ledger/values/feature.h"

namespace circula::cli {

[[nodiscard]] inline Result<bool> chain_has(NodeClient& client, ledger::Feature feature) {
  CIRCULA_TRY(const auto voters, read_subject<ledger::proto::Configuration>(client, "config/voters"));
  return has_feature(voters.rules().number(), feature);
}

}  // namespace circula::cli
