// Periods as addresses have them, "2026", "2026-Q4" or "2026-11", and as the ledger counts them: at UTC+8.

import { inBothLanguages } from "../language.ts";
import { month as monthText, offsetMs } from "../time.ts";

export function monthOf(ms: number | string): string {
  return new Date(Number(ms) + offsetMs).toISOString().slice(0, 7);
}

export function isPeriod(text: string | undefined): text is string {
  return text !== undefined && /^[12]\d{3}(-(Q[1-4]|0[1-9]|1[0-2]))?$/.test(text);
}

export const isMonth = (text: string) => isPeriod(text) && monthsOf(text).length === 1;

/** "2026-10", "2026-11" and "2026-12" of "2026-Q4" */
export function monthsOf(period: string): string[] {
  const [year = "", part] = period.split("-");
  if (part && !part.startsWith("Q")) return [period];
  const months = Array.from({ length: 12 }, (_, at) => `${year}-${String(at + 1).padStart(2, "0")}`);
  const first = part ? 3 * (Number(part.slice(1)) - 1) : 0;
  return part ? months.slice(first, first + 3) : months;
}

/** The first day, and the first one after it. */
export function boundsOf(period: string): { from: string; to: string } {
  const months = monthsOf(period);
  return { from: `${months[0]}-01`, to: `${monthAfter(months.at(-1) ?? period)}-01` };
}

/** The same as moments. */
export function momentsOf(period: string): { fromMs: bigint; toMs: bigint } {
  const { from, to } = boundsOf(period);
  const startOf = (day: string) => BigInt(Date.parse(day) - offsetMs);
  return { fromMs: startOf(from), toMs: startOf(to) };
}

/** The month so many months later. */
export function monthAfter(month: string, count = 1): string {
  const date = new Date(`${month}-01T00:00:00Z`);
  date.setUTCMonth(date.getUTCMonth() + count);
  return date.toISOString().slice(0, 7);
}

/** The next period of the same length, or the one before. */
export function periodAfter(period: string, count: 1 | -1 = 1): string {
  const months = monthsOf(period);
  const month = monthAfter(months[0] ?? period, count * months.length);
  if (months.length === 12) return month.slice(0, 4);
  return months.length === 3 ? quarterOf(month) : month;
}

export function quarterOf(month: string): string {
  const [year, number] = month.split("-");
  return `${year}-Q${Math.ceil(Number(number) / 3)}`;
}

/** "2026", "Q4 2026", "November 2026" */
export function periodText(period: string): string {
  const [year = "", part] = period.split("-");
  if (!part) return words().year(year);
  return part.startsWith("Q") ? words().quarter(part.slice(1), year) : monthText(period);
}

const words = inBothLanguages(
  {
    year: (year: string) => year,
    quarter: (quarter: string, year: string) => `Q${quarter}\u00a0${year}`,
  },
  {
    year: (year) => `${year}年`,
    quarter: (quarter, year) => `${year}年第${quarter}季度`,
  },
);
