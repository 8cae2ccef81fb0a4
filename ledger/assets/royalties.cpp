#include "ledger/assets/royalties.h"

#include <algorithm>

#include "ledger/assets/cleared_titles.h"
#include "ledger/assets/lent_rights.h"
#include "ledger/assets/product.pb.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectRoyalties = 1406;

using StoredRates = google::protobuf::RepeatedPtrField<proto::LicensedInput>;

void raise_rate(RoyaltyRates& rates, const std::string& title, std::uint32_t ppm) {
  if (ppm > 0) rates[title] = std::max(rates[title], ppm);
}

RoyaltyRates rates_in(const StoredRates& stored) {
  RoyaltyRates rates;
  for (const proto::LicensedInput& one : stored) raise_rate(rates, one.input(), one.royalty_ppm());
  return rates;
}

StoredRates stored_rates(const RoyaltyRates& rates) {
  StoredRates stored;
  for (const auto& [title, ppm] : rates) {
    proto::LicensedInput& one = *stored.Add();
    one.set_input(title);
    one.set_royalty_ppm(ppm);
  }
  return stored;
}

// Until rules 3 first write the subject, every rate in the title dates from rules 2.
proto::RoyaltiesState royalties_state(Execution& execution, const ShortId& product) {
  if (auto stored = execution.read<proto::RoyaltiesState>(royalties_key(product))) return *std::move(stored);
  proto::RoyaltiesState state;
  if (const auto title = execution.read<proto::TitleState>(title_key(product)))
    *state.mutable_royalties() = stored_rates(rates_in(title->licensed()));
  *state.mutable_earlier_royalties() = state.royalties();
  return state;
}

// Ignores later versions, so that a seller cannot burden a version that it has sold. A superseded version
// has no subject if it had only the rates of rules 2.
RoyaltyRates rates_up_to_version(Execution& execution, const ShortId& product, std::uint32_t version) {
  const proto::RoyaltiesState state = royalties_state(execution, product);
  if (state.royalties().empty() ||
      version == execution.must_read<proto::ProductState>(product_key(product)).versions())
    return rates_in(state.royalties());
  const auto superseded = execution.read<proto::RoyaltiesState>(royalties_key(product, version));
  return rates_in(superseded ? superseded->royalties() : state.earlier_royalties());
}

void write_product_change(Execution& execution, const ShortId& product, proto::RoyaltiesState state) {
  state.set_changed_at_s(execution.time_s());
  execution.change(royalties_key(product), kEffectRoyalties, state, state);
}

// Omits titles that are outside the version's lineage.
RoyaltyRates rates_of_version(Execution& execution, const ShortId& product, std::uint32_t version) {
  const auto made = execution.must_read<proto::ProductVersionState>(product_key(product, version));
  RoyaltyRates rates = rates_up_to_version(execution, product, version);
  for (const std::string& ancestor : made.ancestors()) {
    ClearedTitles::examine(execution, ClearedTitles::Of::kRoyalties, short_id(ancestor), [&] {
      const proto::RoyaltiesState state = royalties_state(execution, short_id(ancestor));
      for (const proto::LicensedInput& one : state.earlier_royalties())
        raise_rate(rates, one.input(), one.royalty_ppm());
      return state.earlier_royalties().empty();
    });
  }
  std::erase_if(rates,
                [&](const auto& rate) { return !std::ranges::binary_search(made.ancestors(), rate.first); });
  return rates;
}

constexpr EffectType kRoyaltiesEffects[] = {
    effect_type<proto::RoyaltiesState>(kEffectRoyalties, "royalties")};
constexpr SubjectFields kRoyaltiesSubjects[] = {
    subject_fields<proto::RoyaltiesState>(SubjectKind::kRoyalties, "royalties/", nothing_at_stake)};

}  // namespace

const Family kRoyaltiesFamily = {"royalties", {}, kRoyaltiesEffects, kRoyaltiesSubjects, {}};

RoyaltyRates required_royalties(Execution& execution, const ShortId& product, std::uint32_t version) {
  const auto head = execution.read<proto::ProductState>(product_key(product));
  if (!head) return {};
  RoyaltyRates rates = rates_of_version(execution, product, version == 0 ? head->versions() : version);
  // One agreement covers all versions, so it also pays the rates of the others.
  for (const auto& [title, ppm] : rates_in(royalties_state(execution, product).royalties()))
    raise_rate(rates, title, ppm);
  return rates;
}

Result<void> record_royalties(Execution& execution, const ShortId& product,
                              const proto::ProductDescription& description, const Lineage& lineage,
                              const std::string& field) {
  if (!execution.rules().has(Feature::kSecuredRoyalties)) return {};
  proto::RoyaltiesState state = royalties_state(execution, product);
  const RoyaltyRates before = rates_in(state.royalties());
  RoyaltyRates rates = required_royalties(execution, product, 0);
  for (const proto::LicensedInput& one : lineage.licensed) raise_rate(rates, one.input(), one.royalty_ppm());
  for (const proto::ProductInput& input : description.inputs()) {
    if (input.version() == 0) continue;  // an asset
    for (const auto& [title, ppm] : rates_of_version(execution, short_id(input.subject()), input.version()))
      raise_rate(rates, title, ppm);
  }
  const auto head = execution.read<proto::ProductState>(product_key(product));
  if (head && before != rates_in(state.earlier_royalties()))
    execution.change(royalties_key(product, head->versions()), kEffectRoyalties, state, state);
  if (rates == before && (!head || head->status() != proto::ASSET_STATUS_CERTIFIED)) return {};
  if (std::ssize(rates) > kLicensedMax)
    return error(Code::E_LIMIT, "a product can have at most 64 licensed inputs", field);
  *state.mutable_royalties() = stored_rates(rates);
  write_product_change(execution, product, std::move(state));
  return {};
}

void record_retirement(Execution& execution, const ShortId& product) {
  if (execution.rules().has(Feature::kSecuredRoyalties))
    write_product_change(execution, product, royalties_state(execution, product));
}

Revision last_product_change(Execution& execution, const ShortId& product) {
  const auto royalties = execution.read<proto::RoyaltiesState>(royalties_key(product));
  if (!royalties || royalties->changed_at_s() == 0) return {};
  const auto state = execution.must_read<proto::ProductState>(product_key(product));
  const std::uint32_t changes = state.versions() - 1 + (state.retired() ? 1 : 0);
  return {product_key(product), changes == 0 ? "" : std::to_string(changes), royalties->changed_at_s()};
}

}  // namespace circula::ledger
