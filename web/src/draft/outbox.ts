// Resubmitting an envelope is idempotent, but signing a new draft is not. An envelope is therefore stored, across page
// loads, until its outcome is known.

import { LedgerError, type LedgerRecord, NodeProblem, type SignedEnvelope, submit, toHex } from "circula";
import { fromHex, readEnvelope } from "circula/internal";
import { anonymousNode } from "../api.ts";
import { reportOf } from "../components/errors/explain.ts";
import type { Reported } from "../components/errors/types.ts";

export interface Outcome extends Reported {
  readonly record: LedgerRecord;
  readonly code: string;
  readonly hasReceipt?: boolean;
}

const item = "circula-sending";
const retryMs = 3000;

export function unanswered(): SignedEnvelope | undefined {
  const [chain = "", bytes = ""] = sessionStorage.getItem(item)?.split(" ") ?? [];
  const [chainId, message] = [fromHex(chain, 32), fromHex(bytes)];
  return chainId && message && readEnvelope(message, chainId);
}

/** Resubmits until the envelope is final or refused. */
export async function send(
  envelope: SignedEnvelope,
  signal: AbortSignal,
  onDelay: () => void,
): Promise<Outcome[]> {
  sessionStorage.setItem(item, `${toHex(envelope.chainId)} ${toHex(envelope.bytes)}`);
  for (;;) {
    const outcomes = await attempt(envelope, signal);
    signal.throwIfAborted();
    if (outcomes) {
      sessionStorage.removeItem(item);
      dispatchEvent(new Event("circula-submitted"));
      return outcomes;
    }
    onDelay();
    await new Promise((resume) => setTimeout(resume, retryMs));
  }
}

async function attempt(envelope: SignedEnvelope, signal: AbortSignal): Promise<Outcome[] | undefined> {
  try {
    const { status, records = [] } = await submit(anonymousNode(signal), envelope);
    const outcomes = envelope.records.flatMap((record, at) => {
      const result = records[at];
      return result
        ? {
            record,
            code: result.code,
            detail: result.detail,
            message: result.message,
            hasReceipt: Boolean(result.receipt) || result.code === "E_OK",
          }
        : [];
    });
    return status === "final" && outcomes.length === envelope.records.length ? outcomes : undefined;
  } catch (fault) {
    if (!(fault instanceof LedgerError)) throw fault;
    if (!(fault instanceof NodeProblem) || fault.retryable) return undefined;
    return envelope.records.map((record) => ({ record, ...reportOf(fault) }));
  }
}
