// The exchange approves a price reduction on behalf of the sale's other payees. Since rules 3, that is not enough if it
// has an interest in the sale.
#pragma once

#include "ledger/state/execution.h"

namespace circula::ledger {

struct ExchangeSale {
  std::string exchange, seller, buyer, product;
};

// Returns `refusal` unless a regulator of the exchange, other than a side, has signed.
[[nodiscard]] Result<void> require_exchange_regulator(Execution& execution, const ExchangeSale& sale,
                                                      Error refusal);

// Requires a regulator (E_POLICY) if the exchange, or an affiliate, is a side or holds right O.
[[nodiscard]] Result<void> require_neutral_approval(Execution& execution, const ExchangeSale& sale,
                                                    const std::string& field);

}  // namespace circula::ledger
