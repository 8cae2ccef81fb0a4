// The hierarchy of regulators, and the records that move something from one jurisdiction to another.
//
// Invariants, since rules 3
//  1. a regulator's act is undone only by that regulator or one that outranks it;
//  2. no member chooses the regulators of an existing organisation or title.
#pragma once

#include <string>
#include <string_view>

#include "ledger/state/execution.h"

namespace circula::ledger {

// Views of the codes in a profile or an asset's description. Empty codes mean the whole country.
struct RegionAndIndustry {
  std::string_view region, industry;
  bool operator==(const RegionAndIndustry&) const = default;
};

// All of these are false unless `regulator` is a regulator that has not exited.
[[nodiscard]] bool has_jurisdiction_in(Execution& execution, const std::string& regulator,
                                       const RegionAndIndustry& place);
[[nodiscard]] bool has_jurisdiction_over(Execution& execution, const std::string& regulator,
                                         const std::string& oid);
[[nodiscard]] bool is_national_regulator(Execution& execution, const std::string& regulator);
// Whether it is national, or its scope strictly contains that of the other regulator.
[[nodiscard]] bool outranks(Execution& execution, const std::string& regulator, const std::string& other);

// Whether a regulator of the organisation has signed the record with an executive key.
[[nodiscard]] bool is_signed_by_regulator_of(Execution& execution, const std::string& oid);

// Whether a regulator of both places has signed. A dry run requires an active national regulator instead, if one exists.
[[nodiscard]] bool has_regulator_approval(Execution& execution, const RegionAndIndustry& from,
                                          const RegionAndIndustry& to);
// E_POLICY if the places differ and that approval is missing. Does nothing under earlier rules.
[[nodiscard]] Result<void> require_relocation_approval(Execution& execution, const RegionAndIndustry& from,
                                                       const RegionAndIndustry& to);

// Records that the author has lifted the suspension of `oid` that `authority` imposed.
void record_overruling(Execution& execution, const std::string& authority, const std::string& oid);
// For suspensions and key revocations: E_SCOPE if `oid` is the author's peer, or the author has been overruled about it.
[[nodiscard]] Result<void> check_may_sanction(Execution& execution, const std::string& oid);

}  // namespace circula::ledger
