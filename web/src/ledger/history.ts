// What happened to a subject, event by event, and so what it was on any day.

import { ApiProblem, ask } from "../api.ts";

/** `Fields` are those of an event as the API has them: what has its default is left out. */
export interface HistoryRow<Fields = object> {
  readonly seq: string;
  /** Of its entry in the log. */
  readonly index: string;
  readonly type: number;
  readonly time_ms: string;
  /** Absent for what a date brought about. */
  readonly record?: string;
  readonly fields: Fields;
}

export interface History<Fields = object> {
  readonly subject: string;
  /** The key as the page requested it, which a proof must match. */
  readonly requested?: string;
  readonly rows: readonly HistoryRow<Fields>[];
}

const rowsAtOnce = 1000;

/** Days: what was posted from the first on and before the second. */
export interface Period {
  readonly from: string;
  readonly to: string;
}

/** `subject` is a key such as "right/as-7k2m…/H". Undefined when there is none. */
export function historyOf<Fields = object>(
  subject: string,
  signal: AbortSignal | undefined,
  period?: Period,
): Promise<History<Fields> | undefined> {
  return allRows<HistoryRow<Fields>>("history", subject, signal, period);
}

/** The posting times of an income or an account by log entry, as the node reports them. */
export async function postingTimes(
  subject: string,
  signal: AbortSignal,
  period: Period,
): Promise<Map<bigint, bigint>> {
  const found = await allRows<Pick<HistoryRow, "index" | "time_ms">>("lines", subject, signal, period);
  return new Map(found?.rows.map(({ index, time_ms }) => [BigInt(index), BigInt(time_ms)]));
}

async function allRows<Row>(
  route: "history" | "lines",
  subject: string,
  signal: AbortSignal | undefined,
  period?: Period,
): Promise<{ subject: string; requested: string; rows: Row[] } | undefined> {
  const rows: Row[] = [];
  let key = subject;
  const query = new URLSearchParams({ limit: String(rowsAtOnce), ...period });
  let next: string | undefined = `/v1/${route}/${subject}?${query}`;
  try {
    while (next) {
      const page: { subject: string; rows: Row[]; next?: string } = await ask(next, { signal });
      rows.push(...page.rows);
      key = page.subject;
      next = page.next;
    }
  } catch (fault) {
    if (fault instanceof ApiProblem && fault.problem.code === "E_NOT_FOUND") return undefined;
    throw fault;
  }
  return { subject: key, requested: subject, rows };
}

/** What had happened by then. */
export function until<Fields>(
  history: History<Fields> | undefined,
  ms: number,
): readonly HistoryRow<Fields>[] {
  return history?.rows.filter((row) => Number(row.time_ms) <= ms) ?? [];
}
