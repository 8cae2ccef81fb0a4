import type { Shape } from "circula";
import { ledgerTime } from "../../ledger/clock.ts";
import type { Contract } from "../../ledger/deal/contract.ts";
import { loadTasks } from "../../ledger/deal/next.ts";
import { relatedTo } from "../../ledger/related.ts";
import { type AnyLicence, dealStatus, licenceStatus } from "../deal/status.tsx";
import { dealTasks } from "../deal/tasks.ts";

type Terms = Shape<"OrderState"> | Contract;

export type OrderRow = Awaited<ReturnType<typeof loadOrders>>["purchases"][number];
export type LicenceRow = Awaited<ReturnType<typeof loadLicences>>["held"][number];

/** One row per deal: its contract or, until there is one, its purchase order. */
export async function loadOrders(oid: string, signal: AbortSignal) {
  const [subjects, pending] = await Promise.all([
    relatedTo<Terms>(`org/${oid}`, ["order", "contract"], signal),
    loadTasks<Terms>({ kind: "order,contract" }, signal),
  ]);
  const tasks = await dealTasks(pending, oid, signal);
  const open = new Map(pending.map((subject) => [subject.id, subject]));
  const rows = subjects
    .filter(({ fields }) => fields.status !== "contracted")
    .map(({ id, fields, last }) => ({
      ...fields,
      id,
      status: dealStatus(open.get(id)?.fields ?? fields),
      tasks: tasks.filter(({ deal }) => deal === id),
      updatedMs: last.time_ms,
    }));
  return {
    purchases: rows.filter(({ buyer }) => buyer === oid),
    sales: rows.filter(({ buyer }) => buyer !== oid),
  };
}

/** Licences from contracts, and those that holders granted directly. */
export async function loadLicences(oid: string, signal: AbortSignal) {
  const subjects = await relatedTo<AnyLicence>(`org/${oid}`, ["licence", "grant"], signal);
  const nowMs = await ledgerTime(signal);
  const rows = subjects.map(({ id, fields }) => ({
    ...fields,
    id,
    product: fields.product ?? fields.subject ?? "",
    status: licenceStatus(fields, nowMs),
  }));
  return {
    held: rows.filter(({ licensee }) => licensee === oid),
    granted: rows.filter(({ licensor }) => licensor === oid),
  };
}
