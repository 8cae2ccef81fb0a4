#include "ledger/trade/bill.h"

#include "ledger/trade/hold.h"

namespace circula::ledger {
namespace {

constexpr EffectType kBillEffects[] = {effect_type<proto::BillState>(kEffectBilled, "billed")};
constexpr SubjectFields kBillSubjects[] = {
    subject_fields<proto::BillState>(SubjectKind::kBill, "bill/", nothing_at_stake)};

}  // namespace

const Family kBillFamily = {"bill", {}, kBillEffects, kBillSubjects, {}};

std::optional<proto::BillState> bill_of(Execution& execution, const ShortId& contract, std::uint32_t n) {
  if (!execution.rules().has(Feature::kBills)) return std::nullopt;
  return execution.read<proto::BillState>(bill_key(contract, n));
}

Result<void> write_bill(Execution& execution, LiveContract& contract, std::uint32_t n, proto::BillState bill,
                        OpenItems& open_items) {
  const proto::HoldState hold = must(live_hold(execution, contract.id, n));
  assume(bill.amount_minor() >= 0 && bill.amount_minor() <= hold.amount_minor(), "the hold covers the bill");
  const auto earlier = bill_of(execution, contract.id, n);
  if (earlier && earlier->has_metered() && !bill.has_metered()) *bill.mutable_metered() = earlier->metered();
  bill.set_currency(contract.state.currency());
  execution.change(bill_key(contract.id, n), kEffectBilled, bill, bill);
  if (bill.amount_minor() > 0) {
    if (!hold.pinned()) pin_hold(execution, contract.id, n, hold);
    return {};
  }

  proto::MilestoneState& milestone = *contract.state.mutable_milestones(static_cast<int>(n) - 1);
  if (milestone.accepted_at_s() == 0) accept_milestone(contract, milestone, execution.time_s(), false);
  milestone.set_status(proto::CONTRACT_STATUS_CLOSED);
  Postings postings(execution, contract.venue(), proto::MONEY_CAUSE_HOLD_VOIDED, contract.id);
  end_hold(execution, contract.id, n, hold, proto::HOLD_STATUS_VOIDED, 0, postings);
  return postings.write(open_items);
}

}  // namespace circula::ledger
