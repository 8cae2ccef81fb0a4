#include "ledger/trade/bill.h"

#include "ledger/trade/hold.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

void store_bill(Execution& execution, LiveContract& contract, std::uint32_t n, proto::BillState bill,
                Postings& postings) {
  const proto::HoldState hold = must(live_hold(execution, contract.id, n));
  assume(bill.amount_minor() >= 0 && bill.amount_minor() <= hold.amount_minor(), "the hold covers the bill");
  const auto earlier = bill_of(execution, contract.id, n);
  if (earlier && earlier->has_metered() && !bill.has_metered()) *bill.mutable_metered() = earlier->metered();
  bill.set_currency(contract.state.currency());
  execution.change(bill_key(contract.id, n), kEffectBilled, bill, bill);
  if (bill.amount_minor() > 0) {
    if (!hold.pinned()) pin_hold(execution, contract.id, n, hold);
    return;
  }

  proto::MilestoneState& milestone = *contract.state.mutable_milestones(static_cast<int>(n) - 1);
  if (milestone.accepted_at_s() == 0) accept_milestone(contract, milestone, execution.time_s(), false);
  milestone.set_status(proto::CONTRACT_STATUS_CLOSED);
  end_hold(execution, contract.id, n, hold, proto::HOLD_STATUS_VOIDED, 0, postings);
}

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
  Postings postings(execution, contract.venue(), proto::MONEY_CAUSE_HOLD_VOIDED, contract.id);
  store_bill(execution, contract, n, std::move(bill), postings);
  return postings.write(open_items);
}

proto::BillState counted_bill(const proto::UsageState& counts, const proto::MeterReading& reading,
                              proto::BillBasis basis) {
  proto::BillState bill;
  bill.set_amount_minor(reading.cost_minor());
  bill.set_priced_by(basis);
  proto::BilledUsage& metered = *bill.mutable_metered();
  metered.set_month(counts.month());
  metered.set_units(reading.units());
  if (reading.has_log()) *metered.mutable_log() = reading.log();
  metered.set_listing(counts.listing());
  metered.set_price_version(counts.price_version());
  return bill;
}

void end_counting(const Execution& execution, const LiveContract& contract, proto::MilestoneState& milestone,
                  proto::UsageState& counts) {
  milestone.set_status(proto::CONTRACT_STATUS_DELIVERED);
  milestone.set_delivered_at_s(execution.time_s());
  milestone.set_accept_until_s(execution.time_s() + contract.state.acceptance_days() * kSecondsPerDay);
  milestone.set_cure_until_s(0);
  counts.mutable_seller_count()->set_final(true);
  counts.set_remaining_units(0);
}

void bill_running_month(Execution& execution, LiveContract& contract, std::uint32_t n, Postings& postings) {
  const SubjectKey key = usage_key(contract.id, n);
  auto counts = execution.must_read<proto::UsageState>(key);
  end_counting(execution, contract, *contract.state.mutable_milestones(static_cast<int>(n) - 1), counts);
  store_bill(execution, contract, n,
             counted_bill(counts, counts.seller_count(), proto::BILL_BASIS_SELLER_COUNT), postings);
  execution.change(key, kEffectUsageCounted, counts, counts);
}

}  // namespace circula::ledger
