// Files that are kept and checked verbatim (docs/reference/proofs.md).
#include "node/openapi/answer_schemas.h"

namespace circula::node::openapi {
namespace {

Members proof_words() { return {{"shows", text()}, {"does_not_show", text()}}; }
Schema hash_path() { return list_of(base64()); }
Schema block_proof() { return object({has("entry", base64()), has("path", hash_path())}); }

Schema envelope_schema() {
  return object({has("chain_id", hex()), has("records", decimal()), has("root", hex()),
                 has("path", hash_path()), may_have("sm3_root", hex()), may_have("sm3_path", hash_path()),
                 has("signatures", list_of(object({has("key", hex()), has("signature", base64())})))});
}

Schema receipt_schema() {
  return object("A proof file for one record and its outcome",
                {has("format", word_of({"circula-receipt-1", "circula-receipt-2"})), proof_words(),
                 has("outcome", object({has("number", decimal()), has("name", text())})),
                 has("entry", base64()), has("record", base64()),
                 has("effects", list_of(any_of({object({has("subject", text()), has("effect", base64())}),
                                                object({has("withheld", hex())})}))),
                 has("envelope", envelope_schema()), has("tlog_proof", text())});
}

Schema entry_proofs_schema() {
  const Schema effect = any_of({object({has("subject", text()), has("salt", hex()), has("effect", base64())}),
                                object({has("withheld", hex())})});
  const Schema paths = object({has("path", hash_path()), may_have("sm3_path", hash_path())});
  const Schema entry = object({has("index", decimal()), has("entry", base64()),
                               may_have("effects", list_of(effect)), may_have("record", base64()),
                               may_have("envelope", envelope_schema()), may_have("paths", paths)});
  return object("Log entries under one checkpoint",
                {has("format", word_of({"circula-entries-1"})),
                 has("with", word_of({"blocks", "times", "effects", "records"})),
                 has("entries", list_of(entry)), has("blocks", list_of(object({has("entry", base64())}))),
                 has("path", hash_path()), has("checkpoint", text())});
}

Schema bundle_schema() {
  const Schema question = object({may_have("history", word_of({"all"})), may_have("history_to", decimal()),
                                  may_have("from_ms", decimal()), may_have("to_ms", decimal()),
                                  may_have("before_ms", decimal()), may_have("height", decimal())});
  const Schema leaf = object({has("entry", decimal()), has("effect", base64())});
  return object(
      "A proof file for a subject's value, absence or history",
      {has("format", word_of({"circula-bundle-1"})),
       has("kind", word_of({"absence", "state", "history", "history-to", "period", "as-of"})), proof_words(),
       has("subject", text()), has("question", question), may_have("value", base64()),
       has("state_proof", base64()), has("block", block_proof()),
       may_have("history", object({has("begin", decimal()), has("leaves", list_of(leaf)),
                                   has("path", hash_path()), has("blocks", list_of(block_proof()))})),
       has("checkpoint", text())});
}

}  // namespace

Schemas file_schemas() {
  return {
      {"Receipt", receipt_schema()},
      {"EntryProofs", entry_proofs_schema()},
      {"Bundle", bundle_schema()},
      {"Bundles",
       object("Bundles, in the order of the requested subjects", {has("bundles", list_of(named("Bundle")))})},
      {"Voters", object("A proof of the current voters from genesis",
                        {has("format", word_of({"circula-voters-1"})), has("voters", base64())})},
      {"Evidence", object("An evidence file, which proves a node's misconduct",
                          {has("format", word_of({"circula-evidence-2"})), has("evidence", base64())})},
      {"GenesisFile",
       object("The file genesis.json: the founding configuration of a chain",
              {has("format", word_of({"circula-genesis-1", "circula-genesis-2"})), has("genesis", base64()),
               has("signatures", list_of(object({has("key", hex()), has("signature", base64())}))),
               may_have("view", named("Genesis"))})},
  };
}

}  // namespace circula::node::openapi
