/** Days since 1970-01-01. */
export type Day = number;

export interface DayRange {
  readonly first: Day;
  /** Inclusive. */
  readonly last: Day;
}

export const msPerDay = 86_400_000;

export const dayOf = (isoDate: string): Day => Date.parse(isoDate) / msPerDay;
export const isoDate = (day: Day): string => new Date(day * msPerDay).toISOString().slice(0, 10);
export const contains = ({ first, last }: DayRange, day: Day): boolean => first <= day && day <= last;

export const widened = (range: DayRange | undefined, day: Day): DayRange => ({
  first: Math.min(range?.first ?? day, day),
  last: Math.max(range?.last ?? day, day),
});

export function wholeMonths({ first, last }: DayRange): DayRange {
  const end = new Date(last * msPerDay);
  return {
    first: new Date(first * msPerDay).setUTCDate(1) / msPerDay,
    last: end.setUTCMonth(end.getUTCMonth() + 1, 0) / msPerDay,
  };
}
