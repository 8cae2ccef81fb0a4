import type { Json, JsonObject } from "circula";
import type { Subject } from "../api_types.ts";
import type { History } from "../ledger/history.ts";
import type { Proven } from "./checked.ts";
import type { Agreement } from "./use_proof.ts";
import type { Checkable } from "./use_proofs.ts";

export const valueProof = (value: Pick<Subject<object>, "subject" | "version" | "fields">): Checkable => ({
  href: `/v1/proofs/${value.subject}`,
  agrees: agreesWith(value),
});

export const historyProof = (history: History): Checkable => ({
  href: `/v1/proofs/${history.subject}?history=1`,
  agrees: agreesWithHistory(history),
});

/** Compares a subject, as the node has answered it, with what is proven. */
export function agreesWith(shown: Pick<Subject<object>, "version" | "fields">) {
  return ({ version, fields }: Proven): Agreement => {
    const further = BigInt(version) - BigInt(shown.version);
    if (further !== 0n) return further > 0n ? "newer" : "older";
    return isSame(shown.fields as JsonObject, fields) ? "same" : "other";
  };
}

/** The same for a whole history: no event is missing, and each is as it was posted. */
function agreesWithHistory({ rows }: History) {
  return ({ events }: Proven): Agreement => {
    if (events.length !== rows.length) return events.length > rows.length ? "newer" : "older";
    const areSame = rows.every(({ index, type, fields }, seq) => {
      const event = events[seq];
      return event?.index === index && event.type === type && isSame(fields as JsonObject, event.fields);
    });
    return areSame ? "same" : "other";
  };
}

/**
 * Whether two views say the same. The node knows whether an id is an asset's or a product's, and a proof alone does not,
 * so "as-7k2m…" and "pd-7k2m…" are the same id here.
 */
export function isSame(shown: Json | undefined, proven: Json | undefined): boolean {
  if (typeof shown === "string" && typeof proven === "string") return bareId(shown) === bareId(proven);
  if (typeof shown !== "object" || typeof proven !== "object" || !shown || !proven) return shown === proven;
  const names = Object.keys(shown);
  return (
    Array.isArray(shown) === Array.isArray(proven) &&
    names.length === Object.keys(proven).length &&
    names.every((name) => isSame(member(shown, name), member(proven, name)))
  );
}

const bareId = (text: string) => text.replace(/^(as|pd)-/, "");

function member(of: object, name: string): Json | undefined {
  return Object.hasOwn(of, name) ? (of as Record<string, Json>)[name] : undefined;
}
