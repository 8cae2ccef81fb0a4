// How the chain goes over to new rules. Officers agree, or a decision does; each node keeps their word and tells
// it to the others; and the leader proposes the block when its time has come and the voters have programs that
// can execute it.
#include <fmt/core.h>

#include <map>
#include <utility>

#include "ledger/format/canonical.h"
#include "ledger/values/calendar.h"
#include "node/replica/replica.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::Result;

constexpr std::uint64_t kDayMs = 86'400'000;

std::string name_of(const ledger::proto::RulesInForce& rules) {
  return fmt::format("rules {}", rules.number());
}

void add_approvals(const ledger::proto::RulesInForce& from, ledger::proto::RulesInForce& to) {
  std::map<std::string, ledger::proto::RulesApproval> by_officer;
  for (const auto* plan : {&from, &std::as_const(to)}) {
    for (const auto& approval : plan->approvals()) by_officer.emplace(approval.officer(), approval);
  }
  to.clear_approvals();
  for (const auto& [officer, approval] : by_officer) *to.add_approvals() = approval;
}

}  // namespace

Result<void> Replica::agree_on_rules(const ledger::proto::RulesInForce& rules) {
  if (auto taken = take_plan(rules); !taken) return taken;
  proto::PeerMessage message;
  *message.mutable_agreed_rules() = *agreed_rules_;
  broadcast(message, Audience::kAll);
  return {};
}

Result<void> Replica::take_plan(ledger::proto::RulesInForce rules) {
  if (agreed_rules_) {
    const auto statement = [this](const auto& plan) {
      return ledger::rules_statement(genesis_.chain_id(), plan);
    };
    // More officers may have signed it meanwhile. Of two plans the later one counts, so that all nodes end up
    // with the same, and officers can put it off.
    if (statement(*agreed_rules_) == statement(rules)) {
      add_approvals(*agreed_rules_, rules);
      if (ledger::serialise_canonical(*agreed_rules_) == ledger::serialise_canonical(rules)) return {};
    } else if (agreed_rules_->from_ms() >= rules.from_ms()) {
      return ledger::error(
          Code::E_STATE,
          UserMessage("{} are already scheduled for {}; only a plan with a later time can replace that plan",
                      name_of(*agreed_rules_), ledger::format_time_ms(agreed_rules_->from_ms())));
    }
  }
  // Nothing could take back one that was meant for another century.
  const std::uint64_t lifetime_ms = genesis_.message().parameters().record_lifetime_max_ms();
  const std::uint64_t now_ms =
      ledger::block_time_ms(genesis_.message().clock(), log_.executed_time_ms(), wall_.now_ms(), {});
  if (rules.from_ms() > now_ms + lifetime_ms)
    return ledger::error(
        Code::E_TIME,
        UserMessage("{} would take effect at {}; choose a time within the next {} days", name_of(rules),
                    ledger::format_time_ms(rules.from_ms()), lifetime_ms / kDayMs));
  if (auto judged = options_.judge_rules(rules, std::max(log_.executed_time_ms(), rules.from_ms())); !judged)
    return judged;
  agreed_rules_ = std::move(rules);
  effects_.agreed_rules = agreed_rules_;
  return {};
}

void Replica::on_agreed_rules(NodeNumber from, const ledger::proto::RulesInForce& rules) {
  // What is not agreed by the state that this node has may be so later, and comes again.
  if (members_->member(from) != nullptr) (void)take_plan(rules);
}

// Ledger time of a block with the step, if it were made now. Only a leader knows the clocks of the others.
std::uint64_t Replica::time_of_step_ms() const {
  return ledger::block_time_ms(genesis_.message().clock(), log_.tip().time_ms,
                               is_leader() ? block_clock_ms() : wall_.now_ms(), {});
}

// Why the step waits, in words; empty: nothing keeps the leader from taking it.
std::string Replica::rules_wait_for(const ledger::proto::RulesInForce& rules) const {
  if (!ledger::are_rules_approved(genesis_.message(), rules.number()))
    return fmt::format("a release that approves {} for production", name_of(rules));
  const MemberLog::Configuration& now = members_->newest();
  std::uint32_t ready = 0;
  std::string others;
  for (const MemberLog::Member& member : now.members()) {
    const auto node = static_cast<NodeNumber>(member.node_id());
    const bool up = node == options_.self || peers_.is_up(node);
    const bool knows = rules_known_by(node) >= rules.number();
    if (up && knows && ledger::votes(member)) ++ready;
    if (!up || knows) continue;
    others += (others.empty() ? "" : ", ") + std::to_string(node);
  }
  const std::uint32_t needed =
      ledger::finality_quorum(ledger::voter_count(now), genesis_.message().parameters().finality_extra());
  if (ready < needed)
    return (needed - ready == 1
                ? fmt::format("1 more voter with {} or newer", rules.program())
                : fmt::format("{} more voters with {} or newer", needed - ready, rules.program())) +
           (others.empty() ? "" : "; " + fmt::format("outdated nodes: {}", others));
  if (time_of_step_ms() < rules.from_ms()) return "the scheduled time";
  return {};
}

// The same of the plan, for people.
std::string Replica::plan_waits_for() const {
  const std::uint64_t ends_ms =
      agreed_rules_->from_ms() + genesis_.message().parameters().record_lifetime_max_ms();
  if (log_.executed_time_ms() >= ends_ms) return "a new plan, because this one has expired";
  if (members_->next() || ledger::is_joint(members_->newest())) return "a membership change in progress";
  std::string reason = rules_wait_for(*agreed_rules_);
  if (!reason.empty()) return reason;
  if (leader() != 0 && rules_known_by(leader()) < agreed_rules_->number())
    return fmt::format("node {}, the leader, to run {} or newer", leader(), agreed_rules_->program());
  return "the block that activates the rules";
}

// By the plan of officers. Members change first: a step to new rules leaves them as they are.
std::optional<MemberLog::Configuration> Replica::planned_step() const {
  if (members_->next() || !agreed_rules_ ||
      has_feature(ledger::rules_of(members_->newest()), ledger::Feature::kUpgradeByResolution))
    return std::nullopt;
  return ledger::with_rules(members_->newest(), *agreed_rules_);
}

// By the state before the block, as all others judge it.
bool Replica::is_still_agreed(const MemberLog::Configuration& step) {
  if (step.rules().approvals().empty()) return true;  // a decision
  const auto judged = options_.judge_rules(step.rules(), time_of_step_ms());
  if (judged) return true;
  effects_.alarms.push_back("the plan for " + name_of(step.rules()) +
                            " has failed: " + judged.error().detail.text());
  agreed_rules_.reset();
  return false;
}

// Whether this node's state allows the step that a leader has proposed.
bool Replica::allows_rules(const ledger::BlockFrame& frame, const ledger::proto::RulesInForce& rules) const {
  if (frame.header.time_ms < rules.from_ms()) return false;
  return rules.approvals().empty() || options_.judge_rules(rules, frame.header.time_ms).has_value();
}

// Execution enacts a decision for any rules, and its outcome cannot change. So the gate is in the replica.
void Replica::warn_of_unapproved_rules() {
  if (!members_->next()) return;
  const std::uint32_t decided = ledger::rules_of(*members_->next());
  if (!ledger::are_rules_approved(genesis_.message(), decided))
    effects_.alarms.push_back("the members' decision to upgrade is on hold: " +
                              ledger::unapproved_rules_text(decided).text());
}

// The next held block, if this binary lacks its rules or does not approve them for this chain. Such a block is
// neither valid nor invalid here.
const ledger::BlockFrame* Replica::block_beyond_rules() const {
  const ledger::BlockFrame* frame = held_.any() ? held_.front() : nullptr;
  if (frame == nullptr || frame->configuration.empty()) return nullptr;
  const auto configuration = ledger::parse_canonical<MemberLog::Configuration>(frame->configuration);
  if (!configuration) return nullptr;
  const std::uint32_t rules = ledger::rules_of(*configuration);
  return rules > options_.rules || !ledger::are_rules_approved(genesis_.message(), rules) ? frame : nullptr;
}

// When others have made it final there is no way on but a newer program.
void Replica::end_before(const ledger::BlockFrame& frame) {
  const auto configuration = ledger::parse_canonical<MemberLog::Configuration>(frame.configuration);
  const ledger::proto::RulesInForce& rules = configuration->rules();
  effects_.outdated =
      fmt::format("from block {} the chain uses {}{}: install circula {} or newer and restart the node",
                  frame.header.height, name_of(rules),
                  (rules.number() > options_.rules ? ", which this release does not support"
                                                   : ", which this release does not approve for production"),
                  rules.program());
}

// Its leader's word is not enough: any voter can sign a block that nobody else will ever see.
void Replica::ask_whether_final() {
  const ledger::BlockFrame* frame = block_beyond_rules();
  if (frame == nullptr || !is_covered(*frame)) return;
  proto::PeerMessage message;
  message.mutable_block_request()->set_from(UINT64_MAX);
  message.mutable_block_request()->set_final_height(finality_.newest().height);
  message.mutable_block_request()->set_unproven(frame->header.height);
  broadcast(message, Audience::kAll);
}

void Replica::hear_whether_final(const proto::Blocks& message) {
  const ledger::BlockFrame* frame = message.has_proof() ? block_beyond_rules() : nullptr;
  if (frame == nullptr) return;
  const auto proven = check_proof(message.proof());
  if (proven && proven->height == frame->header.height && proven->block_hash == frame->hash)
    end_before(*frame);
}

// One that cannot make the step leaves it to another that can.
void Replica::hand_over_for_rules() {
  const std::optional<MemberLog::Configuration> step = next_step();
  if (!step || ledger::rules_of(*step) <= options_.rules || !rules_wait_for(step->rules()).empty()) return;
  Candidates able;
  for (const auto& [peer, view] : peers_) {
    if (members_->votes(peer) && view.up && view.rules >= step->rules().number()) able.emplace(0, peer);
  }
  (void)hand_over_to_first(able);
}

}  // namespace circula::node
