import type { Answer } from "circula";
import { ask, hasCode } from "../api.ts";
import type { RelatedSubject, Subject, Who } from "../api_types.ts";
import { allPages } from "./all_pages.ts";

/** In milliseconds. */
export async function ledgerTime(signal: AbortSignal): Promise<number> {
  return Number((await ask<Answer<"getClock">>("/v1/clock", { signal })).ledger_time_ms);
}

export async function rulesInForce(signal?: AbortSignal): Promise<number> {
  return (await ask<Answer<"getStatus">>("/v1/status", { signal })).rules.in_force;
}

/** `key` is "kind/id". */
export const readSubject = async <Fields>(key: string, signal?: AbortSignal): Promise<Subject<Fields>> => ({
  ...(await ask<Subject<Fields>>(`/v1/subjects/${key}`, { signal })),
  requested: key,
});

/** Resolves a response to undefined if the node refuses it with one of these codes. */
export const unless =
  (...codes: string[]) =>
  <Value>(response: Promise<Value>): Promise<Value | undefined> =>
    response.catch((fault) =>
      codes.some((code) => hasCode(fault, code)) ? undefined : Promise.reject(fault),
    );

/** Resolves to undefined if the requested object does not exist. */
export const ifFound = unless("E_NOT_FOUND");

/** Resolves to undefined if the node refuses to show the response to this reader. */
export const ifReadable = unless("E_SESSION", "E_NOT_PARTY");

/** Resolves to undefined for a proof that contains a withheld text. */
export const unlessWithheld = unless("E_WITHHELD");

export async function subjectFields<Fields>(key: string, signal?: AbortSignal): Promise<Fields | undefined> {
  return (await ifFound(readSubject<Fields>(key, signal)))?.fields;
}

/**
 * `to` is a subject key such as "org/91…" or "product/pd-…"; the newest change comes first. Only what the one who is signed
 * in may read. `open`: only what still waits for something.
 */
export const relatedPath = (to: string, kinds: readonly string[], { open = false, limit = "100" } = {}) =>
  `/v1/related?${new URLSearchParams({ to, kind: kinds.join(","), limit, ...(open && { open: "1" }) })}`;

/** The whole list at `relatedPath`. */
export function relatedTo<Fields = object>(
  to: string,
  kinds: readonly string[],
  signal: AbortSignal,
  { open = false } = {},
): Promise<readonly RelatedSubject<Fields>[]> {
  return allPages<RelatedSubject<Fields>>(relatedPath(to, kinds, { open, limit: "1000" }), signal);
}

/** All subjects of a private kind for a national regulator or an auditor; for others, those that name the reader. */
export function listedFor<Fields>(who: Who, kind: string, signal: AbortSignal) {
  return who.reads === "all"
    ? allPages<RelatedSubject<Fields>>(`/v1/state?prefix=${kind}/&view=1&limit=1000`, signal)
    : relatedTo<Fields>(`org/${who.oid}`, [kind], signal);
}

/** The start of the list at `relatedPath`, which includes all that changed at or after `sinceMs`. */
export function relatedSince<Fields>(
  to: string,
  kinds: readonly string[],
  sinceMs: number,
  signal: AbortSignal,
) {
  const isOlder = ({ last }: RelatedSubject<Fields>) => Number(last.time_ms) < sinceMs;
  return allPages(relatedPath(to, kinds), signal, isOlder);
}

/** All that everybody may read and whose key begins so: "objection/" has those of a kind. */
export function publicSubjects<Fields>(prefix: string, signal: AbortSignal) {
  return allPages<RelatedSubject<Fields>>(`/v1/subjects?prefix=${prefix}&view=1&limit=1000`, signal);
}

/** The most ids that one request takes. */
const idsMax = 100;

/** Calls `load` for each batch of ids, and joins the results. */
export async function inBatches<Row>(
  ids: readonly string[],
  load: (batch: string) => Promise<readonly Row[]>,
) {
  const pages: Promise<readonly Row[]>[] = [];
  for (let at = 0; at < ids.length; at += idsMax)
    pages.push(
      load(
        ids
          .slice(at, at + idsMax)
          .map(encodeURIComponent)
          .join(","),
      ),
    );
  return (await Promise.all(pages)).flat();
}

/** Reads subjects of one kind, and omits those that do not exist. */
export function subjectsWithIds<Fields>(kind: string, ids: readonly string[], signal?: AbortSignal) {
  type Page = { subjects: RelatedSubject<Fields>[] };
  return inBatches(
    ids,
    async (batch) =>
      (await ask<Page>(`/v1/subjects?prefix=${kind}/&view=1&ids=${batch}`, { signal })).subjects,
  );
}

/** In the order of `ids`. */
export async function subjectsById<Fields>(kind: string, ids: Iterable<string>, signal: AbortSignal) {
  const wanted = [...new Set(ids)];
  const found = new Map((await subjectsWithIds<Fields>(kind, wanted, signal)).map((one) => [one.id, one]));
  return wanted.flatMap((id) => found.get(id) ?? []);
}
