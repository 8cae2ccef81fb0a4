// Proves the subjects that a review refers to against the pinned trust policy.

import {
  collectSummarySubjects,
  type JsonObject,
  type LedgerRecord,
  readRecord,
  type Shape,
  toHex,
} from "circula";
import { fromHex, parseObjectId } from "circula/internal";
import { ApiProblem } from "../api.ts";
import { ifFound, ifReadable } from "../ledger/queries.ts";
import { useLoaded } from "../loaded.ts";
import { fetchSupportingProof } from "../proof/check.ts";
import { createdBy } from "./created.ts";
import { bodyOf } from "./requests.ts";
import type { ProvenState } from "./review/proven.ts";

export interface ProvenNames {
  readonly state: ProvenState;
  /** The bundles, for a draft file. */
  readonly proofs: readonly string[];
}

type Proof = { fields: JsonObject; bundle: string } | undefined;

/** Rows of a list, and a review and its result, mostly need the same subjects. */
const cache = new Map<string, Promise<Proof>>();
const cacheMs = 30_000;

/** A subject without a valid proof is omitted. With `forSigning`, a temporary failure to fetch one is an error. */
export async function proveNames(
  records: readonly LedgerRecord[],
  { forSigning = false } = {},
): Promise<ProvenNames> {
  let failure: ApiProblem | undefined;
  const found = await collectSummarySubjects(records, async (subject) => {
    if (failure) return undefined;
    return proofOf(subject, records).catch((fault) => {
      if (forSigning && fault instanceof ApiProblem && isTemporary(fault)) failure = fault;
      return undefined;
    });
  });
  if (failure) throw failure;
  return {
    state: (subject) => found.get(subject),
    proofs: [...new Set([...found.values()].map(({ bundle }) => bundle))],
  };
}

/** A contract that is still a draft has the parties, product and currency of its order. */
async function proofOf(subject: string, records: readonly LedgerRecord[]): Promise<Proof> {
  const [kind, id] = subject.split("/");
  if (kind !== "contract") return cachedProof(subject);
  const drafted = records.find((record) => toHex(createdBy(record)) === id);
  const existing = drafted ? undefined : await ifFound(ifReadable(cachedProof(subject)));
  if (existing) return existing;
  const record = drafted ?? (await requestedRecord(`approval/${id}`));
  const order = record && bodyOf({ record }, "Contract")?.sign?.order;
  return order ? cachedProof(`order/${toHex(parseObjectId(order).id)}`) : undefined;
}

async function requestedRecord(subject: string): Promise<LedgerRecord | undefined> {
  const { draft = "" }: Shape<"ApprovalState"> = (await cachedProof(subject))?.fields ?? {};
  const bytes = fromHex(draft);
  return bytes?.length ? readRecord(bytes) : undefined;
}

const isTemporary = ({ problem }: ApiProblem) => problem.retryable || problem.status >= 500;

export function useProvenState(records: readonly LedgerRecord[]): ProvenState | undefined {
  return useLoaded(() => proveNames(records), [records.map(({ id }) => toHex(id)).join()]).value?.state;
}

export async function cachedProof(subject: string): Promise<Proof> {
  if (cache.has(subject)) return cache.get(subject);
  const proof = prove(subject);
  cache.set(subject, proof);
  if (await proof.catch(() => undefined)) setTimeout(() => cache.delete(subject), cacheMs);
  else cache.delete(subject);
  return proof;
}

async function prove(subject: string): Promise<Proof> {
  const { file: bundle, checked } = await fetchSupportingProof(`/v1/proofs/${subject}`);
  const { verified, proven } = checked;
  return verified && proven?.subject === subject && proven.fields
    ? { fields: proven.fields, bundle }
    : undefined;
}
