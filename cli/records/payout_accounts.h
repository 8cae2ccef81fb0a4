// Bank accounts to which a payee wants to be paid: it registers them, its settlement bank confirms them, and
// people name one by its bank and the last four digits of its number, "ICBC 4711".
//
// The ledger has a digest of an account's details: HMAC-SHA-256 of the form in which references are
// recognised (typed_reference.h), under a salt that lies beside the details. Payee and bank each have the
// details, as they always had; the payee gives the bank the salt, so that it can tell whether they are the
// same.
#pragma once

#include <boost/json/fwd.hpp>

#include "cli/records/record_kind.h"

namespace circula::cli {

// Fills `exchange` from --exchange, or with the exchange that admitted the account's owner.
[[nodiscard]] Result<void> find_exchange(Making& making);

// The functions of `payout-account register`, `confirm` and `withdraw`.
[[nodiscard]] Result<void> register_account(Making& making);
[[nodiscard]] Result<void> confirm_account(Making& making);
[[nodiscard]] Result<void> withdraw_account(Making& making);

// Where an order's --account names a registered account, the order goes to that one: E_USAGE when it names
// several. Any other text stays, with a warning. REQUIRES: payee, exchange and currency stand in the body.
[[nodiscard]] Result<void> choose_payout_account(Making& making);

}  // namespace circula::cli
