// Lists an organisation's signature requests, as reported by the node. This module loads the SDK's record tables.

import {
  LedgerError,
  type LedgerRecord,
  objectText,
  type RecordBodyName,
  readRecord,
  type Shape,
} from "circula";
import { fromHex, toView } from "circula/internal";
import { ask } from "../api.ts";
import type { RelatedSubject } from "../api_types.ts";
import { ledgerTime, relatedTo } from "../ledger/queries.ts";
import { createdBy } from "./created.ts";

export interface SignatureRequest {
  /** "ap-…", which opens at #/inbox/ID. */
  readonly id: string;
  readonly record: LedgerRecord;
  readonly requester: string;
  readonly signers: readonly string[];
  /** The public keys that have signed. */
  readonly signedBy: readonly string[];
  /** The organisations that have yet to sign. Empty if the request only needs submitting. */
  readonly waitingFor: readonly string[];
  /** Unlike the stored status, this reflects expiry. */
  readonly status: string;
  readonly declinedBy: string | undefined;
  readonly reason: string;
  readonly updatedMs: string;
}

export const statusAt = (stored: string, { fields }: LedgerRecord, nowMs: bigint) =>
  stored === "open" && fields.expires_at_ms <= nowMs ? "expired" : stored;

export type Approval = RelatedSubject<Shape<"ApprovalState">>;

export const decodeRequests = (subjects: readonly Approval[], nowMs: number) =>
  subjects.flatMap((subject) => decode(subject, BigInt(nowMs)) ?? []);

/** Newest first. Empty before rules 3. */
export async function listRequests(
  oid: string,
  signal: AbortSignal,
  open = false,
): Promise<SignatureRequest[]> {
  const subjects = await relatedTo<Shape<"ApprovalState">>(`org/${oid}`, ["approval"], signal, { open });
  if (subjects.length === 0) return [];
  const nowMs = await ledgerTime(signal);
  return decodeRequests(subjects, nowMs);
}

export async function pendingRequests(oid: string, signal: AbortSignal): Promise<SignatureRequest[]> {
  return (await listRequests(oid, signal, true)).filter(({ status }) => status === "open");
}

/** The 100 newest requests, followed by older open ones. Unlike the full list, this is cheap enough to poll. */
export async function recentRequests(
  oid: string,
  nowMs: number,
  signal: AbortSignal,
): Promise<SignatureRequest[]> {
  const path = `/v1/related?to=org%2F${oid}&kind=approval&limit=100`;
  const { subjects, next } = await ask<{ subjects: Approval[]; next?: string }>(path, { signal });
  const newest = decodeRequests(subjects, nowMs);
  const open = next ? await pendingRequests(oid, signal) : [];
  return [...newest, ...open.filter(({ id }) => !newest.some((request) => request.id === id))];
}

/** The JSON view of the requested record, if it has this body: `bodyOf(request, "Contract")?.sign?.order`. */
export function bodyOf<Name extends RecordBodyName>(
  { record }: Pick<SignatureRequest, "record">,
  name: Name,
): Shape<Name> | undefined {
  const { bodyType, body } = record;
  return bodyType?.name === name && body ? (toView(bodyType, body) as Shape<Name>) : undefined;
}

/** Omits a draft that does not match its id. */
function decode({ id, fields, last }: Approval, nowMs: bigint): SignatureRequest | undefined {
  const { draft = "", requester = "", signers = [], status = "", reason = "" } = fields;
  try {
    const record = readRecord(fromHex(draft) ?? new Uint8Array());
    if (objectText("approval", createdBy(record)) !== id) return undefined;
    const waitingFor = [...new Set(signers.flatMap(({ oid = "", signature }) => (signature ? [] : oid)))];
    return {
      id,
      record,
      requester,
      signers: signers.map(({ oid = "" }) => oid),
      signedBy: signers.flatMap(({ public_key = "", signature }) => (signature ? public_key : [])),
      waitingFor,
      status: statusAt(status, record, nowMs),
      declinedBy: fields.declined_by,
      reason,
      updatedMs: last.time_ms,
    };
  } catch (fault) {
    if (fault instanceof LedgerError) return undefined;
    throw fault;
  }
}

type WithRecord = Pick<SignatureRequest, "record">;

/** The revenue agreement that a record of either version registers. */
export const agreementIn = (of: WithRecord) =>
  (bodyOf(of, "AgreementV2") ?? bodyOf(of, "Agreement"))?.register;

/** The offer that a record of either version lists. */
export const offerIn = (of: WithRecord) =>
  bodyOf(of, "DetailedListing")?.list?.offer ?? bodyOf(of, "Listing")?.list;
