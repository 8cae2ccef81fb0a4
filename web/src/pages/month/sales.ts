// The sales that an exchange has settled.
import type { Shape } from "circula";
import { allPages } from "../../ledger/all_pages.ts";
import { ledgerTime } from "../../ledger/queries.ts";
import type { Line } from "../../market/lines.ts";
import { monthOf, monthsOf } from "../../statements/periods.ts";

export type Sale = Line<Shape<"EventState">>;

export interface SalesFilter {
  readonly exchange: string;
  /** A month, quarter or year. By default, this year. */
  readonly chosen: string | undefined;
  readonly currency: string;
}

export const totalOf = (sales: readonly Sale[], key: "gross_minor" | "refunded_minor") =>
  sales.reduce((sum, { fields }) => sum + BigInt(fields[key]), 0n);

export async function loadSales({ exchange, chosen, currency }: SalesFilter, signal: AbortSignal) {
  const nowMs = await ledgerTime(signal);
  const period = chosen ?? monthOf(nowMs).slice(0, 4);
  const [from, ...later] = monthsOf(period).filter((month) => month <= monthOf(nowMs));
  if (!from) return { period, nowMs, sales: [] };
  const query = new URLSearchParams({
    figure: "sales",
    of: currency,
    exchange,
    from,
    to: later.at(-1) ?? from,
  });
  const sales = await allPages<Sale>(`/v1/market/lines?${query}&limit=1000`, signal);
  return { period, nowMs, sales: sales.sort((a, b) => Number(b.fields.time_s) - Number(a.fields.time_s)) };
}
