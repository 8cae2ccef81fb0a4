import type { Line } from "../../ledger/income/lines.ts";
import { momentsOf, monthsOf } from "../../statements/periods.ts";
import { isoDay } from "../../time.ts";
import type { Statement } from "./load.ts";
import { groupLines } from "./selection.ts";

export interface Interval {
  /** "2026-05-17" or "2026-05" */
  readonly key: string;
  readonly lines: readonly Line[];
}

/**
 * Splits a month into days, and a longer period into months. Empty unless every line has a posting time, since the
 * intervals would not add up to the total.
 */
export function intervalsOf({ period, lines }: Statement): Interval[] {
  if (lines.length === 0 || lines.some(({ postedMs }) => !postedMs)) return [];
  const months = monthsOf(period);
  const isDaily = months.length === 1;
  const groups = groupLines(lines, ({ postedMs = 0n }) => isoDay(postedMs).slice(0, isDaily ? 10 : 7));
  return (isDaily ? daysOf(period) : months).map((key) => ({ key, lines: groups.get(key) ?? [] }));
}

function daysOf(month: string): string[] {
  const length = Number(isoDay(momentsOf(month).toMs - 1n).slice(8));
  return Array.from({ length }, (_, index) => `${month}-${String(index + 1).padStart(2, "0")}`);
}
