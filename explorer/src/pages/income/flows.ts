// From whom income came and by which product, for a picture of it: what sales brought, less their refunds.

import { type Line, sumOf } from "../../ledger/income/lines.ts";

/** Each end of a flow: its id, or "" for all the small ones together. */
export interface Flow {
  readonly buyer: string;
  readonly product: string;
  readonly amountMinor: bigint;
}

/** More names than these on one side cannot be told apart. */
const mostEnds = 8;

/** Nothing when there is only one way that money takes, which needs no picture. */
export function flowsOf(lines: readonly Line[]): Flow[] {
  const sales = lines.filter(({ sale }) => sale);
  const [buyers, products] = [largest(sales, "party"), largest(sales, "product")];
  const flows = new Map<string, Flow>();
  for (const { party, product: sold, amountMinor } of sales) {
    const buyer = buyers.has(party) ? party : "";
    const product = products.has(sold) ? sold : "";
    const key = `${buyer} ${product}`;
    flows.set(key, { buyer, product, amountMinor: (flows.get(key)?.amountMinor ?? 0n) + amountMinor });
  }
  const coming = [...flows.values()].filter(({ amountMinor }) => amountMinor > 0n);
  return coming.length > 1 ? coming.sort((a, b) => compare(b.amountMinor, a.amountMinor)) : [];
}

/** How the chart adds up to the income. It shows neither guarantees nor flows whose refunds exceed their sales. */
export function chartTotals(lines: readonly Line[], flows: readonly Flow[]) {
  const charted = flows.reduce((sum, { amountMinor }) => sum + amountMinor, 0n);
  const guarantees = sumOf(lines.filter(({ isGuarantee }) => isGuarantee));
  const income = sumOf(lines);
  return { charted, guarantees, otherRefunds: income - charted - guarantees, income };
}

function largest(lines: readonly Line[], end: "party" | "product"): Set<string> {
  const sums = new Map<string, bigint>();
  for (const line of lines) sums.set(line[end], (sums.get(line[end]) ?? 0n) + line.amountMinor);
  const sorted = [...sums].sort(([, a], [, b]) => compare(b, a));
  const kept = sorted.length > mostEnds ? sorted.slice(0, mostEnds - 1) : sorted;
  return new Set(kept.map(([id]) => id));
}

const compare = (a: bigint, b: bigint) => (a < b ? -1 : Number(a > b));
