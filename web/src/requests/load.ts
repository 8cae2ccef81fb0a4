import { type ApprovalState, fetchApproval, type LedgerRecord, missingSigners } from "circula";
import { thisNode } from "../api.ts";
import { type SigningContext, signingContext } from "../draft/context.ts";
import type { SingleDraft } from "../draft/envelopes.ts";
import { linked } from "../draft/linked_requests.ts";
import { isBankRecord } from "../draft/money_requests.ts";
import { check, isAccepted } from "../draft/prepare.ts";
import { proveNames } from "../draft/prove_names.ts";
import { pendingRequests, statusAt } from "../draft/requests.ts";
import type { Reviewed } from "../draft/reviewed.ts";
import { requireRunning } from "../draft/WhenRunning.tsx";

export interface Fetched extends SingleDraft {
  readonly id: string;
  readonly status: string;
  readonly stored: ApprovalState;
}

export interface LoadedRequest extends Reviewed {
  readonly request: Fetched;
  /** The request and those linked to it, in the order of submission. They are reviewed and signed together. */
  readonly group: readonly Fetched[];
  readonly missing: readonly string[];
  /** The number of requests of its batch that the ledger would refuse. */
  readonly omitted?: number;
}

export async function loadRequest(id: string, signal: AbortSignal): Promise<LoadedRequest> {
  const context = await signingContext(signal);
  const request = await fetchRequest(id, context, signal);
  const isOpen = request.status === "open";
  if (isOpen) await requireRunning(signal);
  const pending = isOpen ? await pendingRequests(context.oid, signal) : [];
  const first = pending.find((one) => one.id === id) ?? { ...request, requester: "", signers: [] };
  const group = await Promise.all(
    linked(first, pending).map((one) => (one.id === id ? request : fetchRequest(one.id, context, signal))),
  );
  const loaded = await reviewOf(request, group, context, signal);
  const refused = loaded.forecast.map((outcome) => !isAccepted(outcome));
  if (isBankRecord(request.record)) {
    // The refused records of a batch are reviewed once the others are done.
    const good = group.filter((_, at) => !refused[at]);
    if (good.length === 0 || good.length === group.length) return loaded;
    return { ...(await reviewOf(request, good, context, signal)), omitted: group.length - good.length };
  }
  // A hold that the buyer can no longer cover must not hold up its contract.
  const rest = group.filter(({ record }, at) => !(at > 0 && record.name === "HOLD" && refused[at]));
  return rest.length === group.length ? loaded : reviewOf(request, rest, context, signal);
}

/** Independent requests in one review. Those that have closed are omitted. */
export async function loadTogether(
  ids: readonly string[],
  signal: AbortSignal,
): Promise<{ batch?: LoadedRequest }> {
  const context = await signingContext(signal);
  await requireRunning(signal);
  const all = await Promise.all(ids.map((id) => fetchRequest(id, context, signal)));
  const open = all.filter(({ status }) => status === "open");
  return open[0] ? { batch: await reviewOf(open[0], open, context, signal) } : {};
}

async function reviewOf(request: Fetched, group: Fetched[], context: SigningContext, signal: AbortSignal) {
  const isOpen = request.status === "open";
  const draft = {
    ...request.draft,
    records: group.map(({ record }) => record),
    oids: new Map(group.flatMap((one) => [...one.draft.oids])),
  };
  const [prepared, names] = await Promise.all([
    isOpen ? check(draft, signal) : { draft, forecast: [], choices: [] },
    proveNames(draft.records, { forSigning: isOpen }),
  ]);
  return { ...prepared, ...names, context, request, group, missing: missingIn(group) };
}

export const missingIn = (group: readonly SingleDraft[]) => [
  ...new Set(group.flatMap(({ draft }) => missingSigners(draft))),
];

/** Checks the draft against its id, and its signatures against the chain id. */
export async function fetchRequest(
  id: string,
  { chainId, times }: SigningContext,
  signal?: AbortSignal,
): Promise<Fetched> {
  const { draft, state } = await fetchApproval(thisNode(signal), chainId, id);
  const record = draft.records[0] as LedgerRecord;
  return {
    id,
    draft,
    record,
    stored: state,
    status: statusAt(String(state.status), record, times.createdAtMs),
  };
}
