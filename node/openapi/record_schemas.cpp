// docs/reference/api.md, "Records".
#include "node/openapi/answer_schemas.h"

namespace circula::node::openapi {
namespace {

Schema record_schema() {
  return together(
      object("A record with its outcome and effects",
             {has("record", hex()),
              has("envelope", hex()),
              has("position", number()),
              has("index", decimal()),
              has("height", decimal()),
              time("time"),
              has("status", word_of({"ordered", "final"})),
              outcome(),
              details(),
              has("author", named("SigningKey")),
              has("signers", list_of(named("SigningKey"))),
              time("created_at"),
              time("expires_at"),
              has("nonce", hex()),
              may_have("on_behalf", text()),
              may_have("mandate", text()),
              has("expects", list_of(object({has("subject", text()), has("version", decimal())}))),
              has("bytes", base64url()),
              has("entry", base64url()),
              has("effects", list_of(named("Effect"))),
              may_have("receipt", text())}),
      {named("RecordBody")});
}

}  // namespace

Members outcome() { return {{"outcome", number()}, {"code", text()}, {"retryable", flag()}}; }

Members details() {
  return {{"detail", text(), false}, {"message", named("UserMessage"), false}, {"field", text(), false}};
}

Schemas record_schemas() {
  return {
      {"PostedEnvelope", object({has("envelope", base64url()), may_have("chain", hex())})},
      {"Submission",
       object("The status of a submitted envelope",
              {has("envelope", hex()), has("status", word_of({"pending", "ordered", "final"})),
               has("status_href", text()), may_have("waits_for", text()), may_have("height", decimal()),
               may_have("records", list_of(named("RecordOutcome")))})},
      {"RecordStatus",
       object("The status of a record or envelope",
              {has("id", hex()), has("status", word_of({"unknown", "pending", "ordered", "final"})),
               may_have("kind", word_of({"record", "envelope"})), may_have("envelope", hex()),
               may_have("status_href", text()), may_have("waits_for", text()), may_have("height", decimal()),
               may_have("records", list_of(named("RecordOutcome")))})},
      {"RecordOutcome",
       object("The outcome of a record. Only the response to a submission includes the detail",
              {has("record", hex()), has("position", number()), has("index", decimal()), outcome(), details(),
               may_have("decided_at", decimal()), may_have("receipt", text()), may_have("href", text())})},
      {"DryRun",
       object("The result of executing an envelope against the current state, without submitting it",
              {has("envelope", hex()), has("height", decimal()), time("ledger_time"),
               has("records", list_of(object({has("record", hex()), has("position", number()), outcome(),
                                              details(), has("requirements", list_of(named("Requirement"))),
                                              may_have("missing_expectation", text()),
                                              has("effects", list_of(named("Effect"))),
                                              has("consequences", list_of(named("Consequence"))),
                                              may_have("hazards", list_of(named("Hazard")))})))})},
      {"Hazard",
       object("An unintended result of a record. Clients refuse to sign a record that has one",
              {has("name", text()), has("detail", text()), may_have("message", named("UserMessage")),
               may_have("unless_served", object({has("process", text()), has("path", text())}))})},
      {"Consequence", object("A consequence of a record, for review before signing. `code` selects its "
                             "phrase in definitions/summaries/catalogue.json",
                             {has("kind", text()), has("code", text()),
                              has("values", {{"type", "object"}, {"additionalProperties", true}})})},
      {"Requirement", object("A requirement for signatures by `count` distinct keys of the organisation, "
                             "each with one of the `usages`",
                             {has("oid", text()), has("usages", list_of(text())), has("met", flag()),
                              has("count", number()), may_have("policy", flag())})},
      {"SigningKey", object({has("key", hex()), may_have("oid", text())})},
      {"Record", record_schema()},
      {"Envelope",
       object("All records of an envelope",
              {has("envelope", hex()), has("status", word_of({"ordered", "final"})), has("height", decimal()),
               has("records", list_of(named("Record"))), has("bytes", base64url())})},
      {"RecordOrEnvelope", any_of({named("Record"), named("Envelope")})},
      {"Effect", any_of({named("ShownEffect"),
                         object("An effect that the caller may not read", {has("withheld", always(true))})})},
      {"ShownEffect", together(object({has("subject", text()), has("id", text()), has("seq", decimal()),
                                       has("bytes", base64url())}),
                               {named("EffectFields")})},
  };
}

}  // namespace circula::node::openapi
