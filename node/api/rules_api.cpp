// GET and POST /v1/rules: by which rules blocks execute, and to which the chain goes over (docs/reference/api.md, "Node").
#include "ledger/format/canonical.h"

#include "ledger/members/pending_upgrade.h"
#include "node/api/context.h"
#include "node/api/posted_message.h"
#include "node/api/views.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;
using ledger::Code;
using ledger::error;

constexpr std::string_view kPlan = "plan";
// A hundred signatures and more. Each costs the node a verification.
constexpr std::size_t kPlanBytesMax = std::size_t{16} << 10;

json::object plan_view(const Backend& backend, const NodeStatus::AgreedRules& plan) {
  json::object view{{"number", plan.rules.number()}, {"program", plan.rules.program()}};
  put_time(view, "from", plan.rules.from_ms());
  json::array& officers = view["signed"].emplace_array();
  for (const ledger::proto::RulesApproval& approval : plan.rules.approvals()) {
    const auto key = crypto::PublicKey::from(crypto::as_bytes(approval.officer()));
    officers.push_back(
        json::object{{"officer", hex_text(key.view())}, {"oid", organisation_of(backend, key)}});
  }
  view["waits_for"] = plan.waits_for;
  return view;
}

// The replica knows only the next configuration change, so it does not report an upgrade queued behind another.
std::optional<NodeStatus::AgreedRules> queued_upgrade(const Backend& backend, const NodeStatus& status) {
  const auto subject = backend.subject(ledger::config_key("upgrade"));
  ledger::proto::RulesInForce upgrade;
  if (!subject || !*subject || !upgrade.ParseFromString((*subject)->fields) ||
      !ledger::is_upgrade_pending(upgrade, status.rules_in_force, backend.genesis().message(),
                                  status.ledger_time_ms))
    return std::nullopt;
  return NodeStatus::AgreedRules{upgrade, "a membership change in progress"};
}

json::object rules_view(const Backend& backend) {
  NodeStatus status = backend.status();
  if (!status.agreed_rules) status.agreed_rules = queued_upgrade(backend, status);
  return {{"in_force", status.rules_in_force},
          {"known", status.rules},
          {"agreed", status.agreed_rules ? json::value(plan_view(backend, *status.agreed_rules)) : nullptr}};
}

void agree(const ContextPtr& context, const Request& request, const Respond& respond) {
  const auto refuse = [respond, trace = request.trace](const ledger::Error& why) {
    respond(Response::problem(why, trace));
  };
  const auto bytes = posted_message(context->backend, request, kPlan);
  if (!bytes) return refuse(bytes.error());
  if (bytes->size() > kPlanBytesMax)
    return refuse(
        error(Code::E_SIZE, UserMessage("the plan has {} bytes; the limit is 16 KiB", bytes->size())));
  auto plan = ledger::parse_canonical<ledger::proto::RulesInForce>(*bytes, Code::E_CANONICAL);
  if (!plan) return refuse(plan.error());
  context->backend.agree_on_rules(std::move(*plan),
                                  [context, respond, refuse](const ledger::Result<void>& agreed) {
                                    if (!agreed) return refuse(agreed.error());
                                    respond(json_answer(rules_view(context->backend), 202));
                                  });
}

}  // namespace

Routes rules_routes(const ContextPtr& context) {
  return {
      {Method::get,
       "/v1/rules",
       Visibility::public_,
       {"getRules",
        "Get the rules version in force, the highest that this node supports, and any agreed upgrade",
        "Rules"},
       at_once(context,
               [context](const Request&) -> Answer { return json_answer(rules_view(context->backend)); })},
      {Method::post,
       "/v1/rules",
       Visibility::public_,
       {"agreeOnRules",
        "Submit a signed plan to upgrade the rules, which takes effect once the voters support the new "
        "version",
        "Rules",
        {202}},
       later(context, [context](const Request& r, const Respond& respond) { agree(context, r, respond); }),
       {posted_chain_parameter()},
       posted_message_body("PostedPlan", kPlan),
       {Code::E_SIZE, Code::E_CANONICAL, Code::E_CHAIN, Code::E_FORMAT, Code::E_SIG, Code::E_POLICY,
        Code::E_QUORUM, Code::E_STATE, Code::E_EXPIRED, Code::E_TIME}},
  };
}

}  // namespace circula::node::api
