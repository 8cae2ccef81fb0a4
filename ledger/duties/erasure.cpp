#include "ledger/duties/erasure.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/protection.h"
#include "ledger/assets/withdrawal.h"
#include "ledger/attestations/overruling.h"
#include "ledger/duties/recall.h"
#include "ledger/duties/received_data.h"
#include "ledger/members/identity.h"
#include "ledger/members/terms.h"
#include "ledger/sharing/share_duties.h"
#include "ledger/state/task.h"
#include "ledger/trade/lending.pb.h"

namespace circula::ledger {
namespace {

// From the event that requires an erasure to its exclusive deadline.
struct ErasurePeriod {
  Seconds from_s = 0, due_s = 0;
};

SubjectKey erasure_key(const proto::AttestationScope& scope) {
  return attested_key(proto::ATTESTATION_KIND_ERASURE, scope);
}

std::optional<ErasurePeriod> period_after_licence(Execution& execution, const ReceivedData& data) {
  if (data.retention_days == 0 || data.ends_s == 0 || execution.time_s() < data.ends_s ||
      data.ends_s < chain_terms(execution).in_force_since_s())
    return std::nullopt;
  const Seconds due_s = start_of_day(day_of(data.ends_s - 1) + 1) + data.retention_days * kSecondsPerDay;
  return ErasurePeriod{data.ends_s, std::min(due_s, kTimeMax)};
}

std::optional<ErasurePeriod> period_after_recall(Execution& execution, const ReceivedData& data,
                                                 const ShortId& id) {
  const auto recall = execution.read<proto::RecallState>(recall_key(id));
  const auto order = execution.read<proto::RegOrderState>(reg_order_key(id));
  if (!recall || !order || order->lifted_at_s() != 0) return std::nullopt;
  const ShortId recalled = short_id(order->freeze().subject());
  const bool is_covered =
      order->freeze().with_products() ? includes_title(execution, data, recalled) : data.title == recalled;
  if (!is_covered) return std::nullopt;
  return ErasurePeriod{order->from_s(), recall->erase_by_s()};
}

// `covered` is the number of the last withdrawal that an erasure has covered, or 0.
std::optional<ErasurePeriod> period_after_withdrawal(Execution& execution, const ReceivedData& data,
                                                     const ShortId& asset, std::uint64_t covered) {
  if (std::ranges::count(protection_of(execution, data.title, data.version).assets(), asset.text()) == 0)
    return std::nullopt;
  const auto next = covered == 0 ? first_withdrawal_since(execution, asset, data.received_s)
                                 : execution.read<proto::WithdrawalState>(withdrawal_key(asset, covered + 1));
  if (!next) return std::nullopt;
  return ErasurePeriod{next->withdrawn_at_s(), next->erase_by_s()};
}

// The period that the scope's own filing, if there is one, leaves open.
std::optional<ErasurePeriod> open_period(Execution& execution, const ReceivedData& data,
                                         const proto::AttestationScope& scope,
                                         const std::optional<proto::AttestationState>& filing) {
  const bool is_filed = filing && filing->revoked_at_s() == 0;
  if (!scope.asset().empty()) {
    if (filing && !is_filed) return ErasurePeriod{filing->issued_at_s(), filing->erase_by_s()};
    return period_after_withdrawal(execution, data, short_id(scope.asset()),
                                   filing ? filing->withdrawals() : 0);
  }
  if (is_filed) return std::nullopt;
  return scope.reg_order().empty() ? period_after_licence(execution, data)
                                   : period_after_recall(execution, data, short_id(scope.reg_order()));
}

// The scope's last fulfilled duty, then its open one. Each is `model` with its times and evidence.
std::vector<Duty> erasures_in_scope(Execution& execution, const ReceivedData& data,
                                    proto::AttestationScope scope, const Duty& model) {
  std::vector<Duty> duties;
  const auto add = [&](Seconds due_s, const std::optional<proto::AttestationState>& evidence) {
    Duty& duty = duties.emplace_back(model);
    duty.due_s = due_s;
    if (!evidence) return;
    duty.done_s = evidence->issued_at_s();
    duty.evidence = erasure_key(evidence->scope());
  };
  const auto filing = execution.read<proto::AttestationState>(erasure_key(scope));
  if (filing && filing->revoked_at_s() == 0) add(filing->erase_by_s(), filing);
  const auto period = open_period(execution, data, scope, filing);
  if (!period) return duties;
  scope.clear_reg_order();
  scope.clear_asset();
  // A rejected erasure can only be replaced with the regulator's approval.
  const auto complete = filing && filing->revoked_by_regulator()
                            ? std::nullopt
                            : attestation_in_force(execution, proto::ATTESTATION_KIND_ERASURE, scope);
  if (complete && period->from_s > complete->issued_at_s()) return duties;
  add(period->due_s, complete);
  duties.back().since_s = period->from_s;
  return duties;
}

std::optional<ReceivedData> data_in_scope(Execution& execution, const proto::AttestationScope& scope) {
  if (!scope.grant().empty()) return received_under(execution, grant_key(short_id(scope.grant())));
  const ShortId id = short_id(scope.licence());
  return received_under(execution, execution.exists(licence_key(id)) ? licence_key(id) : contract_key(id));
}

Result<void> file_erasure(Execution& execution, const proto::AttestationState* /*previous*/,
                          proto::AttestationState& state) {
  if (!state.scope().share().empty()) return file_share_erasure(execution, state);
  const auto data = data_in_scope(execution, state.scope());
  // One refusal for both cases, because contracts are private.
  if (!data || data->recipient != state.issuer())
    return error(
        Code::E_ROLE,
        UserMessage("{} has received no data under this licence; only its licensee can attest an erasure",
                    state.issuer()),
        "author");
  const std::vector<Duty> duties = erasures_in_scope(execution, *data, state.scope(), {});
  if (duties.empty())
    return error(Code::E_STATE,
                 "this erasure is not owed; name the recall or asset that `circula tasks` lists as its cause",
                 "scope");
  if (duties.back().done_s != 0)
    return error(Code::E_DUPLICATE,
                 UserMessage("the erasure was already attested at {}", format_time(duties.back().done_s)),
                 "scope");
  // The filing after the licence covered every cause, and so does its rejection.
  proto::AttestationScope whole = state.scope();
  whole.clear_reg_order();
  whole.clear_asset();
  const auto rejected = execution.read<proto::AttestationState>(erasure_key(whole));
  if (rejected && rejected->revoked_by_regulator() && erasure_key(whole) != erasure_key(state.scope())) {
    CIRCULA_TRY(require_overruling(execution, rejected->revoked_by(), {state.issuer()}));
  }
  state.set_erase_by_s(duties.back().due_s);
  if (!state.scope().asset().empty())
    state.set_withdrawals(count_withdrawals(execution, short_id(state.scope().asset())));
  state.add_readers(data->provider);
  return {};
}

// The orders that can require an erasure, with their regulators.
std::map<ShortId, std::string> orders_on_data(Execution& execution, const ReceivedData& data) {
  std::map<ShortId, std::string> orders;
  for (const StandingOrder& order : standing_orders(execution, data.target()))
    orders[order.id] = order.regulator;
  return orders;
}

void mark_exited(Execution& execution, Duty& duty) {
  const auto organisation = execution.read<proto::OrgState>(org_key(duty.owed_by));
  if (duty.done_s == 0 && organisation && organisation->status() == proto::ORG_STATUS_EXITED)
    duty.permitted =
        error(Code::E_STATE, UserMessage("{} has exited and can no longer attest an erasure", duty.owed_by));
}

void add_erasure_duties(Execution& execution, const google::protobuf::Message& /*fields*/, TaskList& list) {
  const auto data = received_under(execution, list.key);
  if (!data) return;
  proto::AttestationScope scope;
  *(kind_of(list.key) == SubjectKind::kGrant ? scope.mutable_grant() : scope.mutable_licence()) =
      list.id().text();
  const auto add = [&](const Duty& model) {
    for (Duty& duty : erasures_in_scope(execution, *data, scope, model)) {
      duty.owed_to = data->provider;
      duty.title = received_title(execution, *data);
      mark_exited(execution, duty);
      list.duties.push_back(std::move(duty));
    }
  };
  if (period_after_licence(execution, *data))
    add({.action = "erase_after_licence", .owed_by = data->recipient});
  for (const auto& [id, regulator] : orders_on_data(execution, *data)) {
    scope.set_reg_order(std::string(id.text()));
    add({.action = "erase_after_recall",
         .owed_by = data->recipient,
         .ordered_by = regulator,
         .occasion = object_text(ObjectKind::kRegOrder, id)});
  }
  scope.clear_reg_order();
  const proto::ProtectionState protection = protection_of(execution, data->title, data->version);
  for (const std::string& asset : protection.assets()) {
    scope.set_asset(asset);
    add({.action = "erase_after_withdrawal",
         .owed_by = data->recipient,
         .occasion = object_text(ObjectKind::kAsset, short_id(asset))});
  }
}

Obligor purchaser_of(const proto::LicenceState& licence) {
  return licence.status() == proto::LICENCE_STATUS_CONDITIONAL ? Obligor() : licence.licensee();
}
Obligor reported_buyer_of(const proto::ContractState& contract) {
  return contract.exchange().empty() ? contract.buyer() : Obligor();
}
Obligor grantee_of(const proto::GrantState& grant) { return grant.licensee(); }

template <class Licence>
bool may_keep_data(const Licence& licence) {
  return licence.terms().retention_days() == 0;
}
bool has_no_terms(const proto::ContractState& /*reported*/) { return true; }

void erasure_duties(TaskList& list) {
  duty_rule<proto::LicenceState, purchaser_of, add_erasure_duties, may_keep_data<proto::LicenceState>>(list);
  duty_rule<proto::ContractState, reported_buyer_of, add_erasure_duties, has_no_terms>(list);
  duty_rule<proto::GrantState, grantee_of, add_erasure_duties, may_keep_data<proto::GrantState>>(list);
}

}  // namespace

const Family kErasureFamily = {"erasure", {}, {}, {}, {}, {}, erasure_duties};

const AttestationRule kErasureRule = {
    .kind = proto::ATTESTATION_KIND_ERASURE,
    .scopes = {kScopeLicence, kScopeLicence | kScopeRegOrder, kScopeLicence | kScopeAsset, kScopeGrant,
               kScopeGrant | kScopeRegOrder, kScopeGrant | kScopeAsset, kScopeShare},
    .issuer = Issuer::kCustom,
    .on_issue = file_erasure};

}  // namespace circula::ledger
