// The bank that is responsible for a pending payout.
//
// Invariant: a pending payout with a payout_bank/ subject is one open item of that bank. A payout ordered before
// rules 3 has no such subject until it is taken over.
#pragma once

#include <map>
#include <string>

#include "ledger/money/funds.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

inline constexpr std::uint16_t kEffectPayoutBank = 2905;

[[nodiscard]] Result<std::string> responsible_bank(Execution& execution, const ShortId& id,
                                                   const proto::PayoutState& payout, std::string_view field);

// Both do nothing before rules 3.
void assign_payout_bank(Execution& execution, const ShortId& id, const std::string& bank,
                        std::map<std::string, int>& open_items);
void discharge_payout_bank(Execution& execution, const ShortId& id, std::map<std::string, int>& open_items);

}  // namespace circula::ledger
