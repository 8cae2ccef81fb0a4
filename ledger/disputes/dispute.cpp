#include "ledger/disputes/dispute.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/custody.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/protection.h"
#include "ledger/assets/title.h"
#include "ledger/assets/withdrawal.h"
#include "ledger/disputes/outcome.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/outage.h"
#include "ledger/members/terms.h"
#include "ledger/state/task.h"
#include "ledger/trade/hold.h"
#include "ledger/trade/licence.h"

namespace circula::ledger {
namespace {

constexpr int kSubmissionsPerSideMax = 16;

// `deal` is a ContractState or a DisputeState.
Result<void> require_disputing_side(Execution& execution, const auto& deal) {
  const std::string& author = execution.author_oid();
  if (author != deal.seller() && author != deal.buyer())
    return error(Code::E_ROLE, "only the buyer or the seller can open a dispute or reply in it", "author");
  return execution.require(author, kExecutive, "author");
}

void add_submission(const Execution& execution, proto::DisputeState& dispute, const std::string& by,
                    const proto::DataDigest& evidence) {
  proto::DisputeSubmission& submission = *dispute.add_submissions();
  submission.set_by(by);
  submission.set_submitted_at_s(execution.time_s());
  *submission.mutable_evidence() = evidence;
}

// --- open

struct DisputeWindow {
  proto::DisputeEntitlement entitlement;
  Seconds from_s = 0;  // 0: the window has not started to run
};

Result<DisputeWindow> window_after_recall(Execution& execution, const proto::LicenceState& licence,
                                          const std::string& id) {
  const Target sold = Target::at_version(short_id(licence.product()), licence.product_version());
  for (const StandingOrder& order : standing_orders(execution, sold)) {
    if (order.id.text() == id && execution.exists(recall_key(order.id)))
      return DisputeWindow{proto::DISPUTE_ENTITLEMENT_RECALL,
                           execution.must_read<proto::RegOrderState>(reg_order_key(order.id)).from_s()};
  }
  return error(Code::E_REF, "the regulatory order is not a recall in force on the purchased data",
               "open.reg_order");
}

Result<DisputeWindow> window_after_withdrawal(Execution& execution, const proto::LicenceState& licence,
                                              const std::string& asset) {
  const auto protection = protection_of(execution, short_id(licence.product()), licence.product_version());
  const Seconds received_s =
      custody_of(execution, short_id(licence.contract()), licence.licensee()).received_at_s();
  if (received_s != 0 && std::ranges::count(protection.assets(), asset) != 0) {
    const auto newest = execution.read<proto::WithdrawalState>(withdrawal_key(short_id(asset)));
    if (newest && newest->withdrawn_at_s() >= received_s)
      return DisputeWindow{proto::DISPUTE_ENTITLEMENT_CONSENT, newest->withdrawn_at_s()};
  }
  return error(Code::E_REF, "no withdrawal of consent for this asset affects the delivered data",
               "open.asset");
}

// A first instalment activates the whole licence. Either side can cause a later one to stay unpaid, so the forum decides
// whether the licence ends.
bool can_contest_unpaid_licence(Execution& execution, const LiveContract& contract, std::uint32_t n) {
  const auto is_unpaid = [&](const proto::MilestoneState& one) {
    // A price of 0 closes a milestone that was never delivered.
    const bool is_cancelled = one.status() == proto::CONTRACT_STATUS_CLOSED && one.delivered_at_s() == 0;
    return one.status() == proto::CONTRACT_STATUS_TERMINATED || is_cancelled ||
           (is_untouched(one) && execution.time_s() >= one.due_s());
  };
  return contract.state.milestones(static_cast<int>(n) - 1).status() == proto::CONTRACT_STATUS_SETTLED &&
         std::ranges::any_of(contract.state.milestones(), is_unpaid) &&
         execution.must_read<proto::LicenceState>(licence_key(contract.id)).status() !=
             proto::LICENCE_STATUS_TERMINATED &&
         !is_exhausted(execution, contract.id, n, proto::DISPUTE_ENTITLEMENT_UNPAID);
}

Result<DisputeWindow> dispute_window(Execution& execution, const LiveContract& contract,
                                     const proto::DisputeOpen& body) {
  const bool by_buyer = execution.author_oid() == contract.state.buyer();
  if (body.reg_order().empty() && body.asset().empty()) {
    const Seconds accepted_s =
        contract.state.milestones(static_cast<int>(body.milestone()) - 1).accepted_at_s();
    if (!by_buyer && can_contest_unpaid_licence(execution, contract, body.milestone())) {
      const Seconds expiry_s =
          execution.must_read<proto::LicenceState>(licence_key(contract.id)).terms().to_s();
      return DisputeWindow{proto::DISPUTE_ENTITLEMENT_UNPAID, std::max(accepted_s, expiry_s)};
    }
    return DisputeWindow{by_buyer ? proto::DISPUTE_ENTITLEMENT_BUYER : proto::DISPUTE_ENTITLEMENT_SELLER,
                         accepted_s};
  }
  if (!by_buyer)
    return error(Code::E_ROLE, "only the buyer can cite a recall or a withdrawal of consent", "author");
  if (!body.reg_order().empty() && !body.asset().empty())
    return error(Code::E_FORMAT, "cite either a recall or a withdrawal of consent, but not both",
                 "open.asset");
  const auto licence = execution.must_read<proto::LicenceState>(licence_key(contract.id));
  return body.asset().empty() ? window_after_recall(execution, licence, body.reg_order())
                              : window_after_withdrawal(execution, licence, body.asset());
}

Result<void> check_admissible(Execution& execution, const LiveContract& contract, std::uint32_t n,
                              const DisputeWindow& window) {
  const std::string field = "open.milestone";
  if (const auto pending = pending_dispute(execution, contract.id, n))
    return error(Code::E_DUPLICATE,
                 UserMessage("dispute {} about this milestone is still open; reply in it instead",
                             object_text(ObjectKind::kDispute, pending->id)),
                 field);
  // During a delivery, a ruling can be a side's only way to obtain the hold.
  const bool is_delivering =
      contract.state.milestones(static_cast<int>(n) - 1).status() == proto::CONTRACT_STATUS_DELIVERING;
  if (!is_delivering && is_exhausted(execution, contract.id, n, window.entitlement))
    return error(Code::E_DUPLICATE,
                 "you have already disputed this milestone, or it has a ruling; the parties can still agree "
                 "on a price",
                 field);
  const Seconds end_s =
      response_deadline(execution, dispute_window_end(execution.parameters(), window.from_s));
  if (window.from_s == 0 || execution.time_s() < end_s) return {};
  return error(Code::E_LATE,
               UserMessage("the last day to open a dispute was {}; the parties can still agree on a price",
                           day_key(end_s - 1)),
               field);
}

void file_dispute(Execution& execution, const LiveContract& contract, const proto::DisputeOpen& body,
                  proto::DisputeEntitlement entitlement) {
  const std::uint32_t n = body.milestone();
  DisputeCase dispute = new_dispute_case(execution, contract, n, disputable_minor(execution, contract, n));
  proto::DisputeState& state = dispute.state;
  state.set_status(proto::DISPUTE_STATUS_OPEN);
  state.set_forum(contract.state.forum());
  state.set_claimant(execution.author_oid());
  state.set_ground(body.ground());
  state.set_claimed_price_minor(body.price_minor());
  state.set_reg_order(body.reg_order());
  state.set_asset(body.asset());
  add_submission(execution, state, state.claimant(), body.evidence());
  const proto::Terms terms = chain_terms(execution);
  const auto deadline = [&](std::uint32_t days) {
    return working_days_later(execution, execution.time_s(), days);
  };
  state.set_reply_by_s(deadline(terms.dispute_reply_working_days()));
  state.set_rule_by_s(deadline(terms.dispute_ruling_working_days()));
  state.set_stay_until_s(deadline(2 * terms.dispute_ruling_working_days()));
  // Otherwise both sides could keep the regulator from ruling, by withdrawing and reopening.
  const proto::DisputeState earlier = last_ended_dispute(execution, contract.id, n);
  if (earlier.status() == proto::DISPUTE_STATUS_WITHDRAWN && execution.time_s() < earlier.stay_until_s() &&
      contract.state.milestones(static_cast<int>(n) - 1).status() == proto::CONTRACT_STATUS_DELIVERING)
    state.set_rule_by_s(earlier.rule_by_s());
  write_dispute(execution, dispute, {entitlement});
}

Result<void> open_dispute(Execution& execution, const proto::DisputeOpen& body) {
  if (body.ground() == proto::DISPUTE_GROUND_UNSPECIFIED)
    return error(Code::E_FORMAT, "a dispute requires a ground", "open.ground");
  CIRCULA_TRY(check_data_digest(body.evidence(), "open.evidence"));
  CIRCULA_TRY(auto contract, live_contract(execution, body.contract(), "open.contract"));
  CIRCULA_TRY(require_disputing_side(execution, contract.state));
  CIRCULA_TRY(find_milestone(contract, body.milestone(), "open.milestone"));
  // The licence is still at stake after a full refund.
  if (execution.author_oid() == contract.state.buyer() ||
      !can_contest_unpaid_licence(execution, contract, body.milestone())) {
    CIRCULA_TRY(require_disputable(execution, contract, body.milestone(), "open.milestone"));
  }
  const std::int64_t most_minor = disputable_minor(execution, contract, body.milestone());
  CIRCULA_TRY(const auto window, dispute_window(execution, contract, body));
  CIRCULA_TRY(check_admissible(execution, contract, body.milestone(), window));
  CIRCULA_TRY(
      check_disputed_price(body.price_minor(), most_minor, contract.state.currency(), "open.price_minor"));
  CIRCULA_TRY(check_unused_key(execution, dispute_key(execution.new_id())));
  file_dispute(execution, contract, body, window.entitlement);
  if (const auto hold = live_hold(execution, contract.id, body.milestone()); hold && !hold->pinned())
    pin_hold(execution, contract.id, body.milestone(), *hold);
  return {};
}

// --- reply, withdraw and waive

Result<void> reply_in_dispute(Execution& execution, const proto::DisputeReply& body) {
  CIRCULA_TRY(check_data_digest(body.evidence(), "reply.evidence"));
  CIRCULA_TRY(auto dispute, find_dispute(execution, body.dispute(), "reply.dispute"));
  CIRCULA_TRY(require_disputing_side(execution, dispute.state));
  CIRCULA_TRY(check_dispute_open(dispute.state, "reply.dispute"));
  const std::string& author = execution.author_oid();
  if (std::ranges::count(dispute.state.submissions(), author, &proto::DisputeSubmission::by) >=
      kSubmissionsPerSideMax)
    return error(Code::E_LIMIT,
                 UserMessage("each side can submit evidence at most {} times", kSubmissionsPerSideMax),
                 "reply.evidence");
  add_submission(execution, dispute.state, author, body.evidence());
  write_dispute(execution, dispute);
  return {};
}

// An open dispute prevents the respondent's own. Its claimant must not wait until it is too late for that, and withdraw.
// During a delivery, it could also evade a ruling by withdrawing and reopening.
bool protects_respondent(Execution& execution, const proto::DisputeState& dispute) {
  LiveContract contract = live_contract(execution, dispute.contract(), {}).value();
  const auto milestone = find_milestone(contract, dispute.milestone(), {});
  if (!milestone) return false;
  return (*milestone)->status() == proto::CONTRACT_STATUS_DELIVERING ||
         (dispute.claimant() == dispute.seller() && (*milestone)->accepted_at_s() != 0);
}

// Otherwise the claimant could keep a signed withdrawal until the respondent depends on the dispute.
Result<void> check_withdrawal_current(Execution& execution, const DisputeCase& dispute,
                                      const std::string& field) {
  Revision step = last_delivery_step(must(live_contract(execution, dispute.state.contract(), {})),
                                     dispute.state.milestone());
  for (const proto::DisputeSubmission& one : dispute.state.submissions()) {
    if (one.by() == dispute.respondent()) step.add(one.submitted_at_s());
  }
  if (!execution.has_draft() || !execution.changed_since_draft(step)) return {};
  return error(Code::E_CONFLICT,
               UserMessage("the dispute or its delivery changed at {}; review it, and create a new draft",
                           format_time(step.changed_s)),
               field);
}

Result<void> withdraw_dispute(Execution& execution, const proto::DisputeWithdraw& body) {
  const std::string field = "withdraw.dispute";
  CIRCULA_TRY(auto dispute, find_dispute(execution, body.dispute(), field));
  if (execution.author_oid() != dispute.state.claimant())
    return error(Code::E_ROLE, "only the side that opened the dispute can withdraw it", "author");
  CIRCULA_TRY(execution.require(dispute.state.claimant(), kExecutive, field));
  CIRCULA_TRY(check_dispute_open(dispute.state, field));
  if (dispute.replied_at_s() != 0 || protects_respondent(execution, dispute.state)) {
    CIRCULA_TRY(execution.require(dispute.respondent(), kExecutive, field));
    CIRCULA_TRY(check_withdrawal_current(execution, dispute, field));
  }
  end_dispute(execution, dispute, proto::DISPUTE_STATUS_WITHDRAWN);
  return {};
}

Result<void> waive_claim(Execution& execution, const proto::DisputeWaive& body) {
  const std::string& creditor = execution.author_oid();
  CIRCULA_TRY(check_amount(body.amount_minor(), "waive.amount_minor"));
  CIRCULA_TRY(settlement_bank(execution, body.exchange(), body.currency(), "waive.exchange"));
  if (!execution.exists(org_key(body.debtor())))
    return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", body.debtor()), "waive.debtor");
  CIRCULA_TRY(execution.require(creditor, kExecutive, "author"));
  const SubjectKey key = waiver_key(execution.new_id());
  CIRCULA_TRY(check_unused_key(execution, key));
  Postings postings(execution, {body.exchange(), body.currency()}, proto::MONEY_CAUSE_UNSPECIFIED,
                    execution.new_id());
  CIRCULA_TRY(postings.waive(creditor, body.debtor(), body.amount_minor(), key, "waive.amount_minor"));
  proto::WaiverState state;
  state.set_creditor(creditor);
  state.set_debtor(body.debtor());
  state.set_exchange(body.exchange());
  state.set_currency(body.currency());
  state.set_amount_minor(body.amount_minor());
  state.set_waived_at_s(execution.time_s());
  execution.change(key, kEffectClaimWaived, state, state);
  return postings.commit();
}

Result<void> apply_dispute(Execution& execution, const proto::Dispute& body) {
  switch (body.op_case()) {
    case proto::Dispute::kOpen:
      return open_dispute(execution, body.open());
    case proto::Dispute::kReply:
      return reply_in_dispute(execution, body.reply());
    case proto::Dispute::kWithdraw:
      return withdraw_dispute(execution, body.withdraw());
    case proto::Dispute::kAgree:
      return agree_on_price(execution, body.agree());
    case proto::Dispute::kRule:
      return rule_on_dispute(execution, body.rule());
    case proto::Dispute::kWaive:
      return waive_claim(execution, body.waive());
    case proto::Dispute::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

// --- tasks and duties

bool is_open_dispute(const proto::DisputeState& state) {
  return state.status() == proto::DISPUTE_STATUS_OPEN;
}

void add_regulator_ruling(Execution& execution, const proto::DisputeState& state, TaskList& list) {
  if (!has_forum_failed(execution, state)) return;
  Task task{
      .action = "rule_instead", .role = "regulator", .optional = execution.time_s() < state.stay_until_s()};
  if (!list.candidate.empty() && can_rule_instead(execution, list.candidate, state))
    task.actors = {list.candidate};
  list.add(std::move(task));
}

// Every task list examines a subject with several obligors, so only an outstanding reply counts as a second one.
Obligor dispute_obligors(const proto::DisputeState& state) {
  if (state.claimant().empty()) return std::nullopt;
  return is_open_dispute(state) && DisputeCase{{}, state}.replied_at_s() == 0 ? std::string() : state.forum();
}

// An unfulfilled duty lapses when the dispute ends.
void add_dispute_duties(Execution& execution, const proto::DisputeState& state, TaskList& list) {
  const DisputeCase dispute{list.id(), state};
  const auto add = [&](Duty duty) {
    duty.owed_to = state.claimant();
    duty.title = object_text(ObjectKind::kProduct, short_id(state.product()));
    if (duty.done_s != 0) duty.evidence = list.key;
    list.duties.push_back(std::move(duty));
  };
  if (is_open_dispute(state) || dispute.replied_at_s() != 0)
    add({.action = "reply_dispute",
         .owed_by = dispute.respondent(),
         .due_s = state.reply_by_s(),
         .done_s = dispute.replied_at_s()});
  const bool has_ruled = state.status() == proto::DISPUTE_STATUS_RULED && state.ended_by() == state.forum();
  if (has_ruled || (is_open_dispute(state) && check_forum_can_rule(execution, state)))
    add({.action = "rule_dispute",
         .owed_by = state.forum(),
         .due_s = state.rule_by_s(),
         .done_s = state.ended_at_s()});
}

bool is_rejected(const proto::MilestoneState& milestone) {
  return milestone.rejected() && milestone.status() == proto::CONTRACT_STATUS_DELIVERING;
}
bool has_rejection(const proto::ContractState& contract) {
  return std::ranges::any_of(contract.milestones(), is_rejected);
}

// Only a dispute keeps a buyer from having both the data and its money. A download link leaves no trace on the ledger, so
// the seller gets the task for every rejection.
void add_rejection_tasks(Execution& execution, const proto::ContractState& contract, TaskList& list) {
  if (!execution.rules().has(Feature::kDisputes) || contract.total_minor() == 0) return;
  for (std::uint32_t n = 0; const proto::MilestoneState& milestone : contract.milestones()) {
    ++n;
    if (!is_rejected(milestone) || pending_dispute(execution, list.id(), n)) continue;
    const Seconds due_s =
        std::max(rejection_contest_end(execution, contract, milestone), milestone.cure_until_s());
    if (execution.time_s() < due_s)
      list.add({.action = "dispute_rejection",
                .actors = {contract.seller()},
                .due_ms = ledger_ms(due_s),
                .otherwise = "buyer_may_terminate",
                .milestone = n});
  }
}

void dispute_tasks(TaskList& list) {
  task_rule<proto::ContractState, has_rejection, add_rejection_tasks>(list);
  task_rule<proto::DisputeState, is_open_dispute, add_regulator_ruling>(list);
  duty_rule<proto::DisputeState, dispute_obligors, add_dispute_duties>(list);
}

SubjectStake dispute_stake(Execution& execution, const SubjectKey& key) {
  const auto dispute = execution.must_read<proto::DisputeState>(key);
  return {dispute.product(), dispute.currency(), dispute.amount_minor(), dispute.exchange()};
}

SubjectStake waiver_stake(Execution& execution, const SubjectKey& key) {
  const auto waiver = execution.must_read<proto::WaiverState>(key);
  return {{}, waiver.currency(), waiver.amount_minor()};
}

constexpr RecordType kDisputeRecords[] = {
    record_type<proto::Dispute, apply_dispute, is_pleading>(kRecordDispute, 1, "DISPUTE")
        .with(kByAmountOrGrade)};
constexpr EffectType kDisputeEffects[] = {
    effect_type<proto::DisputeState>(kEffectDispute, "dispute"),
    effect_type<proto::DisputedState>(kEffectDisputesListed, "disputes"),
    effect_type<proto::MilestoneDecided>(kEffectMilestoneDecided, "decided"),
    effect_type<proto::WaiverState>(kEffectClaimWaived, "waived"),
};
constexpr SubjectFields kDisputeSubjects[] = {
    subject_fields<proto::DisputeState>(SubjectKind::kDispute, "dispute/", dispute_stake),
    subject_fields<proto::DisputedState>(SubjectKind::kDisputed, "disputed/", nothing_at_stake),
    subject_fields<proto::WaiverState>(SubjectKind::kWaiver, "waiver/", waiver_stake),
};
constexpr Action kStayedActions[] = {Action::kPayOrRepay};
constexpr Action kContestableActions[] = {Action::kReclaimHold};
constexpr Guard kDisputeGuards[] = {{kStayedActions, dispute_stay_guard},
                                    {kContestableActions, contestable_hold_guard}};

}  // namespace

const Family kDisputeFamily = {"dispute", kDisputeRecords, kDisputeEffects, kDisputeSubjects,
                               {},        kDisputeGuards,  dispute_tasks};

Seconds dispute_window_end(const proto::Parameters& parameters, Seconds from_s) {
  const std::int64_t days = parameters.dispute_window_days();
  return start_of_day(day_of(from_s) + 1) + days * kSecondsPerDay;
}

void open_count_dispute(Execution& execution, const LiveContract& contract, std::uint32_t n,
                        std::int64_t price_minor, const proto::DataDigest& log) {
  if (auto pending = pending_dispute(execution, contract.id, n)) {
    add_submission(execution, pending->state, contract.state.buyer(), log);
    return write_dispute(execution, *pending);
  }
  if (execution.exists(dispute_key(execution.new_id()))) return;
  proto::DisputeOpen body;
  body.set_milestone(n);
  body.set_ground(proto::DISPUTE_GROUND_USAGE);
  body.set_price_minor(price_minor);
  *body.mutable_evidence() = log;
  file_dispute(execution, contract, body, proto::DISPUTE_ENTITLEMENT_BUYER);
}

}  // namespace circula::ledger
