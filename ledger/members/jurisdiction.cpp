#include "ledger/members/jurisdiction.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/members/overruling.h"
#include "ledger/members/successors.h"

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

bool has_authority(Execution& execution, const std::string& oid, const Authority& authority) {
  const auto supervised = [&](const std::string& other) {
    return has_jurisdiction_over(execution, oid, other);
  };
  return std::ranges::count(authority.except, oid) == 0 &&
         (!authority.in || has_jurisdiction_in(execution, oid, *authority.in)) &&
         std::ranges::all_of(authority.over, supervised) &&
         (!authority.orders_of || can_lift_freeze(execution, oid, *authority.orders_of)) &&
         (!authority.is_active || active_organisation(execution, oid, {}));
}

std::optional<std::string> signer_with(Execution& execution, const Authority& authority, Usages usages) {
  for (const Signer& signer : execution.signers()) {
    if (execution.has_signed(signer.oid, usages) && has_authority(execution, signer.oid, authority))
      return signer.oid;
  }
  return std::nullopt;
}

Result<void> require_authority(Execution& execution, const std::string& oid, const Authority& authority,
                               Error refusal) {
  CIRCULA_TRY(active_organisation(execution, oid, refusal.field));
  if (!has_authority(execution, oid, authority)) return refusal;
  return execution.require(oid, kExecutive, refusal.field);
}

Result<void> require_any_authority(Execution& execution, const Authority& authority, Error refusal) {
  if (const auto signer = signer_with(execution, authority))
    return execution.require(*signer, kExecutive, refusal.field);
  for (const std::string& national : execution.chain().chain.regulators()) {
    if (has_authority(execution, national, authority) &&
        execution.require(national, kExecutive, refusal.field))
      return {};
  }
  return refusal;
}

Error organisation_out_of_scope(std::string field) {
  return error(Code::E_SCOPE, "the organisation is outside the regulator's region or industry",
               std::move(field));
}

RegionAndIndustry seat_of(Execution& execution, const std::string& oid) {
  const auto state = execution.read<proto::OrgState>(org_key(oid)).value_or(proto::OrgState());
  return {state.profile().region(), state.profile().industry()};
}

bool is_in_scope(Execution& execution, const std::string& regulator, const RegionAndIndustry& place) {
  const auto state = execution.read<proto::OrgState>(org_key(regulator));
  return state && supervises(execution.codes(), *state, place.region, place.industry);
}

bool can_lift_freeze(Execution& execution, const std::string& oid, const std::string& issuer) {
  return is_regulator(execution, oid) &&
         (oid == issuer || is_in_scope(execution, oid, {}) ||
          (execution.rules().has(Feature::kRegulatorRanks) && outranks(execution, oid, issuer)));
}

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
  return signer_with(execution, {.over = {oid}}, kExecutive).has_value();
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

Result<void> check_authority(Execution& execution, const proto::OrgState& target) {
  const auto authority = active_organisation(execution, execution.author_oid(), "author");
  if (!authority) return authority.error();
  if (auto signed_by = execution.require(execution.author_oid(), kExecutive, "author"); !signed_by)
    return signed_by;
  if (has_kind(*authority, proto::ORG_KIND_REGULATOR)) {
    if (supervises(execution.codes(), *authority, target.profile().region(), target.profile().industry()))
      return {};
    return organisation_out_of_scope("author");
  }
  if (!has_kind(*authority, proto::ORG_KIND_EXCHANGE))
    return error(Code::E_ROLE, "only an exchange or a regulator can perform this action", "author");
  if (exchange_in_charge(execution, target.admitted_by()) != execution.author_oid())
    return error(Code::E_SCOPE, "the organisation is not a member of this exchange", "author");
  return {};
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
                 UserMessage("only a superior regulator can suspend {} or revoke its keys", oid), "author");
  if (!execution.exists(overruled_key(author, oid))) return {};
  return error(Code::E_SCOPE,
               UserMessage("a regulator overruled your sanctions against {}; ask that regulator to suspend "
                           "it or revoke its keys",
                           oid),
               "author");
}

}  // namespace circula::ledger
