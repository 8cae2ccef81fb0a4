#include "ledger/members/jurisdiction.h"

#include <fmt/core.h>
#include <algorithm>

#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/members/overruling.h"

namespace circula::ledger {
namespace {

// Scopes by region and by industry overlap, so covering both places does not suffice: the move would let a regulator
// take a member out of the scope of one that it does not outrank.
bool can_approve_move(Execution& execution, const std::string& regulator, const RegionAndIndustry& from,
                      const RegionAndIndustry& to) {
  const auto covers = [&](const RegionAndIndustry& place) {
    return has_jurisdiction_in(
        execution, regulator,
        {from.industry == to.industry ? place.region : "", from.region == to.region ? place.industry : ""});
  };
  return covers(from) && covers(to);
}

}  // namespace

bool has_jurisdiction_in(Execution& execution, const std::string& regulator, const RegionAndIndustry& place) {
  if (regulator.empty()) return false;
  const auto state = execution.read<proto::OrgState>(org_key(regulator));
  return state && state->status() != proto::ORG_STATUS_EXITED &&
         supervises(execution.codes(), *state, place.region, place.industry);
}

bool has_jurisdiction_over(Execution& execution, const std::string& regulator, const std::string& oid) {
  const auto state = execution.read<proto::OrgState>(org_key(oid));
  return state &&
         has_jurisdiction_in(execution, regulator, {state->profile().region(), state->profile().industry()});
}

bool is_national_regulator(Execution& execution, const std::string& regulator) {
  return has_jurisdiction_in(execution, regulator, {});
}

bool outranks(Execution& execution, const std::string& regulator, const std::string& other) {
  return is_national_regulator(execution, regulator) || (has_jurisdiction_over(execution, regulator, other) &&
                                                         !has_jurisdiction_over(execution, other, regulator));
}

bool is_signed_by_regulator_of(Execution& execution, const std::string& oid) {
  return std::ranges::any_of(execution.signers(), [&](const Signer& signer) {
    return execution.has_signed(signer.oid, kExecutive) && has_jurisdiction_over(execution, signer.oid, oid);
  });
}

bool has_regulator_approval(Execution& execution, const RegionAndIndustry& from,
                            const RegionAndIndustry& to) {
  for (const Signer& signer : execution.signers()) {
    // A suspended organisation can be among the signers of a key revocation.
    if (execution.has_signed(signer.oid, kExecutive) && active_organisation(execution, signer.oid, {}) &&
        can_approve_move(execution, signer.oid, from, to))
      return execution.require(signer.oid, kExecutive, "signers").has_value();
  }
  for (const std::string& national : execution.chain().chain.regulators()) {
    if (active_organisation(execution, national, {}) && is_national_regulator(execution, national))
      return execution.require(national, kExecutive, "signers").has_value();
  }
  return false;
}

Result<void> require_relocation_approval(Execution& execution, const RegionAndIndustry& from,
                                         const RegionAndIndustry& to) {
  if (!execution.rules().has(Feature::kApprovedProfiles) || from == to ||
      has_regulator_approval(execution, from, to))
    return {};
  return error(Code::E_POLICY,
               "a regulator of both the old and the new values must also sign; it must cover all industries "
               "for a new region, and the whole country for a new industry",
               "signers");
}

void record_overruling(Execution& execution, const std::string& authority, const std::string& oid) {
  const SubjectKey key = overruled_key(authority, oid);
  if (!execution.exists(key)) take_unique(execution, key, org_key(oid));
}

Result<void> check_may_sanction(Execution& execution, const std::string& oid) {
  const std::string& author = execution.author_oid();
  if (!execution.rules().has(Feature::kRegulatorRanks) || is_national_regulator(execution, author)) return {};
  if (is_regulator(execution, oid) && !outranks(execution, author, oid))
    return error(Code::E_SCOPE,
                 fmt::format("only a superior regulator can suspend {} or revoke its keys", oid), "author");
  if (!execution.exists(overruled_key(author, oid))) return {};
  return error(Code::E_SCOPE,
               fmt::format("a regulator overruled your sanctions against {}; ask that regulator to suspend "
                           "it or revoke its keys",
                           oid),
               "author");
}

}  // namespace circula::ledger
