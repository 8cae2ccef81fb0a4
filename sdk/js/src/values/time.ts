// Times as people read them: RFC 3339 at UTC+8, in the years 1 to 9999. A time outside counts as the nearest end, since
// records carry any number.
import { LedgerError } from "./problem.ts";

export const offsetMs = 8 * 3_600_000;
export const dayMs = 86_400_000;
const earliestMs = -62_135_625_600_000n; // 0001-01-01T00:00:00+08:00
const latestMs = 253_402_271_999_000n; // 9999-12-31T23:59:59+08:00

/** "2023-05-01T08:00:00+08:00" of seconds since 1970. */
export function timeText(seconds: bigint): string {
  return timeTextMs(seconds * 1000n);
}

/** The same of milliseconds, with a fraction only where there is one: "2023-05-01T08:00:00.007+08:00". */
export function timeTextMs(milliseconds: bigint): string {
  const within =
    milliseconds < earliestMs ? earliestMs : milliseconds > latestMs + 999n ? latestMs : milliseconds;
  const local = new Date(Number(within) + offsetMs).toISOString();
  return `${local.slice(0, local.endsWith(".000Z") ? 19 : 23)}+08:00`;
}

export const isMidnight = (ms: bigint) => timeTextMs(ms).endsWith("T00:00:00+08:00");

/** The last valid day of an exclusive end: 2028-01-01T00:00:00+08:00 becomes "2027-12-31". Other times stay exact. */
export function lastValidText(endS: bigint): string {
  return isMidnight(endS * 1000n) ? timeText(endS - 1n).slice(0, 10) : timeText(endS);
}

/** For use beside any label: the same end becomes "2027-12-31 24:00". */
export function endInstantText(endS: bigint): string {
  return lastValidText(endS) + (isMidnight(endS * 1000n) ? " 24:00" : "");
}

/** Seconds since 1970 of an RFC 3339 time to the second, or of a date, which means its first second at UTC+8. */
export function parseTime(text: string): bigint {
  const isDate = /^\d{4}-\d{2}-\d{2}$/.test(text);
  const [, date = "", clock = "", offset = ""] =
    /^(\d{4}-\d{2}-\d{2})T((?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d)(Z|[+-](?:[01]\d|2[0-3]):[0-5]\d)$/.exec(
      isDate ? `${text}T00:00:00+08:00` : text,
    ) ?? [];
  const local = new Date(`${date}T${clock}Z`);
  // A date that there is not becomes another one.
  if (Number.isNaN(local.getTime()) || date < "0001" || !local.toISOString().startsWith(date)) {
    throw new LedgerError(
      "E_TIME",
      `expected a date or a time such as 2023-05-01T08:00:00+08:00, found "${text}"`,
    );
  }
  const minutes = offset === "Z" ? 0 : Number(offset.slice(1, 3)) * 60 + Number(offset.slice(4));
  const east = offset.startsWith("-") ? -minutes : minutes;
  return BigInt(local.getTime() / 1000 - east * 60);
}
