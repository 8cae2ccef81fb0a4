#include "ledger/assets/frozen_consent.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/reg_order.h"
#include "ledger/money/frozen.h"

namespace circula::ledger {

Result<void> require_freeze_regulator(Execution& execution, const std::string& issuer,
                                      std::string_view field) {
  const auto signer = std::ranges::find_if(
      execution.signers(), [&](const Signer& one) { return can_lift_freeze(execution, one.oid, issuer); });
  return execution.require(signer == execution.signers().end() ? issuer : signer->oid, kExecutive, field,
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
