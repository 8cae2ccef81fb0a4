// An organisation's tasks, as reported by the node.

import type { LedgerRecord, Shape } from "circula";
import { to } from "../address.ts";
import {
  byDeadline,
  type CommonFields,
  counterparty,
  type Next,
  type TaskSubject,
  titleOf,
} from "../ledger/deal/next.ts";
import { addressOfTask } from "../ledger/deal/task_address.ts";
import { currencyInId, ownersIn, subjectAddress } from "../ledger/subject_address.ts";
import { isRoutine, screenOf } from "./waits.ts";

type TaskFields = CommonFields & {
  readonly regulator?: string;
  /** Of an applicant or a visitor. */
  readonly name?: string;
  readonly seize?: Shape<"RegSeize">;
  readonly payments?: readonly Shape<"CyclePayment">[];
  readonly milestones?: readonly { readonly amount_minor: string }[];
};

export interface Task extends TaskSubject<TaskFields> {
  readonly next: Next;
  /** The id of the asset or product. */
  readonly title: string | undefined;
  readonly party: string | undefined;
  readonly amountMinor: string | undefined;
  readonly currency: string;
  readonly isDisputed?: boolean;
  /** The payment of a clearing cycle that the task concerns. */
  readonly payment?: Shape<"CyclePayment"> | undefined;
  /** The draft in the approval inbox that would complete this task. */
  readonly approval?: string | undefined;
  /** That draft is waiting for the reader. */
  readonly needsSignature?: boolean;
  /** The records to sign, if the task is itself a signature request. */
  readonly requested?: readonly LedgerRecord[] | undefined;
  /** The number of further requests in the same batch. */
  readonly more?: number;
  /** The page of work that has no task form. */
  readonly href?: string | undefined;
}

export interface Queue {
  readonly nowMs: number;
  /** Sorted by deadline. */
  readonly tasks: readonly Task[];
}

export function toTask(subject: TaskSubject<TaskFields>, next: Next, reader: string): Task {
  const { fields } = subject;
  const payment = fields.payments?.[Number(next.occasion ?? next.scope?.payment) - 1];
  const priced = next.milestone ? fields.milestones?.[next.milestone - 1] : (payment ?? fields);
  return {
    ...subject,
    next,
    payment,
    href: screenOf(subject, next),
    title: next.scope?.subject ?? titleOf(subject),
    party:
      (next.action === "pay_clearing" ? payment?.to : payment?.from) ??
      next.scope?.recipient ??
      (["payout_accounts", "account", "org"].includes(subject.kind)
        ? ownersIn(subject.id).find((oid) => oid !== reader)
        : undefined) ??
      (fields.seize && fields.regulator) ??
      counterparty(subject, reader),
    // A renewal costs today's price, which its review shows.
    amountMinor:
      next.action === "renew"
        ? undefined
        : (next.bill_minor ??
          priced?.amount_minor ??
          fields.total_minor ??
          fields.secured_minor ??
          fields.balance_minor),
    currency: fields.currency ?? currencyInId(subject.id) ?? "",
  };
}

export const tasksIn = (subjects: readonly TaskSubject<TaskFields>[], reader: string) =>
  subjects.flatMap((subject) =>
    subject.tasks.flatMap((next) => (next.upcoming ? [] : toTask(subject, next, reader))),
  );

const isChange = ({ price, describe }: { price?: unknown; describe?: unknown }) => Boolean(price ?? describe);

/** A seller's request to change one listing. */
export const isListingChange = ({ next, requested }: Task) =>
  next.action === "sign_draft" &&
  !next.blocked &&
  requested?.length === 1 &&
  requested.every(({ name, body }) => name === "LISTING" && body && isChange(body));

/** The action, except that listing changes are a queue of their own. */
export const queueOf = (task: Task) => (isListingChange(task) ? "listing_changes" : task.next.action);

export const oldestFirst = ({ next: one }: Task, { next: other }: Task) =>
  Number(one.since_ms) - Number(other.since_ms) || byDeadline(one, other);

export const addressOf = ({ id, next }: Task) => addressOfTask(id, next);

/** Where the reader acts on a task: its own page, its signature request or its form. */
export function workAddress(task: Task): string {
  return task.href ?? (task.approval ? to("inbox", task.approval) : addressOf(task));
}

/** A task whose record awaits only other signers appears under "Waiting for others". */
export const isActionable = ({ next, approval, needsSignature }: Task) =>
  !next.optional && (!approval || Boolean(needsSignature));

export const isDeal = ({ kind }: Task) => kind === "order" || kind === "contract";

export function detailsAddress(task: Task): string {
  if (isDeal(task) || task.kind === "dispute") return to("deal", task.id);
  if (task.fields.operation_id) return to("operation", task.fields.operation_id);
  if (["pledge", "cycle", "catalogue", "share", "operation", "reg_order"].includes(task.kind))
    return subjectAddress(task.id);
  return to("object", task.kind, task.id);
}

/** Identifies a task among those with the same action. */
export const itemKey = ({ id, next }: Task) => (next.milestone ? `${id}.${next.milestone}` : id);

/** Records per signature, all of one action so that the review is uniform. A dry run accepts at most 64. */
export const maxBatch = 50;

/** A task with a warning must be opened, so that the warning is seen. */
export const canBatch = ({ next, frozen_by, approval, isDisputed }: Task) =>
  isRoutine(next.action) && !isDisputed && !next.blocked && !frozen_by && !approval;

/** The seller can now attach the invoice of this delivery. */
export const awaitsInvoice = ({ next, fields, approval, isDisputed }: Task, seller: string) =>
  ["settle", "settle_instead", "send_invoice"].includes(next.action) &&
  fields.seller === seller &&
  !(isDisputed || next.blocked || approval);

export const batchAddress = (action: string, keys: readonly string[]) =>
  to("tasks", "batch", action, { of: keys.slice(0, maxBatch).join(",") });
