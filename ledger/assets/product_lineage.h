// What a version of a product is made of: whether its maker may use each input, and the lineage that follows.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "ledger/assets/product.pb.h"
#include "ledger/assets/title.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

struct Lineage {
  std::uint32_t grade = 0;          // the highest of the inputs
  std::uint32_t depth = 0;          // 1 when all inputs are assets
  std::set<std::string> ancestors;  // 16 bytes each
  std::vector<proto::LicensedInput> licensed;
};

// The lists of inputs as a body carries them: E_LIMIT, E_FORMAT, E_PPM.
[[nodiscard]] Result<void> check_inputs(std::uint32_t rules, const proto::ProductDescription& description,
                                        const std::string& field);

// REQUIRES: check_inputs(). E_NOT_FOUND, E_REF, E_INPUT_BASIS, E_CYCLE, E_DEPTH, E_LIMIT.
[[nodiscard]] Result<Lineage> trace_lineage(Execution& execution, const ShortId& product,
                                            const std::string& maker,
                                            const proto::ProductDescription& description,
                                            const std::string& field);

// Checks the upstream titles of a title or version for a revoked certificate or licence. Does nothing before rules 3.
[[nodiscard]] Result<void> check_clean_lineage(Execution& execution, const Target& target,
                                               const std::string& field);

// Runs the action's guards on a product version, then checks its lineage for a revoked certificate
// (E_NOT_CERTIFIED) or licence (E_LICENCE_INACTIVE).
[[nodiscard]] Result<void> check_ancestors(Execution& execution, Action action, const ShortId& product,
                                           std::uint32_t version, const std::string& field);

}  // namespace circula::ledger
