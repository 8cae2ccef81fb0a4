// What the page says of a year, added up from the answer's months and quarters. Sums that the node tells together are
// never told apart here.

import type { Answer } from "circula";
import { reported } from "./lines_address.ts";

export type Market = Answer<"getMarket">;
export type Sales = Market["sales"][number];
export type Period = Sales["periods"][number];
export type Counts = Market["months"][number];

/** The props of each section of the page. */
export interface YearView {
  readonly market: Market;
  readonly sales: Sales | undefined;
  readonly year: string;
  readonly currency: string;
  readonly mayReadSales: boolean;
}

export interface Sum {
  readonly sales: number;
  readonly reported: number;
  readonly valueMinor: bigint;
  /** The first and the last month that count; none: nothing was told. */
  readonly from: string | undefined;
  readonly to: string | undefined;
}

const isIn = (year: string) => (period: { readonly to: string }) => period.to.startsWith(year);

/** The sales of a year, up to a month of it such as "06". */
export function sumOf(sales: Sales | undefined, year: string, last = "12"): Sum {
  const periods = (sales?.periods ?? []).filter(isIn(year)).filter(({ to }) => to <= `${year}-${last}`);
  return {
    sales: periods.reduce((sum, period) => sum + period.sales, 0),
    reported: periods.reduce((sum, period) => sum + period.reported, 0),
    valueMinor: periods.reduce((sum, period) => sum + BigInt(period.value_minor), 0n),
    from: periods[0]?.from,
    to: periods.at(-1)?.to,
  };
}

/** The same months of the year before; none when the ledger did not have all of them. */
export function sumBefore(market: Market, sales: Sales | undefined, year: string): Sum | undefined {
  const before = yearBefore(year);
  const { to } = sumOf(sales, year);
  return market.months[0]?.month === `${before}-01` ? sumOf(sales, before, to?.slice(5)) : undefined;
}

export const yearBefore = (year: string) => String(Number(year) - 1);

export interface Part {
  /** Several are not told apart. */
  readonly names: readonly string[];
  readonly valueMinor: bigint;
}

/** Parts of several quarters: what one of them tells together stays together in the sum. */
export function joined(parts: readonly Part[]): Part[] {
  let sums: Part[] = [];
  for (const part of parts) {
    const shares = (other: Part) => other.names.some((name) => part.names.includes(name));
    const same = [part, ...sums.filter(shares)];
    const names = [...new Set(same.flatMap((each) => each.names))].sort();
    const valueMinor = same.reduce((sum, each) => sum + each.valueMinor, 0n);
    sums = [...sums.filter((other) => !shares(other)), { names, valueMinor }];
  }
  return sums.sort((a, b) => (a.valueMinor < b.valueMinor ? 1 : -1));
}

export function byExchange(sales: Sales | undefined, year: string): Part[] {
  const quarters = (sales?.quarters ?? []).filter(isIn(year));
  return joined(
    quarters.flatMap(({ exchanges }) =>
      exchanges.map((part) => ({
        names: part.reported ? [...part.exchanges, reported] : part.exchanges,
        valueMinor: BigInt(part.value_minor),
      })),
    ),
  );
}

export function byRole(sales: Sales | undefined, year: string): Part[] {
  const quarters = (sales?.quarters ?? []).filter(isIn(year));
  return joined(
    quarters.flatMap(({ roles }) =>
      roles.map((part) => ({ names: part.roles, valueMinor: BigInt(part.value_minor) })),
    ),
  );
}

/** How much there was at the end of a year, or is now. */
export function countsOf({ months }: Market, year: string): Counts | undefined {
  return months.filter(({ month }) => month.startsWith(year)).at(-1);
}

export interface Data {
  readonly certified: number;
  readonly dormant: number;
}

export function dataOf(counts: Counts | undefined): Data | undefined {
  return counts?.provinces.reduce(
    (sum, { certified, dormant }) => ({
      certified: sum.certified + certified,
      dormant: sum.dormant + dormant,
    }),
    { certified: 0, dormant: 0 },
  );
}

/** In whole percent: "+12", "−3"; none without something to compare with. */
export function changeOf(now: bigint | number, before: bigint | number | undefined): number | undefined {
  if (!before) return undefined;
  return Math.round((Number(now) / Number(before) - 1) * 100);
}
