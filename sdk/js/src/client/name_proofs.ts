// Fetches the proofs that a signer needs to read a draft offline.
import { toHex } from "../crypto/bytes.ts";
import { readBundle } from "../proof/bundle_file.ts";
import { decodeStateValue } from "../proof/subject.ts";
import { proofsMax } from "../records/draft.ts";
import { keysOf } from "../records/envelope.ts";
import type { LedgerRecord } from "../records/record.ts";
import { scalarOf, valueAt } from "../records/words/renderer.ts";
import { recordSentence } from "../records/words/sentence.ts";
import { isOrganisationCode } from "../values/organisation_code.ts";
import type { JsonObject } from "../wire/json_text.ts";
import { toView } from "../wire/view.ts";
import { ask, askText, confirmed, type LedgerNode } from "./node.ts";

export interface NameProof {
  /** For the `proofs` of a draft. Absent if the node cannot prove the subject at present. */
  readonly bundle?: string;
  readonly fields: JsonObject;
  readonly unverified: true;
}

/** By subject key. Subjects that do not exist, or that the session cannot read, are omitted. */
export function fetchNameProofs(
  node: LedgerNode,
  records: readonly LedgerRecord[],
): Promise<Map<string, NameProof>> {
  return collectSummarySubjects(records, (subject) => fetchProof(node, subject));
}

const parallelLookups = 4;

/** Looks up the subjects that the summaries and signer list need, up to 256. Failed lookups are omitted. */
export async function collectSummarySubjects<Found extends { fields: JsonObject }>(
  records: readonly LedgerRecord[],
  lookUp: (subject: string) => Promise<Found | undefined>,
): Promise<Map<string, Found>> {
  const found = new Map<string, Found>();
  const wanted = new Set<string>();
  const state = (subject: string) => {
    if (wanted.size < proofsMax) wanted.add(subject);
    return found.get(subject);
  };
  // One proof can lead to others: an order names its buyer and its product.
  for (let requested = 0; ; requested = wanted.size) {
    for (const record of records) recordSentence(record, { state });
    for (const key of keysOf(records)) {
      const owner = scalarOf(valueAt(state(`key/${toHex(key)}`)?.fields, "oid"));
      if (isOrganisationCode(owner)) state(`org/${owner}`);
    }
    if (wanted.size === requested) return found;
    for (const waiting = [...wanted].slice(requested); waiting.length > 0;) {
      const batch = waiting
        .splice(0, parallelLookups)
        .map((subject) => ({ subject, result: lookUp(subject).catch(() => undefined) }));
      for (const { subject, result } of batch) {
        const value = await result;
        if (value) found.set(subject, value);
      }
    }
  }
}

async function fetchProof(node: LedgerNode, subject: string): Promise<NameProof | undefined> {
  const bundle = await askText(node, `/v1/proofs/${subject}`, confirmed(node)).catch(() => undefined);
  if (bundle === undefined) {
    const { fields } = await ask<{ fields: JsonObject }>(node, `/v1/subjects/${subject}`);
    return { fields, unverified: true };
  }
  const { value } = readBundle(bundle);
  const { type, fields } = (value && decodeStateValue(subject, value)?.content) ?? {};
  return type && fields && { bundle, fields: toView(type, fields), unverified: true };
}
