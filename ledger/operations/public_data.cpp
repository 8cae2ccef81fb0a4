#include "ledger/operations/public_data.h"

#include <algorithm>

#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/attestations/parties.h"
#include "ledger/market/price_cap.h"
#include "ledger/members/identity.h"
#include "ledger/members/terms.h"
#include "ledger/operations/downstream.h"
#include "ledger/operations/operation.h"
#include "ledger/operations/reserved_data.h"
#include "ledger/trade/lending.h"

namespace circula::ledger {
namespace {

// An expired credential still qualifies, so that a department cannot wait out its restrictions. A revocation
// releases only an organisation that is not a government body.
bool is_restricted_department(Execution& execution, const std::string& oid) {
  const auto credential = execution.read<proto::AttestationState>(
      attested_key(proto::ATTESTATION_KIND_CREDENTIAL, credential_scope(oid, proto::ACTIVITY_DEPARTMENT)));
  return credential && (credential->revoked_at_s() == 0 || is_government_body(execution, oid));
}

bool has_department_applicant(Execution& execution, const Registered& title) {
  const proto::TitleState state = title_of(execution, title);
  return std::ranges::any_of(
      state.applicants(), [&](const std::string& oid) { return is_restricted_department(execution, oid); });
}

// Revoking the credential must not release a second title to reserved data.
bool had_department_applicant(Execution& execution, const Registered& title) {
  const proto::TitleState state = title_of(execution, title);
  return std::ranges::any_of(state.applicants(), [&](const std::string& oid) {
    return execution.exists(
        attested_key(proto::ATTESTATION_KIND_CREDENTIAL, credential_scope(oid, proto::ACTIVITY_DEPARTMENT)));
  });
}

std::optional<Veto> public_data_veto(const Result<void>& check) {
  if (check) return std::nullopt;
  return Veto{check.error()};
}

std::optional<Veto> reserved_resource_guard(Execution& execution, const Target& target) {
  if (target.version != 0) return std::nullopt;
  const auto title = read_registered(execution, target.id);
  if (!title || !is_public_resource(execution, *title)) return std::nullopt;
  if (!operated_title(execution, target.id) && !chain_terms(execution).operation_required() &&
      !has_reserved_data(execution, *title))
    return std::nullopt;
  return Veto{error(
      Code::E_PUBLIC_ASSET,
      UserMessage(
          "{} is a public resource: it is available only as the input of an authorised operator's products",
          shown_key(title->key())))};
}

// A new title to reserved data must be a public resource, which makes it reserved too.
std::optional<Veto> reserved_twin_guard(Execution& execution, const Target& target) {
  const auto first_veto = [&](const std::set<std::string>& digests, const Registered* application) {
    std::optional<Veto> veto;
    for (const std::string& digest : digests) {
      if (!veto) veto = public_data_veto(check_private_title(execution, digest, application));
    }
    return veto;
  };
  if (target.kind == Target::Kind::kData)
    return first_veto(digest_with_groups(execution, target.digest), nullptr);
  const auto title = read_registered(execution, target.id);
  if (!title || title->asset() == nullptr || is_public_resource(execution, *title)) return std::nullopt;
  return first_veto(digest_with_groups(execution, *title), &*title);
}

// A holder of only right H or U can request the class public, which would reserve the title against the holders of O.
std::optional<Veto> reserving_class_guard(Execution& execution, const Target& target) {
  const Registered title = must(read_registered(execution, target.id));
  if (!has_department_applicant(execution, title) ||
      (!chain_terms(execution).operation_required() && !has_reserved_data(execution, title)))
    return std::nullopt;
  return public_data_veto(require_reservation_consent(execution, title, {}));
}

// A reservation reaches the titles that are grouped with a resource, but not the group that the resource joins.
std::optional<Veto> grouped_resource_guard(Execution& execution, const Target& target) {
  if (!operated_title(execution, target.id)) return std::nullopt;
  const Registered title = must(read_registered(execution, target.id));
  if (title.asset() == nullptr || !title_of(execution, title).grouped().empty()) return std::nullopt;
  return Veto{error(Code::E_PUBLIC_ASSET,
                    "the asset has been added to an operation; group the other title with it instead")};
}

std::optional<Veto> barred_resource_veto(Execution& execution, const ShortId& id) {
  if (!operated_title(execution, id) || !has_barred_data(execution, must(read_registered(execution, id))))
    return std::nullopt;
  return Veto{
      error(Code::E_LICENCE_INACTIVE, UserMessage("a regulator ended an operation of the data in {}; add the "
                                                  "resource again with that regulator's signature",
                                                  object_text(ObjectKind::kAsset, id)))};
}

// Existing listings continue, so that one operator's offence does not stop its competitors' sales.
std::optional<Veto> barred_listing_guard(Execution& execution, const Target& target) {
  if (!operated_product(execution, target.id)) return std::nullopt;
  for (const ShortId& id : upstream_titles(execution, target)) {
    if (auto veto = barred_resource_veto(execution, id)) return veto;
  }
  return std::nullopt;
}

// A regulator can withdraw one resource from an operation. Another licence or a share of right U does not replace it.
std::optional<Veto> withdrawn_resource_guard(Execution& execution, const Target& target) {
  const auto operated = operated_product(execution, target.id);
  if (!operated) return std::nullopt;
  const auto upstream = upstream_titles(execution, target);
  const proto::OperationState operation = operation_of(execution, operated->operation_id());
  for (const proto::OperationResource& resource : operation.resources()) {
    const ShortId id = short_id(resource.asset());
    if (std::ranges::count(upstream, id) == 0 || is_grant_running(execution, resource.grant())) continue;
    if (auto veto = barred_resource_veto(execution, id)) return veto;
  }
  return std::nullopt;
}

// The department's signature is the only check of a reported deal's price and purpose.
std::optional<Veto> reporting_department_guard(Execution& execution, const Target& target) {
  const auto operated = operated_product(execution, target.id);
  if (!operated) return std::nullopt;
  const auto scope = credential_scope(operation_of(execution, operated->operation_id()).department(),
                                      proto::ACTIVITY_DEPARTMENT);
  const auto credential = require_attestation(execution, proto::ATTESTATION_KIND_CREDENTIAL, scope, {});
  return credential ? std::nullopt : std::optional(Veto{credential.error()});
}

// A seized share of right U would otherwise replace a purchase, even after the operation.
std::optional<Veto> custodian_derivation_guard(Execution& execution, const Target& target) {
  if (!operated_product(execution, target.id) ||
      held_ppm(right_table(execution, target.id, proto::RIGHT_KIND_USE), target.oid) == 0)
    return std::nullopt;
  return Veto{error(Code::E_PUBLIC_ASSET,
                    "a custodian of right U cannot derive from an operation's product; return the share and "
                    "buy a licence")};
}

std::optional<Veto> operated_resource_guard(Execution& execution, const Target& target) {
  const auto operated = operated_title(execution, target.id).value_or(proto::OperatedState());
  for (const proto::ResourceOperator& row : operated.operators()) {
    if (is_grant_running(execution, row.grant()))
      return Veto{
          error(Code::E_IN_USE,
                UserMessage("the asset is a resource of {}; end the operation or revoke its licence first",
                            object_text(ObjectKind::kOperation, short_id(row.operation_id()))))};
  }
  return std::nullopt;
}

// Whether the shares go back to the title's applicants, for example from the custodian of a seizure.
bool returns_to_applicants(Execution& execution, const Target& target) {
  if (target.recipients.empty()) return false;
  const proto::TitleState title = title_of(execution, must(read_registered(execution, target.id)));
  const auto is_applicant = [&](const std::string& oid) {
    return std::ranges::count(title.applicants(), oid) != 0;
  };
  return !is_applicant(target.provider) && std::ranges::all_of(target.recipients, is_applicant);
}

// A share or a standalone licence would be a sale without a price cap or counted income.
std::optional<Veto> public_disposal_guard(Execution& execution, const Target& target) {
  if (returns_to_applicants(execution, target)) return std::nullopt;
  const auto operated = operated_product(execution, target.id);
  if (!operated) return reserved_resource_guard(execution, target);
  return Veto{
      error(Code::E_PUBLIC_ASSET,
            UserMessage(
                "the product belongs to {}, so its rights stay with the operator; sell it through a listing",
                object_text(ObjectKind::kOperation, short_id(operated->operation_id()))))};
}

std::optional<Veto> public_sale_guard(Execution& execution, const Target& target) {
  const auto operated = operated_product(execution, target.id);
  if (!operated) return reserved_resource_guard(execution, target);
  return public_data_veto(check_operable(execution, operation_of(execution, operated->operation_id()), {}));
}

std::optional<Veto> public_provision_guard(Execution& execution, const Target& target) {
  if (target.kind == Target::Kind::kTitle) {
    // Before certification, the recipient is a first holder that did not apply. Later, other guards apply.
    const auto title = read_registered(execution, target.id);
    if (!title || title->status() == proto::ASSET_STATUS_CERTIFIED) return std::nullopt;
    return public_disposal_guard(execution, target);
  }
  const auto operated = operated_product(execution, target.id);
  if (!operated) return std::nullopt;
  const proto::OperationState operation = operation_of(execution, operated->operation_id());
  for (const std::string& purpose : target.purposes) {
    if (auto veto = public_data_veto(check_operation_purpose(operation, purpose, {}))) return veto;
  }
  return std::nullopt;
}

std::optional<Veto> public_derivation_guard(Execution& execution, const Target& target) {
  const auto operated = operated_title(execution, target.id).value_or(proto::OperatedState());
  const auto row = std::ranges::find(operated.operators(), target.oid, &proto::ResourceOperator::operator_);
  const bool is_product_input = target.kind == Target::Kind::kVersion;  // rather than an asset's source
  if (!is_product_input || row == operated.operators().end() || !is_grant_running(execution, row->grant()))
    return reserved_resource_guard(execution, target);
  if (auto veto = barred_resource_veto(execution, target.id)) return veto;
  return public_data_veto(check_operable(execution, operation_of(execution, row->operation_id()), {}));
}

// A former member can no longer register an account, and a regulator approves its payouts.
std::optional<Veto> treasury_account_guard(Execution& execution, const Target& target) {
  if (!chain_terms(execution).operation_required() || !is_restricted_department(execution, target.oid) ||
      execution.must_read<proto::OrgState>(org_key(target.oid)).status() == proto::ORG_STATUS_EXITED)
    return std::nullopt;
  return Veto{
      error(Code::E_PUBLIC_ASSET, UserMessage("{} is a department and is paid only to a registered payout "
                                              "account; its officer can register the treasury's account",
                                              target.oid))};
}

constexpr Action kPublicDisposals[] = {Action::kDispose, Action::kLendDirect, Action::kReclassify};
constexpr Action kPublicSales[] = {Action::kList, Action::kSell};
constexpr Action kPublicListings[] = {Action::kList, Action::kReport};
constexpr Action kPublicProvisions[] = {Action::kProvide};
constexpr Action kPublicDerivations[] = {Action::kDerive};
constexpr Action kPublicPayouts[] = {Action::kPayAnywhere};
constexpr Action kPublicTwins[] = {Action::kCertify, Action::kAdopt};
constexpr Action kPublicDeregistrations[] = {Action::kDeregister};
constexpr Action kDownstreamUses[] = {Action::kList, Action::kSell, Action::kLendDirect, Action::kDerive};
constexpr Action kPublicClassChanges[] = {Action::kReclassify};
constexpr Action kPublicGroupings[] = {Action::kGroup};
constexpr Action kPublicReports[] = {Action::kReport};
constexpr Guard kPublicDataGuards[] = {
    {kPublicDisposals, public_disposal_guard},         {kPublicSales, public_sale_guard},
    {kPublicProvisions, public_provision_guard},       {kPublicDerivations, public_derivation_guard},
    {kPublicPayouts, treasury_account_guard},          {kPublicTwins, reserved_twin_guard},
    {kPublicDeregistrations, operated_resource_guard}, {kDownstreamUses, ended_operation_guard},
    {kPublicDerivations, redevelopment_guard},         {kPublicProvisions, operator_stake_guard},
    {kPublicDerivations, custodian_derivation_guard},  {kPublicListings, barred_listing_guard},
    {kPublicClassChanges, reserving_class_guard},      {kPublicGroupings, grouped_resource_guard},
    {kPublicReports, reporting_department_guard},      {kDownstreamUses, withdrawn_resource_guard}};

}  // namespace

const Family kPublicDataFamily = {"public_data", {}, {}, {}, {}, kPublicDataGuards};

bool is_public_resource(Execution& execution, const Registered& title) {
  if (title.asset() == nullptr || title.asset()->description().asset_class() != proto::ASSET_CLASS_PUBLIC)
    return false;
  return operated_title(execution, title.id()) || has_department_applicant(execution, title) ||
         (had_department_applicant(execution, title) && has_reserved_data(execution, title));
}

}  // namespace circula::ledger
