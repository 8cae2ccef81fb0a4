// The exchanges that clear a currency with each other. Their members have accounts at all of them: an organisation is
// a guest at every participant but its home exchange.
#pragma once

#include "ledger/money/account.h"
#include "ledger/money/position.pb.h"

namespace circula::ledger {

// E_STATE if the exchange has a successor but is still a member. Reads nothing before rules 3.
[[nodiscard]] Result<void> check_still_in_charge(Execution& execution, const std::string& exchange,
                                                 std::string_view field);

// An exchange that has a successor is leaving, even without CLEARING `leave`. Reads nothing before rules 3.
[[nodiscard]] proto::ClearingState clearing_of(Execution& execution, const std::string& currency);

// UNSPECIFIED if the exchange has never joined.
[[nodiscard]] proto::ParticipantStatus participant_status(const proto::ClearingState& clearing,
                                                          const std::string& exchange);

// E_CROSS_EXCHANGE unless the exchange has joined and has not left.
[[nodiscard]] Result<void> check_participates(const proto::ClearingState& clearing, const Venue& venue,
                                              std::string_view field);

// The organisation's home exchange if it is a guest at `exchange`; otherwise empty. E_NOT_FOUND.
[[nodiscard]] Result<std::string> home_of_guest(Execution& execution, std::string_view oid,
                                                const std::string& exchange, std::string_view field);

}  // namespace circula::ledger
