// What the settlement bank says of money that came in, and takes back when it was wrong (record 18 FUNDS_IN,
// version 2): since rules 2 each deposit is a subject, so that a correction can name it.
//
// Invariant: whose money is at the bank stands in accounts alone; a deposit remembers what its record, or
// its last correction, said.
#pragma once

#include "ledger/money/deposit.pb.h"
#include "ledger/money/posting.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kDepositFamily;

inline constexpr std::uint16_t kEffectDepositMade = 1801;
inline constexpr std::uint16_t kEffectDepositCorrected = 1802;

// Who may be given money that comes in: E_NOT_FOUND, E_CROSS_EXCHANGE, E_STATE, and E_ROLE for the guarantee
// fund.
[[nodiscard]] Result<void> check_depositor(Execution& execution, const std::string& oid, const Venue& venue,
                                           bool guarantee_fund, const std::string& field);

// Money comes in for the deposit's owner, or for the fund. The counter-accounts of the bank and of the
// owner.
void pay_in(Postings& postings, const proto::DepositState& deposit, const SubjectKey& of_bank,
            const SubjectKey& of_owner);

}  // namespace circula::ledger
