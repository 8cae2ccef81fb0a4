#include "ledger/security/security.h"

#include "ledger/assets/protection.h"
#include "ledger/assets/title.h"
#include "ledger/security/exports.h"
#include "ledger/security/gate_tasks.h"
#include "ledger/security/gates.h"

namespace circula::ledger {
namespace {

template <MissingAttestations (*find_missing)(Execution&, const Target&)>
std::optional<Veto> gate_guard(Execution& execution, const Target& target) {
  MissingAttestations missing = find_missing(execution, target);
  if (missing.empty()) return std::nullopt;
  return Veto{std::move(missing.front().refusal)};
}

// Applications and revoked titles are ignored, so that a false claim cannot block the real holder.
std::optional<Veto> more_personal_twin(Execution& execution, const std::string& digest,
                                       proto::PersonalInformation declared) {
  if (digest.empty()) return std::nullopt;
  for (const ShortId& id : listed_titles(execution, digest)) {
    const auto twin = execution.read<proto::AssetState>(asset_key(id));
    if (!twin || twin->certificate().empty() || twin->status() == proto::ASSET_STATUS_REVOKED ||
        !is_less_personal(declared, twin->description().personal_information()))
      continue;
    return Veto{error(Code::E_GRADE_LOWERED, UserMessage("{} covers the same data and is classified as more "
                                                         "personal; apply again with the same classification",
                                                         object_text(ObjectKind::kAsset, id)))};
  }
  return std::nullopt;
}

std::optional<Veto> personal_twin_guard(Execution& execution, const Target& target) {
  if (target.kind == Target::Kind::kData)
    return more_personal_twin(execution, target.digest, proto::PERSONAL_INFORMATION_NONE);
  const auto registered = read_registered(execution, target.id);
  if (!registered || registered->asset() == nullptr) return std::nullopt;
  const proto::TitleState title = title_of(execution, *registered);
  const proto::PersonalInformation declared = registered->asset()->description().personal_information();
  if (auto veto = more_personal_twin(execution, title.data(), declared)) return veto;
  return more_personal_twin(execution, title.grouped(), declared);
}

constexpr Action kNewTitleActions[] = {Action::kCertify, Action::kAdopt};
constexpr Action kGatedUses[] = {Action::kCertify, Action::kDerive};
constexpr Action kGatedProvisions[] = {Action::kProvide};
constexpr Action kGatedDeliveries[] = {Action::kDeliver};
constexpr Action kGatedVersions[] = {Action::kAddVersion};
constexpr Guard kSecurityGuards[] = {{kNewTitleActions, personal_twin_guard},
                                     {kGatedUses, gate_guard<missing_for_use>},
                                     {kGatedProvisions, gate_guard<missing_for_provision>},
                                     {kGatedDeliveries, gate_guard<missing_for_delivery>},
                                     {kGatedVersions, gate_guard<missing_for_version>}};

constexpr EffectType kSecurityEffects[] = {
    effect_type<proto::ExportsState>(kEffectExportCounted, "export counted")};
constexpr SubjectFields kSecuritySubjects[] = {
    subject_fields<proto::ExportsState>(SubjectKind::kExports, "exports/", nothing_at_stake)};

}  // namespace

const Family kSecurityFamily = {"security",      {},        kSecurityEffects, kSecuritySubjects, {},
                                kSecurityGuards, gate_tasks};

}  // namespace circula::ledger
