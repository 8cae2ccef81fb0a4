// Graduated tariffs: each unit costs the price of its own tier, and a month's sum is rounded once.
//
// Invariant: tariff/<listing>/<price version> never changes, so a purchase order and its contract keep their tariff.
//
// The tolerance is part of the tariff because a buyer can always deduct it, so the seller prices it in. The last tier
// can be closed because price lists often end with "on request".
#pragma once

#include "ledger/market/tariff.pb.h"
#include "ledger/state/registry.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {

extern const Family kTariffFamily;

inline constexpr std::uint16_t kEffectTariffSet = 1505;
inline constexpr std::int64_t kMicrosPerMinor = 1'000'000;
inline constexpr std::uint64_t kUnitsMax = kAmountMax;

// E_FORMAT, E_LIMIT, E_AMOUNT, E_RATE. The other functions require a tariff that passes.
[[nodiscard]] Result<void> check_tariff(const proto::Tariff& tariff, const std::string& field);

// The price of a month's units in minor units, at most `budget_minor`. Units beyond a monthly limit cost nothing.
[[nodiscard]] std::int64_t tariff_price(const proto::Tariff& tariff, std::uint64_t units,
                                        std::int64_t budget_minor = kAmountMax);
// The number of units that a budget pays for in full, at most the monthly limit or kUnitsMax.
[[nodiscard]] std::uint64_t units_within(const proto::Tariff& tariff, std::int64_t budget_minor);
[[nodiscard]] std::int64_t highest_price_micros(const proto::Tariff& tariff);

// Empty if the listing has a fixed price or is free. Reads nothing under rules without tariffs.
[[nodiscard]] std::optional<proto::Tariff> tariff_of(Execution& execution, const ShortId& listing,
                                                     std::uint32_t price_version);
void write_tariff(Execution& execution, const ShortId& listing, std::uint32_t price_version,
                  const std::string& currency, const proto::Tariff& tariff);

}  // namespace circula::ledger
