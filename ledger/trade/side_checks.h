// Restrictions that the status of a contract's buyer or seller places on the deal. Before rules 3, they read nothing.
#pragma once

#include "ledger/trade/milestone.h"

namespace circula::ledger {

// For the first start of a delivery: E_ORG_SUSPENDED, and in a paid deal E_FROZEN or E_CLAWBACK.
[[nodiscard]] Result<void> check_buyer_can_receive(Execution& execution, const LiveContract& contract,
                                                   const std::string& field);

// For reducing an accepted milestone: if the seller's money is frozen, requires a regulator that can lift the freeze.
[[nodiscard]] Result<void> require_consent_to_reduce(Execution& execution, const LiveContract& contract,
                                                     const std::string& field);

// Whether a regulator that can lift the issuer's freezes, and is not the buyer, has signed. Notes that signature.
[[nodiscard]] bool freeze_authority_signed(Execution& execution, const LiveContract& contract,
                                           const std::string& issuer);

// Whether the author supervises the seller and is not a side, and can thus terminate an abandoned deal.
[[nodiscard]] bool is_by_sellers_regulator(Execution& execution, const proto::ContractState& contract);

}  // namespace circula::ledger
