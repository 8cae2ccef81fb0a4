// Signs reviewed drafts, and wraps them for submission or for the approval inbox.

import {
  Approval,
  buildRecord,
  type Draft,
  type Init,
  type LedgerRecord,
  missingSigners,
  type SignedEnvelope,
  signDraft,
} from "circula";
import { newDraft, sealDraft, signersOf } from "circula/internal";
import type { UnlockedKey } from "../identity/keys.ts";
import { bytesOf, type SigningContext } from "./context.ts";
import { createdBy, dependsOn } from "./created.ts";
import { contractIn } from "./price_change.ts";

type Keys = readonly Pick<UnlockedKey, "key" | "seedFor">[];

/** A draft of one record, which is the unit of the inbox. */
export interface SingleDraft {
  readonly record: LedgerRecord;
  readonly draft: Draft;
}

const maxRequestBytes = 12_000;
const maxRequestKeys = 32;

const among = (keys: Keys, wanted: readonly string[]) => keys.filter(({ key }) => wanted.includes(key));

const completes = (draft: Draft, keys: Keys) =>
  among(keys, missingSigners(draft)).length === missingSigners(draft).length;

export const signWith = (draft: Draft, keys: Keys) =>
  among(keys, missingSigners(draft)).reduce(
    (signed, key) => signDraft(signed, key.seedFor(draft.chainId)),
    draft,
  );

const split = (draft: Draft): SingleDraft[] =>
  draft.records.map((record) => ({ record, draft: { ...draft, records: [record] } }));

/** The records that need no other keys. */
export const completedBy = (whole: Draft, keys: Keys) =>
  split(whole).flatMap(({ record, draft }) => (completes(draft, keys) ? record : []));

export function fitsInbox(whole: Draft, keys: Keys): boolean {
  // Signatures over several records cannot be divided among requests.
  if (whole.records.length > 1 && whole.signatures.size > 0) return false;
  // A record that is submitted before its dependency fails permanently.
  const now = completedBy(whole, keys);
  if (whole.records.some((later) => !now.includes(later) && now.some((one) => dependsOn(one, later))))
    return false;
  return split(whole).every(({ record, draft }) => {
    const signers = signersOf(draft);
    return (
      record.bytes.length <= maxRequestBytes &&
      signers.length <= maxRequestKeys &&
      among(keys, signers).length > 0
    );
  });
}

/** Submits each record that the keys complete, and requests signatures for each of the others. */
export function submitOrAsk(whole: Draft, keys: Keys, context: SigningContext): SignedEnvelope {
  if (completes(whole, keys)) return sealDraft(signWith(whole, keys));
  const records = split(whole).map(({ record, draft }) => {
    if (completes(draft, keys)) return record.bytes;
    const ask = { draft: record.bytes, signatures: signaturesOf(signWith(draft, keys), signersOf(draft)) };
    return approval({ ask }, among(keys, signersOf(draft)), context);
  });
  return seal(records, keys, context);
}

/** The number of leading requests to submit. A contract never takes effect ahead of the amendment to its price. */
export function submittable(requests: readonly SingleDraft[], isComplete: (draft: Draft) => boolean): number {
  const blocked = requests.findIndex(({ draft }) => !isComplete(draft));
  if (blocked < 0) return requests.length;
  return contractIn(requests.map(({ record }) => record))?.amend ? 0 : blocked;
}

/** `requests` are in dependency order. Each is submitted only if all before it are, and is otherwise just signed. */
export function submitOrGive(
  requests: readonly SingleDraft[],
  keys: Keys,
  context: SigningContext,
): SignedEnvelope[] {
  const ready = requests.slice(
    0,
    submittable(requests, (draft) => completes(draft, keys)),
  );
  const envelopes = ready.map(({ draft }) => sealDraft(signWith(draft, keys)));
  const gives = requests.slice(ready.length).flatMap(({ record, draft }) => {
    const missing = missingSigners(draft);
    const give = { approval: createdBy(record), signatures: signaturesOf(signWith(draft, keys), missing) };
    return give.signatures.length > 0 ? [approval({ give }, among(keys, missing), context)] : [];
  });
  return gives.length > 0 ? [...envelopes, seal(gives, keys, context)] : envelopes;
}

export function decline(
  requests: readonly SingleDraft[],
  reason: string,
  keys: Keys,
  context: SigningContext,
): SignedEnvelope {
  const records = requests.map(({ record }) =>
    approval({ decline: { approval: createdBy(record), reason } }, keys, context),
  );
  return seal(records, keys, context);
}

function signaturesOf({ signatures }: Draft, keys: readonly string[]) {
  return [...signatures]
    .filter(([key]) => keys.includes(key))
    .map(([key, signature]) => ({ public_key: bytesOf(key), signature }));
}

const approval = (body: Init<Approval>, [author]: Keys, { times }: SigningContext) =>
  buildRecord(Approval, body, { author: bytesOf(author?.key ?? ""), ...times });

const seal = (records: readonly Uint8Array[], keys: Keys, { chainId }: SigningContext) =>
  sealDraft(signWith(newDraft(chainId, records), keys));
