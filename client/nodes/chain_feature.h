// Whether the rules in force have a feature, as reported by the node.
#pragma once

#include <boost/json.hpp>

#include "client/nodes/names.h"
#include "crypto/try.h"
#include "ledger/values/feature.h"

namespace circula::cli {

[[nodiscard]] inline Result<bool> chain_has(Names& names, ledger::Feature feature) {
  CIRCULA_TRY(const auto voters, names.fields("config/voters"));
  return has_feature(number_at(object_at(voters, "rules"), "number"), feature);
}

}  // namespace circula::cli
