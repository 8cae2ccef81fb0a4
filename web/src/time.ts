// Days and times as the ledger has them, at UTC+8, wherever the reader is.

import { dayMs, offsetMs, timeTextMs } from "circula/internal";
import { language, locale } from "./language.ts";

export type Milliseconds = string | number | bigint;

/** "22 December 2026" */
export function day(ms: Milliseconds): string {
  return said(ms, { day: "numeric", month: "long", year: "numeric" });
}

/** "22 Dec 2026", for tables */
export function shortDay(ms: Milliseconds): string {
  return said(ms, { day: "numeric", month: language() === "zh" ? "long" : "short", year: "numeric" });
}

/** "2026-12-22", for CSV files */
export function isoDay(ms: Milliseconds): string {
  return isoMoment(ms).slice(0, 10);
}

/** "2026-12-22T21:40:00+08:00", for deadlines in CSV files */
export function isoMoment(ms: Milliseconds): string {
  return timeTextMs(BigInt(ms));
}

/** "21:40" */
export function clock(ms: Milliseconds): string {
  return said(ms, { hour: "2-digit", minute: "2-digit", hourCycle: "h23" });
}

/** "22 December 2026, 21:40" */
export function moment(ms: Milliseconds): string {
  return language() === "zh" ? `${day(ms)} ${clock(ms)}` : `${day(ms)}, ${clock(ms)}`;
}

/** Of a moment that is too late: "31 May 2026", of the midnight after it, and else the moment. */
export function lastMoment(tooLateMs: number): string {
  return isMidnight(tooLateMs) ? day(tooLateMs - 1) : moment(tooLateMs);
}

/** The same for an exclusive end in seconds, such as `valid_to_s`. */
export const lastValid = (endS: string | bigint) => lastMoment(Number(endS) * 1000);

/** An exclusive end for use beside any label: "31 May 2026, 24:00". */
export function endInstant(endMs: number): string {
  return isMidnight(endMs) ? moment(endMs - 1).replace("23:59", "24:00") : moment(endMs);
}

const isMidnight = (ms: number) => (ms + offsetMs) % dayMs === 0;

/** "November 2026", of "2026-11" */
export function month(yearAndMonth: string): string {
  return said(Date.parse(`${yearAndMonth}-01T00:00:00+08:00`), { month: "long", year: "numeric" });
}

/** "May 2023", "1 May 2023", or "1 May 2023 to 14 May 2023"; the second moment is not in it. */
export function period(fromMs: bigint, toMs: bigint): string {
  const [first, next] = [fromMs, toMs].map((ms) => new Date(Number(ms) + offsetMs).toISOString());
  const last = toMs - 1n;
  const isWholeMonth = first?.endsWith("-01T00:00:00.000Z") && next?.endsWith("-01T00:00:00.000Z");
  if (isWholeMonth && month(first?.slice(0, 7) ?? "") === said(last, { month: "long", year: "numeric" }))
    return month(first?.slice(0, 7) ?? "");
  return day(fromMs) === day(last) ? day(last) : `${day(fromMs)} – ${day(last)}`;
}

export { dayMs, offsetMs };

/** Creating a format takes far longer than using it. */
const formats = new Map<string, Intl.DateTimeFormat>();

function said(ms: Milliseconds, parts: Intl.DateTimeFormatOptions): string {
  const date = new Date(Number(ms));
  if (Number.isNaN(date.getTime())) return "—";
  const key = JSON.stringify([locale(), parts]);
  const format =
    formats.get(key) ?? new Intl.DateTimeFormat(locale(), { ...parts, timeZone: "Asia/Shanghai" });
  formats.set(key, format);
  return format.format(date).replaceAll(" ", "\u00a0");
}
