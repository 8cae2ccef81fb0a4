#include "ledger/trade/delivery.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/registered.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/identity.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/trade/hold.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/monthly.h"
#include "ledger/trade/side_checks.h"
#include "ledger/values/calendar.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectDeliverySuspended = 2002;
constexpr std::uint16_t kEffectDeliveryTerminated = 2005;

// What every operation is about.
struct DeliveryOf {
  LiveContract contract;
  proto::MilestoneState* milestone = nullptr;
  std::uint32_t n = 0;
};

Result<void> check_process(const std::string& name, const std::string& field) {
  const bool plain = std::ranges::all_of(name, [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view("._:-").find(c) != std::string_view::npos;
  });
  if (!plain || name.empty())
    return error(Code::E_FORMAT, "the process name must be 1 to 64 letters, digits, '.', '_', ':' or '-'",
                 field);
  return check_text(name, kProcessNameBytesMax, field);
}

Result<void> wrong_state(const UserMessage& detail) { return error(Code::E_STATE, detail, "milestone"); }

void write(Execution& execution, LiveContract& contract, std::uint16_t effect_type,
           const google::protobuf::Message& effect) {
  OpenItems open_items;
  write_contract(execution, contract, effect_type, effect, open_items);
  adjust_open_items(execution, open_items);
}

// A purchase's later milestones are the periods of a subscription. Without this check, its seller could pin and collect
// all their holds on the first day.
Result<void> check_period_over(const Execution& execution, const LiveContract& contract, std::uint32_t n) {
  if (!contract.is_purchase() || n < 2) return {};
  const Seconds end_s = period_end(contract.state, n);
  if (execution.time_s() >= end_s) return {};
  return error(Code::E_TOO_SOON,
               UserMessage("the period of milestone {} lasts until {}", n, format_time(end_s)), "milestone");
}

Result<void> check_period_begun(const Execution& execution, const DeliveryOf& about) {
  if (about.contract.is_purchase() && about.n > 1 && about.contract.state.milestones(0).delivered_at_s() == 0)
    return wrong_state("the snapshot must be delivered before any period");
  return check_period_over(execution, about.contract, about.n - 1);
}

Result<void> start(Execution& execution, DeliveryOf& about, const proto::DeliveryStart& body) {
  if (body.mode() == proto::DELIVERY_MODE_UNSPECIFIED)
    return error(Code::E_FORMAT, "the delivery requires a mode", "start.mode");
  if (body.environment() == proto::DELIVERY_ENVIRONMENT_UNSPECIFIED)
    return error(Code::E_FORMAT, "the delivery requires an environment", "start.environment");
  for (const auto& [name, field] : {std::pair(&body.provider_process(), "start.provider_process"),
                                    std::pair(&body.consumer_process(), "start.consumer_process")}) {
    if (auto good = check_process(*name, field); !good) return good;
  }
  proto::MilestoneState& milestone = *about.milestone;
  const bool again = milestone.status() == proto::CONTRACT_STATUS_DELIVERING;
  if (again && !milestone.suspended() && !milestone.rejected())
    return wrong_state("the delivery is already in progress");
  const auto hold = live_hold(execution, about.contract.id, about.n);
  const bool funded = about.contract.is_free() || hold.has_value();
  if (!again && is_untouched(milestone) && !about.contract.is_free())
    return error(Code::E_NOT_FUNDED, "the milestone has no hold", "milestone");
  if (!again && !is_untouched(milestone) && milestone.status() != proto::CONTRACT_STATUS_FUNDED)
    return wrong_state("the milestone has already been delivered or has ended");
  if (!funded) return error(Code::E_NOT_FUNDED, "the hold has expired", "milestone");
  if (auto good = check_delivery(execution, about.contract.id, body.mode(), "start.mode"); !good) return good;
  if (!again) {
    CIRCULA_TRY(check_buyer_can_receive(execution, about.contract, "contract"));
    CIRCULA_TRY(check_period_begun(execution, about));
  }

  if (hold && !hold->pinned()) pin_hold(execution, about.contract.id, about.n, *hold);
  activate_licence(execution, about.contract.id);
  // Money that came late does not put the seller in default.
  const std::int64_t cure_until_s = execution.time_s() + about.contract.state.cure_days() * kSecondsPerDay;
  if (!again && milestone.due_s() < cure_until_s) milestone.set_cure_until_s(cure_until_s);
  set_delivering(execution, milestone);
  milestone.set_suspended(false);
  milestone.set_mode(body.mode());
  proto::DeliveryStarted effect;
  effect.set_n(about.n);
  *effect.mutable_start() = body;
  write(execution, about.contract, kEffectDeliveryStarted, effect);
  return {};
}

Result<void> suspend(Execution& execution, DeliveryOf& about) {
  proto::MilestoneState& milestone = *about.milestone;
  if (milestone.status() != proto::CONTRACT_STATUS_DELIVERING || milestone.suspended())
    return wrong_state("no delivery is in progress");
  milestone.set_suspended(true);
  proto::DeliverySuspended effect;
  effect.set_n(about.n);
  write(execution, about.contract, kEffectDeliverySuspended, effect);
  return {};
}

Result<void> complete(Execution& execution, DeliveryOf& about, const proto::DeliveryComplete& body) {
  if (body.has_content() == body.has_endpoint())
    return error(Code::E_DIGEST, "specify either the content digest or the endpoint digest, but not both",
                 "complete");
  const proto::DataDigest& digest = body.has_content() ? body.content() : body.endpoint();
  if (auto good = check_data_digest(digest, body.has_content() ? "complete.content" : "complete.endpoint");
      !good)
    return good;
  proto::MilestoneState& milestone = *about.milestone;
  if (milestone.status() != proto::CONTRACT_STATUS_DELIVERING || milestone.suspended())
    return wrong_state("no delivery is in progress");
  if (milestone.rejected()) {
    const std::int64_t due_s = milestone_deadline(execution, about.contract, milestone.cure_until_s());
    if (execution.time_s() >= due_s)
      return error(Code::E_LATE, UserMessage("the deadline for redelivery passed at {}", format_time(due_s)),
                   "milestone");
  }
  if (auto good = check_delivery(execution, about.contract.id, milestone.mode(), "milestone"); !good)
    return good;
  CIRCULA_TRY(check_period_over(execution, about.contract, about.n));
  const std::int64_t until_s = execution.time_s() + about.contract.state.acceptance_days() * kSecondsPerDay;
  milestone.set_status(proto::CONTRACT_STATUS_DELIVERED);
  milestone.set_delivered_at_s(execution.time_s());
  milestone.set_accept_until_s(until_s);
  if (!milestone.rejected()) milestone.set_cure_until_s(0);
  proto::DeliveryCompleted effect;
  effect.set_n(about.n);
  *effect.mutable_complete() = body;
  effect.set_accept_until_s(until_s);
  write(execution, about.contract, kEffectDeliveryCompleted, effect);
  return {};
}

Result<void> acknowledge(Execution& execution, DeliveryOf& about) {
  if (about.milestone->delivered_at_s() == 0)
    return error(Code::E_NOT_DELIVERED, "the milestone has not been delivered", "milestone");
  // A contract whose last milestone has ended is never written again: its parties are free already.
  if (has_ended(*about.milestone)) return wrong_state("the milestone has ended");
  proto::DeliveryAcknowledged effect;
  effect.set_n(about.n);
  write(execution, about.contract, kEffectDeliveryAcknowledged, effect);
  return {};
}

// The seller gives up: the buyer's money is free.
Result<void> terminate(Execution& execution, DeliveryOf& about) {
  proto::MilestoneState& milestone = *about.milestone;
  if (milestone.status() != proto::CONTRACT_STATUS_DELIVERING)
    return wrong_state("no delivery is in progress");
  const ShortId& id = about.contract.id;
  CIRCULA_TRY(permit_on_contract(execution, Action::kTerminate, id, "contract"));
  CIRCULA_TRY(execution.permit(Action::kPayOrRepay, Target::of_milestone(id, about.n), "milestone"));
  Postings postings(execution, about.contract.venue(), proto::MONEY_CAUSE_HOLD_VOIDED, id);
  if (const auto hold = live_hold(execution, id, about.n))
    end_hold(execution, id, about.n, *hold, proto::HOLD_STATUS_VOIDED, 0, postings);
  milestone.set_status(proto::CONTRACT_STATUS_TERMINATED);
  proto::DeliveryTerminated effect;
  effect.set_n(about.n);
  OpenItems open_items;
  write_contract(execution, about.contract, kEffectDeliveryTerminated, effect, open_items);
  if (auto written = postings.write(open_items); !written) return written;
  adjust_open_items(execution, open_items);
  return {};
}

Result<void> apply_delivery(Execution& execution, const proto::Delivery& body) {
  auto contract = live_contract(execution, body.contract(), "contract");
  if (!contract) return contract.error();
  DeliveryOf about{std::move(*contract), nullptr, body.milestone()};
  auto milestone = find_milestone(about.contract, body.milestone(), "milestone");
  if (!milestone) return milestone.error();
  about.milestone = *milestone;
  const bool by_buyer = body.op_case() == proto::Delivery::kAcknowledge;
  const std::string& side = by_buyer ? about.contract.state.buyer() : about.contract.state.seller();
  const Usages usages = kBusiness | usage(proto::KEY_USAGE_SYSTEM);
  const auto product = find_registered(execution, about.contract.state.product(), "contract");
  if (!product) return product.error();
  auto signed_by = product->grade() >= kGradeImportant
                       ? require_for_grade(execution, side, product->grade(), "contract")
                       : execution.require(side, usages, "contract");
  if (!signed_by) return signed_by;
  CIRCULA_TRY(check_not_metered(*about.milestone));
  switch (body.op_case()) {
    case proto::Delivery::kStart:
      return start(execution, about, body.start());
    case proto::Delivery::kSuspend:
      return suspend(execution, about);
    case proto::Delivery::kComplete:
      return complete(execution, about, body.complete());
    case proto::Delivery::kAcknowledge:
      return acknowledge(execution, about);
    case proto::Delivery::kTerminate:
      return terminate(execution, about);
    case proto::Delivery::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

constexpr RecordType kDeliveryRecords[] = {
    record_type<proto::Delivery, apply_delivery>(kRecordDelivery, 1, "DELIVERY").with(kByAmountOrGrade)};
constexpr EffectType kDeliveryEffects[] = {
    effect_type<proto::DeliveryStarted>(kEffectDeliveryStarted, "delivery started"),
    effect_type<proto::DeliverySuspended>(kEffectDeliverySuspended, "delivery suspended"),
    effect_type<proto::DeliveryCompleted>(kEffectDeliveryCompleted, "delivered"),
    effect_type<proto::DeliveryAcknowledged>(kEffectDeliveryAcknowledged, "delivery acknowledged"),
    effect_type<proto::DeliveryTerminated>(kEffectDeliveryTerminated, "delivery terminated"),
};

}  // namespace

const Family kDeliveryFamily = {"delivery", kDeliveryRecords, kDeliveryEffects, {}, {}};

}  // namespace circula::ledger
