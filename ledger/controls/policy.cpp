#include "ledger/controls/policy.h"

#include <fmt/core.h>
#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/format/canonical.h"
#include "ledger/members/outage.h"
#include "ledger/money/account.h"
#include "ledger/state/task.h"

namespace circula::ledger {
namespace {

constexpr int kPolicyRulesMax = 16;
// The policies of a contract's three signers then fit into one envelope.
constexpr std::uint32_t kPolicyKeysMax = 3;
// GOVERN is exempt because a suspended voter keeps its vote, but can neither add keys nor change its policy.
constexpr std::string_view kTypesWithoutPolicy[] = {"KEY", "POLICY", "APPROVAL", "GOVERN", "CLOCK"};

Result<void> check_policy_rule(const Rules& rules, const proto::PolicyRule& rule, const std::string& field) {
  const RecordType* type = rules.find_record_type(rule.record_type(), 1);
  if (type == nullptr)
    return error(Code::E_TYPE, UserMessage("record type {} does not exist", rule.record_type()),
                 field + ".record_type");
  if (std::ranges::count(kTypesWithoutPolicy, type->name) != 0)
    return error(Code::E_TYPE,
                 UserMessage("a policy cannot restrict {} records; remove the rule", type->name),
                 field + ".record_type");
  if (rule.min_amount_minor() != 0) {
    CIRCULA_TRY(check_amount(rule.min_amount_minor(), field + ".min_amount_minor"));
    if ((type->thresholds & kByAmount) == 0)
      return error(Code::E_FORMAT, UserMessage("a rule for {} records cannot have an amount", type->name),
                   field + ".min_amount_minor");
  }
  if (rule.min_grade() > kGradeImportant)
    return error(Code::E_FORMAT, UserMessage("a rule's grade must be at most 5, not {}", rule.min_grade()),
                 field + ".min_grade");
  if (rule.min_grade() != 0 && (type->thresholds & kByGrade) == 0)
    return error(Code::E_FORMAT, UserMessage("a rule for {} records cannot have a grade", type->name),
                 field + ".min_grade");
  const std::uint32_t most = std::max({rule.officer_keys(), rule.cdo_keys(), rule.finance_keys()});
  if (most == 0 || most > kPolicyKeysMax)
    return error(Code::E_LIMIT, "a rule must require at least 1 key, and at most 3 of each usage", field);
  return {};
}

proto::PolicyState authors_policy(Execution& execution) {
  const auto stored = execution.read<proto::PolicyState>(policy_key(execution.author_oid()));
  return current_policy(execution, stored.value_or(proto::PolicyState()));
}

Result<void> set_policy(Execution& execution, const proto::PolicyTerms& terms) {
  CIRCULA_TRY(execution.require(execution.author_oid(), kOfficer, "author"));
  if (terms.approval_rules_size() > kPolicyRulesMax)
    return error(Code::E_LIMIT,
                 UserMessage("a policy can have at most 16 rules, not {}", terms.approval_rules_size()),
                 "set.approval_rules");
  CIRCULA_TRY(execution.codes().check_currency(terms.currency(), "set.currency"));
  for (int at = 0; at < terms.approval_rules_size(); ++at) {
    CIRCULA_TRY(check_policy_rule(execution.rules(), terms.approval_rules(at),
                                  fmt::format("set.approval_rules[{}]", at)));
  }
  proto::PolicyState state = authors_policy(execution);
  *state.mutable_pending() = terms;
  state.set_pending_from_s(execution.time_s() +
                           static_cast<std::int64_t>(execution.parameters().policy_cooling_ms() / 1000));
  state = current_policy(execution, std::move(state));
  execution.change(policy_key(execution.author_oid()), kEffectPolicySet, state, state);
  return {};
}

Result<void> cancel_policy(Execution& execution) {
  CIRCULA_TRY(execution.require(execution.author_oid(), kExecutive, "author"));
  proto::PolicyState state = authors_policy(execution);
  if (!state.has_pending())
    return error(Code::E_STATE, "no policy change is pending; to replace the current policy, set a new one",
                 "cancel");
  state.clear_pending();
  state.clear_pending_from_s();
  execution.change(policy_key(execution.author_oid()), kEffectPolicyCancelled, state, state);
  return {};
}

Result<void> apply_policy(Execution& execution, const proto::ApprovalPolicy& body) {
  if (body.has_set()) return set_policy(execution, body.set());
  if (body.has_cancel()) return cancel_policy(execution);
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

bool cancels_policy(const proto::ApprovalPolicy& body) { return body.has_cancel(); }
bool has_pending_policy(const proto::PolicyState& state) { return state.has_pending(); }

void policy_task(Execution& execution, const proto::PolicyState& stored, TaskList& list) {
  const proto::PolicyState state = current_policy(execution, stored);
  list.fields = canonical_text(state);
  if (!state.has_pending()) return;
  const proto::PolicyTerms &current = state.current(), &pending = state.pending();
  const bool removes_nothing = current.approval_rules().empty() &&
                               (!current.registered_payouts_only() || pending.registered_payouts_only());
  // Joining on a site only limits payouts to registered accounts, which nobody needs to review.
  if (removes_nothing && pending.approval_rules().empty()) return;
  list.add({.action = "review_policy",
            .actors = {list.key.substr(list.key.find('/') + 1)},
            .due_ms = ledger_ms(state.pending_from_s()),
            .otherwise = "policy_applies",
            .optional = removes_nothing});
}

constexpr RecordType kPolicyRecords[] = {
    record_type<proto::ApprovalPolicy, apply_policy, cancels_policy>(kRecordPolicy, 1, "POLICY")};
constexpr EffectType kPolicyEffects[] = {
    effect_type<proto::PolicyState>(kEffectPolicySet, "policy set"),
    effect_type<proto::PolicyState>(kEffectPolicyCancelled, "policy change cancelled"),
    effect_type<proto::PolicyMet>(kEffectPolicyMet, "policy met")};
constexpr SubjectFields kPolicySubjects[] = {
    subject_fields<proto::PolicyState>(SubjectKind::kPolicy, "policy/", nothing_at_stake)};

}  // namespace

const Family kPolicyFamily = {"policy",
                              kPolicyRecords,
                              kPolicyEffects,
                              kPolicySubjects,
                              {},
                              {},
                              task_rule<proto::PolicyState, has_pending_policy, policy_task>};

proto::PolicyState current_policy(const Execution& execution, proto::PolicyState state) {
  if (!state.has_pending()) return state;
  state.set_pending_from_s(
      end_of_wait(execution, state.pending_from_s(), execution.parameters().policy_cooling_ms()));
  if (execution.time_s() < state.pending_from_s()) return state;
  proto::PolicyState later;
  later.mutable_current()->Swap(state.mutable_pending());
  return later;
}

}  // namespace circula::ledger
