// The settlements and refunds behind income, proven in bulk. Effects on a subject are numbered without gaps, so a refund's
// number shows how many precede it. Those that are not among the given entries are fetched afterwards.
import { parsePolicy } from "../crypto/policy.ts";
import { entryProofsMax, type ProvenEntry, verifyEntryProofs } from "../proof/entry_proofs.ts";
import type { Effect } from "../proof/subject.ts";
import { LedgerError } from "../values/problem.ts";
import { readCurrentProof } from "./current_proof.ts";
import { ask, type LedgerNode } from "./node.ts";
import { positionOf } from "./proof_position.ts";

/** An entry in the history of a sale. */
export interface SaleEntry extends ProvenEntry {
  readonly onSale: Effect;
}

/** The event, in hex, that each log entry settled or refunded. */
export type SaleEntries = ReadonlyMap<bigint, string>;

/** By event, then by the effect's number. */
type PartialSales = Map<string, Map<number, SaleEntry>>;

const effectsPerRequest = 1000;

/** Yields each event once, with its history up to the last of its entries. Throws E_PROOF if the node alters or omits any. */
export async function* provenSales(node: LedgerNode, policy: string, entries: SaleEntries) {
  const sales: PartialSales = new Map();
  yield* wholeSales(node, policy, entries, sales);
  yield* wholeSales(node, policy, await locateMissing(node, sales), sales);
  const [event] = sales.keys();
  if (event) throw new LedgerError("E_PROOF", `the node did not prove the whole history of event ${event}`);
}

/** Leaves the sales that have gaps in `sales`. */
async function* wholeSales(node: LedgerNode, policy: string, entries: SaleEntries, sales: PartialSales) {
  const indexes = [...entries.keys()].sort((a, b) => Number(a - b));
  const lastEntries = new Map(indexes.map((index) => [entries.get(index), index]));
  for await (const entry of provenEntries(node, policy, indexes)) {
    const event = entries.get(entry.index) ?? "";
    const onSale = entry.effects.find(({ subject }) => subject === `event/${event}`)?.effect;
    if (!onSale)
      throw new LedgerError("E_PROOF", `the history of event ${event} does not contain entry ${entry.index}`);
    const known = sales.get(event) ?? new Map<number, SaleEntry>();
    sales.set(event, known.set(Number(onSale.seq), { ...entry, onSale }));
    if (entry.index !== lastEntries.get(event) || gapsIn(known).length > 0) continue;
    sales.delete(event);
    yield { event, history: [...known].sort(([a], [b]) => a - b).map(([, one]) => one) };
  }
}

function gapsIn(known: ReadonlyMap<number, unknown>): number[] {
  const length = [...known.keys()].reduce((a, b) => Math.max(a, b), 0);
  return Array.from({ length }, (_, seq) => seq).filter((seq) => !known.has(seq));
}

/** The node's word is enough here: a wrong entry leaves its gap open. */
async function locateMissing(node: LedgerNode, sales: PartialSales): Promise<SaleEntries> {
  const gaps = [...sales].flatMap(([event, known]) => gapsIn(known).map((seq) => ({ event, seq })));
  const missing = new Map<bigint, string>();
  for (let first = 0; first < gaps.length; first += effectsPerRequest) {
    const some = gaps.slice(first, first + effectsPerRequest);
    const effects = some.map(({ event, seq }) => ({ subject: `event/${event}`, seq: String(seq) }));
    const located = await ask<{ entries?: string[] }>(node, "/v1/history/entries", {
      method: "POST",
      body: { effects },
    });
    for (const [at, { event }] of some.entries()) {
      const index = located.entries?.[at] ?? "";
      if (/^\d+$/.test(index)) missing.set(BigInt(index), event);
    }
  }
  return missing;
}

/** `indexes` must ascend. A large response ends early. */
async function* provenEntries(node: LedgerNode, policy: string, indexes: readonly bigint[]) {
  for (let next = 0; next < indexes.length;) {
    const path = `/v1/receipts?with=effects&kind=event,income&entries=${indexes.slice(next, next + entryProofsMax).join()}`;
    const { entries = [] } = await readCurrentProof(node, policy, path, async (file) => {
      const { facts } = verifyEntryProofs(file, parsePolicy(policy), "effects");
      return { entries: facts?.entries, position: positionOf(facts) };
    });
    if (entries.length === 0 || entries.some(({ index }, at) => index !== indexes[next + at]))
      throw new LedgerError("E_PROOF", `the node did not prove entry ${indexes[next]} and those after it`);
    next += entries.length;
    yield* entries;
  }
}
