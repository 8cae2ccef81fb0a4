#include "ledger/members/organisation.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/format/organisation_profile.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/overruling.h"
#include "ledger/members/quorum.h"
#include "ledger/members/reinstatement.h"
#include "ledger/members/replaced_exchange.h"
#include "ledger/members/successors.h"
#include "ledger/members/suspension.h"
#include "ledger/values/feature.h"
#include "ledger/values/organisation_code.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

Result<void> check_parent(Execution& execution, std::string_view oid, const proto::OrgProfile& profile,
                          const std::string& field) {
  if (profile.parent().empty()) return {};
  if (profile.parent() == oid) return error(Code::E_REF, "an organisation cannot be its own parent", field);
  if (execution.exists(org_key(profile.parent()))) return {};
  return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", profile.parent()), field);
}

// Naming a parent disqualifies it and its other subsidiaries as neutral parties, and removing one hides a conflict of interest.
Result<void> require_parent_approvals(Execution& execution, const proto::OrgProfile& before,
                                      const proto::OrgProfile& after) {
  if (!execution.rules().has(Feature::kApprovedProfiles) || before.parent() == after.parent()) return {};
  const RegionAndIndustry place{before.region(), before.industry()};
  if (!before.parent().empty() && !has_regulator_approval(execution, place, place))
    return error(
        Code::E_POLICY,
        UserMessage("the organisation's regulator must also sign to remove its parent {}", before.parent()),
        "signers");
  return after.parent().empty() ? Result<void>() : execution.require(after.parent(), kExecutive, "signers");
}

Result<void> check_kinds(const proto::OrgRegister& body) {
  if (body.kinds().empty() || std::adjacent_find(body.kinds().begin(), body.kinds().end(),
                                                 std::greater_equal<>()) != body.kinds().end()) {
    return error(Code::E_FORMAT,
                 "list at least one organisation kind, in ascending order and without duplicates",
                 "register.kinds");
  }
  for (const int kind : body.kinds()) {
    if (is_institution(kind)) {
      return error(
          Code::E_ROLE,
          "an organisation of this kind must be admitted in the genesis or by two thirds of the voters",
          "register.kinds");
    }
  }
  return {};
}

Result<void> check_exchange(Execution& execution) {
  const auto exchange = active_organisation(execution, execution.author_oid(), "author");
  if (!exchange) return exchange.error();
  if (!has_kind(*exchange, proto::ORG_KIND_EXCHANGE))
    return error(Code::E_ROLE, "only an exchange can admit organisations", "author");
  CIRCULA_TRY(check_not_replaced(execution, execution.author_oid(), "author"));
  return execution.require(execution.author_oid(), kExecutive, "author");
}

Result<void> register_org(Execution& execution, const proto::OrgRegister& body) {
  if (auto good = check_oid(body.oid(), "register.oid"); !good) return good;
  if (auto allowed = check_exchange(execution); !allowed) return allowed;
  if (auto good = check_kinds(body); !good) return good;
  if (auto good = check_profile(execution.rules().number(), body.profile(), "register.profile"); !good)
    return good;
  if (auto good = check_parent(execution, body.oid(), body.profile(), "register.profile.parent"); !good)
    return good;
  if (execution.exists(org_key(body.oid())))
    return error(Code::E_ORG_EXISTS, UserMessage("{} is already registered", body.oid()), "register.oid");
  if (auto good =
          check_new_key(execution, body.oid(), body.first_key(), body.possession(), "register.first_key");
      !good)
    return good;
  CIRCULA_TRY(require_parent_approvals(execution, {}, body.profile()));

  proto::OrgRegistered effect;
  *effect.mutable_kinds() = body.kinds();
  *effect.mutable_profile() = body.profile();
  effect.set_admitted_by(execution.author_oid());
  effect.set_first_key(body.first_key());
  proto::OrgState state;
  *state.mutable_kinds() = body.kinds();
  *state.mutable_profile() = body.profile();
  state.set_status(proto::ORG_STATUS_ACTIVE);
  state.set_admitted_by(execution.author_oid());
  add_officer(state, body.first_key(), 0, 0);
  execution.change(org_key(body.oid()), kEffectOrgRegistered, effect, state);
  add_key(execution, body.oid(), body.first_key(), body.possession(), proto::KEY_USAGE_OFFICER, 0, 0);
  return {};
}

// The region and industry of a regulator are its scope. Since rules 2 the members decide about those of every
// institution, which could otherwise change them whenever a decision about it is to count.
bool has_given_scope(std::uint32_t rules, const proto::OrgState& organisation) {
  return has_kind(organisation, proto::ORG_KIND_REGULATOR) ||
         (has_feature(rules, Feature::kFixedInstitutionScopes) &&
          std::ranges::any_of(organisation.kinds(), [](int kind) { return is_institution(kind); }));
}

// What an organisation says of itself decides who supervises it and whom it is related to, so the exchange
// that admitted it signs too. A regulator does not widen its own scope.
Result<void> update_org(Execution& execution, const proto::OrgUpdate& body) {
  auto organisation = active_organisation(execution, body.oid(), "update.oid");
  if (!organisation) return organisation.error();
  if (auto signed_by = execution.require(body.oid(), kOfficer, "update.oid"); !signed_by) return signed_by;
  const std::string exchange = exchange_in_charge(execution, organisation->admitted_by());
  if (!exchange.empty()) {
    if (auto signed_by = execution.require(exchange, kExecutive, "update.oid"); !signed_by) return signed_by;
  }
  const bool same_scope = body.profile().region() == organisation->profile().region() &&
                          body.profile().industry() == organisation->profile().industry();
  // Codes that it got under the first rules stay good for it: a regulator could not even change them.
  const std::uint32_t rules = same_scope ? 1 : execution.rules().number();
  if (auto good = check_profile(rules, body.profile(), "update.profile"); !good) return good;
  if (execution.rules().has(Feature::kStrictRenames) &&
      body.profile().name() != organisation->profile().name()) {
    CIRCULA_TRY(check_name(execution.rules().number(), body.profile().name(), kProfileNameBytesMax,
                           "update.profile.name"));
  }
  if (auto good = check_parent(execution, body.oid(), body.profile(), "update.profile.parent"); !good)
    return good;
  if (!same_scope && has_given_scope(execution.rules().number(), *organisation)) {
    return error(Code::E_ROLE,
                 "an institution's region and industry can be set only in the genesis or by the voters",
                 "update.profile.region");
  }
  const proto::OrgProfile& before = organisation->profile();
  CIRCULA_TRY(require_relocation_approval(execution, {before.region(), before.industry()},
                                          {body.profile().region(), body.profile().industry()}));
  CIRCULA_TRY(require_parent_approvals(execution, before, body.profile()));
  *organisation->mutable_profile() = body.profile();
  proto::OrgUpdated effect;
  *effect.mutable_profile() = body.profile();
  execution.change(org_key(body.oid()), kEffectOrgUpdated, effect, *organisation);
  return {};
}

Error wrong_status(const std::string& oid, const std::string& field) {
  return error(Code::E_STATE, UserMessage("the current status of {} does not allow this change", oid), field);
}

Result<void> set_status(Execution& execution, const std::string& oid, proto::OrgStatus from,
                        proto::OrgStatus to, const std::string& reason, const std::string& field) {
  auto organisation = execution.read<proto::OrgState>(org_key(oid));
  if (!organisation) return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", oid), field);
  if (organisation->status() != from) return wrong_status(oid, field);
  if (to == proto::ORG_STATUS_ACTIVE) record_reinstatement(execution, oid);
  organisation->set_status(to);
  organisation->clear_suspending_exchange();
  organisation->set_suspended_by(to == proto::ORG_STATUS_SUSPENDED ? execution.author_oid() : "");
  proto::OrgStatusChanged effect;
  effect.set_status(to);
  effect.set_by(execution.author_oid());
  effect.set_reason(reason);
  execution.change(org_key(oid), kEffectOrgStatus, effect, *organisation);
  return {};
}

// Whoever was a regulator when it suspended somebody may be none any more.
bool is_own_suspension(Execution& execution, const std::string& by) {
  return !execution.rules().has(Feature::kStrictSuspensions) || by.empty() ||
         exchange_in_charge(execution, by) == execution.author_oid();
}

// Whether the author, a regulator of `oid`, takes precedence over the authority that suspended it.
bool overrules_suspension(Execution& execution, const std::string& oid, const std::string& by) {
  if (!execution.rules().has(Feature::kRegulatorRanks)) return !is_regulator(execution, by);
  const std::string& author = execution.author_oid();
  return author != by && (!has_jurisdiction_over(execution, by, oid) || outranks(execution, author, by));
}

Result<void> overrule_suspension(Execution& execution, const std::string& oid, const std::string& by) {
  if (!execution.rules().has(Feature::kRegulatorRanks) || by.empty() || by == execution.author_oid())
    return {};
  if (!overrules_suspension(execution, oid, by))
    return error(Code::E_SCOPE, UserMessage("only {} or a superior regulator can lift this suspension", by),
                 "author");
  record_overruling(execution, by, oid);
  return {};
}

// What a regulator has suspended only a regulator reinstates. It also takes an exchange's suspension over, or
// the exchange could be there first, and lift it when it likes.
Result<void> change_standing(Execution& execution, const std::string& oid, bool suspend,
                             const std::string& reason, const std::string& field) {
  if (auto good = check_text(execution.rules().number(), reason, kReasonBytesMax, field); !good) return good;
  const auto target = execution.read<proto::OrgState>(org_key(oid));
  if (!target) return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", oid), field);
  if (auto allowed = check_authority(execution, *target); !allowed) return allowed;
  if (execution.rules().has(Feature::kStrictSuspensions) && oid == execution.author_oid())
    return error(Code::E_SCOPE, "an organisation cannot suspend or reinstate itself", "author");
  const bool by_regulator = is_regulator(execution, target->suspended_by());
  const bool regulates = is_regulator(execution, execution.author_oid());
  if (suspend) {
    CIRCULA_TRY(check_may_sanction(execution, oid));
    if (!regulates && execution.rules().has(Feature::kLocalSuspensions)) {
      if (target->status() != proto::ORG_STATUS_ACTIVE || target->has_suspending_exchange())
        return wrong_status(oid, field);
      suspend_at_exchange(execution, oid, reason);
      return {};
    }
    const bool takes_over = target->status() == proto::ORG_STATUS_SUSPENDED && regulates &&
                            overrules_suspension(execution, oid, target->suspended_by());
    return set_status(execution, oid, takes_over ? proto::ORG_STATUS_SUSPENDED : proto::ORG_STATUS_ACTIVE,
                      proto::ORG_STATUS_SUSPENDED, reason, field);
  }
  if (target->has_suspending_exchange() && target->status() == proto::ORG_STATUS_ACTIVE) {
    if (regulates) {
      CIRCULA_TRY(overrule_suspension(execution, oid, target->suspending_exchange()));
    }
    reinstate_at_exchange(execution, oid);
    return {};
  }
  if (!regulates && (by_regulator || !is_own_suspension(execution, target->suspended_by())))
    return error(Code::E_ROLE,
                 UserMessage("a regulator suspended {}, so only a regulator can reinstate it", oid),
                 "author");
  if (regulates && target->status() == proto::ORG_STATUS_ACTIVE &&
      execution.rules().has(Feature::kRegulatorRanks)) {
    // An exchange that only revokes keys, or lifts its own suspensions, leaves no suspension to overrule.
    const std::string exchange = exchange_in_charge(execution, target->admitted_by());
    if (!exchange.empty() && exchange != execution.author_oid() &&
        !execution.exists(overruled_key(exchange, oid)))
      return overrule_suspension(execution, oid, exchange);
  }
  if (regulates) {
    CIRCULA_TRY(overrule_suspension(execution, oid, target->suspended_by()));
  }
  return set_status(execution, oid, proto::ORG_STATUS_SUSPENDED, proto::ORG_STATUS_ACTIVE, reason, field);
}

// The exchange that lets an organisation go: its own, or for one that has none any exchange that signs.
Result<std::string> exchange_of_leaver(Execution& execution, const std::string& oid,
                                       const proto::OrgState& organisation) {
  if (!organisation.admitted_by().empty()) return exchange_in_charge(execution, organisation.admitted_by());
  if (!execution.rules().has(Feature::kFounderExit)) {
    return error(Code::E_STATE,
                 "a founding organisation cannot leave under rules 1; remove its node, or ask a regulator to "
                 "suspend it",
                 "exit.oid");
  }
  if (std::ranges::any_of(organisation.kinds(), [](int kind) { return is_institution(kind); }))
    return error(Code::E_STATE,
                 "an institution can leave only by a decision of the members; use `circula decide release`",
                 "exit.oid");
  for (const Signer& signer : execution.signers()) {
    if (signer.oid != oid && is_active_kind(execution, signer.oid, {proto::ORG_KIND_EXCHANGE}))
      return signer.oid;
  }
  return error(Code::E_POLICY, "an exchange must also sign", "signers");
}

// A member leaves with its officer's and its exchange's signature, when nothing of it is open: the row counts
// rights that it holds, agreements that bind it and deals.
Result<void> exit_org(Execution& execution, const proto::OrgExit& body) {
  const auto organisation = active_organisation(execution, body.oid(), "exit.oid");
  if (!organisation) return organisation.error();
  const auto exchange = exchange_of_leaver(execution, body.oid(), *organisation);
  if (!exchange) return exchange.error();
  if (auto signed_by = execution.require(body.oid(), kOfficer, "exit.oid"); !signed_by) return signed_by;
  if (auto signed_by = execution.require(*exchange, kExecutive, "exit.oid"); !signed_by) return signed_by;
  // An exit forfeits claims, so a freeze restricts it like a payment to others.
  CIRCULA_TRY(execution.permit(Action::kSpendHold, Target::account(body.oid(), {}, {}), "exit.oid"));
  if (const std::uint64_t open = open_items_of(execution, body.oid()); open != 0) {
    // The number is private, and any exchange can dry-run the exit of a member from genesis.
    if (execution.rules().has(Feature::kPrivateOpenItems))
      return error(Code::E_OPEN_ITEMS, "the organisation still has open rights or deals", "exit.oid");
    return error(Code::E_OPEN_ITEMS,
                 UserMessage("the organisation still has open rights or deals ({})", open), "exit.oid");
  }
  return set_status(execution, body.oid(), proto::ORG_STATUS_ACTIVE, proto::ORG_STATUS_EXITED, "",
                    "exit.oid");
}

Result<void> apply_org(Execution& execution, const proto::Org& body) {
  switch (body.op_case()) {
    case proto::Org::kRegister:
      return register_org(execution, body.register_());
    case proto::Org::kUpdate:
      return update_org(execution, body.update());
    case proto::Org::kSuspend:
      return change_standing(execution, body.suspend().oid(), true, body.suspend().reason(), "suspend.oid");
    case proto::Org::kReinstate:
      return change_standing(execution, body.reinstate().oid(), false, "", "reinstate.oid");
    case proto::Org::kExit:
      return exit_org(execution, body.exit());
    case proto::Org::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

constexpr RecordType kOrganisationRecords[] = {record_type<proto::Org, apply_org>(1, 1, "ORG")};
constexpr EffectType kOrganisationEffects[] = {
    effect_type<proto::OrgRegistered>(kEffectOrgRegistered, "registered"),
    effect_type<proto::OrgUpdated>(kEffectOrgUpdated, "updated"),
    effect_type<proto::OrgStatusChanged>(kEffectOrgStatus, "status changed"),
    effect_type<proto::OrgOpenItems>(kEffectOrgOpenItems, "open items changed"),
};
constexpr SubjectFields kOrganisationSubjects[] = {
    subject_fields<proto::OrgState>(SubjectKind::kOrg, "org/", nothing_at_stake),
    subject_fields<proto::OpenItemsState>(SubjectKind::kOpenItems, "open_items/", nothing_at_stake),
};

}  // namespace

const Family kOrganisationFamily = {
    "organisation", kOrganisationRecords, kOrganisationEffects, kOrganisationSubjects, {}};

}  // namespace circula::ledger
