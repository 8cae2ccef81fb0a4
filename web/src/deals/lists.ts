import type { Shape } from "circula";
import { ask } from "../api.ts";
import type { RelatedSubject } from "../api_types.ts";
import type { AccountAt } from "../funds/address.ts";
import { allRows } from "../ledger/all_pages.ts";
import type { Contract } from "../ledger/deal/contract.ts";
import type { AnyLicence } from "../ledger/deal/licence.ts";
import { loadTasks } from "../ledger/deal/next.ts";
import { orderNumber } from "../ledger/deal/order_number.ts";
import { relatedPath, relatedTo } from "../ledger/queries.ts";
import { standingOf } from "../ledger/standing.ts";
import { isInProgress } from "./status.tsx";
import { dealTasks } from "./tasks.ts";

type Terms = Shape<"OrderState"> | Contract;

export type Pending = Awaited<ReturnType<typeof loadPending>>;
export type OrderRow = ReturnType<typeof orderSides>["purchases"][number];
export type LicenceRow = ReturnType<typeof licenceSides>["held"][number];

export const dealKinds = ["order", "contract"];
export const licenceKinds = ["licence", "grant"];

/** What the reader's deals in progress are waiting for. */
export async function loadPending(oid: string, signal: AbortSignal) {
  const [pending, disputes] = await Promise.all([
    loadTasks<Terms>({ kind: "order,contract" }, signal),
    loadTasks<Terms>({ kind: "dispute", of: `org/${oid}` }, signal),
  ]);
  const tasks = new Map<string, Awaited<ReturnType<typeof dealTasks>>>();
  for (const task of await dealTasks([...disputes, ...pending], oid, signal))
    tasks.set(task.deal, [...(tasks.get(task.deal) ?? []), task]);
  return { oid, tasks };
}

/** One row per deal: its contract or, until there is one, its purchase order. */
const hasRow = ({ fields }: RelatedSubject<Terms>) => fields.status !== "contracted";

export const progressOf = (subject: RelatedSubject<Terms>, { tasks }: Pending) => ({
  status: standingOf(subject),
  netMinor: subject.deal?.net_minor ?? subject.fields.total_minor,
  subscription: subject.subscription,
  tasks: tasks.get(subject.id) ?? [],
});

export function orderSides(subjects: readonly RelatedSubject<Terms>[], pending: Pending) {
  const rows = subjects.filter(hasRow).map((one) => ({
    ...one.fields,
    ...progressOf(one, pending),
    id: one.id,
    subject: one.subject,
    number: orderNumber(one),
    updatedMs: one.last.time_ms,
  }));
  return {
    purchases: rows.filter(({ buyer }) => buyer === pending.oid),
    sales: rows.filter(({ buyer }) => buyer !== pending.oid),
  };
}

export async function loadOpenOrders(oid: string, signal: AbortSignal) {
  const subjects = relatedTo<Terms>(`org/${oid}`, dealKinds, signal, { open: true });
  return orderSides(...(await Promise.all([subjects, loadPending(oid, signal)])));
}

/** The purchases in progress, and the `count` that changed last. */
export async function loadRecentPurchases(oid: string, count: number, signal: AbortSignal) {
  let found = 0;
  const counted = ({ subjects }: { subjects: RelatedSubject<Terms>[] }) => {
    found += subjects.filter((one) => hasRow(one) && one.fields.buyer === oid).length;
    return subjects;
  };
  const [open, recent, pending] = await Promise.all([
    relatedTo<Terms>(`org/${oid}`, dealKinds, signal, { open: true }),
    allRows(relatedPath(`org/${oid}`, dealKinds, { limit: "20" }), counted, signal, () => found >= count),
    loadPending(oid, signal),
  ]);
  return {
    inProgress: orderSides(open, pending).purchases.filter(({ status }) => isInProgress(status)),
    recent: orderSides(recent, pending).purchases.slice(0, count),
  };
}

/** The purchases with money on hold at an exchange. */
export async function loadHeldOrders(oid: string, { exchange, currency }: AccountAt, signal: AbortSignal) {
  const [pending, holds] = await Promise.all([
    loadPending(oid, signal),
    relatedTo<Shape<"HoldState">>(`org/${oid}`, ["hold"], signal, { open: true }),
  ]);
  const held = new Map<string, bigint>();
  for (const { subject, fields } of holds) {
    const contract = `contract/${subject.split("/")[1]}`;
    if (fields.exchange === exchange && fields.currency === currency)
      held.set(contract, (held.get(contract) ?? 0n) + BigInt(fields.amount_minor));
  }
  const missing = new Set(held.keys());
  const found = ({ subjects }: { subjects: RelatedSubject<Terms>[] }) =>
    subjects.filter(({ subject }) => missing.delete(subject));
  const contracts =
    held.size === 0
      ? []
      : await allRows(
          relatedPath(`org/${oid}`, ["contract"], { limit: "500" }),
          found,
          signal,
          () => missing.size === 0,
        );
  return { held, rows: orderSides(contracts, pending).purchases };
}

/** Licences from contracts, and those that holders granted directly. */
export function licenceSides(subjects: readonly RelatedSubject<AnyLicence>[], oid: string) {
  const rows = subjects.map(({ id, fields, standing = "", subscription }) => ({
    ...fields,
    id,
    product: fields.product ?? fields.subject ?? "",
    subscription,
    // The licence of an API outlasts its paid months.
    status:
      subscription?.form === "api" && subscription.status === "ended" && standing === "active"
        ? "expired"
        : standing,
  }));
  return {
    held: rows.filter(({ licensee }) => licensee === oid),
    granted: rows.filter(({ licensor }) => licensor === oid),
  };
}

export const loadActiveLicences = (signal: AbortSignal) =>
  ask<Shape<"HeldLicences">>("/v1/reports/licences", { signal });
