#include "ledger/trade/hold.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/members/identity.h"
#include "ledger/money/position.h"
#include "ledger/state/task.h"
#include "ledger/trade/licence.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

bool is_live(const proto::HoldState& hold, std::int64_t time_s) {
  return hold.status() == proto::HOLD_STATUS_LIVE && (hold.pinned() || time_s < hold.expires_s());
}

std::int64_t earliest_expiry(const proto::ContractState& contract) {
  std::int64_t last_due_s = 0;
  for (const proto::MilestoneState& milestone : contract.milestones())
    last_due_s = std::max(last_due_s, milestone.due_s());
  return last_due_s + (contract.acceptance_days() + kHoldSlackDays) * kSecondsPerDay;
}

// Otherwise a buyer could take its money back, and keep the price and the open contract for nothing.
Result<void> check_not_prepaid(const LiveContract& contract, const std::string& field) {
  if (!contract.is_purchase()) return {};
  return error(Code::E_STATE,
               "a purchase under a standing offer is funded only once; to get the money back, terminate the "
               "contract",
               field);
}

Result<void> check_place(Execution& execution, const proto::HoldPlace& body, const LiveContract& contract,
                         const proto::MilestoneState& milestone) {
  CIRCULA_TRY(check_not_prepaid(contract, "place.contract"));
  if (contract.is_free())
    return error(Code::E_AMOUNT, "the contract is free of charge, so there is nothing to pay",
                 "place.contract");
  if (body.amount_minor() != milestone.amount_minor())
    return error(Code::E_AMOUNT,
                 UserMessage("the hold must equal the milestone's amount, {}",
                             amount_text(milestone.amount_minor(), contract.state.currency())),
                 "place.amount_minor");
  const auto before = execution.read<proto::HoldState>(hold_key(contract.id, body.milestone()));
  if (before && before->status() == proto::HOLD_STATUS_LIVE)
    return error(Code::E_HOLD_EXISTS, "the milestone already has a hold", "place.milestone");
  if (!is_untouched(milestone))
    return error(Code::E_STATE, "the milestone has already been delivered or has ended", "place.milestone");
  if (auto good = check_not_over(execution, contract.id, "place.contract"); !good) return good;
  const std::int64_t earliest_s = earliest_expiry(contract.state);
  if (body.expires_s() >= earliest_s && body.expires_s() > execution.time_s() && body.expires_s() <= kTimeMax)
    return {};
  return error(Code::E_TIME,
               UserMessage("the hold must last until at least {}, to cover the last due date, the acceptance "
                           "period and 5 more days",
                           format_time(std::max(earliest_s, execution.time_s() + 1))),
               "place.expires_s");
}

Result<void> write_hold(Execution& execution, const LiveContract& contract, std::uint32_t n,
                        std::int64_t expires_s, Postings& postings) {
  const SubjectKey key = hold_key(contract.id, n);
  const std::int64_t amount_minor = contract.state.milestones(static_cast<int>(n) - 1).amount_minor();
  CIRCULA_TRY(take_or_name_move(execution, postings, contract.state.buyer(), amount_minor, key,
                                "place.amount_minor"));
  proto::HoldState state;
  state.set_buyer(contract.state.buyer());
  state.set_exchange(contract.state.exchange());
  state.set_currency(contract.state.currency());
  state.set_amount_minor(amount_minor);
  state.set_expires_s(expires_s);
  state.set_status(proto::HOLD_STATUS_LIVE);
  proto::HoldPlaced effect;
  effect.set_amount_minor(amount_minor);
  effect.set_expires_s(expires_s);
  effect.set_exchange(state.exchange());
  effect.set_currency(state.currency());
  execution.change(key, kEffectHoldPlaced, effect, state);
  return {};
}

Result<void> place(Execution& execution, const proto::HoldPlace& body) {
  auto contract = live_contract(execution, body.contract(), "place.contract");
  if (!contract) return contract.error();
  auto milestone = find_milestone(*contract, body.milestone(), "place.milestone");
  if (!milestone) return milestone.error();
  const std::string& buyer = contract->state.buyer();
  if (auto signed_by = require_finance(execution, buyer, body.amount_minor(), "place.contract"); !signed_by)
    return signed_by;
  CIRCULA_TRY(permit_on_contract(execution, Action::kPlaceHold, contract->id, "place.contract"));
  if (auto good = check_place(execution, body, *contract, **milestone); !good) return good;

  Postings postings(execution, contract->venue(), proto::MONEY_CAUSE_HOLD, contract->id);
  CIRCULA_TRY(write_hold(execution, *contract, body.milestone(), body.expires_s(), postings));

  OpenItems open_items;
  (*milestone)->set_status(proto::CONTRACT_STATUS_FUNDED);
  proto::MilestoneFunded funded;
  funded.set_n(body.milestone());
  write_contract(execution, *contract, kEffectMilestoneFunded, funded, open_items);
  if (auto written = postings.write(open_items); !written) return written;
  adjust_open_items(execution, open_items);
  return {};
}

// The milestone waits for money again.
Result<void> free_milestone(Execution& execution, LiveContract& contract, std::uint32_t n,
                            const proto::HoldState& hold, proto::HoldStatus status, proto::MoneyCause cause) {
  Postings postings(execution, contract.venue(), cause, contract.id);
  end_hold(execution, contract.id, n, hold, status, 0, postings);
  OpenItems open_items;
  contract.state.mutable_milestones(static_cast<int>(n) - 1)->set_status(proto::CONTRACT_STATUS_SIGNED);
  proto::MilestoneReleased released;
  released.set_n(n);
  write_contract(execution, contract, kEffectMilestoneReleased, released, open_items);
  if (auto written = postings.write(open_items); !written) return written;
  adjust_open_items(execution, open_items);
  return {};
}

Result<void> release(Execution& execution, const proto::HoldRelease& body) {
  auto contract = live_contract(execution, body.contract(), "release.contract");
  if (!contract) return contract.error();
  auto milestone = find_milestone(*contract, body.milestone(), "release.milestone");
  if (!milestone) return milestone.error();
  const std::string& author = execution.author_oid();
  if (author != contract->state.seller() && author != contract->state.buyer())
    return error(Code::E_ROLE, "only the buyer or the seller can release the hold", "release.contract");
  if (auto signed_by = execution.require(author, kBusiness, "release.contract"); !signed_by) return signed_by;
  const auto hold = live_hold(execution, contract->id, body.milestone());
  if (!hold) return error(Code::E_NOT_FUNDED, "the milestone has no hold", "release.milestone");
  // What has been started is ended by DELIVERY terminate or CONTRACT terminate, which say so to both sides.
  if ((*milestone)->status() != proto::CONTRACT_STATUS_FUNDED)
    return error(Code::E_DELIVERED, "the hold cannot be released because delivery has started",
                 "release.milestone");
  CIRCULA_TRY(check_not_prepaid(*contract, "release.contract"));
  CIRCULA_TRY(permit_on_contract(execution, Action::kReleaseHold, contract->id, "release.contract"));
  CIRCULA_TRY(execution.permit(Action::kPayOrRepay, Target::of_milestone(contract->id, body.milestone()),
                               "release.milestone"));
  return free_milestone(execution, *contract, body.milestone(), *hold, proto::HOLD_STATUS_VOIDED,
                        proto::MONEY_CAUSE_HOLD_VOIDED);
}

// The key is hold/<contract>/<n>.
std::pair<ShortId, std::uint32_t> milestone_of_hold(const SubjectKey& key) {
  const std::string_view parts = std::string_view(key).substr(key.find('/') + 1);
  return {must(crypto::fixed_from_hex<ShortId>(parts.substr(0, parts.find('/')))),
          static_cast<std::uint32_t>(must(crypto::u64_from_decimal(parts.substr(parts.find('/') + 1))))};
}

void keep_pinned(Execution& execution, const SubjectKey& key) {
  const auto [id, n] = milestone_of_hold(key);
  pin_hold(execution, id, n, execution.must_read<proto::HoldState>(key));
}

void expire(Execution& execution, const SubjectKey& key) {
  const auto hold = execution.read<proto::HoldState>(key);
  if (!hold || hold->status() != proto::HOLD_STATUS_LIVE || hold->pinned()) return;
  const auto [id, n] = milestone_of_hold(key);
  LiveContract contract = must(live_contract(execution, std::string(id.text()), {}));
  if (permit_on_contract(execution, Action::kReleaseHold, id, {}) &&
      free_milestone(execution, contract, n, *hold, proto::HOLD_STATUS_EXPIRED,
                     proto::MONEY_CAUSE_HOLD_EXPIRED))
    return;
  // A regulator has stopped the deal, or the buyer's balance is at its limit. The parties release the money later.
  execution.roll_back();
  keep_pinned(execution, key);
}

DueTimes expiry(const proto::HoldState& hold) {
  if (hold.status() != proto::HOLD_STATUS_LIVE || hold.pinned()) return {};
  return {ledger_ms(hold.expires_s())};
}

Result<void> apply_hold(Execution& execution, const proto::Hold& body) {
  switch (body.op_case()) {
    case proto::Hold::kPlace:
      return place(execution, body.place());
    case proto::Hold::kRelease:
      return release(execution, body.release());
    case proto::Hold::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

bool is_open_hold(const proto::HoldState& hold) { return hold.status() == proto::HOLD_STATUS_LIVE; }

constexpr RecordType kHoldRecords[] = {
    record_type<proto::Hold, apply_hold>(19, 1, "HOLD").with(kByAmountOrGrade)};
constexpr EffectType kHoldEffects[] = {
    effect_type<proto::HoldPlaced>(kEffectHoldPlaced, "held"),
    effect_type<proto::HoldPinned>(kEffectHoldPinned, "hold pinned"),
    effect_type<proto::HoldEnded>(kEffectHoldEnded, "hold ended"),
};
constexpr SubjectFields kHoldSubjects[] = {
    subject_fields<proto::HoldState>(SubjectKind::kHold, "hold/", nothing_at_stake)};
constexpr DueTime kExpiry[] = {due_time<proto::HoldState, expiry, &proto::HoldState::buyer>()};
constexpr DueRule kHoldDueRules[] = {{kDueHoldExpires, "hold expires", expire, kExpiry, keep_pinned}};

}  // namespace

const Family kHoldFamily = {"hold",
                            kHoldRecords,
                            kHoldEffects,
                            kHoldSubjects,
                            kHoldDueRules,
                            {},
                            task_rule<proto::HoldState, is_open_hold>};

Result<void> hold_all_milestones(Execution& execution, const LiveContract& contract, OpenItems& open_items,
                                 const std::string& field) {
  CIRCULA_TRY(permit_on_contract(execution, Action::kPlaceHold, contract.id, field));
  // Never written: it makes the error name the whole shortfall.
  Postings trial(execution, contract.venue(), proto::MONEY_CAUSE_HOLD, contract.id);
  CIRCULA_TRY(
      take_or_name_move(execution, trial, contract.state.buyer(), contract.state.total_minor(), {}, field));
  Postings postings(execution, contract.venue(), proto::MONEY_CAUSE_HOLD, contract.id);
  const std::int64_t expires_s = earliest_expiry(contract.state);
  for (int n = 1; n <= contract.state.milestones_size(); ++n) {
    CIRCULA_TRY(write_hold(execution, contract, static_cast<std::uint32_t>(n), expires_s, postings));
  }
  return postings.write(open_items);
}

std::optional<proto::HoldState> live_hold(Execution& execution, const ShortId& contract,
                                          std::uint32_t milestone) {
  auto hold = execution.read<proto::HoldState>(hold_key(contract, milestone));
  if (!hold || !is_live(*hold, execution.time_s())) return std::nullopt;
  return hold;
}

void pin_hold(Execution& execution, const ShortId& contract, std::uint32_t milestone, proto::HoldState hold) {
  hold.set_pinned(true);
  execution.change(hold_key(contract, milestone), kEffectHoldPinned, proto::HoldPinned(), hold);
}

void end_hold(Execution& execution, const ShortId& contract, std::uint32_t milestone, proto::HoldState hold,
              proto::HoldStatus status, std::int64_t posted_minor, Postings& postings) {
  const SubjectKey key = hold_key(contract, milestone);
  proto::HoldEnded effect;
  effect.set_status(status);
  effect.set_posted_minor(posted_minor);
  effect.set_freed_minor(hold.amount_minor() - posted_minor);
  hold.set_status(status);
  execution.change(key, kEffectHoldEnded, effect, hold);
  if (effect.freed_minor() > 0) postings.credit(hold.buyer(), effect.freed_minor(), key);
}

}  // namespace circula::ledger
