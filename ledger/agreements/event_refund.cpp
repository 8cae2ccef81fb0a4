#include "ledger/agreements/event_refund.h"

#include "crypto/try.h"
#include "ledger/agreements/agreement.h"
#include "ledger/agreements/income.h"
#include "ledger/agreements/interested_exchange.h"
#include "ledger/agreements/late_refund.h"
#include "ledger/agreements/shared_counters.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/operated.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/successors.h"
#include "ledger/money/posting.h"
#include "ledger/values/amount_text.h"

namespace circula::ledger {
namespace {

// The buyer is credited with what is there; the rest is owed to it.
Result<MoneyByPayee> move_money(Execution& execution, const ShortId& id, const proto::EventState& event,
                                const std::map<std::string, std::int64_t>& payees,
                                RefundShortfall shortfall) {
  Postings postings(execution, {event.exchange(), event.currency()}, proto::MONEY_CAUSE_REFUND,
                    execution.new_id());
  postings.set_claims_max(shortfall.claims_max);
  // The fund of an exchange that has left is not for its successor to spend.
  const bool has_left = exchange_in_charge(execution, event.exchange()) != event.exchange();
  const auto owed = postings.give_back(payees, event.buyer(), event_key(id), execution.new_id(),
                                       has_left ? Postings::Fund::kKeeps : shortfall.fund);
  if (!owed) return owed.error();
  MoneyByPayee money;
  for (const auto& [payee, minor] : *owed) money[payee].owed_minor = minor;
  std::map<std::string, int> open_items;
  if (auto written = postings.write(open_items); !written) return written.error();
  adjust_open_items(execution, open_items);
  return money;
}

// An exchange could otherwise empty its fund by refunding sham sales. Without approval, the buyer gets a claim.
Result<Postings::Fund> approved_use_of_fund(Execution& execution, const proto::EventState& event) {
  if (!execution.rules().has(Feature::kApprovedAdvances) || event.exchange().empty())
    return Postings::Fund::kAdvances;
  const RegionAndIndustry place = seat_of(execution, event.exchange());
  for (const Signer& signer : execution.signers()) {
    if (signer.oid == event.exchange() || signer.oid == event.seller() || signer.oid == event.buyer())
      continue;
    if (!is_regulator(execution, signer.oid)) continue;
    CIRCULA_TRY(
        require_authority(execution, signer.oid, {.in = place}, organisation_out_of_scope("signers")));
    return Postings::Fund::kAdvances;
  }
  return Postings::Fund::kKeeps;
}

Result<void> give_back(Execution& execution, const proto::Refund& body) {
  if (body.event().size() != ShortId::kSize)
    return error(Code::E_FORMAT, "the event id must be 16 bytes", "event");
  if (body.reason() == proto::REFUND_REASON_UNSPECIFIED)
    return error(Code::E_FORMAT, "a refund requires a reason", "reason");
  const ShortId event = ShortId::from(crypto::as_bytes(body.event()));
  const auto state = execution.read<proto::EventState>(event_key(event));
  if (!state)
    return error(Code::E_UNKNOWN_EVENT, UserMessage("{} does not exist", event_key(event)), "event");
  // Off the exchange both sides agree; on it the exchange, which moves the money, stands for the buyer.
  const bool posts = !state->exchange().empty();
  const std::string other =
      posts ? exchange_of_deal(execution, state->exchange(), state->seller(), state->buyer())
            : state->buyer();
  if (auto signed_by = require_each(execution, {state->seller(), other}, kBusiness, "event", Code::E_POLICY);
      !signed_by)
    return signed_by;
  if (posts) {
    CIRCULA_TRY(execution.permit(
        Action::kPayOrRepay, Target::of_milestone(short_id(state->contract()), state->milestone()), "event"));
    CIRCULA_TRY(require_neutral_approval(
        execution, {state->exchange(), state->seller(), state->buyer(), state->product()}, "event"));
    CIRCULA_TRY(require_late_refund_approval(execution, body, "event"));
    CIRCULA_TRY(require_exposed_payees(execution, body, "event"));
  }
  CIRCULA_TRY(const auto fund, approved_use_of_fund(execution, *state));
  return execute_refund(execution, body, {.fund = fund});
}

constexpr RecordType kEventRefundRecords[] = {
    record_type<proto::Refund, give_back>(24, 1, "REFUND").with(kByAmountOrGrade)};
constexpr EffectType kEventRefundEffects[] = {
    effect_type<proto::EventRefunded>(kEffectEventRefunded, "refunded")};

}  // namespace

const Family kRefundFamily = {"refund", kEventRefundRecords, kEventRefundEffects, {}, {}};

Result<void> execute_refund(Execution& execution, const proto::Refund& body, RefundShortfall shortfall) {
  const ShortId event = short_id(body.event());
  auto state = execution.must_read<proto::EventState>(event_key(event));
  const std::vector<IncomeNode> nodes = read_nodes(execution, event);
  const LedgerAgreements agreements(execution);
  const LedgerBook book(execution, origin_at(state.exchange()));
  const auto reversed = refund(nodes, body.amount_minor(), agreements, book);
  if (!reversed && reversed.error().code == Code::E_REFUND_EXCEEDS)
    return error(Code::E_REFUND_EXCEEDS,
                 UserMessage("only {} of the sale remains refundable",
                             amount_text(left_of(nodes.at(0)), state.currency())),
                 "amount_minor");
  if (!reversed) return error(reversed.error().code, reversed.error().detail, "amount_minor");

  state.set_refunded_minor(state.refunded_minor() + body.amount_minor());
  proto::EventRefunded effect;
  effect.set_amount_minor(body.amount_minor());
  effect.set_reason(body.reason());
  effect.set_refunded_minor(state.refunded_minor());
  effect.set_refund(std::string(execution.new_id().text()));
  execution.change(event_key(event), kEffectEventRefunded, effect, state);
  count_operation_income(execution, short_id(state.product()), -effect.amount_minor());
  Result<MoneyByPayee> money = MoneyByPayee();
  if (!state.exchange().empty())
    money = move_money(execution, event, state, sums_by_payee(*reversed, nodes), shortfall);
  if (!money) return money.error();
  return write_refund(execution,
                      {.cause = proto::INCOME_CAUSE_REFUND,
                       .event = event,
                       .contract = state.contract(),
                       .payer = state.buyer(),
                       .currency = state.currency(),
                       .time_s = state.time_s(),
                       .exchange = state.exchange()},
                      *reversed, nodes, std::move(*money));
}

}  // namespace circula::ledger
