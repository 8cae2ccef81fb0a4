// Marks payouts from a guarantee fund. A regulator approves one bank account, so returned money goes back to the fund.
#pragma once

#include "crypto/hash.h"
#include "ledger/format/subject_key.h"

namespace circula::ledger {

[[nodiscard]] inline SubjectKey fund_payout_key(const ShortId& payout) {
  return unique_key("fund_payout", crypto::sha256(payout_key(payout)));
}

}  // namespace circula::ledger
