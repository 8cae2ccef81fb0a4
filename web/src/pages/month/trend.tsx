// An exchange's settled sales in recent months.
import { money, titleWithUnit } from "../../amount.ts";
import { BarChart } from "../../components/BarChart.tsx";
import { Section } from "../../components/Layout.tsx";
import { locale } from "../../language.ts";
import { ledgerTime } from "../../ledger/queries.ts";
import { wasCutShort } from "../../loaded.ts";
import { words } from "../../month_end/words.ts";
import { monthAfter, monthOf } from "../../statements/periods.ts";
import { month } from "../../time.ts";
import { loadSales, totalOf } from "./sales.ts";

export interface MonthSales {
  readonly period: string;
  /** Undefined if there are too many to load. */
  readonly sales: { readonly count: number; readonly grossMinor: bigint } | undefined;
}

const trendMonths = 6;

/** Oldest first. */
export async function loadTrend(
  exchange: string,
  currency: string,
  signal: AbortSignal,
): Promise<MonthSales[]> {
  const present = monthOf(await ledgerTime(signal));
  return Promise.all(
    Array.from({ length: trendMonths }, async (_, at) => {
      const period = monthAfter(present, at + 1 - trendMonths);
      // Its own signal tells whether this month's list was cut short.
      const own = AbortSignal.any([signal]);
      const { sales } = await loadSales({ exchange, chosen: period, currency }, own);
      return {
        period,
        sales: wasCutShort(own)
          ? undefined
          : { count: sales.length, grossMinor: totalOf(sales, "gross_minor") },
      };
    }),
  );
}

export function TrendChart({ of: months, currency }: { of: readonly MonthSales[]; currency: string }) {
  const say = words();
  if (months.some(({ sales }) => !sales) || months.every(({ sales }) => !sales?.count)) return null;
  const axis = new Intl.DateTimeFormat(locale(), { timeZone: "UTC", month: "short" });
  const describe = ({ period, sales }: MonthSales) =>
    `${month(period)}: ${money(sales?.grossMinor ?? 0n, currency)}`;
  return (
    <Section title={titleWithUnit(say.trend, currency)}>
      <BarChart
        summary={months.map(describe).join("; ")}
        currency={currency}
        labels={months.map(({ period }) => axis.format(Date.parse(period)))}
        labelEvery={1}
        bars={months.map((one, slot) => ({
          slot,
          title: describe(one),
          values: [["total", Number(one.sales?.grossMinor)]],
        }))}
      />
    </Section>
  );
}
