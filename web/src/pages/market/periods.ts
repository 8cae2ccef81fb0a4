import { locale } from "../../language.ts";
import { month } from "../../time.ts";
import { words } from "./words.ts";

/** "2023", "January 2023", or "January to June 2023", the last month included. */
export function spanText(from: string, to: string): string {
  if (from === to) return month(from);
  const year = from.slice(0, 4);
  if (from === `${year}-01` && to === `${year}-12`) return words().year(year);
  if (to.startsWith(year)) return words().months(year, monthOnly(from.slice(5)), monthOnly(to.slice(5)));
  return words().span(month(from), month(to));
}

/** All months from the first to the last. */
export function monthsBetween(from: string, to: string): string[] {
  const number = (month: string) => Number(month.slice(0, 4)) * 12 + Number(month.slice(5)) - 1;
  return Array.from({ length: number(to) - number(from) + 1 }, (_, at) => {
    const months = number(from) + at;
    return `${Math.floor(months / 12)}-${String((months % 12) + 1).padStart(2, "0")}`;
  });
}

/** "June", of "06" */
function monthOnly(number: string): string {
  const date = new Date(`2000-${number}-15T00:00:00Z`);
  return new Intl.DateTimeFormat(locale(), {
    month: locale() === "zh-CN" ? "short" : "long",
    timeZone: "UTC",
  }).format(date);
}
