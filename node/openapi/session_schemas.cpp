// docs/reference/api.md, "Sessions".
#include "node/openapi/answer_schemas.h"

namespace circula::node::openapi {

Schemas session_schemas() {
  return {
      {"Challenge", object("The challenge that a record key signs to open a session",
                           {has("nonce", hex()), time("expires"), has("origin", text()),
                            has("chain_id", hex()), may_have("version", text())})},
      {"SessionClaim", object({has("key", hex()), has("nonce", hex()), has("expires_ms", decimal()),
                               has("origin", text()), has("signature", hex())})},
      {"Session", object({has("token", text()), time("expires"), has("key", hex()), has("oid", text())})},
      {"WhoAmI",
       object("The key, organisation and read scope of a session",
              {has("key", hex()), has("oid", text()), has("usage", named("KeyUsage")), has("name", text()),
               has("kinds", list_of(named("OrgKind"))),
               has("reads", word_of({"all", "supervised", "members", "own"})), has("runs_node", flag())})},
  };
}

}  // namespace circula::node::openapi
