#include "ledger/money/position.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/members/identity.h"
#include "ledger/money/liquidity.h"
#include "ledger/values/amount_text.h"

namespace circula::ledger {
namespace {

Result<void> check_cash(Execution& execution, const Venue& venue, std::int64_t outflow_minor,
                        const std::string& field) {
  if (outflow_minor <= 0 || outflow_minor <= exchange_cash(execution, venue)) return {};
  return error(Code::E_FUNDS,
               UserMessage("{} has too little cash until other exchanges pay it; retry after its settlement "
                           "bank has recorded `clearing received`",
                           venue.exchange),
               field);
}

bool can_move(Execution& execution, const Venue& from, const Venue& to, std::int64_t amount_minor) {
  return check_move_route(execution, from, to) && check_move_capacity(execution, from, to, amount_minor);
}

}  // namespace

SubjectKey position_key(const Venue& venue) { return position_key(venue.exchange, venue.currency); }

proto::PositionState position_of(Execution& execution, const Venue& venue) {
  return execution.read<proto::PositionState>(position_key(venue)).value_or(proto::PositionState());
}

void write_position(Execution& execution, const Venue& venue, const proto::PositionState& position) {
  proto::PositionChanged effect;
  effect.set_change_minor(clearing_balance(position) - clearing_balance(position_of(execution, venue)));
  *effect.mutable_after() = position;
  execution.change(position_key(venue), kEffectPosition, effect, position);
}

std::int64_t payable_minor(const proto::PositionState& position) {
  std::int64_t sum = 0;
  for (const proto::ClearingDebt& debt : position.payables()) sum += debt.amount_minor();
  return sum;
}

std::int64_t clearing_balance(const proto::PositionState& position) {
  return position.position_minor() + position.receivable_minor() - payable_minor(position);
}

Result<void> check_move_route(Execution& execution, const Venue& from, const Venue& to) {
  const proto::ClearingState clearing = clearing_of(execution, from.currency);
  CIRCULA_TRY(check_participates(clearing, from, "move.from"));
  CIRCULA_TRY(check_participates(clearing, to, "move.to"));
  CIRCULA_TRY(active_organisation(execution, from.exchange, "move.from"));
  CIRCULA_TRY(active_organisation(execution, to.exchange, "move.to"));
  return {};
}

Result<void> check_move_capacity(Execution& execution, const Venue& from, const Venue& to,
                                 std::int64_t amount_minor) {
  const proto::PositionState source = position_of(execution, from), target = position_of(execution, to);
  CIRCULA_TRY(check_not_late(execution, from, "move.from"));
  const std::int64_t raised = target.position_minor() + amount_minor;
  // Cycles are not set off against each other, so a late exchange must not become a creditor.
  if (raised > 0) {
    CIRCULA_TRY(check_not_late(execution, to, "move.to"));
  }
  if (raised > 0 && raised + target.receivable_minor() > target.limit_minor())
    return error(Code::E_LIMIT,
                 UserMessage("the move exceeds the clearing limit of {}; move less, wait until the next "
                             "cycle is paid, or ask that exchange to raise its limit",
                             to.exchange),
                 "move.amount_minor");
  // The part that only reduces a positive position needs no cash.
  return check_cash(execution, from, amount_minor - std::max<std::int64_t>(source.position_minor(), 0),
                    "move.amount_minor");
}

Result<void> take_or_name_move(Execution& execution, Postings& postings, const std::string& oid,
                               std::int64_t amount_minor, const SubjectKey& counter,
                               const std::string& field) {
  auto taken = postings.take(oid, amount_minor, counter, field);
  if (taken || taken.error().code != Code::E_FUNDS) return taken;
  const Venue& here = postings.venue();
  const std::int64_t missing = amount_minor - postings.balance(AccountKind::kAvailable, oid);
  const proto::ClearingState clearing = clearing_of(execution, here.currency);
  for (const proto::ClearingParticipant& other : clearing.participants()) {
    const Venue there{other.exchange(), here.currency};
    if (there.exchange == here.exchange || !check_move_route(execution, there, here) ||
        stored_balance(execution, AccountKind::kAvailable, oid, there) < missing)
      continue;
    return error(Code::E_FUNDS,
                 UserMessage("{}; first move {} with `clearing move --from {} --to {}`", taken.error().detail,
                             amount_text(missing, here.currency), there.exchange, here.exchange),
                 field);
  }
  return taken;
}

Result<void> check_cash_covers(Execution& execution, Postings& postings, const std::string& field) {
  const Venue& venue = postings.venue();
  if (!has_position(execution, venue)) return {};
  const std::int64_t before = stored_balance(execution, AccountKind::kBank, venue.exchange, venue);
  return check_cash(execution, venue, before - postings.balance(AccountKind::kBank, venue.exchange), field);
}

Result<void> check_guest_payout(Execution& execution, const proto::PayoutOrder& order) {
  const Venue host{order.exchange(), order.currency()};
  if (!has_position(execution, host)) return {};
  const std::int64_t left_minor =
      stored_balance(execution, AccountKind::kAvailable, order.payee(), host) - order.amount_minor();
  if (position_of(execution, host).position_minor() <= left_minor) return {};
  CIRCULA_TRY(const std::string home, home_of_guest(execution, order.payee(), host.exchange, "order.payee"));
  if (home.empty() || !execution.exists(moved_in_key(execution, order.payee(), host))) return {};
  const Venue at_home{home, host.currency};
  if (!check_not_late(execution, at_home, {}) || !can_move(execution, host, at_home, order.amount_minor()))
    return error(
        Code::E_CROSS_EXCHANGE,
        "the payee has moved money to this exchange since the last cut; retry after the next `clearing cut`",
        "order.exchange");
  return error(Code::E_CROSS_EXCHANGE,
               UserMessage("this exchange keeps its cash for its own members until the next cut; move {} "
                           "with `clearing move --from {} --to {}`, and order the payout there",
                           amount_text(order.amount_minor(), host.currency), host.exchange, home),
               "order.exchange");
}

Result<void> reserve_cash(Execution& execution, const proto::PayoutOrder& order, const std::string& field) {
  const Venue venue{order.exchange(), order.currency()};
  if (!has_position(execution, venue)) return {};
  CIRCULA_TRY(check_cash(execution, venue, order.amount_minor(), field));
  proto::PositionState position = position_of(execution, venue);
  position.set_pending_payouts_minor(position.pending_payouts_minor() + order.amount_minor());
  write_position(execution, venue, position);
  return {};
}

void release_cash(Execution& execution, const proto::PayoutState& payout) {
  const Venue venue{payout.exchange(), payout.currency()};
  if (!has_position(execution, venue)) return;
  proto::PositionState position = position_of(execution, venue);
  if (payout.ordered_at_s() < position.joined_at_s()) return;
  // A payout that preceded the joining within the same second was never counted.
  position.set_pending_payouts_minor(
      std::max<std::int64_t>(position.pending_payouts_minor() - payout.amount_minor(), 0));
  write_position(execution, venue, position);
}

Result<void> check_clearing_settled(Execution& execution, const Venue& venue, const std::string& field) {
  if (!has_position(execution, venue)) return {};
  const proto::PositionState position = position_of(execution, venue);
  if (position.position_minor() == 0 && position.receivable_minor() == 0 && position.payables().empty())
    return {};
  return error(
      Code::E_OPEN_ITEMS,
      UserMessage("the exchange has an open {} clearing position; cut a cycle and record its payments first",
                  venue.currency),
      field);
}

}  // namespace circula::ledger
