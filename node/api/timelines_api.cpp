// GET /v1/timelines/...: the steps of a deal or a sharing request, oldest first (docs/reference/api.md). Each step cites
// the effect that states it, so that a client can check it against that subject's proof.
#include <algorithm>
#include <map>
#include <ranges>

#include "crypto/try.h"
#include "ledger/disputes/dispute.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/sharing/share.pb.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/delivery.pb.h"
#include "node/api/fields.h"
#include "node/api/readable.h"
#include "node/api/stored_fields.h"
#include "node/api/views.h"
#include "node/openapi/schema.h"
#include "node/views/related_lists.h"

namespace circula::node::api {
namespace {

namespace proto = ledger::proto;
using google::protobuf::Message;
using ledger::Code;
using ledger::Result;
using ledger::SubjectKey;
using ledger::SubjectKind;

constexpr std::uint64_t kTimelineEffectsMax = 10'000;

struct TimelineStep {
  std::string_view name, party = {};
  SubjectKey subject = {};
  std::uint64_t seq = 0, time_ms = 0;
  std::uint32_t milestone = 0;
  std::optional<std::int64_t> amount_minor = {};
  std::string event = {}, reason = {};
};

// By the effect's message.
const std::map<std::string_view, TimelineStep> kDealSteps{
    {"ListingOpened", {"listed"}},
    {"OrderPlaced", {"ordered", "buyer"}},
    {"OrderAccepted", {"order_accepted", "seller"}},
    {"OrderRejected", {"order_rejected"}},
    {"OrderCancelled", {"order_cancelled", "buyer"}},
    {"OrderExpired", {"order_expired"}},
    {"ContractReported", {"reported"}},
    {"ContractSigned", {"signed"}},
    {"ContractAmended", {"amended"}},
    {"ContractTerminated", {"terminated"}},
    {"MilestoneFunded", {"funded", "buyer"}},
    {"MilestoneReleased", {"released"}},
    {"DeliveryStarted", {"delivery_started", "seller"}},
    {"DeliverySuspended", {"delivery_suspended", "seller"}},
    {"DeliveryCompleted", {"delivered", "seller"}},
    {"DeliveryAcknowledged", {"acknowledged", "buyer"}},
    {"DeliveryTerminated", {"delivery_ended", "seller"}},
    {"MonthCounted", {"counted", "seller"}},
    {"MilestoneAccepted", {"accepted", "buyer"}},
    {"MilestoneRejected", {"rejected", "buyer"}},
    {"MilestonesDeemed", {"deemed"}},
    {"MilestoneSettled", {"settled"}},
    {"MilestoneDecided", {"decided"}},
};

// Each effect contains the whole request. Returns the step's name and its text.
std::pair<std::string_view, std::string> sharing_step(const proto::ShareState& before,
                                                      const proto::ShareState& now) {
  if (now.requested_at_s() != before.requested_at_s()) return {"requested", {}};
  if (now.asked_at_s() != before.asked_at_s()) return {"asked", now.reason()};
  if (now.completed_at_s() != before.completed_at_s()) return {"completed", {}};
  if (now.refused_at_s() != before.refused_at_s()) return {"refused", now.reason()};
  if (now.granted_at_s() != before.granted_at_s()) return {"granted", {}};
  if (now.provided_at_s() != before.provided_at_s()) return {"provided", {}};
  if (now.ended_at_s() != before.ended_at_s()) return {"ended", now.reason()};
  if (now.status() != before.status() && now.status() == proto::SHARE_STATUS_SUSPENDED)
    return {"suspended", now.reason()};
  if (now.status() != before.status() && before.status() == proto::SHARE_STATUS_SUSPENDED)
    return {"resumed", {}};
  if (now.corrections() != before.corrections()) return {"defect", now.correction().defect()};
  if (now.correction().corrected_at_s() != before.correction().corrected_at_s())
    return {"corrected", now.correction().response()};
  return {};
}

class Timeline {
 public:
  Timeline(const Backend& backend, const Caller& caller) : backend_(backend), caller_(caller) {}

  // Omits what the caller may not read, such as the order for an arbitrator.
  Result<void> add_deal(const SubjectKey& key, views::HeldViews& rows) {
    std::string order_id, contract_id;
    (ledger::kind_of(key) == SubjectKind::kOrder ? order_id : contract_id) = ledger::first_id_in(key).text();
    if (!order_id.empty()) {
      CIRCULA_TRY(const auto order, stored_fields<proto::OrderState>(backend_, key));
      if (order) contract_id = order->contract();
    }
    std::vector<SubjectKey> keys;
    if (!contract_id.empty()) {
      keys.push_back(ledger::contract_key(ledger::short_id(contract_id)));
      CIRCULA_TRY(const auto contract, stored_fields<proto::ContractState>(backend_, keys.front()));
      if (contract) contract_ = *contract;
      order_id = contract_.order();
      is_purchase_ = order_id == contract_id;
      CIRCULA_TRY(const auto disputes,
                  views::related_places(rows, {contract_id, SubjectKind::kDispute}, {}, kTimelineEffectsMax));
      for (const views::RelatedPlace& place : disputes | std::views::reverse) keys.push_back(place.key);
    }
    rows.release();
    if (!order_id.empty()) {
      keys.insert(keys.begin(), ledger::order_key(ledger::short_id(order_id)));
      CIRCULA_TRY(const auto order, stored_fields<proto::OrderState>(backend_, keys.front()));
      if (order && caller_.may_read_subject(keys.front())) {
        CIRCULA_TRY(add_effects(ledger::listing_key(ledger::short_id(order->listing())), 1));
      }
    }
    for (const SubjectKey& one : keys) {
      CIRCULA_TRY(add_effects(one));
    }
    return {};
  }

  Result<void> add_effects(const SubjectKey& key, std::uint64_t wanted = UINT64_MAX) {
    CIRCULA_TRY(const auto subject, backend_.subject(key));
    if (!subject || !caller_.may_read_subject(key)) return {};
    const std::uint64_t count = std::min(subject->count(), wanted);
    if ((effects_ += count) > kTimelineEffectsMax)
      return ledger::error(Code::E_LIMIT,
                           UserMessage("a timeline covers at most {} changes; read the history of {}",
                                       kTimelineEffectsMax, key));
    CIRCULA_TRY(const auto rows, backend_.index().history(key, 0, count));
    for (const ledger::HistoryRow& row : rows) {
      if (row.log_index >= final_size_) break;
      CIRCULA_TRY(const auto effect, ledger::decode_effect(row.effect));
      CIRCULA_TRY(const auto entry, backend_.index().entry(row.log_index));
      const MessagePtr fields = effect_message(effect.type, effect.fields);
      if (!entry || !fields)
        return ledger::error(Code::E_STORAGE_CORRUPT,
                             UserMessage("cannot parse the stored value of {}", key));
      add({.name = {}, .subject = key, .seq = row.seq, .time_ms = block_time(backend_, entry->height())},
          *fields);
    }
    return {};
  }

  [[nodiscard]] boost::json::array view() {
    std::ranges::stable_sort(steps_, {}, &TimelineStep::time_ms);
    boost::json::array shown;
    for (const TimelineStep& step : steps_) {
      boost::json::object one{{"step", step.name}, {"subject", step.subject}, {"seq", number_text(step.seq)}};
      put_time(one, "time", step.time_ms);
      if (!step.party.empty()) one.emplace("party", step.party);
      if (step.milestone != 0) one.emplace("milestone", step.milestone);
      if (step.amount_minor) one.emplace("amount_minor", std::to_string(*step.amount_minor));
      if (!step.event.empty())
        one.emplace("event", ledger::object_text(ledger::ObjectKind::kEvent, ledger::short_id(step.event)));
      if (!step.reason.empty()) one.emplace("reason", step.reason);
      shown.push_back(std::move(one));
    }
    return shown;
  }

 private:
  void add(TimelineStep step, const Message& effect) {
    if (const auto* share = dynamic_cast<const proto::ShareState*>(&effect)) {
      std::tie(step.name, step.reason) = sharing_step(std::exchange(share_, *share), *share);
      if (!step.name.empty()) steps_.push_back(step);
    } else if (const auto* dispute = dynamic_cast<const proto::DisputeState*>(&effect)) {
      add_dispute_steps(step, *dispute);
    } else if (const auto known = kDealSteps.find(effect.GetDescriptor()->name());
               known != kDealSteps.end()) {
      step.name = known->second.name;
      step.party = known->second.party;
      if (const auto* n = effect.GetDescriptor()->FindFieldByName("n"))
        step.milestone = effect.GetReflection()->GetUInt32(effect, n);
      add_deal_steps(step, effect);
    }
  }

  void add_deal_steps(TimelineStep step, const Message& effect) {
    if (const auto* deemed = dynamic_cast<const proto::MilestonesDeemed*>(&effect)) {
      // The acceptance dates from its deadline, although the ledger records it later.
      for (const std::uint32_t n : deemed->milestones()) {
        TimelineStep& one = steps_.emplace_back(step);
        one.milestone = n;
        if (milestone(n).accepted_at_s() != 0) one.time_ms = ledger::ledger_ms(milestone(n).accepted_at_s());
      }
      return;
    }
    if (const auto* placed = dynamic_cast<const proto::OrderPlaced*>(&effect))
      step.amount_minor = placed->place().total_minor();
    if (const auto* rejected = dynamic_cast<const proto::OrderRejected*>(&effect))
      step.reason = rejected->reason();
    if (const auto* made = dynamic_cast<const proto::ContractSigned*>(&effect))
      step.amount_minor = made->sign().total_minor();
    if (const auto* amended = dynamic_cast<const proto::ContractAmended*>(&effect))
      step.amount_minor = amended->amend().total_minor();
    if (const auto* decided = dynamic_cast<const proto::MilestoneDecided*>(&effect))
      step.amount_minor = decided->price_minor();
    if (const auto* settled = dynamic_cast<const proto::MilestoneSettled*>(&effect)) {
      step.amount_minor = settled->settled_minor();
      step.event = settled->event();
    }
    if (step.name == "reported") step.amount_minor = contract_.total_minor();
    if (step.name == "funded" || step.name == "released")
      step.amount_minor = milestone(step.milestone).amount_minor();
    steps_.push_back(step);
    // A purchase funds all its milestones without an effect on the contract, and its termination returns their money.
    if (!is_purchase_) return;
    if (step.name == "signed") add_payment(step, "funded", *step.amount_minor);
    if (const auto* terminated = dynamic_cast<const proto::ContractTerminated*>(&effect)) {
      std::int64_t sum_minor = 0;
      for (const std::uint32_t n : terminated->milestones()) sum_minor += milestone(n).amount_minor();
      add_payment(step, "returned", sum_minor);
    }
  }

  void add_dispute_steps(TimelineStep step, const proto::DisputeState& dispute) {
    step.milestone = dispute.milestone();
    if (dispute.status() == proto::DISPUTE_STATUS_OPEN) {
      step.name = "disputed";
      if (step.seq == 0) steps_.push_back(step);
      return;
    }
    step.name = dispute.status() == proto::DISPUTE_STATUS_RULED    ? "ruled"
                : dispute.status() == proto::DISPUTE_STATUS_AGREED ? "agreed"
                                                                   : "withdrawn";
    if (step.name != "withdrawn") step.amount_minor = dispute.price_minor();
    steps_.push_back(step);
    add_payment(step, "returned", dispute.refunded_minor());
  }

  void add_payment(TimelineStep step, std::string_view name, std::int64_t amount_minor) {
    step.name = name;
    step.party = name == "funded" ? "buyer" : "";
    step.amount_minor = amount_minor;
    if (amount_minor != 0) steps_.push_back(std::move(step));
  }

  // An amendment may have removed it.
  [[nodiscard]] const proto::MilestoneState& milestone(std::uint32_t n) const {
    return n >= 1 && std::cmp_less_equal(n, contract_.milestones_size())
               ? contract_.milestones(static_cast<int>(n) - 1)
               : proto::MilestoneState::default_instance();
  }

  const Backend& backend_;
  const Caller& caller_;
  const std::uint64_t final_size_ = backend_.final_checkpoint().size;
  std::uint64_t effects_ = 0;
  proto::ContractState contract_;
  bool is_purchase_ = false;
  proto::ShareState share_;  // before the next effect
  std::vector<TimelineStep> steps_;
};

Answer show_timeline(const Backend& backend, std::string_view kind, const Request& request,
                     views::HeldViews& rows) {
  CIRCULA_TRY(const SubjectKey key, readable_key(backend, kind, request));
  CIRCULA_TRY(const auto subject, backend.subject(key));
  if (!subject) return ledger::error(Code::E_NOT_FOUND, UserMessage("there is no {}", key));
  const Caller caller = Caller::of(backend, request.caller);
  Timeline timeline(backend, caller);
  if (kind == "share") rows.release();
  CIRCULA_TRY(kind == "share" ? timeline.add_effects(key) : timeline.add_deal(key, rows));
  return json_answer({{"steps", timeline.view()}});
}

}  // namespace

Routes timeline_routes(const ContextPtr& context) {
  Routes routes;
  for (const std::string kind : {"order", "contract", "share"})
    routes.push_back(
        {Method::get,
         "/v1/timelines/" + kind + "/{id*}",
         Visibility::party,
         {"get" + openapi::camel_case(kind) + "Timeline", "List the steps of a deal or a sharing request",
          "Timeline"},
         when_followed(context, std::bind_front(show_timeline, std::cref(context->backend), kind)),
         {},
         {},
         {Code::E_NOT_FOUND, Code::E_NOT_PARTY, Code::E_LIMIT, Code::E_QUOTA, Code::E_UNAVAILABLE,
          Code::E_NO_VIEWS}});
  return routes;
}

}  // namespace circula::node::api
