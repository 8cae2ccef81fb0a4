// The two kinds of deal in an authorised operation's products that no price cap covers. Other products pass both checks.
#pragma once

#include "ledger/market/order.pb.h"
#include "ledger/state/execution.h"
#include "ledger/trade/contract.pb.h"

namespace circula::ledger {

// A free purchase order for a public purpose must not become a commercial licence: E_PURPOSE, E_SCOPE_EXCEEDS.
[[nodiscard]] Result<void> check_public_licence(Execution& execution, const proto::OrderState& order,
                                                const proto::LicenceTerms& terms);

// A reported deal has no unit price or purpose to check, so the department approves it: E_CURRENCY, E_POLICY.
[[nodiscard]] Result<void> check_operated_report(Execution& execution, const proto::ContractReport& report);

}  // namespace circula::ledger
