// Proves the subjects that a review refers to against the pinned trust policy.
import { collectSummarySubjects, type JsonObject, type LedgerRecord, toHex } from "circula";
import { askForText } from "../api.ts";
import { useLoaded } from "../loaded.ts";
import { checkProof } from "../proof/check.ts";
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

export async function proveNames(records: readonly LedgerRecord[]): Promise<ProvenNames> {
  const found = await collectSummarySubjects(records, cachedProof);
  return { state: (subject) => found.get(subject), proofs: [...found.values()].map(({ bundle }) => bundle) };
}

export function useProvenState(records: readonly LedgerRecord[]): ProvenState | undefined {
  return useLoaded(() => proveNames(records), [records.map(({ id }) => toHex(id)).join()]).value?.state;
}

async function cachedProof(subject: string): Promise<Proof> {
  if (cache.has(subject)) return cache.get(subject);
  const proof = prove(subject).catch(() => undefined);
  cache.set(subject, proof);
  if (await proof) setTimeout(() => cache.delete(subject), cacheMs);
  else cache.delete(subject);
  return proof;
}

async function prove(subject: string): Promise<Proof> {
  const bundle = await askForText(`/v1/proofs/${subject}`);
  const { verified, proven } = await checkProof(bundle);
  return verified && proven?.subject === subject && proven.fields
    ? { fields: proven.fields, bundle }
    : undefined;
}
