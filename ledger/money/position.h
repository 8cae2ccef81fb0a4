// An exchange's position in clearing, and the limits that it places on moves, payouts and corrected deposits.
//
// The exchange's cash is its bank account, less pending payouts, payables and a negative position.
//
// Invariants
//  1. no record reduces cash below 0, so every debt to another exchange is covered by money at the debtor's bank;
//  2. no move raises the amount that an exchange is owed above its limit;
//  3. refusals disclose no figure of a position, which members cannot read.
//
// The position stores the pending payouts, because adding them up would take unbounded reads.
#pragma once

#include "ledger/money/funds.pb.h"
#include "ledger/money/participants.h"
#include "ledger/money/posting.h"

namespace circula::ledger {

inline constexpr std::uint16_t kEffectPosition = 3002;

[[nodiscard]] SubjectKey position_key(const Venue& venue);
[[nodiscard]] proto::PositionState position_of(Execution& execution, const Venue& venue);
void write_position(Execution& execution, const Venue& venue, const proto::PositionState& position);

[[nodiscard]] std::int64_t payable_minor(const proto::PositionState& position);
// The amount that other exchanges owe the exchange, less the amount that it owes them.
[[nodiscard]] std::int64_t clearing_balance(const proto::PositionState& position);

// Both exchanges are active and take part: E_CROSS_EXCHANGE, E_ORG_SUSPENDED.
[[nodiscard]] Result<void> check_move_route(Execution& execution, const Venue& from, const Venue& to);
// Their positions allow the move: E_LIMIT, E_FUNDS.
[[nodiscard]] Result<void> check_move_capacity(Execution& execution, const Venue& from, const Venue& to,
                                               std::int64_t amount_minor);

// Postings::take(), but E_FUNDS also names a move that would supply the missing money, if there is one.
[[nodiscard]] Result<void> take_or_name_move(Execution& execution, Postings& postings, const std::string& oid,
                                             std::int64_t amount_minor, const SubjectKey& counter,
                                             const std::string& field);

// The following do nothing at an exchange that has never joined.

// E_FUNDS if the unwritten postings take more from the bank account than the exchange's cash.
[[nodiscard]] Result<void> check_cash_covers(Execution& execution, Postings& postings,
                                             const std::string& field);
// E_CROSS_EXCHANGE if the payee is a guest that would spare the exchange's cash by moving the money home.
[[nodiscard]] Result<void> check_guest_payout(Execution& execution, const proto::PayoutOrder& order);
// Counts a new payout against cash until it ends: E_FUNDS.
[[nodiscard]] Result<void> reserve_cash(Execution& execution, const proto::PayoutOrder& order,
                                        const std::string& field);
void release_cash(Execution& execution, const proto::PayoutState& payout);
// E_OPEN_ITEMS unless the exchange neither owes nor is owed anything in clearing.
[[nodiscard]] Result<void> check_clearing_settled(Execution& execution, const Venue& venue,
                                                  const std::string& field);

}  // namespace circula::ledger
