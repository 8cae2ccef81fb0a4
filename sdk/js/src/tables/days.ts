/** Days since 1970-01-01. */
export type Day = number;

import { dayMs } from "../values/time.ts";
export interface DayRange {
  readonly first: Day;
  /** Inclusive. */
  readonly last: Day;
}

export const dayOf = (isoDate: string): Day => Date.parse(isoDate) / dayMs;
export const isoDate = (day: Day): string => new Date(day * dayMs).toISOString().slice(0, 10);
export const contains = ({ first, last }: DayRange, day: Day): boolean => first <= day && day <= last;

export const widened = (range: DayRange | undefined, day: Day): DayRange => ({
  first: Math.min(range?.first ?? day, day),
  last: Math.max(range?.last ?? day, day),
});

export function wholeMonths({ first, last }: DayRange): DayRange {
  const end = new Date(last * dayMs);
  return {
    first: new Date(first * dayMs).setUTCDate(1) / dayMs,
    last: end.setUTCMonth(end.getUTCMonth() + 1, 0) / dayMs,
  };
}
