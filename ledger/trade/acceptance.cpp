#include "ledger/trade/acceptance.h"

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/identity.h"
#include "ledger/trade/delivery.pb.h"
#include "ledger/trade/milestone.h"
#include "ledger/trade/monthly.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectMilestoneRejected = 2202;
constexpr std::uint16_t kEffectMilestonesDeemed = 2203;
constexpr std::uint16_t kEffectAcceptanceExtended = 2204;

std::uint32_t score_of(const proto::Acceptance& body) {
  return body.op_case() == proto::Acceptance::kAccept ? body.accept().score_ppm() : body.reject().score_ppm();
}

Result<void> check_form(const proto::Acceptance& body) {
  if (body.op_case() == proto::Acceptance::OP_NOT_SET)
    return error(Code::E_FORMAT, "the record specifies no operation", "op");
  const bool accepts = body.op_case() == proto::Acceptance::kAccept;
  if (score_of(body) > kWholePpm)
    return error(Code::E_FORMAT,
                 UserMessage("the score must be at most 1,000,000 ppm, not {}", score_of(body)),
                 accepts ? "accept.score_ppm" : "reject.score_ppm");
  if (body.has_findings()) return check_data_digest(body.findings(), "findings");
  if (accepts) return {};
  return error(Code::E_FORMAT, "a rejection requires the digest of the findings", "findings");
}

Result<void> check_state(const proto::MilestoneState& milestone) {
  if (milestone.deemed())
    return error(
        Code::E_LATE,
        UserMessage("the delivery was deemed accepted at {}", format_time(milestone.accepted_at_s())),
        "milestone");
  if (milestone.status() == proto::CONTRACT_STATUS_DELIVERED) return {};
  if (milestone.accepted_at_s() != 0)
    return error(Code::E_STATE, "the delivery has already been accepted", "milestone");
  return error(Code::E_NOT_DELIVERED, "no delivery is awaiting acceptance", "milestone");
}

// To the state as it counts, and written down as what the record says.
template <class Effect>
void write(Execution& execution, LiveContract& contract, const proto::Acceptance& body,
           std::uint16_t effect_type, Effect effect) {
  effect.set_n(body.milestone());
  effect.set_score_ppm(score_of(body));
  if (body.has_findings()) *effect.mutable_findings() = body.findings();
  OpenItems open_items;
  write_contract(execution, contract, effect_type, effect, open_items);
  adjust_open_items(execution, open_items);
}

Result<void> judge(Execution& execution, const proto::Acceptance& body) {
  if (auto good = check_form(body); !good) return good;
  auto contract = live_contract(execution, body.contract(), "contract");
  if (!contract) return contract.error();
  auto found = find_milestone(*contract, body.milestone(), "milestone");
  if (!found) return found.error();
  if (auto signed_by = execution.require(contract->state.buyer(), kBusiness, "contract"); !signed_by)
    return signed_by;
  proto::MilestoneState& milestone = **found;
  CIRCULA_TRY(check_not_metered(milestone));
  if (auto good = check_state(milestone); !good) return good;

  if (body.op_case() == proto::Acceptance::kAccept) {
    accept_milestone(*contract, milestone, execution.time_s(), false);
    write(execution, *contract, body, kEffectMilestoneAccepted, proto::MilestoneAccepted());
    return {};
  }
  set_delivering(execution, milestone);
  // Once: who delivers the same again would hold the buyer's money for ever. Who was early has its date.
  if (!milestone.rejected())
    milestone.set_cure_until_s(
        std::max(milestone.due_s(), execution.time_s() + contract->state.cure_days() * kSecondsPerDay));
  milestone.set_rejected(true);
  proto::MilestoneRejected effect;
  effect.set_cure_until_s(milestone.cure_until_s());
  write(execution, *contract, body, kEffectMilestoneRejected, std::move(effect));
  return {};
}

DueTimes answers_end(const proto::ContractState& contract) {
  DueTimes times;
  for (const proto::MilestoneState& milestone : contract.milestones()) {
    if (milestone.status() == proto::CONTRACT_STATUS_DELIVERED)
      times.insert(ledger_ms(milestone.accept_until_s()));
  }
  return times;
}

// Due work, on contract/<id>.
void deem(Execution& execution, const SubjectKey& key) {
  auto state = execution.read<proto::ContractState>(key);
  const auto id = crypto::from_hex(std::string_view(key).substr(key.find('/') + 1));
  if (!state || !id) return;
  LiveContract contract{ShortId::from(*id), std::move(*state)};
  const DueTimes before = answers_end(contract.state);
  proto::MilestonesDeemed effect;
  for (const std::uint32_t n : deem_accepted(execution, contract)) effect.add_milestones(n);
  if (effect.milestones().empty()) {
    if (answers_end(contract.state) == before) return;  // a record has written it down with its own effect
    proto::AcceptanceExtended extended;
    extended.set_accept_until_s(execution.chain().outage.grace_until_s());
    for (const std::uint64_t end_ms : answers_end(contract.state)) {
      if (execution.rules().has(Feature::kFrozenAcceptance) && !before.contains(end_ms))
        extended.set_accept_until_s(static_cast<std::int64_t>(end_ms / 1000));
    }
    return execution.change(key, kEffectAcceptanceExtended, extended, contract.state);
  }
  OpenItems open_items;
  write_contract(execution, contract, kEffectMilestonesDeemed, effect, open_items);
  adjust_open_items(execution, open_items);
}

// Silence accepts, so that a suspended buyer, too, can say that it got nothing.
bool defends_money(const proto::Acceptance& body) { return body.op_case() == proto::Acceptance::kReject; }

constexpr RecordType kAcceptanceRecords[] = {
    record_type<proto::Acceptance, judge, defends_money>(22, 1, "ACCEPTANCE").with(kByAmountOrGrade)};
constexpr EffectType kAcceptanceEffects[] = {
    effect_type<proto::MilestoneAccepted>(kEffectMilestoneAccepted, "accepted"),
    effect_type<proto::MilestoneRejected>(kEffectMilestoneRejected, "rejected"),
    effect_type<proto::MilestonesDeemed>(kEffectMilestonesDeemed, "deemed accepted"),
};
constexpr EffectType kLateAcceptanceEffects[] = {
    effect_type<proto::AcceptanceExtended>(kEffectAcceptanceExtended, "acceptance period extended")};
constexpr DueTime kAnswersEnd[] = {
    due_time<proto::ContractState, answers_end, &proto::ContractState::buyer>()};
constexpr DueRule kAcceptanceDueRules[] = {{kDueDeemedAcceptance, "deemed acceptance", deem, kAnswersEnd}};

}  // namespace

const Family kAcceptanceFamily = {
    "acceptance", kAcceptanceRecords, kAcceptanceEffects, {}, kAcceptanceDueRules};
const Family kLateAcceptanceFamily = {"late_acceptance", {}, kLateAcceptanceEffects, {}, {}};

}  // namespace circula::ledger
