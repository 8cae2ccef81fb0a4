#include "ledger/security/gate_tasks.h"

#include <algorithm>

#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/attestations/parties.h"
#include "ledger/market/order.h"
#include "ledger/security/gates.h"
#include "ledger/trade/licence.h"

namespace circula::ledger {
namespace {

Task task_to_attest(proto::AttestationKind kind) {
  switch (kind) {
    case proto::ATTESTATION_KIND_DEIDENTIFICATION:
      return {.action = "attest_deidentification"};
    case proto::ATTESTATION_KIND_BASIS:
      return {.action = "attest_basis"};
    case proto::ATTESTATION_KIND_RISK:
      return {.action = "attest_risk"};
    default:
      return {.action = "attest_export"};
  }
}

Task gate_task(Execution& execution, proto::AttestationKind kind, const proto::AttestationScope& scope) {
  const ShortId title = short_id(scope.subject());
  Task task = task_to_attest(kind);
  task.scope["subject"] =
      object_text(execution.exists(product_key(title)) ? ObjectKind::kProduct : ObjectKind::kAsset, title);
  if (scope.version() != 0) task.scope["version"] = std::to_string(scope.version());
  if (scope.client().empty()) {
    const std::set<std::string> owners = title_owners(execution, title);
    task.actors.assign(owners.begin(), owners.end());
  } else {
    task.actors = {scope.client()};
    task.scope["client"] = scope.client();
    task.scope["recipient"] = scope.recipient();
  }
  return task;
}

// Upstream holders may be unable to read this subject. They get their task from lapsed_gate_task().
void add_gate_tasks(Execution& execution, const MissingAttestations& missing,
                    const std::set<std::string>& parties, TaskList& list) {
  for (const MissingAttestation& one : missing) {
    Task task = gate_task(execution, one.kind, one.scope);
    std::erase_if(task.actors, [&](const std::string& actor) { return !parties.contains(actor); });
    const bool is_listed = std::ranges::any_of(list.tasks, [&](const Task& other) {
      return other.action == task.action && other.scope == task.scope;
    });
    if (!task.actors.empty() && !is_listed) list.add(std::move(task));
  }
}

template <class State>
void application_gate_tasks(Execution& execution, const State& state, TaskList& list) {
  if (state.status() != proto::ASSET_STATUS_APPLIED && state.status() != proto::ASSET_STATUS_NOTICE) return;
  const MissingAttestations missing = missing_for_use(execution, Target::title(list.id()));
  if (!missing.empty()) add_gate_tasks(execution, missing, title_owners(execution, list.id()), list);
}

// Any holder of right O can accept an open order. The largest comes first.
std::vector<std::string> possible_sellers(Execution& execution, const proto::OrderState& order) {
  if (!order.seller().empty()) return {order.seller()};
  proto::RightState table = right_table(execution, short_id(order.product()), proto::RIGHT_KIND_OPERATION);
  std::ranges::stable_sort(*table.mutable_holders(), std::greater(), &proto::Holder::ppm);
  std::vector<std::string> sellers;
  for (const proto::Holder& holder : table.holders()) {
    if (holder.oid() != order.buyer()) sellers.push_back(holder.oid());
  }
  return sellers;
}

// Blocks the order's task unless one seller passes the gates, and addresses the seller that lacks the least.
void order_gate_tasks(Execution& execution, const proto::OrderState& order, TaskList& list) {
  if (list.tasks.empty()) return;
  const std::vector<std::string> sellers = possible_sellers(execution, order);
  MissingAttestations fewest;
  for (const std::string& seller : sellers) {
    MissingAttestations missing = missing_for_provision(execution, ordered_from(order, seller));
    if (missing.empty()) return;
    if (fewest.empty() || missing.size() < fewest.size()) fewest = std::move(missing);
  }
  if (!fewest.empty() && list.tasks.front().permitted) list.tasks.front().permitted = fewest.front().refusal;
  add_gate_tasks(execution, fewest, {sellers.begin(), sellers.end()}, list);
}

void contract_gate_tasks(Execution& execution, const proto::ContractState& contract, TaskList& list) {
  const bool awaits_delivery =
      std::ranges::any_of(contract.milestones(), [](const proto::MilestoneState& milestone) {
        return milestone.status() < proto::CONTRACT_STATUS_DELIVERED;
      });
  if (contract.exchange().empty() || !awaits_delivery || !check_not_over(execution, list.id(), {})) return;
  const auto licence = execution.must_read<proto::LicenceState>(licence_key(list.id()));
  const Target sold =
      Target::at_version(short_id(licence.product()), licence.product_version()).under(list.id());
  add_gate_tasks(execution, missing_for_delivery(execution, sold), {contract.seller()}, list);
}

void transfer_gate_tasks(Execution& execution, const proto::TitleRequestState& request, TaskList& list) {
  if (!request.has_transfer()) return;
  const proto::RightsTransfer& transfer = request.transfer();
  const ShortId title = short_id(request.subject());
  const proto::RightState table = right_table(execution, title, transfer.right());
  for (const proto::Holder& recipient : transfer.to()) {
    if (held_ppm(table, recipient.oid()) > 0) continue;
    add_gate_tasks(
        execution,
        missing_for_provision(execution, Target::title(title).provided(transfer.from(), recipient.oid())),
        {transfer.from()}, list);
  }
}

bool gates_a_lineage(const proto::AttestationState& attestation) {
  return attestation.has_basis() || attestation.has_deidentification();
}

void lapsed_gate_task(Execution& execution, const proto::AttestationState& attestation, TaskList& list) {
  if (is_in_force(attestation, execution.time_s()) ||
      !find_certified(execution, attestation.scope().subject(), {}))
    return;
  Task task = gate_task(execution, attestation.kind(), attestation.scope());
  task.optional = true;
  list.add(std::move(task));
}

// Like task_rule(), for subjects whose own family determines whether they are open.
template <class Fields>
void extend_tasks(TaskList& list, void (*add)(Execution&, const Fields&, TaskList&)) {
  if (list.execution == nullptr || !list.is_open || list.type != Fields::descriptor()) return;
  Fields fields;
  if (fields.ParseFromString(list.fields)) add(*list.execution, fields, list);
}

}  // namespace

void gate_tasks(TaskList& list) {
  extend_tasks(list, application_gate_tasks<proto::AssetState>);
  extend_tasks(list, application_gate_tasks<proto::ProductState>);
  extend_tasks(list, order_gate_tasks);
  extend_tasks(list, contract_gate_tasks);
  extend_tasks(list, transfer_gate_tasks);
  task_rule<proto::AttestationState, gates_a_lineage, lapsed_gate_task>(list);
}

}  // namespace circula::ledger
