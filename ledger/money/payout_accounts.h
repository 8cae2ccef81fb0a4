// Bank accounts to which a payee wants to be paid, so that a payout to another one is noticed. An officer of
// the payee registers one, the settlement bank, which has its details, confirms it, and after a waiting
// period (policy_cooling_ms) it counts.
//
// Orders name a bank account by a digest, and one with the digest of a registered account is an order to
// that: so the first version of the order knows registered accounts, too.
#pragma once

#include <optional>

#include "ledger/money/account.h"
#include "ledger/money/funds.pb.h"
#include "ledger/money/payout_request.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

// Of a payee at an exchange in a currency, with those withdrawn.
inline constexpr int kPayoutAccountsMax = 64;

[[nodiscard]] SubjectKey payout_accounts_key(std::string_view payee, const Venue& venue);

// The one with this digest.
[[nodiscard]] const proto::PayoutAccount* find_payout_account(const proto::PayoutAccountsState& accounts,
                                                              const proto::DataDigest& account);

// Money may go to it: it is not registered, or it counts. E_STATE, E_TOO_SOON.
[[nodiscard]] Result<void> check_payout_account(Execution& execution, const proto::PayoutOrder& order);

// E_HAZARD if the payee has a confirmed account, but the payout goes to another. No rule depends on this.
[[nodiscard]] Result<void> check_confirmed_account(Execution& execution, const proto::PayoutState& payout);

[[nodiscard]] Result<void> register_payout_account(Execution& execution,
                                                   const proto::PayoutAccountRegistration& body);
[[nodiscard]] Result<void> confirm_payout_account(Execution& execution,
                                                  const proto::PayoutAccountConfirmation& body);
[[nodiscard]] Result<void> withdraw_payout_account(Execution& execution,
                                                   const proto::PayoutAccountWithdrawal& body);

// The end of the wait after its confirmation, in which the payee can withdraw the account.
[[nodiscard]] std::int64_t usable_from(const Execution& execution, const proto::PayoutAccount& account);

}  // namespace circula::ledger
