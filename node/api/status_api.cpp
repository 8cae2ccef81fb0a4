// The node itself: status, clock, health, outcome codes, and what its operator sees (docs/reference/api.md, "Node").
#include "crypto/encoding.h"
#include "ledger/format/genesis.h"
#include "ledger/format/outcome_json.h"
#include "ledger/values/calendar.h"
#include "node/api/context.h"
#include "node/api/health_view.h"
#include "node/api/restart.h"
#include "node/api/views.h"
#include "node/runtime/metrics.h"
#include "node/witness/witness_service.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;
using ledger::Code;
using ledger::error;

// A chain whose time or whose waiting periods are not those of production says so everywhere.
bool is_rehearsal(const ledger::proto::Genesis& genesis) {
  return genesis.clock() == ledger::proto::CLOCK_SCRIPTED ||
         genesis.profile() == ledger::proto::PROFILE_REHEARSAL;
}

void put_clock(json::object& object, const ledger::proto::Genesis& genesis) {
  object["clock"] = genesis.clock() == ledger::proto::CLOCK_SCRIPTED ? "scripted" : "wall";
  object["profile"] = genesis.profile() == ledger::proto::PROFILE_REHEARSAL ? "rehearsal" : "production";
  object["rehearsal"] = is_rehearsal(genesis);
}

void put_chain(json::object& object, const Backend& backend, std::uint32_t voters) {
  const ledger::Genesis& genesis = backend.genesis();
  object["origin"] = genesis.message().origin();
  object["chain_id"] = hex_text(genesis.chain_id().view());
  object["fingerprint"] = genesis.fingerprint();
  put_clock(object, genesis.message());
  object["finality_quorum"] =
      ledger::finality_quorum(voters, genesis.message().parameters().finality_extra());
}

json::object checkpoint_view(const FinalCheckpoint& checkpoint) {
  json::object view{{"size", number_text(checkpoint.size)}, {"height", number_text(checkpoint.height)}};
  if (checkpoint.size > 0) view["root"] = hex_text(checkpoint.root.view());
  return view;
}

// A member, as the node that is asked sees it.
json::object node_row(const NodeStatus::Peer& node) {
  return {{"node_id", node.node_id},
          {"role", node.role},
          {"up", node.up},
          {"program", node.program.empty() ? json::value() : json::value(node.program)},
          {"rules", node.rules},
          {"messages", node.messages}};
}

json::array findings_view(const Health& health) {
  json::array findings;
  for (const Finding& finding : health.findings) findings.push_back(finding_view(finding));
  return findings;
}

json::object status_view(const Context& context) {
  const NodeStatus status = context.backend.status();
  const Health health = context.backend.health();
  json::object view{{"node", status.node_id},
                    {"role", status.role},
                    {"leader", status.leader},
                    {"term", number_text(status.term)}};
  put_chain(view, context.backend, status.voters);
  view["durability"] = "fsync";
  view["version"] = context.options.version;
  view["rules"] = json::object{{"in_force", status.rules_in_force}, {"known", status.rules}};
  view["voters"] = status.voters;
  view["voters_up"] = status.voters_up;
  view["learners"] = status.learners;
  view["learners_up"] = status.learners_up;
  json::array& nodes = view["nodes"].emplace_array();
  for (const NodeStatus::Peer& node : status.peers) nodes.push_back(node_row(node));
  view["summary"] = summary_view(summarize(status, health));
  view["findings"] = findings_view(health);
  if (const Margin& margin = health.margin; !margin.text.empty()) {
    view["survives"] = json::object{
        {"ordering", margin.ordering}, {"finality", margin.finality}, {"text", margin.text.text()}};
  }
  view["committed_height"] = number_text(status.committed_height);
  view["executed_height"] = number_text(status.executed_height);
  put_time(view, "ledger_time", status.ledger_time_ms);
  view["log_size"] = number_text(status.log_size);
  view["checkpoint"] = checkpoint_view(status.checkpoint);
  view["pool"] = json::object{{"envelopes", number_text(status.pool_envelopes)},
                              {"bytes", number_text(status.pool_bytes)},
                              {"waits_ms", number_text(status.pool_waits_ms)}};
  view["disk_free_bytes"] = number_text(status.disk_free_bytes);
  view["evidence"] = status.evidence;
  view["views"] = context.options.has_views;
  if (const auto& portals = context.options.portals; !portals.empty())
    view["portals"] = boost::json::array(portals.begin(), portals.end());
  if (!context.options.filing_number.empty()) view["filing_number"] = context.options.filing_number;
  json::array fees;
  for (const auto& [exchange, ppm] : context.options.fees_ppm)
    fees.push_back(json::object{{"exchange", exchange}, {"rate_ppm", ppm}});
  if (!fees.empty()) view["fees"] = std::move(fees);
  if (const auto restart = last_restart(context.backend)) {
    json::object& shown =
        view["restart"].emplace_object() = {{"height", number_text(restart->height)},
                                            {"last_height", number_text(restart->height - 1)},
                                            {"recent", restart->is_recent},
                                            {"holds_payouts", restart->holds_payouts}};
    put_time(shown, "time", restart->time_ms);
    put_time(shown, "last_time", restart->last_time_ms);
  }
  view["read_only"] = status.read_only;
  view["in_doubt"] = status.in_doubt;
  if (!status.why_in_doubt.empty()) view["why_in_doubt"] = status.why_in_doubt;
  view["diverged"] = status.diverged;
  if (!status.why_not_leader.empty()) view["why_not_leader"] = status.why_not_leader;
  if (!status.why_not_final.empty()) view["why_not_final"] = status.why_not_final;
  const auto not_ready = context.backend.not_ready();
  view["ready"] = !not_ready.has_value();
  if (not_ready) view["not_ready"] = not_ready->text();
  return view;
}

Answer clock(const Context& context) {
  const NodeStatus status = context.backend.status();
  json::object view;
  put_time(view, "ledger_time", status.ledger_time_ms);
  put_clock(view, context.backend.genesis().message());
  view["height"] = number_text(status.executed_height);
  return json_answer(view);
}

Answer list_errors() {
  json::array rows;
  for (const ledger::OutcomeRow& row : ledger::outcome_table()) rows.push_back(ledger::outcome_json(row));
  json::object answer;
  answer["errors"] = std::move(rows);
  return json_answer(answer);
}

Answer show_error(const Request& request) {
  const auto code = ledger::code_from_name(request.params.at("name"));
  if (!code) return error(Code::E_NOT_FOUND, "there is no such code; /v1/errors lists them all", "name");
  return json_answer(ledger::outcome_json(ledger::outcome_row(*code)));
}

Answer list_rejections(const Context& context) {
  std::vector<Rejection> rejections = context.backend.rejections();
  std::stable_sort(rejections.begin(), rejections.end(),
                   [](const Rejection& a, const Rejection& b) { return a.wall_ms > b.wall_ms; });
  json::array rows;
  for (const Rejection& one : rejections) {
    json::object row{{"code", ledger::name(one.code)}};
    put_time(row, "wall", one.wall_ms);
    put_details(row, one.detail, one.field);
    if (one.envelope_id != Digest{}) row["envelope"] = hex_text(one.envelope_id.view());
    if (!one.key.empty()) row["key"] = one.key;
    rows.push_back(std::move(row));
  }
  json::object answer;
  answer["rejections"] = std::move(rows);
  return json_answer(answer);
}

Answer list_peers(const Context& context) {
  json::array rows;
  for (const NodeStatus::Peer& peer : context.backend.status().peers) {
    json::object row = node_row(peer);
    row["acknowledged_height"] = number_text(peer.acknowledged_height);
    row["cosigned_height"] = number_text(peer.cosigned_height);
    row["failures"] = number_text(peer.failures);
    row["address"] = peer.address;
    rows.push_back(std::move(row));
  }
  json::object answer;
  answer["peers"] = std::move(rows);
  return json_answer(answer);
}

Answer list_evidence(const Context& context) {
  json::array rows;
  for (const HeldEvidence& one : context.backend.evidence()) {
    rows.push_back(
        json::object{{"id", one.id}, {"kind", one.kind}, {"signer", one.signer}, {"reason", one.reason}});
  }
  json::object answer;
  answer["evidence"] = std::move(rows);
  return json_answer(answer);
}

Answer show_evidence(const Context& context, const Request& request) {
  auto file = context.backend.evidence_file(request.params.at("id"));
  if (!file) return file.error();
  return Response{200, "application/json", std::move(*file), {}, nullptr};
}

// 200 also from a voter that does not count: it reads, and passes on what clients send. What is wrong
// with the chain's nodes stands below for whoever asks for it: scripts compare the answer with "ok".
Answer ready(const Context& context, const Request& request) {
  const Health health = context.backend.health();
  if (const auto why = context.backend.not_ready()) {
    Response response = Response::problem(error(Code::E_UNAVAILABLE, *why), request.trace);
    json::object problem = json::parse(response.body).as_object();
    problem["findings"] = findings_view(health);
    response.body = json::serialize(problem);
    return response;
  }
  std::string text = "ok\n";
  if (!request.query.contains("verbose")) return Response::text(200, std::move(text));
  for (const Finding& finding : health.findings) {
    text += std::string(word_of(finding.kind)) + ": " + finding.text.text() + "; " + finding.remedy.text() +
            (finding.command.empty() ? "" : ": " + finding.command) + "\n";
  }
  return Response::text(200, std::move(text));
}

Answer alive(const Context& context) {
  if (!context.backend.alive()) return error(Code::E_UNAVAILABLE, "a thread of the node is not responding");
  return Response::text(200, "ok\n");
}

Answer show_metrics(const Context& context) {
  std::string text =
      context.backend.metrics() + context.read_queues.metrics() + metrics_text(*context.request_metrics);
  if (context.options.witnesses != nullptr) text += context.options.witnesses->metrics();
  return Response{200, "text/plain; version=0.0.4; charset=utf-8", std::move(text), {}, nullptr};
}

Route probe(std::string pattern, Operation operation, Handler handler,
            std::vector<QueryParameter> query = {}) {
  Route route{Method::get, std::move(pattern), Visibility::public_, std::move(operation), std::move(handler)};
  route.query = std::move(query);
  route.errors = {Code::E_UNAVAILABLE};
  route.is_probe = true;
  return route;
}

}  // namespace

Routes status_routes(const ContextPtr& context) {
  const auto answer = [&context](Answer (*handler)(const Context&)) {
    return at_once(context, [context, handler](const Request&) { return handler(*context); });
  };
  return {
      {Method::get,
       "/v1/status",
       Visibility::public_,
       {"getStatus",
        "Get the status and progress of the node and its chain, with each node's software version", "Status"},
       at_once(context, [context](const Request&) -> Answer { return json_answer(status_view(*context)); })},
      {Method::get,
       "/v1/clock",
       Visibility::public_,
       {"getClock", "Get the ledger time", "LedgerTime"},
       answer(clock)},
      {Method::get,
       "/v1/errors",
       Visibility::public_,
       {"listOutcomes", "List all outcome codes", "Outcomes"},
       queued(context, ReadQueue::kLookup, [](const Request&) { return list_errors(); })},
      {Method::get,
       "/errors/{name}",
       Visibility::public_,
       {"getOutcome", "Get the description of an outcome code", "Outcome"},
       at_once(context, show_error),
       {},
       {},
       {Code::E_NOT_FOUND}},
      probe("/livez", {"isAlive", "Check that the node's process is alive", "text/plain"}, answer(alive)),
      probe("/readyz",
            {"isReady", "Check that the node is ready for requests, and report faults detected on any node",
             "text/plain"},
            at_once(context, [context](const Request& request) { return ready(*context, request); }),
            {{"verbose", "also list the faults detected on any node"}}),
      {Method::get,
       "/v1/rejections",
       Visibility::operator_,
       {"listRejections", "List the envelopes that this node recently refused", "Rejections"},
       answer(list_rejections)},
      {Method::get,
       "/v1/evidence",
       Visibility::operator_,
       {"listEvidence", "List the evidence of node misconduct that this node has collected", "HeldEvidence"},
       queued(context, ReadQueue::kScan, [context](const Request&) { return list_evidence(*context); })},
      {Method::get,
       "/v1/evidence/{id}",
       Visibility::operator_,
       {"getEvidence", "Get an evidence file that anyone can verify", "Evidence"},
       queued(context, ReadQueue::kScan,
              [context](const Request& request) { return show_evidence(*context, request); }),
       {},
       {},
       {Code::E_NOT_FOUND, Code::E_UNAVAILABLE, Code::E_PROOF}},
      {Method::get,
       "/v1/peers",
       Visibility::operator_,
       {"listPeers", "List the other nodes with their progress", "Peers"},
       answer(list_peers)},
      {Method::get,
       "/metrics",
       Visibility::operator_,
       {"getMetrics", "Get the node's metrics in the Prometheus text format", "text/plain"},
       answer(show_metrics)},
  };
}

}  // namespace circula::node::api
