#include "ledger/assets/protection.h"

#include <algorithm>

#include "ledger/assets/asset.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectProtection = 1407;
// These bound a product's subject, and the reads of a gate.
constexpr int kPersonalAssetsMax = 256;
constexpr int kLoweredVersionsMax = 128;

void merge_protection(const proto::ProtectionState& from, proto::ProtectionState& into) {
  into.set_personal_information(std::max(into.personal_information(), from.personal_information()));
  for (const std::string& asset : from.assets()) {
    if (std::ranges::find(into.assets(), asset) == into.assets().end()) into.add_assets(asset);
  }
  for (const proto::LoweredVersion& lowered : from.lowered_versions()) {
    const bool is_listed = std::ranges::any_of(into.lowered_versions(), [&](const auto& listed) {
      return listed.version() == lowered.version() && listed.product() == lowered.product();
    });
    if (!is_listed) *into.add_lowered_versions() = lowered;
  }
}

proto::ProtectionState version_protection(Execution& execution, const ShortId& product, std::uint32_t version,
                                          const proto::ProductDescription& description,
                                          const Lineage& lineage) {
  proto::ProtectionState state;
  for (const proto::ProductInput& input : description.inputs())
    merge_protection(protection_of(execution, short_id(input.subject()), input.version()), state);
  if (description.grade() < lineage.grade ||
      is_less_personal(description.personal_information(), state.personal_information())) {
    proto::LoweredVersion& lowered = *state.add_lowered_versions();
    lowered.set_product(std::string(product.text()));
    lowered.set_version(version);
  }
  state.set_personal_information(description.personal_information());
  if (is_impersonal(description.personal_information())) {
    state.clear_personal_information();
    state.clear_assets();
  }
  return state;
}

constexpr EffectType kProtectionEffects[] = {
    effect_type<proto::ProtectionState>(kEffectProtection, "protection")};
constexpr SubjectFields kProtectionSubjects[] = {
    subject_fields<proto::ProtectionState>(SubjectKind::kProtection, "protection/", nothing_at_stake)};

}  // namespace

const Family kProtectionFamily = {"protection", {}, kProtectionEffects, kProtectionSubjects, {}};

proto::ProtectionState protection_of(Execution& execution, const ShortId& title, std::uint32_t version) {
  return execution
      .read<proto::ProtectionState>(version == 0 ? protection_key(title) : protection_key(title, version))
      .value_or(proto::ProtectionState());
}

void protect_asset(Execution& execution, const proto::AssetDescription& description) {
  if (is_impersonal(description.personal_information())) return;
  proto::ProtectionState state;
  state.set_personal_information(description.personal_information());
  state.add_assets(std::string(execution.new_id().text()));
  for (const proto::AssetSource& source : description.sources()) {
    if (!source.asset().empty()) merge_protection(protection_of(execution, short_id(source.asset())), state);
  }
  execution.change(protection_key(execution.new_id()), kEffectProtection, state, state);
}

Result<void> protect_version(Execution& execution, const ShortId& product, std::uint32_t version,
                             const proto::ProductDescription& description, const Lineage& lineage,
                             const std::string& field) {
  if (!execution.rules().has(Feature::kSecurityGates)) return {};
  const proto::ProtectionState state = version_protection(execution, product, version, description, lineage);
  if (state.assets().empty() && !is_impersonal(description.personal_information()))
    return error(Code::E_NO_BASIS,
                 "no input contains personal information; register the personal data as an asset, and use it "
                 "as an input",
                 field + ".personal_information");
  if (state.assets().empty() && state.lowered_versions().empty()) return {};

  proto::ProtectionState all_versions = protection_of(execution, product);
  // The product's holders and licensees would receive such a version without passing its gates.
  if (version > 1 && is_less_personal(all_versions.personal_information(), state.personal_information()))
    return error(Code::E_STATE, "a version cannot be more personal than version 1; register a new product",
                 field + ".personal_information");
  merge_protection(state, all_versions);
  if (all_versions.assets_size() > kPersonalAssetsMax ||
      all_versions.lowered_versions_size() > kLoweredVersionsMax)
    return error(Code::E_LIMIT,
                 "a product's versions can depend on at most 256 personal assets and 128 de-identifications; "
                 "register a new product, or use fewer inputs",
                 field + ".inputs");
  execution.change(protection_key(product), kEffectProtection, all_versions, all_versions);
  execution.change(protection_key(product, version), kEffectProtection, state, state);
  return {};
}

}  // namespace circula::ledger
