#include "ledger/controls/policy_check.h"

#include <algorithm>

#include "ledger/assets/title_request.h"
#include "ledger/controls/mandate.h"
#include "ledger/controls/policy.h"
#include "ledger/disputes/dispute.h"
#include "ledger/market/order.pb.h"
#include "ledger/metering/usage.h"
#include "ledger/money/payout_accounts.h"
#include "ledger/pledges/pledge.h"
#include "ledger/trade/buy.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/delivery.pb.h"

namespace circula::ledger {
namespace {

struct PolicyUsage {
  Usages usages;
  std::string_view name;
  std::uint32_t (proto::PolicyRule::*keys)() const;
};
constexpr PolicyUsage kPolicyUsages[] = {{kOfficer, "officer", &proto::PolicyRule::officer_keys},
                                         {kCdo, "cdo", &proto::PolicyRule::cdo_keys},
                                         {kFinance, "finance", &proto::PolicyRule::finance_keys}};

// These operations avert a commitment or a loss, and may not be able to wait for further signatures.
bool is_exempt_from_policies(Execution& execution, const proto::Record& record) {
  if (proto::Usage body; record.type() == kRecordUsage && body.ParseFromString(record.body())) {
    const auto contract = execution.find_object<proto::ContractState>(body.count().contract(), {});
    return contract && contract->buyer() == execution.author_oid();
  }
  if (proto::Delegate body; record.type() == kRecordDelegate)
    return body.ParseFromString(record.body()) && body.has_revoke();
  if (proto::Dispute body; record.type() == kRecordDispute)
    return body.ParseFromString(record.body()) && is_pleading(body);
  if (proto::TitleUpdate body; record.type() == kRecordAssetUpdate)
    return body.ParseFromString(record.body()) && body.has_renew();
  if (proto::Order body; record.type() == mandated_record(proto::MANDATE_TYPE_ORDER))
    return body.ParseFromString(record.body()) && (body.has_reject() || body.has_cancel());
  if (proto::Acceptance body; record.type() == mandated_record(proto::MANDATE_TYPE_ACCEPTANCE))
    return body.ParseFromString(record.body()) && body.has_reject();
  return false;
}

// The ledger has no exchange rates, so any amount in another currency reaches the threshold.
bool reaches_thresholds(const Stake& stake, const proto::PolicyRule& rule, const std::string& currency) {
  const bool is_foreign = stake.amount_minor > 0 && stake.currency != currency;
  return stake.grade >= rule.min_grade() && (is_foreign || stake.amount_minor >= rule.min_amount_minor());
}

// Any member can name itself as a pledge's purchaser in a dry run, and could find the debt by varying its threshold.
proto::PolicyTerms terms_for(const proto::Record& record, const std::string& oid, proto::PolicyTerms terms) {
  proto::Pledge body;
  if (record.type() == kRecordPledge && body.ParseFromString(record.body()) && body.enforce().to() == oid) {
    for (proto::PolicyRule& rule : *terms.mutable_approval_rules()) rule.clear_min_amount_minor();
  }
  return terms;
}

std::optional<proto::PolicyState> policy_in_force(Execution& execution, BlockState& state,
                                                  std::string_view oid) {
  const SubjectPtr subject = state.subject(policy_key(oid));
  if (!subject) return std::nullopt;
  proto::PolicyState policy;
  policy.ParseFromString(subject->fields);
  return current_policy(execution, std::move(policy));
}

}  // namespace

Result<void> check_policies_of_offer(Execution& execution, BlockState& state) {
  const auto order = execution.must_read<proto::OrderState>(order_key(execution.new_id()));
  const auto offer = execution.must_read<proto::OfferState>(offer_key(short_id(order.listing())));
  std::set<std::string> signers(offer.holders().begin(), offer.holders().end());
  signers.insert(order.exchange());
  signers.erase(order.buyer());
  for (const std::string& oid : signers) {
    const auto policy = policy_in_force(execution, state, oid);
    if (!policy) continue;
    const Stake stake = stake_of(execution);
    const bool accepts_orders = std::ranges::count(offer.holders(), oid) != 0;
    for (const proto::PolicyRule& rule : policy->current().approval_rules()) {
      if ((rule.record_type() == kRecordContract || (accepts_orders && rule.record_type() == kRecordOrder)) &&
          reaches_thresholds(stake, rule, policy->current().currency()))
        return error(Code::E_POLICY,
                     "the seller or the exchange must approve this sale; place a purchase order instead",
                     "body.buy.listing");
    }
  }
  return {};
}

Error policy_refusal(const Requirement& unmet) {
  const auto* keys = std::ranges::find(kPolicyUsages, unmet.usages, &PolicyUsage::usages);
  assume(keys != std::end(kPolicyUsages), "a policy requires keys of one usage");
  return error(Code::E_POLICY,
               UserMessage("the approval policy of {} requires {} of its {} keys to sign; create a new draft",
                           unmet.oid, unmet.count, keys->name),
               "signers");
}

PolicyCheck::PolicyCheck(Execution& execution, BlockState& state, const proto::Record& record,
                         std::string_view agent)
    : execution_(execution), record_(record) {
  if (!execution.rules().has(Feature::kApprovalPolicies)) return;
  for (const Signer& signer : execution.signers()) load(state, signer.oid);
  if (!agent.empty()) load(state, agent);
  // A dry run also covers the organisations that are still missing, so that clients choose their keys only once.
  for (const Requirement& required : execution.requirements()) load(state, required.oid);
  if (policies_.empty() || is_exempt_from_policies(execution, record)) return;
  signers_ = execution.signers();
  if (!agent.empty()) signers_.at(0).oid = agent;
  stake_ = stake_of(execution);
  for (const auto& [oid, policy] : policies_) add_requirements(oid, terms_for(record, oid, policy.current()));
}

void PolicyCheck::load(BlockState& state, std::string_view oid) {
  if (auto policy = policy_in_force(execution_, state, oid)) policies_.emplace(oid, *std::move(policy));
}

void PolicyCheck::add_requirements(const std::string& oid, const proto::PolicyTerms& terms) {
  for (const PolicyUsage& one : kPolicyUsages) {
    std::uint32_t needed = 0;
    for (const proto::PolicyRule& rule : terms.approval_rules()) {
      if (acts_as(record_, rule.record_type()) && reaches_thresholds(stake_, rule, terms.currency()))
        needed = std::max(needed, (rule.*one.keys)());
    }
    const auto given = std::ranges::count_if(signers_, [&](const Signer& signer) {
      return signer.oid == oid && usage(signer.usage) == one.usages;
    });
    if (needed != 0) requirements_.push_back({oid, one.usages, given >= needed, needed});
  }
}

Result<void> PolicyCheck::check_payout() const {
  if (stake_.subject != payout_key(execution_.new_id())) return {};
  const auto payout = execution_.must_read<proto::PayoutState>(stake_.subject);
  const auto policy = policies_.find(payout.payee());
  if (policy == policies_.end() || !policy->second.current().registered_payouts_only()) return {};
  const auto accounts = execution_.read<proto::PayoutAccountsState>(
      payout_accounts_key(payout.payee(), Venue{payout.exchange(), payout.currency()}));
  const proto::PayoutAccount* account = accounts ? find_payout_account(*accounts, payout.account()) : nullptr;
  if (account != nullptr && account->status() == proto::PAYOUT_ACCOUNT_STATUS_CONFIRMED &&
      usable_from(execution_, *account) <= execution_.time_s())
    return {};
  return error(Code::E_POLICY,
               UserMessage("the approval policy of {} allows payouts only to registered accounts; an officer "
                           "can register this one",
                           payout.payee()),
               "body");
}

Result<void> PolicyCheck::enforce() const {
  for (const Requirement& one : requirements_) {
    if (!one.met) return policy_refusal(one);
  }
  for (const auto& [oid, policy] : policies_) {
    if (std::ranges::count(requirements_, oid, &Requirement::oid) == 0) continue;
    proto::PolicyMet effect;
    effect.set_record_type(record_.type());
    effect.set_subject(stake_.subject);
    effect.set_currency(stake_.currency);
    effect.set_amount_minor(stake_.amount_minor);
    for (const Signer& signer : signers_) {
      if (signer.oid != oid) continue;
      proto::PolicyApprover& approver = *effect.add_approvers();
      approver.set_public_key(std::string(signer.key.text()));
      approver.set_usage(signer.usage);
    }
    execution_.change(policy_key(oid), kEffectPolicyMet, effect, policy);
  }
  return {};
}

}  // namespace circula::ledger
