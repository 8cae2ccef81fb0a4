// Duties and recipients, as reported by GET /v1/duties.
import type { Shape } from "circula";
import { allRows } from "../all_pages.ts";

export type Duty = Shape<"Duty">;
export type Recipient = Shape<"Recipient"> & { readonly duties: readonly Duty[] };

/** Earliest deadline first. A yearly assessment appears once, although the node lists it on each important title. */
export async function loadDuties(statuses: readonly Duty["status"][], signal: AbortSignal): Promise<Duty[]> {
  const all = await allRows(
    `/v1/duties?status=${statuses}&limit=1000`,
    ({ duties }: Shape<"Duties">) => duties,
    signal,
  );
  const key = ({ action, subject, owed_by, occasion }: Duty) =>
    `${action === "assess_risk" ? owed_by : subject} ${action} ${occasion}`;
  return [...new Map(all.map((duty) => [key(duty), duty])).values()].sort(
    (a, b) => Number(a.due_ms) - Number(b.due_ms),
  );
}

/** `of` is the key of a title or of a recall's regulatory order. */
export function loadRecipients(of: string, signal: AbortSignal): Promise<Recipient[]> {
  const joined = ({ recipients, duties }: Shape<"Duties">) =>
    recipients.map((one) => ({ ...one, duties: duties.filter(({ subject }) => subject === one.subject) }));
  return allRows(`/v1/duties?of=${of}&limit=1000`, joined, signal);
}
