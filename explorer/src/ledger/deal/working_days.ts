// Working days of the ledger, at UTC+8 (docs/reference/records, parameters of a chain).

const dayMs = 86_400_000;
const offsetMs = 8 * 3_600_000;

/** Days since 1970 at UTC+8: weekdays without work, and days of weekends with it. */
export interface Calendar {
  readonly holidays: readonly number[];
  readonly workdays: readonly number[];
}

/** The end of the `count`-th working day after the day of a moment. */
export function workingDaysAfter(ms: number, count: number, calendar: Calendar): number {
  let day = Math.floor((ms + offsetMs) / dayMs);
  for (let left = count; left > 0; ) {
    day += 1;
    if (isWorkingDay(day, calendar)) left -= 1;
  }
  return count === 0 ? ms : (day + 1) * dayMs - offsetMs;
}

function isWorkingDay(day: number, { holidays, workdays }: Calendar): boolean {
  // The first day of 1970 was a Thursday.
  const isWeekend = [2, 3].includes(day % 7);
  return isWeekend ? workdays.includes(day) : !holidays.includes(day);
}
