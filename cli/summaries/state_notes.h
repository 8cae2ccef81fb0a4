// Warnings and current figures shown below a signing summary, such as balances and competing titles. They come from
// the node and are unverified. A record type does not need any.
#pragma once

#include <string>

#include "cli/summaries/telling.h"
#include "client/nodes/responses.h"

namespace circula::cli {

// In the output language, without the final full stop. Empty when offline.
[[nodiscard]] std::string state_notes(const Summary& summary, const Telling& telling);

// Empty unless the payout is pending and the payee's account is frozen.
[[nodiscard]] std::string payout_freeze_warning(api::PayoutState payout, const Telling& telling);

}  // namespace circula::cli
