// Days as addresses have them, "2026-05-01", at UTC+8.

import { dayMs, isoDay } from "../time.ts";

export function startOf(day: string): number {
  return Date.parse(`${day}T00:00:00+08:00`);
}

/** The last moment of the day, or now while it lasts. Undefined if the date is invalid or in the future. */
export function endOfDay(day: string, nowMs: number): number | undefined {
  const startMs = /^\d{4}-\d\d-\d\d$/.test(day) ? startOf(day) : Number.NaN;
  // Some browsers take 30 February for a day in March.
  if (!(startMs > 0 && startMs <= nowMs) || isoDay(startMs) !== day) return undefined;
  return Math.min(startMs + dayMs - 1, nowMs);
}

export function dayAfter(day: string): string {
  return isoDay(startOf(day) + dayMs);
}
