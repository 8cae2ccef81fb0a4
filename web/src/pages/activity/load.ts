import { type Answer, type LedgerRecord, readRecord, type Shape } from "circula";
import { fromBase64Url } from "circula/internal";
import { useEffect } from "preact/hooks";
import { ask } from "../../api.ts";
import { withheldMark } from "../../api_types.ts";
import { ifFound, ifReadable } from "../../ledger/queries.ts";
import type { Loaded } from "../../loaded.ts";

export type RecordEntry = Extract<Shape<"Entry">, { kind: "record" }>;
export type BlockEntry = Extract<Shape<"Entry">, { kind: "block" }>;

/** A log index or a block height from an address. */
export const numberIn = (text: string | null | undefined) =>
  /^\d{1,15}$/.test(text ?? "") ? Number(text) : undefined;

export async function loadEvents(
  first: number,
  end: number,
  signal: AbortSignal,
): Promise<readonly Shape<"Event">[]> {
  if (end <= first) return [];
  const after = first > 0 ? `&after=${first - 1}` : "";
  const limit = Math.min(end - first, 1000);
  const { events } = await ask<Answer<"listEvents">>(`/v1/events?limit=${limit}${after}`, { signal });
  return [...events, ...(await loadEvents(first + limit, end, signal))];
}

export const finalSize = async (signal: AbortSignal) =>
  Number((await ask<Answer<"listEntries">>("/v1/entries?limit=1", { signal })).size);

/** The entry that ends a final block. */
export const closingEntry = ({ size }: Shape<"Block">, signal: AbortSignal) =>
  ask<BlockEntry>(`/v1/entries/${Number(size) - 1}`, { signal });

export interface FinalRecord {
  readonly state: "final";
  readonly entry: RecordEntry;
  readonly block: BlockEntry;
  readonly effects: readonly Shape<"Effect">[];
  /** Only for parties and supervisors. */
  readonly full: (Shape<"Record"> & { readonly decoded: LedgerRecord }) | undefined;
  readonly isWithheld: boolean;
}

type Found =
  FinalRecord | { state: "unknown" | "pending" } | { state: "envelope"; events: readonly Shape<"Event">[] };

/** `id` is that of a record or an envelope, or a prefix. `index` selects one attempt of a record that was refused. */
export async function loadRecord(
  id: string,
  index: number | undefined,
  isMember: boolean,
  signal: AbortSignal,
): Promise<Found> {
  const get = <Value>(path: string) => ask<Value>(`/v1/${path}`, { signal });
  if (!/^[0-9a-f]{6,64}$/.test(id)) return { state: "unknown" };
  if (index === undefined) {
    const { status, records = [] } = await get<Answer<"getRecordStatus">>(`records/${id}/status`);
    if (status !== "final") return { state: status === "unknown" ? status : "pending" };
    const first = Number(records[0]?.index ?? 0);
    if (records.length <= 1) return loadRecord(id, first, isMember, signal);
    return { state: "envelope", events: await loadEvents(first, first + records.length, signal) };
  }
  const entry = await ifFound(get<Shape<"Entry">>(`entries/${index}`));
  if (entry?.kind !== "record" || ![entry.record, entry.envelope].some((one) => one.startsWith(id)))
    return { state: "unknown" };
  const [block, record] = await Promise.all([
    get<Shape<"Block">>(`blocks/${entry.height}`).then((header) => closingEntry(header, signal)),
    isMember ? ifFound(ifReadable(get<Shape<"Record">>(`records/${entry.record}`))) : undefined,
  ]);
  const isWithheld = record?.bytes === withheldMark;
  const full =
    record?.index === entry.index && !isWithheld
      ? { ...record, decoded: readRecord(fromBase64Url(record.bytes) ?? new Uint8Array()) }
      : undefined;
  const { effects } = full ?? (await get<Answer<"getEntryEffects">>(`entries/${index}/effects`));
  return { state: "final", entry, block, effects, full, isWithheld };
}

export function useRefreshWhile(isPending: boolean, { value, problem, again }: Loaded<unknown>): void {
  useEffect(() => {
    const timer = isPending ? setTimeout(again, 2000) : undefined;
    return () => clearTimeout(timer);
  }, [isPending, value, problem]);
}
