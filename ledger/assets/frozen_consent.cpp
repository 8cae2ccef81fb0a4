#include "ledger/assets/frozen_consent.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/money/frozen.h"

namespace circula::ledger {

Result<void> require_freeze_regulator(Execution& execution, const std::string& issuer,
                                      std::string_view field) {
  return execution.require(signer_with(execution, {.orders_of = issuer}).value_or(issuer), kExecutive, field,
                           Code::E_FROZEN);
}

Result<void> require_creditors_regulators(Execution& execution, const std::string& creditor,
                                          std::string_view field) {
  if (!execution.rules().has(Feature::kProtectedHolders)) return {};
  const auto frozen = execution.read<proto::FrozenState>(frozen_key(creditor)).value_or(proto::FrozenState());
  for (const proto::FrozenAccounts& accounts : frozen.accounts()) {
    if (!covers(accounts, Venue{})) continue;
    CIRCULA_TRY(require_freeze_regulator(execution, accounts.regulator(), field));
  }
  return {};
}

}  // namespace circula::ledger
