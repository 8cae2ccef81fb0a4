#include "ledger/clearing/clearing.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/clearing/cycle.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/money/liquidity.h"
#include "ledger/money/position.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {
namespace {

Result<void> set_participant_status(Execution& execution, const Venue& venue,
                                    proto::ParticipantStatus status) {
  proto::ClearingState clearing = clearing_of(execution, venue.currency);
  auto& all = *clearing.mutable_participants();
  const auto found = std::ranges::find(all, venue.exchange, &proto::ClearingParticipant::exchange);
  proto::ClearingParticipant& participant = found == all.end() ? *all.Add() : *found;
  if (participant.status() == status) return {};
  participant.set_exchange(venue.exchange);
  participant.set_status(status);
  const auto former =
      std::ranges::count(all, proto::PARTICIPANT_STATUS_LEFT, &proto::ClearingParticipant::status);
  if (all.size() - former > kClearingParticipantsMax)
    return error(Code::E_LIMIT,
                 UserMessage("at most {} exchanges can clear one currency", kClearingParticipantsMax),
                 "join.currency");
  execution.change(clearing_key(venue.currency), kEffectParticipants, clearing, clearing);
  return {};
}

Result<void> join_clearing(Execution& execution, const proto::ClearingJoin& body) {
  if (body.limit_minor() < 0 || body.limit_minor() > kAmountMax)
    return error(Code::E_AMOUNT, UserMessage("the limit must be 0 to {} minor units", kAmountMax),
                 "join.limit_minor");
  const Venue venue{execution.author_oid(), body.currency()};
  CIRCULA_TRY(const auto bank, settlement_bank(execution, venue.exchange, venue.currency, "join.currency"));
  CIRCULA_TRY(execution.require(venue.exchange, kExecutive, "author"));
  CIRCULA_TRY(execution.require(bank.bank(), kExecutive, "signers"));
  CIRCULA_TRY(check_still_in_charge(execution, venue.exchange, "author"));
  if (participant_status(clearing_of(execution, venue.currency), venue.exchange) !=
      proto::PARTICIPANT_STATUS_ACTIVE) {
    CIRCULA_TRY(check_not_late(execution, venue, "author"));
  }
  CIRCULA_TRY(set_participant_status(execution, venue, proto::PARTICIPANT_STATUS_ACTIVE));
  proto::PositionState position = position_of(execution, venue);
  if (position.joined_at_s() == 0) position.set_joined_at_s(execution.time_s());
  position.set_limit_minor(body.limit_minor());
  write_position(execution, venue, position);
  return {};
}

Result<void> leave_clearing(Execution& execution, const proto::ClearingLeave& body) {
  const Venue venue{execution.author_oid(), body.currency()};
  CIRCULA_TRY(execution.require(venue.exchange, kExecutive, "author"));
  CIRCULA_TRY(check_participates(clearing_of(execution, venue.currency), venue, "leave.currency"));
  const bool awaits_cut = position_of(execution, venue).position_minor() != 0;
  return set_participant_status(
      execution, venue, awaits_cut ? proto::PARTICIPANT_STATUS_LEAVING : proto::PARTICIPANT_STATUS_LEFT);
}

void shift_position(Execution& execution, const Venue& venue, std::int64_t amount_minor) {
  proto::PositionState position = position_of(execution, venue);
  position.set_position_minor(position.position_minor() + amount_minor);
  write_position(execution, venue, position);
}

// The counter subject of each line is the other exchange's position, so that statements can name that exchange.
Result<void> move_money(Execution& execution, const proto::ClearingMove& body) {
  const std::string& owner = execution.author_oid();
  const Venue from{body.from(), body.currency()}, to{body.to(), body.currency()};
  CIRCULA_TRY(check_amount(body.amount_minor(), "move.amount_minor"));
  if (from.exchange == to.exchange)
    return error(Code::E_REF, "a move requires two different exchanges", "move.to");
  CIRCULA_TRY(require_finance(execution, owner, body.amount_minor(), "author"));
  CIRCULA_TRY(check_move_route(execution, from, to));
  CIRCULA_TRY(require_account(execution, owner, to, "move.to"));

  Postings debit(execution, from, proto::MONEY_CAUSE_UNSPECIFIED, execution.new_id());
  CIRCULA_TRY(debit.take(owner, body.amount_minor(), position_key(to), "move.amount_minor"));
  CIRCULA_TRY(check_move_capacity(execution, from, to, body.amount_minor()));
  Postings credit(execution, to, proto::MONEY_CAUSE_UNSPECIFIED, execution.new_id());
  credit.credit(owner, body.amount_minor(), position_key(from));
  shift_position(execution, from, -body.amount_minor());
  shift_position(execution, to, body.amount_minor());
  CIRCULA_TRY(const std::string home, home_of_guest(execution, owner, to.exchange, "author"));
  if (const SubjectKey mark = moved_in_key(execution, owner, to); !home.empty() && !execution.exists(mark))
    take_unique(execution, mark, position_key(to));
  std::map<std::string, int> open_items;
  CIRCULA_TRY(debit.write(open_items));
  return credit.commit(std::move(open_items));
}

Result<void> apply_clearing(Execution& execution, const proto::Clearing& body) {
  switch (body.op_case()) {
    case proto::Clearing::kJoin:
      return join_clearing(execution, body.join());
    case proto::Clearing::kMove:
      return move_money(execution, body.move());
    case proto::Clearing::kCut:
      return cut_cycle(execution, body.cut());
    case proto::Clearing::kPaid:
      return record_cycle_paid(execution, body.paid());
    case proto::Clearing::kReceived:
      return record_cycle_received(execution, body.received());
    case proto::Clearing::kLeave:
      return leave_clearing(execution, body.leave());
    case proto::Clearing::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

// A suspended exchange can leave, because that only stops new deals.
bool leaves_clearing(const proto::Clearing& body) { return body.has_leave(); }

// The amount that is moved, paid or received, or a raised limit.
SubjectStake position_stake(Execution& execution, const SubjectKey& key) {
  const auto after = execution.must_read<proto::PositionState>(key);
  const auto before = execution.read_before<proto::PositionState>(key);
  const std::int64_t amount = after.limit_minor() > before.limit_minor()
                                  ? after.limit_minor()
                                  : std::abs(clearing_balance(after) - clearing_balance(before));
  return amount == 0 ? SubjectStake() : SubjectStake{{}, key.substr(key.rfind('/') + 1), amount};
}

constexpr RecordType kClearingRecords[] = {
    record_type<proto::Clearing, apply_clearing, leaves_clearing>(kRecordClearing, 1, "CLEARING")
        .with(kByAmount)};
constexpr EffectType kClearingEffects[] = {
    effect_type<proto::ClearingState>(kEffectParticipants, "clearing updated"),
    effect_type<proto::PositionChanged>(kEffectPosition, "position changed"),
    effect_type<proto::CycleState>(kEffectCycleCut, "cycle cut"),
    effect_type<proto::CyclePaymentReported>(kEffectCyclePaid, "clearing paid"),
    effect_type<proto::CyclePaymentReported>(kEffectCycleReceived, "clearing received"),
};
constexpr SubjectFields kClearingSubjects[] = {
    subject_fields<proto::ClearingState>(SubjectKind::kClearing, "clearing/", nothing_at_stake),
    subject_fields<proto::PositionState>(SubjectKind::kPosition, "position/", position_stake),
    subject_fields<proto::CycleState>(SubjectKind::kCycle, "cycle/", nothing_at_stake),
};

}  // namespace

const Family kClearingFamily = {"clearing", kClearingRecords, kClearingEffects, kClearingSubjects, {},
                                {},         clearing_tasks};

}  // namespace circula::ledger
