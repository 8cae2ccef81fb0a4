// What the chain's parameters mean to rules.
#pragma once

#include <optional>

#include "ledger/format/genesis.pb.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

// Working days by the holidays and the made-up workdays of the parameters.
[[nodiscard]] WorkCalendar work_calendar(const proto::Parameters& parameters);

// The year for which the members must decide holidays: from 90 days before a chain's holidays end. Nothing for a chain
// that has none. No rule depends on this.
[[nodiscard]] std::optional<std::int32_t> year_without_holidays(const proto::Parameters& parameters,
                                                                Seconds now);

}  // namespace circula::ledger
