// Restrictions that the status of a contract's buyer or seller places on the deal. Before rules 3, they read nothing.
#pragma once

#include "ledger/trade/milestone.h"

namespace circula::ledger {

// For the first start of a delivery: E_ORG_SUSPENDED, and in a paid deal E_FROZEN or E_CLAWBACK.
[[nodiscard]] Result<void> check_buyer_can_receive(Execution& execution, const LiveContract& contract,
                                                   const std::string& field);

// E_ORG_SUSPENDED while the seller is suspended, and E_TOO_SOON in the grace period after that.
[[nodiscard]] Result<void> check_seller_could_perform(Execution& execution, const LiveContract& contract,
                                                      const std::string& field);

// Whether the buyer can close an overdue month. That releases the rest of the hold, so it is restricted like a termination.
[[nodiscard]] Result<void> permit_closing_month(Execution& execution, const LiveContract& contract,
                                                std::uint32_t n, const std::string& field);

// For any agreed reduction: requires a regulator if the exchange has an interest in the sale.
[[nodiscard]] Result<void> require_neutral_reduction(Execution& execution, const LiveContract& contract,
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
