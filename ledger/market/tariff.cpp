#include "ledger/market/tariff.h"

#include <fmt/core.h>
#include <algorithm>

namespace circula::ledger {
namespace {

constexpr int kTariffTiersMax = 8;
constexpr std::uint32_t kTolerancePpmMax = 100'000;

std::uint64_t tier_end(const proto::TariffTier& tier) {
  return tier.up_to_units() == 0 ? kUnitsMax : tier.up_to_units();
}

constexpr EffectType kTariffEffects[] = {effect_type<proto::TariffState>(kEffectTariffSet, "tariff set")};
constexpr SubjectFields kTariffSubjects[] = {
    subject_fields<proto::TariffState>(SubjectKind::kTariff, "tariff/", nothing_at_stake)};

}  // namespace

const Family kTariffFamily = {"tariff", {}, kTariffEffects, kTariffSubjects, {}};

Result<void> check_tariff(const proto::Tariff& tariff, const std::string& field) {
  if (tariff.tiers_size() > kTariffTiersMax)
    return error(
        Code::E_LIMIT,
        UserMessage("a tariff can have at most {} tiers, not {}", kTariffTiersMax, tariff.tiers_size()),
        field + ".tiers");
  std::uint64_t start = 0;
  for (int item = 0; item < tariff.tiers_size(); ++item) {
    const proto::TariffTier& tier = tariff.tiers(item);
    const std::string at = fmt::format("{}.tiers[{}]", field, item);
    if (tier_end(tier) <= start || tier_end(tier) > kUnitsMax)
      return error(Code::E_FORMAT,
                   UserMessage("tier {} must end above the previous tier and at no more than {} units; only "
                               "the last tier can be open",
                               item + 1, kUnitsMax),
                   at + ".up_to_units");
    if (tier.price_micros() < 0 || tier.price_micros() > kAmountMax)
      return error(Code::E_AMOUNT,
                   UserMessage("the price of tier {} must be 0 to {} minor units", item + 1,
                               kAmountMax / kMicrosPerMinor),
                   at + ".price_micros");
    start = tier_end(tier);
  }
  if (highest_price_micros(tariff) == 0)
    return error(Code::E_AMOUNT,
                 "the tariff requires a tier with a price; list a free product without a tariff",
                 field + ".tiers");
  if (tariff.tolerance_ppm() <= kTolerancePpmMax) return {};
  return error(Code::E_RATE, "the counting tolerance must be at most 10%", field + ".tolerance_ppm");
}

std::int64_t tariff_price(const proto::Tariff& tariff, std::uint64_t units, std::int64_t budget_minor) {
  Wide micros = 0;
  std::uint64_t priced = 0;
  for (const proto::TariffTier& tier : tariff.tiers()) {
    const std::uint64_t end = std::min(units, tier_end(tier));
    micros += static_cast<Wide>(end - priced) * tier.price_micros();
    priced = end;
  }
  return round_nearest(std::min(micros, static_cast<Wide>(budget_minor) * kMicrosPerMinor), kMicrosPerMinor);
}

std::uint64_t units_within(const proto::Tariff& tariff, std::int64_t budget_minor) {
  Wide left_micros = static_cast<Wide>(budget_minor) * kMicrosPerMinor;
  std::uint64_t units = 0;
  for (const proto::TariffTier& tier : tariff.tiers()) {
    const Wide tier_micros = static_cast<Wide>(tier_end(tier) - units) * tier.price_micros();
    if (tier_micros > left_micros)
      return units + static_cast<std::uint64_t>(left_micros / tier.price_micros());
    left_micros -= tier_micros;
    units = tier_end(tier);
  }
  return units;
}

std::int64_t highest_price_micros(const proto::Tariff& tariff) {
  std::int64_t highest = 0;
  for (const proto::TariffTier& tier : tariff.tiers()) highest = std::max(highest, tier.price_micros());
  return highest;
}

std::optional<proto::Tariff> tariff_of(Execution& execution, const ShortId& listing,
                                       std::uint32_t price_version) {
  if (!execution.rules().has(Feature::kMeteredUse)) return std::nullopt;
  const auto state = execution.read<proto::TariffState>(tariff_key(listing, price_version));
  return state ? std::optional(state->tariff()) : std::nullopt;
}

void write_tariff(Execution& execution, const ShortId& listing, std::uint32_t price_version,
                  const std::string& currency, const proto::Tariff& tariff) {
  proto::TariffState state;
  state.set_currency(currency);
  *state.mutable_tariff() = tariff;
  execution.change(tariff_key(listing, price_version), kEffectTariffSet, state, state);
}

}  // namespace circula::ledger
