// The approval inbox (docs/reference/records/approvals.md). All requests require a session.
import { equalBytes, toHex } from "../crypto/bytes.ts";
import { Approval, ApprovalState } from "../generated/messages.ts";
import {
  checkSignatures,
  type Draft,
  mergeDrafts,
  missingSigners,
  newDraft,
  sealDraft,
  signDraftAsync,
} from "../records/draft.ts";
import { keysOf } from "../records/envelope.ts";
import { buildRecord } from "../records/record.ts";
import { publicKey, type SigningKey } from "../records/signer.ts";
import { objectId, objectText } from "../values/object_id.ts";
import { type Code, LedgerError } from "../values/problem.ts";
import type { Json } from "../wire/json_text.ts";
import type { Init } from "../wire/message.ts";
import { fromView } from "../wire/view.ts";
import type { Submission } from "./answers.ts";
import { ask, type LedgerNode } from "./node.ts";
import { recordTime, submit } from "./submission.ts";

export interface ApprovalProgress {
  /** "ap-…" */
  readonly id: string;
  /** Public keys, in hex, that have yet to sign. */
  readonly missing: readonly string[];
  /** The draft's own submission, once all have signed. Check its status and outcome, as after submit(). */
  readonly submission?: Submission;
}

/** The id that a draft has in the inbox. */
export function approvalId(draft: Draft): string {
  return objectText("approval", onlyRecord(draft).id.subarray(0, 16));
}

/**
 * Verifies that `draft` matches the full `id` (E_PROOF) and that its signatures are valid (E_SIG). `state` is reported by
 * the node, unverified.
 */
export async function fetchApproval(
  node: LedgerNode,
  chainId: Uint8Array,
  id: string,
): Promise<{ draft: Draft; state: ApprovalState }> {
  const { fields } = await ask<{ fields: Json }>(
    node,
    `/v1/subjects/approval/${toHex(objectId("approval", id))}`,
  );
  const state = fromView(ApprovalState, fields);
  const signed = state.signers.filter(({ signature }) => signature.length > 0);
  const draft = {
    ...newDraft(
      chainId,
      [state.draft],
      new Map(state.signers.map(({ public_key, oid }) => [toHex(public_key), oid])),
    ),
    signatures: new Map(signed.map(({ public_key, signature }) => [toHex(public_key), signature])),
  };
  if (approvalId(draft) !== id)
    throw new LedgerError("E_PROOF", `the node returned a draft that does not match ${id}; use another node`);
  checkSignatures(draft);
  return { draft, state };
}

/** Signs a draft and puts it in the inbox, or submits it if it needs no other signature. */
export async function askApproval(
  node: LedgerNode,
  draft: Draft,
  signingKey: SigningKey,
): Promise<ApprovalProgress> {
  const { bytes } = onlyRecord(draft);
  const signed = await signDraftAsync(draft, signingKey);
  if (missingSigners(signed).length > 0)
    await sendApproval(node, draft, signingKey, { ask: { draft: bytes, signatures: signaturesOf(signed) } });
  return submitIfComplete(node, signed);
}

/** Signs a draft that the user has reviewed, and submits it with the last signature. It is safe to repeat after a failure. */
export async function giveApproval(
  node: LedgerNode,
  draft: Draft,
  signingKey: SigningKey,
): Promise<ApprovalProgress> {
  const id = approvalId(draft);
  const key = publicKey(signingKey);
  const { draft: stored, state } = await fetchApproval(node, draft.chainId, id);
  // Even a refused record would disclose the signature to the nodes.
  if (state.status !== "open" && missingSigners(stored).length > 0)
    throw new LedgerError("E_STATE", `${id} is closed, with the status ${state.status}`);
  if (stored.signatures.has(toHex(key))) return submitIfComplete(node, stored);
  const signed = await signDraftAsync(stored, signingKey);
  const signatures = signaturesOf(signed).filter(({ public_key }) => equalBytes(public_key, key));
  await sendApproval(node, draft, signingKey, { give: { approval: objectId("approval", id), signatures } });
  // Others may have signed in the meantime.
  const latest = await fetchApproval(node, draft.chainId, id);
  return submitIfComplete(node, mergeDrafts(signed, latest.draft));
}

/** Closes the draft's approval. The reason has 1 to 200 bytes. */
export async function declineApproval(
  node: LedgerNode,
  draft: Draft,
  signingKey: SigningKey,
  reason: string,
): Promise<void> {
  await sendApproval(node, draft, signingKey, {
    decline: { approval: objectId("approval", approvalId(draft)), reason },
  });
}

function onlyRecord({ records }: Draft) {
  if (records[0] && records.length === 1) return records[0];
  throw new LedgerError(
    "E_DRAFT",
    `the draft has ${records.length} records, but the inbox accepts one; exchange it as a file instead`,
  );
}

function signaturesOf(draft: Draft) {
  return keysOf(draft.records).flatMap((public_key) => {
    const signature = draft.signatures.get(toHex(public_key));
    return signature ? [{ public_key, signature }] : [];
  });
}

async function sendApproval(
  node: LedgerNode,
  { chainId }: Draft,
  signingKey: SigningKey,
  body: Init<Approval>,
) {
  const record = buildRecord(Approval, body, {
    author: publicKey(signingKey),
    createdAtMs: await recordTime(node),
  });
  const signed = await signDraftAsync(newDraft(chainId, [record]), signingKey);
  const { status, records } = await submit(node, sealDraft(signed));
  const result = records?.[0];
  if (status !== "final" || !result)
    throw new LedgerError("E_TIMEOUT", "the APPROVAL record is not final yet; check with fetchApproval()");
  if (result.code !== "E_OK")
    throw new LedgerError(
      result.code as Code,
      result.detail ?? "the APPROVAL record was refused",
      result.field,
      result.message,
    );
}

async function submitIfComplete(node: LedgerNode, draft: Draft): Promise<ApprovalProgress> {
  const progress = { id: approvalId(draft), missing: missingSigners(draft) };
  return progress.missing.length > 0
    ? progress
    : { ...progress, submission: await submit(node, sealDraft(draft)) };
}
