// GET /v1/nodes: how the nodes of the chain are, and what to do (docs/reference/api.md, "Node").
#include <algorithm>

#include "ledger/format/membership.h"
#include "ledger/members/identity.pb.h"
#include "node/api/access.h"
#include "node/api/context.h"
#include "node/api/health_view.h"
#include "node/api/views.h"
#include "node/health/health_words.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;

// What everybody sees of a node: who runs it, and whether it counts.
json::object member_view(const Context& context, const ledger::proto::Configuration& voters,
                         const NodeStatus::Peer& node, const Health& health) {
  json::object view{{"node_id", node.node_id}, {"role", node.role}};
  if (const ledger::proto::Member* member = ledger::find_member(voters, node.node_id)) {
    view["oid"] = member->oid();
    ledger::proto::OrgState organisation;
    const auto subject = context.backend.subject(ledger::org_key(member->oid()));
    if (subject && *subject && organisation.ParseFromString((*subject)->fields))
      view["name"] = organisation.profile().name();
  }
  view["up"] = node.up;
  view["counts"] = counts(node, health);
  return view;
}

// What a node has said of itself, as far as it has.
void put_condition(json::object& view, const NodeStatus::Peer& node, std::uint64_t final_height) {
  if (node.clock_ahead_ms) view["clock_ahead_ms"] = std::to_string(*node.clock_ahead_ms);
  if (!node.condition) return;
  const Condition& said = *node.condition;
  view["executed_height"] = number_text(said.executed_height);
  view["behind"] = number_text(final_height - std::min(final_height, said.executed_height));
  view["disk"] = said.read_only ? "full" : said.disk_low ? "low" : "good";
  if (said.disk_full_ms != 0) put_time(view, "disk_full", said.disk_full_ms);
  if (said.certificate_ends_ms != 0) put_time(view, "certificate_ends", said.certificate_ends_ms);
}

void put_insight(json::object& view, const NodeStatus& status, const NodeStatus::Peer& node,
                 const Health& health) {
  view["address"] = node.address;
  view["program"] = node.program.empty() ? json::value() : json::value(node.program);
  view["rules"] = node.rules;
  put_condition(view, node, status.checkpoint.height);
  json::array findings;
  for (const Finding& finding : health.findings) {
    if (finding.node != node.node_id) continue;
    json::object row = finding_view(finding);
    const FindingWords words = words_of(finding, node, health.margin);
    row["symptom"] = words_view(words.symptom);
    row["impact"] = words_view(words.impact);
    row["cause"] = words_view(words.cause);
    row["action"] = words_view(words.action);
    findings.push_back(std::move(row));
  }
  view["findings"] = std::move(findings);
}

Answer nodes(const Context& context, const Request& request) {
  const Caller caller = Caller::of(context.backend, request.caller);
  const bool with_details = caller.reads_everything() || caller.is_regulator_in_part() || caller.runs_node();
  const NodeStatus status = context.backend.status();
  const Health health = context.backend.health();
  const ledger::proto::Configuration voters = context.voters();
  json::object view{{"summary", summary_view(summarize(status, health))},
                    {"node", status.node_id},
                    {"leader", status.leader},
                    {"final_height", number_text(status.checkpoint.height)}};
  json::array& rows = view["nodes"].emplace_array();
  for (const NodeStatus::Peer& node : status.peers) {
    json::object row = member_view(context, voters, node, health);
    if (with_details) put_insight(row, status, node, health);
    rows.push_back(std::move(row));
  }
  return json_answer(view);
}

}  // namespace

Routes nodes_routes(const ContextPtr& context) {
  return {{Method::get,
           "/v1/nodes",
           Visibility::public_,
           {"listNodes",
            "Get the cluster's health and each node's part in the quorum, with diagnostics for regulators, "
            "auditors and node operators",
            "Nodes"},
           queued(context, ReadQueue::kLookup,
                  [context](const Request& request) { return nodes(*context, request); })}};
}

}  // namespace circula::node::api
