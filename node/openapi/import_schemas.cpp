// The schemas of POST /v1/imports/plan.
#include "node/openapi/answer_schemas.h"

namespace circula::node::openapi {

Schemas import_schemas() {
  const Schema fix = word_of({"shorten", "redact", "links"});
  const Schema cells{{"type", "object"}, {"additionalProperties", true}};
  return {
      {"ImportRows", object("Rows of a table, with their cells by column name",
                            {has("kind", word_of({"catalogue", "members", "assets", "products", "deposits"})),
                             may_have("language", word_of({"en", "zh"})), may_have("fixes", list_of(fix)),
                             may_have("exact_numbers", flag()), may_have("facts", flag()),
                             has("rows", list_of(object({has("row", number()), has("cells", cells)})))})},
      {"ImportPlan",
       object("The plan of each row and, on request, the state from which it was computed",
              {has("now_ms", decimal()), has("created_at_ms", decimal()), has("expires_at_ms", decimal()),
               has("rows", list_of(named("ImportRow"))),
               may_have("facts", list_of(object({has("key", text()), may_have("value", base64url())})))})},
      {"ImportRow",
       object({has("row", number()), has("label", text()), has("keys", list_of(text())),
               may_have("key_columns", list_of(text())),
               has("status", word_of({"done", "ready", "waiting", "problem"})), may_have("subject", text()),
               may_have("exchange", text()),
               may_have("amount", object({has("currency", text()), has("amount_minor", decimal())})),
               may_have("waiting", text()), has("problems", list_of(named("ImportProblem"))),
               has("fixed", list_of(named("ImportProblem"))), may_have("step", named("ImportStep"))})},
      {"ImportProblem",
       object({has("column", text()), has("problem", text()), has("value", text()), has("detail", text()),
               may_have("message", named("UserMessage")), may_have("fix", fix), may_have("cause", text())})},
      {"ImportStep",
       object("A row's next record",
              {has("stage", text()), has("party", text()), has("role", text()),
               has("cosigners", list_of(text())), has("usages", list_of(text())), has("type", number()),
               has("version", number()), has("body", base64url()), may_have("nonce", hex())})},
  };
}

}  // namespace circula::node::openapi
