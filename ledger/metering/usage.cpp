#include "ledger/metering/usage.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/registered.h"
#include "ledger/disputes/docket.h"
#include "ledger/format/data_digest.h"
#include "ledger/market/order.pb.h"
#include "ledger/market/tariff.h"
#include "ledger/members/identity.h"
#include "ledger/members/suspension.h"
#include "ledger/trade/acceptance.h"
#include "ledger/trade/bill.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/trade/delivery.h"
#include "ledger/trade/hold.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/monthly.h"
#include "ledger/trade/side_checks.h"

namespace circula::ledger {
namespace {

// The state that a count reads and changes.
struct MeteredMonth {
  LiveContract& contract;
  std::uint32_t n;
  proto::MilestoneState& milestone;
  proto::UsageState counts = {};
  proto::Tariff tariff = {};
  OpenItems open_items = {};
};

Result<void> check_count_form(const proto::UsageCount& body) {
  if (body.units() > kUnitsMax)
    return error(Code::E_LIMIT,
                 UserMessage("a count can have at most {} units, not {}", kUnitsMax, body.units()),
                 "count.units");
  if (body.has_log()) return check_data_digest(body.log(), "count.log");
  if (!body.final()) return {};
  return error(Code::E_FORMAT, "a final count requires the digest of the log", "count.log");
}

Result<void> require_counting_side(Execution& execution, const proto::ContractState& contract) {
  const std::string& author = execution.author_oid();
  if (author != contract.seller() && author != contract.buyer())
    return error(Code::E_ROLE, "only the buyer or the seller can submit a count", "count.contract");
  CIRCULA_TRY(execution.require(author, kBusiness | usage(proto::KEY_USAGE_SYSTEM), "count.contract"));
  if (author == contract.buyer()) return {};
  for (const Signer& signer : execution.signers()) {
    CIRCULA_TRY(check_active_at(execution, signer.oid, contract.exchange(),
                                signer.oid == author ? "author" : "signers"));
  }
  return {};
}

Result<void> check_takes_counts(const proto::MilestoneState& milestone) {
  if (!is_metered(milestone))
    return error(Code::E_TERMS, "the contract has no tariff; submit a delivery instead", "count.contract");
  if (milestone.deemed())
    return error(
        Code::E_LATE,
        UserMessage("the seller's count was deemed accepted at {}", format_time(milestone.accepted_at_s())),
        "count.milestone");
  if (milestone.status() <= proto::CONTRACT_STATUS_DELIVERED) return {};
  return error(Code::E_STATE, "the month has been billed or terminated, and accepts no more counts",
               "count.milestone");
}

proto::UsageState counts_of_month(Execution& execution, const MeteredMonth& month) {
  if (auto stored = execution.read<proto::UsageState>(usage_key(month.contract.id, month.n)))
    return *std::move(stored);
  const auto order =
      execution.must_read<proto::OrderState>(order_key(short_id(month.contract.state.order())));
  proto::UsageState counts;
  counts.set_month(month_key(month.milestone.due_s()));
  counts.set_listing(order.listing());
  counts.set_price_version(order.price_version());
  counts.set_currency(order.currency());
  counts.set_budget_minor(month.milestone.amount_minor());
  return counts;
}

proto::MeterReading reading_of(const proto::UsageCount& body, const MeteredMonth& month, Seconds time) {
  proto::MeterReading reading;
  reading.set_units(body.units());
  reading.set_cost_minor(tariff_price(month.tariff, body.units(), month.counts.budget_minor()));
  reading.set_final(body.final());
  if (body.has_log()) *reading.mutable_log() = body.log();
  reading.set_counted_at_s(time);
  return reading;
}

Result<void> bill_reading(Execution& execution, MeteredMonth& month, const proto::MeterReading& reading,
                          proto::BillBasis basis) {
  // Otherwise a count of 0 would release a hold that is frozen or disputed.
  if (reading.cost_minor() == 0) {
    CIRCULA_TRY(permit_on_contract(execution, Action::kReleaseHold, month.contract.id, "count.units"));
    CIRCULA_TRY(execution.permit(Action::kPayOrRepay, Target::of_milestone(month.contract.id, month.n),
                                 "count.units"));
  }
  return write_bill(execution, month.contract, month.n, counted_bill(month.counts, reading, basis),
                    month.open_items);
}

Result<void> start_month(Execution& execution, MeteredMonth& month) {
  const proto::ContractState& contract = month.contract.state;
  CIRCULA_TRY(const auto product, find_registered(execution, contract.product(), "count.contract"));
  if (product.grade() >= kGradeImportant) {
    CIRCULA_TRY(require_for_grade(execution, contract.seller(), product.grade(), "count.contract"));
  }
  const auto hold = live_hold(execution, month.contract.id, month.n);
  if (!hold)
    return error(
        Code::E_NOT_FUNDED,
        UserMessage("the month {} has no hold; the buyer must place one first", month.counts.month()),
        "count.milestone");
  CIRCULA_TRY(check_buyer_can_receive(execution, month.contract, "count.contract"));
  if (!hold->pinned()) pin_hold(execution, month.contract.id, month.n, *hold);
  activate_licence(execution, month.contract.id);
  set_delivering(execution, month.milestone);
  month.milestone.set_mode(proto::DELIVERY_MODE_API);
  month.milestone.set_cure_until_s(month_around(month.milestone.due_s()).to +
                                   contract.cure_days() * kSecondsPerDay);
  proto::DeliveryStarted effect;
  effect.set_n(month.n);
  effect.mutable_start()->set_mode(proto::DELIVERY_MODE_API);
  write_contract(execution, month.contract, kEffectDeliveryStarted, effect, month.open_items);
  return {};
}

// The calls have been served, so neither the licence nor the guards of a delivery apply.
Result<void> complete_month(Execution& execution, MeteredMonth& month) {
  proto::MilestoneState& milestone = month.milestone;
  if (milestone.status() != proto::CONTRACT_STATUS_DELIVERING)
    return error(Code::E_STATE,
                 "metering has not started; the seller must first submit a count that is not final",
                 "count.final");
  end_counting(execution, month.contract, milestone, month.counts);
  CIRCULA_TRY(bill_reading(execution, month, month.counts.seller_count(), proto::BILL_BASIS_SELLER_COUNT));
  proto::MonthCounted effect;
  effect.set_n(month.n);
  effect.set_accept_until_s(milestone.accept_until_s());
  write_contract(execution, month.contract, kEffectMonthCounted, effect, month.open_items);
  return {};
}

Result<void> count_as_seller(Execution& execution, MeteredMonth& month, const proto::MeterReading& reading) {
  if (month.counts.seller_count().final())
    return error(Code::E_STATE, "the seller has already submitted its final count", "count.milestone");
  *month.counts.mutable_seller_count() = reading;
  if (reading.final()) return complete_month(execution, month);
  // A refused running total tells the gateway to stop serving.
  CIRCULA_TRY(check_delivery(execution, month.contract.id, proto::DELIVERY_MODE_API, "count.contract"));
  const std::uint64_t covered = units_within(month.tariff, month.counts.budget_minor());
  month.counts.set_remaining_units(covered - std::min(covered, reading.units()));
  if (month.milestone.status() == proto::CONTRACT_STATUS_DELIVERING) return {};
  return start_month(execution, month);
}

Result<void> count_as_buyer(Execution& execution, MeteredMonth& month, const proto::MeterReading& reading) {
  if (!month.counts.has_seller_count())
    return error(Code::E_NOT_DELIVERED,
                 "metering has not started; the seller must first submit a count that is not final",
                 "count.milestone");
  *month.counts.mutable_buyer_count() = reading;
  if (!reading.final()) return {};
  const proto::MeterReading& sellers = month.counts.seller_count();
  if (!sellers.final()) {
    if (!is_final_count_overdue(execution, month.milestone, month.contract))
      return error(Code::E_NOT_DELIVERED, "the seller must submit its final count first", "count.final");
    CIRCULA_TRY(permit_closing_month(execution, month.contract, month.n, "count.final"));
    month.milestone.set_delivered_at_s(execution.time_s());
    month.milestone.set_cure_until_s(0);
    month.counts.set_remaining_units(0);
  }

  accept_milestone(month.contract, month.milestone, execution.time_s(), false);
  const Wide shortfall = static_cast<Wide>(sellers.units()) - reading.units();
  const bool is_tolerated =
      shortfall * kWholePpm <= static_cast<Wide>(sellers.units()) * month.tariff.tolerance_ppm();
  if ((shortfall > 0 && is_tolerated) || (shortfall < 0 && !sellers.final())) {
    CIRCULA_TRY(bill_reading(execution, month, reading, proto::BILL_BASIS_BUYER_COUNT));
  } else {
    if (!sellers.final()) {
      CIRCULA_TRY(bill_reading(execution, month, sellers, proto::BILL_BASIS_SELLER_COUNT));
    }
    if (reading.cost_minor() < sellers.cost_minor())
      open_count_dispute(execution, month.contract, month.n, reading.cost_minor(), reading.log());
  }
  proto::MilestoneAccepted effect;
  effect.set_n(month.n);
  *effect.mutable_findings() = reading.log();
  write_contract(execution, month.contract, kEffectMilestoneAccepted, effect, month.open_items);
  return {};
}

Result<void> apply_usage(Execution& execution, const proto::Usage& record) {
  if (!record.has_count()) return error(Code::E_FORMAT, "the record specifies no operation", "op");
  const proto::UsageCount& body = record.count();
  CIRCULA_TRY(check_count_form(body));
  CIRCULA_TRY(auto contract, live_contract(execution, body.contract(), "count.contract"));
  CIRCULA_TRY(require_counting_side(execution, contract.state));
  CIRCULA_TRY(auto* milestone, find_milestone(contract, body.milestone(), "count.milestone"));
  CIRCULA_TRY(check_takes_counts(*milestone));
  // Only a termination completes a month before its end.
  if (milestone->status() != proto::CONTRACT_STATUS_DELIVERED) {
    CIRCULA_TRY(check_count_time(*milestone, body.final(), execution.time_s()));
  }

  MeteredMonth month{contract, body.milestone(), *milestone};
  month.counts = counts_of_month(execution, month);
  month.tariff = tariff_of(execution, short_id(month.counts.listing()), month.counts.price_version()).value();
  const auto count_as = execution.author_oid() == contract.state.seller() ? count_as_seller : count_as_buyer;
  CIRCULA_TRY(count_as(execution, month, reading_of(body, month, execution.time_s())));
  execution.change(usage_key(contract.id, month.n), kEffectUsageCounted, month.counts, month.counts);
  adjust_open_items(execution, month.open_items);
  return {};
}

// Silence accepts the seller's count, so a suspended buyer can count. The rule refuses a suspended seller.
bool may_count_while_suspended(const proto::Usage& body) { return body.has_count(); }

std::optional<Veto> counted_calls_guard(Execution& execution, const Target& target) {
  const auto counts = execution.read<proto::UsageState>(usage_key(must(target.contract), target.milestone));
  if (!counts || counts->seller_count().cost_minor() == 0) return std::nullopt;
  // The dispute's own veto takes precedence, because it also prevents closing the month.
  if (pending_dispute(execution, *target.contract, target.milestone)) return std::nullopt;
  return Veto{
      error(Code::E_DELIVERED,
            UserMessage("the seller has counted calls in {}; submit your final count to close the month",
                        counts->month()))};
}

constexpr Action kCountedActions[] = {Action::kReclaimHold};
constexpr Guard kUsageGuards[] = {{kCountedActions, counted_calls_guard}};
constexpr RecordType kUsageRecords[] = {
    record_type<proto::Usage, apply_usage, may_count_while_suspended>(kRecordUsage, 1, "USAGE")
        .with(kByAmountOrGrade)};
constexpr EffectType kUsageEffects[] = {
    effect_type<proto::UsageState>(kEffectUsageCounted, "usage counted"),
    effect_type<proto::MonthCounted>(kEffectMonthCounted, "month counted"),
};
constexpr SubjectFields kUsageSubjects[] = {
    subject_fields<proto::UsageState>(SubjectKind::kUsage, "usage/", nothing_at_stake)};

}  // namespace

const Family kUsageFamily = {"usage", kUsageRecords, kUsageEffects, kUsageSubjects, {}, kUsageGuards};

}  // namespace circula::ledger
