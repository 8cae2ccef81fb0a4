// Records 1 ORG and 2 KEY: who may act, and with which keys.
import type { Body, Sentences } from "../body.ts";

const because = (body: Body) => (body.has("reason") ? `, because ${body.quoted("reason")}` : "");

/** `words` before a time; empty without one. */
function clause(time: string, words: string): string {
  return time && words + time;
}

export const memberSentences: Sentences = {
  "1.register": (org) =>
    `${org.below("profile").quoted("name")} (${org.code("oid")}) is admitted as ${org.terms("kinds")}; whoever has the key ` +
    `${org.key("first_key")} is its first officer`,
  "1.suspend": (org) => `${org.organisation("oid")} is suspended${because(org)}`,
  "1.reinstate": (org) => `The suspension of ${org.organisation("oid")} ends`,
  "1.exit": (org) => `${org.organisation("oid")} leaves the ledger for good, and can sign nothing more`,
  "2.add": (key) =>
    `Whoever has the key ${key.key("public_key")} may sign as ${key.term("usage")} for the author's organisation` +
    clause(key.lastValid("not_after"), ", until "),
  "2.rotate": (key) =>
    `The key ${key.key("public_key")} takes the place of ${key.key("replaces")}` +
    clause(key.lastValid("overlap_until"), ", which still signs until "),
  "2.revoke": (key) =>
    `The key ${key.key("public_key")} never signs again${because(key)}` +
    clause(key.time("compromised_since"), "; others may have had it since "),
  "2.recover": (key) =>
    `Whoever has the key ${key.key("public_key")} becomes an officer of ${key.organisation("oid")}, which has lost its own ` +
    "officers' keys",
};
