import { type JsonObject, objectId, toHex } from "circula";
import { ask } from "../../api.ts";
import { askNames } from "../../ledger/known_names.ts";
import type { KnownNames } from "../../ledger/Named.tsx";
import { checkProof, fetchProof } from "../../proof/check.ts";
import type { Checked, Proven } from "../../proof/checked.ts";
import type { ProvenSale } from "../../proof/sale.ts";

export interface Refund {
  readonly ms: string;
  readonly amountMinor: string;
}

export interface LoadedSale {
  /** The receipt of the record that settled it, or its history where the node hides something of that. */
  readonly file: string;
  readonly checked: Checked;
  /** Absent when the receipt proves no sale, or another one. */
  readonly sale?: ProvenSale | undefined;
  readonly refunds: readonly Refund[];
  /** What each line of a part has given back since, by the part's path. */
  readonly returned: ReadonlyMap<string, readonly bigint[]>;
  readonly names: KnownNames;
}

interface History {
  readonly rows: readonly { readonly index: string; readonly record: string; readonly time_ms: string }[];
}

/** A sale out of its receipt, with the proofs of the agreements that shared it. `id` is "ev-…" or its beginning. */
export async function loadSale(id: string, signal: AbortSignal): Promise<LoadedSale> {
  const subject = `event/${encodeURIComponent(id)}`;
  // Asked for first: the node may list what has come since, but hide nothing of what the voters have signed.
  const { file, checked } = await fetchProof(`/v1/proofs/${subject}?history=1`, signal);
  const { rows } = await ask<History>(`/v1/history/${subject}?limit=1000`, { signal });
  const past = checked.proven;
  const isWhole = past?.events.every(({ index }) => rows.some((row) => row.index === index));
  if (!past || !isWhole) return { file, checked, ...noRefunds, names: await namesIn(undefined) };
  const sale = await settledSale(rows[0]?.record ?? "", id, signal);
  const isOfSale = sale.sale && past.subject === subjectOf(sale.sale);
  const later =
    isOfSale && past.events.length > 1 ? await refundsOf(sale.sale, past, rows, signal) : noRefunds;
  // What is left of a sale must be as certain as the sale.
  const shown = isOfSale && later ? sale.sale : undefined;
  const names = await namesIn(shown);
  // The history's block is the time as of which the refunds are complete.
  const dated = { ...sale.checked, position: checked.position };
  return { file: sale.file, checked: dated, sale: shown, ...(later ?? noRefunds), names };
}

async function settledSale(
  record: string,
  id: string,
  signal: AbortSignal,
): Promise<Pick<LoadedSale, "file" | "checked" | "sale">> {
  const { file, checked: receipt } = await fetchProof(`/v1/records/${record}/receipt`, signal);
  const proofsOf = (keys: readonly string[]) =>
    Promise.all(keys.map(async (key) => (await fetchProof(`/v1/proofs/${key}`, signal)).file));
  const publicKeys = receipt.sale?.needed ?? [];
  const agreements = await proofsOf(publicKeys);
  let checked = await checkProof(file, ...agreements);
  const confidential = checked.sale?.needed.filter((key) => !publicKeys.includes(key)) ?? [];
  if (confidential.length > 0)
    checked = await checkProof(file, ...agreements, ...(await proofsOf(confidential)));
  return { file, checked, sale: checked.sale?.event.startsWith(id) ? checked.sale : undefined };
}

const subjectOf = ({ event }: ProvenSale) => `event/${toHex(objectId("event", event))}`;

type Refunds = Pick<LoadedSale, "refunds" | "returned">;
const noRefunds: Refunds = { refunds: [], returned: new Map() };

/** The amounts are proven, their days are what the node says. Undefined when a proof is not good. */
async function refundsOf(
  { parts }: ProvenSale,
  { subject, events }: Proven,
  rows: History["rows"],
  signal: AbortSignal,
): Promise<Refunds | undefined> {
  const nodes = await Promise.all(parts.map(({ path }) => prove(`${subject}/${path}`, signal)));
  if (nodes.includes(undefined) || events.some(({ fields }) => !fields)) return undefined;
  const refunds = events.slice(1).map(({ index, fields: { amount_minor = 0 } = {} }) => ({
    ms: rows.find((row) => row.index === index)?.time_ms ?? "",
    amountMinor: String(amount_minor),
  }));
  const returned = parts.map(({ path }, at) => [path, returnedOf(nodes[at]?.fields)] as const);
  return { refunds, returned: new Map(returned) };
}

function returnedOf(fields: JsonObject | undefined): bigint[] {
  const { lines = [] } = (fields ?? {}) as { lines?: { refunded_minor: string }[] };
  return lines.map(({ refunded_minor }) => BigInt(refunded_minor));
}

function namesIn(sale: ProvenSale | undefined): Promise<KnownNames> {
  const parts = sale?.parts ?? [];
  const lines = parts.flatMap((part) => part.lines);
  const { buyer = "", seller = "", exchange = "" } = sale?.settled ?? {};
  return askNames(
    [buyer, seller, exchange, ...lines.flatMap(({ payee, for_party }) => [payee, for_party])],
    [...parts.map(({ product }) => product), ...lines.map(({ royaltyProduct }) => royaltyProduct)],
  );
}

/** Undefined if the node's proof is invalid. */
export async function prove(key: string, signal: AbortSignal) {
  const { proven } = (await fetchProof(`/v1/proofs/${key}`, signal)).checked;
  return proven?.subject === key ? proven : undefined;
}
