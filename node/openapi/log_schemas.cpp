// docs/reference/api.md, "Log".
#include "node/openapi/answer_schemas.h"

namespace circula::node::openapi {
namespace {

Members effects_of_entry() { return {{"effects", number()}, {"effects_root", hex()}}; }

// Each kind of entry with what an answer says of all of them.
Schema entry_schema(std::string_view says, const Members& common) {
  const auto kind = [](std::string_view name) { return has("kind", word_of({name})); };
  const auto place = [] { return Members{{"index", decimal()}, {"height", decimal()}}; };
  Schema all = any_of(
      {object({kind("record"), place(), has("outcome", number()), may_have("code", text()),
               may_have("retryable", flag()), has("type", number()), has("type_version", number()),
               may_have("type_name", text()), has("position", number()), has("record", hex()),
               has("envelope", hex()), has("body_hash", hex()), effects_of_entry(), common}),
       object({kind("block"), place(), has("first", decimal()), has("entries", decimal()),
               has("block_hash", hex()), has("state_root", hex()), has("state_keys", decimal()), time("time"),
               has("term", decimal()), has("proposer", number()), has("rules", number()), common}),
       object({kind("due"), place(), has("rule", number()), may_have("rule_name", text()),
               may_have("subject_hash", hex()), effects_of_entry(), common}),
       object({kind("genesis"), place(), has("chain_id", hex()), effects_of_entry(), common})});
  all["description"] = says;
  return all;
}

}  // namespace

Schemas log_schemas() {
  return {
      {"Block",
       object("A block without its bodies. Block 0 is genesis, which has no proposer",
              {has("height", decimal()), has("hash", hex()), time("time"),
               has("kind", word_of({"genesis", "records", "first_of_term", "configuration", "recovery"})),
               may_have("parent", hex()), may_have("term", decimal()), may_have("proposer", number()),
               may_have("bodies", list_of(hex())), may_have("bodies_root", hex()),
               may_have("config_hash", hex()), may_have("header", base64url()), may_have("signature", hex()),
               has("first", decimal()), has("entries", decimal()), has("size", decimal()),
               has("log_root", hex()), has("state_root", hex()), has("final", flag())})},
      {"Entry", entry_schema("An entry of the log with its bytes", has("bytes", base64url()))},
      {"EntryEffects", object({has("effects", list_of(named("Effect")))})},
      {"Entries", object({has("first", decimal()), has("size", decimal()),
                          has("entries", list_of(named("Entry"))), may_have("next", text())})},
      {"Change",
       object("One effect on one subject, with the subject's new value",
              {has("index", decimal()), time("time"), has("source", word_of({"record", "due", "genesis"})),
               may_have("record", hex()), has("subject", text()), has("kind", text()), has("id", text()),
               has("version", decimal()), has("effect", named("EffectFields")),
               has("value", {{"type", "object"}, {"additionalProperties", true}})})},
      {"ChangesEffect",
       object("A leaf of an entry's effects tree: the salt and bytes of a change's effect, or only the "
              "leaf's hash",
              {may_have("salt", hex()), may_have("bytes", base64url()), may_have("withheld", hex())})},
      {"ChangesProof",
       object("Proves that the entries of a page are final, and commit to the effects of its changes",
              {has("frontier", list_of(hex())),
               has("entries", list_of(object({has("bytes", base64url()), has("time_ms", decimal()),
                                              may_have("effects", list_of(named("ChangesEffect")))}))),
               may_have("block", object({has("bytes", base64url()), has("inclusion", list_of(hex()))})),
               has("checkpoint", text()), has("consistency", list_of(hex()))})},
      {"Changes", object("A page of the change feed",
                         {has("changes", list_of(named("Change"))), may_have("after", decimal()),
                          has("more", flag()), has("log_size", decimal()), may_have("reader", text()),
                          has("scope", word_of({"none", "own", "supervised", "all"})), has("chain_id", hex()),
                          may_have("proof", named("ChangesProof"))})},
      {"EffectsToLocate",
       object("The effects to locate, each identified by its subject's key and its sequence number in that "
              "subject's history",
              {has("effects", list_of(object({has("subject", text()), has("seq", decimal())})))})},
      {"LocatedEffects", object("The log index of each effect, in the order of the request",
                                {has("entries", list_of(decimal()))})},
      {"Event", entry_schema("An entry of the log with the time of its block", time("time"))},
      {"Events", object("A page of events. To continue, pass `after` in the next request",
                        {has("events", list_of(named("Event"))), may_have("after", decimal()),
                         has("log_size", decimal())})},
  };
}

}  // namespace circula::node::openapi
