// Outages, since rules 4. Leaders add empty blocks to an idle chain, so a long gap between two blocks means that nobody
// could submit a record. An outage can affect any number of objects, so it rewrites none: rules ask response_deadline().
//
// Invariant (I46): no deadline to respond passes between the start of an outage and the end of its grace period, unless
// its period began after the outage.
#pragma once

#include <optional>

#include "ledger/state/registry.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

extern const Family kOutageFamily;

inline constexpr std::uint16_t kEffectOutage = 9;
inline constexpr std::uint16_t kRuleOutage = 2;  // of the entry that records one

// The gap between two blocks from which there was an outage.
[[nodiscard]] std::uint64_t outage_gap_ms(const proto::Parameters& parameters);
// None on a chain that has no outages.
[[nodiscard]] std::optional<std::uint64_t> outage_gap_ms(const ChainContext& chain);

// Writes config/outage. An outage that begins in the grace period of the previous one continues it.
void record_outage(Execution& execution, Seconds from_s, Seconds to_s);

// The exclusive end of a period in which somebody can respond. Omit its start if the state does not have it.
[[nodiscard]] Seconds response_deadline(const Execution& execution, Seconds deadline_s, Seconds began_s = 0);
// The same for a waiting period of a known length.
[[nodiscard]] Seconds end_of_wait(const Execution& execution, Seconds end_s, std::uint64_t length_ms);

}  // namespace circula::ledger
