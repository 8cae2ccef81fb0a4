import type { Json, JsonObject } from "circula";
import { isKeyOf } from "circula/internal";
import type { Subject } from "../api_types.ts";
import type { History } from "../ledger/history.ts";
import type { Proven } from "./checked.ts";
import type { Agreement } from "./use_proof.ts";
import type { Checkable } from "./use_proofs.ts";

type Value = Pick<Subject<object>, "subject" | "version" | "fields" | "requested"> & { readonly id?: string };

export const valueProof = (value: Value): Checkable => ({
  href: `/v1/proofs/${value.subject}`,
  agrees: agreesWith(value),
  shown: [value.id, value.version, value.fields],
});

export const historyProof = (history: History): Checkable => ({
  href: `/v1/proofs/${history.subject}?history=1`,
  agrees: agreesWithHistory(history),
  shown: history.rows,
});

/** For a subject that the node reports as missing. */
export const absenceProof = (subject: string): Checkable => ({
  href: `/v1/proofs/${subject}`,
  agrees: ({ version }) => (version === "0" ? "same" : "newer"),
});

/** Compares a subject, as the node has answered it, with what is proven. */
function agreesWith(shown: Value) {
  return ({ subject, version, fields }: Proven): Agreement => {
    // The node could return another subject, whose proof is valid too.
    const names = [shown.requested, shown.id && `${subject.split("/")[0]}/${shown.id}`];
    if (names.some((name) => name && !isKeyOf(name, subject))) return "other";
    const further = BigInt(version) - BigInt(shown.version);
    if (further !== 0n) return further > 0n ? "newer" : "older";
    return isSame(shown.fields as JsonObject, fields) ? "same" : "other";
  };
}

/** The same for a whole history: no event is missing, and each is as it was posted. */
function agreesWithHistory({ rows, requested }: History) {
  return ({ subject, events }: Proven): Agreement => {
    if (requested && !isKeyOf(requested, subject)) return "other";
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
