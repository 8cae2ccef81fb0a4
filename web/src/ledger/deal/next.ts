// Pending actions, as reported by GET /v1/tasks.
import type { Query, Shape } from "circula";
import { allPages } from "../all_pages.ts";

export type Next = Shape<"Task">;

export interface TaskSubject<Fields>
  extends Pick<Shape<"PayoutSubject">, "frozen_by" | "paid_to" | "bank" | "standing" | "transfer_reference"> {
  readonly subject: string;
  readonly kind: string;
  readonly id: string;
  /** As of ledger time, so a deemed acceptance is included. */
  readonly fields: Fields;
  readonly tasks: readonly Next[];
  readonly recovery?: Shape<"PendingRecovery">;
}

const partyFields = [
  "buyer",
  "seller",
  "payee",
  "objector",
  "by",
  "applicant",
  "maker",
  "proposed_by",
  "requester",
  "issuer",
  "holder",
  "lender",
  "provider",
  "receiver",
  "operator",
] as const;

type IdField = "product" | "catalogue" | "subject" | "operation_id";
type AmountField = `${"amount" | "total" | "secured" | "gross" | "price" | "balance"}_minor`;

/** Fields with the same meaning in every kind of subject. */
export type CommonFields = Partial<
  Record<(typeof partyFields)[number] | IdField | AmountField | "currency", string>
> & { readonly scope?: { readonly subject?: string } };

export function loadTasks<Fields = CommonFields>(
  filter: Pick<Query<"listTasks">, "for" | "waiting" | "of" | "kind">,
  signal: AbortSignal,
): Promise<TaskSubject<Fields>[]> {
  return allPages(`/v1/tasks?${new URLSearchParams(filter)}&limit=1000`, signal);
}

export function titleOf({ kind, id, fields }: TaskSubject<CommonFields>): string | undefined {
  return ["asset", "product", "catalogue", "operated"].includes(kind)
    ? id
    : (fields.product ?? fields.catalogue ?? fields.subject ?? (fields.scope?.subject || undefined));
}

export function counterparty({ fields, recovery }: TaskSubject<CommonFields>, reader?: string) {
  return recovery?.exchange ?? partyFields.map((name) => fields[name]).find((oid) => oid && oid !== reader);
}

/** Sorts the earliest deadline first, and tasks without one last. */
export function byDeadline(one: Next, other: Next): number {
  return Number(one.due_ms ?? Number.MAX_SAFE_INTEGER) - Number(other.due_ms ?? Number.MAX_SAFE_INTEGER);
}
