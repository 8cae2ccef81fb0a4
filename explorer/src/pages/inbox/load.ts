import { type ApprovalState, fetchApproval, type LedgerRecord, missingSigners } from "circula";
import { thisNode } from "../../api.ts";
import { type SigningContext, signingContext } from "../../draft/context.ts";
import { dependsOn } from "../../draft/created.ts";
import type { SingleDraft } from "../../draft/envelopes.ts";
import { check } from "../../draft/prepare.ts";
import { proveNames } from "../../draft/prove_names.ts";
import type { Reviewed } from "../../draft/Review.tsx";
import { pendingRequests, statusAt } from "../../draft/requests.ts";
import { requireRunning } from "../../draft/WhenRunning.tsx";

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
}

export async function loadRequest(id: string, signal: AbortSignal): Promise<LoadedRequest> {
  const context = await signingContext(signal);
  const request = await fetchRequest(id, context, signal);
  const isOpen = request.status === "open";
  if (isOpen) await requireRunning(signal);
  const pending = isOpen ? await pendingRequests(context.oid, signal) : [];
  // Otherwise any member could attach a record to somebody else's request.
  const siblings = pending.filter((other) => other.id !== id && other.requester === request.stored.requester);
  const group = await Promise.all(
    linked(request, siblings).map((one) => (one.id === id ? request : fetchRequest(one.id, context, signal))),
  );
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

export const missingIn = (group: readonly Fetched[]) => [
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

type Item = Pick<Fetched, "id" | "record">;

/** Ids are hashes, so references cannot form a cycle. */
function linked(first: Item, others: readonly Item[]): Item[] {
  const group = new Set([first]);
  for (const { record } of group) {
    for (const other of others)
      if (dependsOn(record, other.record) || dependsOn(other.record, record)) group.add(other);
  }
  const ordered = new Set<Item>();
  const place = (item: Item) => {
    for (const other of group) if (!ordered.has(other) && dependsOn(item.record, other.record)) place(other);
    ordered.add(item);
  };
  group.forEach(place);
  return [...ordered];
}
