// Decides which regulator may act. A rule describes its act as an Authority, and never compares scopes itself.
//
// Invariants, since rules 3
//  1. a regulator's act is undone only by that regulator or one that outranks it;
//  2. no member chooses the regulators of an existing organisation or title.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/members/identity.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

// The codes in a profile or an asset's description. Empty codes mean the whole country.
struct RegionAndIndustry {
  std::string region, industry;
  bool operator==(const RegionAndIndustry&) const = default;
};

// The regulators that may perform an act: those that meet every condition, of which at least one must be `in`, `over`
// or `orders_of`. The conditions are checked in this order, which fixes the subjects that a record reads.
struct Authority {
  std::vector<std::string> except = {};       // the parties to the act
  std::optional<RegionAndIndustry> in = {};   // a place within its scope
  std::vector<std::string> over = {};         // organisations within its scope
  std::optional<std::string> orders_of = {};  // a regulator whose orders it can lift
  bool is_active = false;                     // it is not suspended
};

[[nodiscard]] bool has_authority(Execution& execution, const std::string& oid, const Authority& authority);
// The first organisation with the authority that has signed, with a key of one of the usages.
[[nodiscard]] std::optional<std::string> signer_with(Execution& execution, const Authority& authority,
                                                     Usages usages = ~Usages{});
// Requires an executive key of `oid`, which must be active. Returns `refusal` if it lacks the authority.
[[nodiscard]] Result<void> require_authority(Execution& execution, const std::string& oid,
                                             const Authority& authority, Error refusal);
// The same for any signer. If none has the authority, a dry run asks for a national regulator.
[[nodiscard]] Result<void> require_any_authority(Execution& execution, const Authority& authority,
                                                 Error refusal);

[[nodiscard]] Error organisation_out_of_scope(std::string field);
// The whole country if the organisation is unknown.
[[nodiscard]] RegionAndIndustry seat_of(Execution& execution, const std::string& oid);
// Whether the place is within the regulator's scope, or was when it exited.
[[nodiscard]] bool is_in_scope(Execution& execution, const std::string& regulator,
                               const RegionAndIndustry& place);
// True for the issuing regulator, national regulators and, since rules 3, its other superiors.
[[nodiscard]] bool can_lift_freeze(Execution& execution, const std::string& oid, const std::string& issuer);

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

// Whether the author may act upon this organisation: an exchange upon the members that it admitted, a
// regulator within its scope. E_POLICY, E_ROLE, E_SCOPE.
[[nodiscard]] Result<void> check_authority(Execution& execution, const proto::OrgState& target);
// Records that the author has lifted the suspension of `oid` that `authority` imposed.
void record_overruling(Execution& execution, const std::string& authority, const std::string& oid);
// For suspensions and key revocations: E_SCOPE if `oid` is the author's peer, or the author has been overruled about it.
[[nodiscard]] Result<void> check_may_sanction(Execution& execution, const std::string& oid);

}  // namespace circula::ledger
