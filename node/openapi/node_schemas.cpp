// docs/reference/api.md, "Node".
#include "node/openapi/answer_schemas.h"

namespace circula::node::openapi {
namespace {

Members clock_of_chain() {
  return {{"clock", word_of({"wall", "scripted"})},
          {"profile", word_of({"production", "rehearsal"})},
          {"rehearsal", flag()}};
}

// A member, as the node that is asked sees it.
Members member_of_chain() {
  return {{"node_id", number()}, {"role", word_of({"voter", "learner"})},
          {"up", flag()},        {"program", or_null(text())},
          {"rules", number()},   {"messages", number()}};
}

Schema status_schema() {
  return object(
      "The status and progress of the node and its chain",
      {has("node", number()),
       has("role", word_of({"follower", "pre-candidate", "candidate", "leader", "learner", "guest", "leaving",
                            "left"})),
       has("leader", number()),
       has("term", decimal()),
       has("origin", text()),
       has("chain_id", hex()),
       has("fingerprint", text()),
       clock_of_chain(),
       has("finality_quorum", number()),
       has("durability", text()),
       has("version", text()),
       has("rules", object({has("in_force", number()), has("known", number())})),
       has("voters", number()),
       has("voters_up", number()),
       has("learners", number()),
       has("learners_up", number()),
       has("nodes", list_of(object({member_of_chain()}))),
       has("summary", named("Summary")),
       has("findings", list_of(named("Finding"))),
       may_have("survives",
                object({has("ordering", number()), has("finality", number()), has("text", text())})),
       has("committed_height", decimal()),
       has("executed_height", decimal()),
       time("ledger_time"),
       has("log_size", decimal()),
       has("checkpoint", object({has("size", decimal()), has("height", decimal()), may_have("root", hex())})),
       has("pool",
           object({has("envelopes", decimal()), has("bytes", decimal()), has("waits_ms", decimal())})),
       has("disk_free_bytes", decimal()),
       has("evidence", number()),
       has("views", flag()),
       may_have("portals", list_of(text())),
       may_have("filing_number", text()),
       may_have("fees", list_of(object({has("exchange", text()), has("rate_ppm", number())}))),
       may_have("restart",
                object({has("height", decimal()), has("last_height", decimal()), has("recent", flag()),
                        has("holds_payouts", flag()), time("time"), time("last_time")})),
       has("read_only", flag()),
       has("in_doubt", flag()),
       may_have("why_in_doubt", text()),
       has("diverged", flag()),
       may_have("why_not_leader", text()),
       may_have("why_not_final", text()),
       has("ready", flag()),
       may_have("not_ready", text())});
}

// What follows "counts" is for those who supervise or run nodes.
Schema node_schema() {
  const Schema finding = together(object({has("symptom", named("Words")), has("impact", named("Words")),
                                          has("cause", named("Words")), has("action", named("Words"))}),
                                  {named("Finding")});
  return object({has("node_id", number()), has("role", word_of({"voter", "learner"})),
                 may_have("oid", text()), may_have("name", text()), has("up", flag()), has("counts", flag()),
                 may_have("address", text()), may_have("program", or_null(text())),
                 may_have("rules", number()), may_have("clock_ahead_ms", decimal()),
                 may_have("executed_height", decimal()), may_have("behind", decimal()),
                 may_have("disk", word_of({"good", "low", "full"})), may_have_time("disk_full"),
                 may_have_time("certificate_ends"), may_have("findings", list_of(finding))});
}

Schema rules_schema() {
  const Schema plan = object("The agreed upgrade and the officers who signed it, until it takes effect",
                             {has("number", number()), has("program", text()), time("from"),
                              has("signed", list_of(object({has("officer", hex()), has("oid", text())}))),
                              has("waits_for", text())});
  return object("The rules version in force, the highest that this node supports, and any agreed upgrade",
                {has("in_force", number()), has("known", number()), has("agreed", or_null(plan))});
}

}  // namespace

Schemas node_schemas() {
  return {
      {"Problem",
       object("An error response (RFC 9457), with a code that /v1/errors lists",
              {has("type", text()), has("title", text()), has("status", number()), has("detail", text()),
               may_have("message", named("UserMessage")), has("remedy", text()), has("code", text()),
               has("retryable", flag()), has("fields", list_of(text())), has("trace", text()),
               may_have("findings", list_of(named("Finding")))})},
      {"UserMessage",
       object("A message for translation. The id is its English text, with {} for each argument",
              {has("id", text()), has("arguments", list_of(any_of({text(), named("UserMessage")})))})},
      {"Status", status_schema()},
      {"Finding",
       object("A fault detected on a node",
              {has("finding", text()), has("node_id", number()), time("since"), may_have_time("until"),
               has("text", text()), may_have("message", named("UserMessage")), has("remedy", text()),
               may_have("remedy_message", named("UserMessage")), may_have("command", text()),
               may_have("recovery", named("PendingRecovery"))})},
      {"PendingRecovery",
       object("An officer key that an exchange registered for an institution",
              {has("institution", text()), has("exchange", text()), has("public_key", hex())})},
      {"Words", object("A sentence in English and Chinese", {has("en", text()), has("zh", text())})},
      {"Summary", object("The cluster's health, and the first action to take if it is degraded",
                         {has("state", word_of({"running", "at_risk", "not_final", "stopped", "unknown"})),
                          has("en", text()), has("zh", text())})},
      {"Nodes", object("The cluster's health, and whether each node is part of the quorum",
                       {has("summary", named("Summary")), has("node", number()), has("leader", number()),
                        has("final_height", decimal()), has("nodes", list_of(named("Node")))})},
      {"Node", node_schema()},
      {"LedgerTime",
       object("Ledger time", {time("ledger_time"), clock_of_chain(), has("height", decimal())})},
      {"Rules", rules_schema()},
      {"PostedPlan", object({has("plan", base64url()), may_have("chain", hex())})},
      {"Outcome", object("An outcome code, with its cause and remedy",
                         {has("number", number()), has("code", text()),
                          has("stage", word_of({"admission", "execution", "node", "client"})),
                          has("http_status", number()), has("retryable", flag()), has("exit_code", number()),
                          has("cause", text()), has("remedy", text()), has("en", text()), has("zh", text()),
                          has("test", or_null(text())), has("reserved", flag())})},
      {"Outcomes", object({has("errors", list_of(named("Outcome")))})},
      {"Rejections",
       object("The envelopes that the node recently refused, newest first",
              {has("rejections", list_of(object({has("code", text()), time("wall"), details(),
                                                 may_have("envelope", hex()), may_have("key", hex())})))})},
      {"HeldEvidence",
       object("The evidence of node misconduct that this node has collected",
              {has("evidence", list_of(object({has("id", hex()), has("kind", text()), has("signer", number()),
                                               has("reason", text())})))})},
      {"Peers",
       object({has("peers", list_of(object({member_of_chain(), has("acknowledged_height", decimal()),
                                            has("cosigned_height", decimal()), has("failures", decimal()),
                                            has("address", text())})))})},
      {"OpenApi", {{"type", "object"}, {"description", "An OpenAPI 3.1 document"}}},
  };
}

}  // namespace circula::node::openapi
