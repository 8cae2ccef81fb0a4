// An organisation's tasks, as reported by the node.

import type { LedgerRecord, Shape } from "circula";
import { to } from "../address.ts";
import {
  type CommonFields,
  counterparty,
  type Next,
  type TaskSubject,
  titleOf,
} from "../ledger/deal/next.ts";
import { addressOfTask } from "../ledger/deal/task_address.ts";
import { currencyInId, ownersIn, subjectAddress } from "../ledger/subject_address.ts";

type TaskFields = CommonFields & {
  readonly regulator?: string;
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
  /** The page of work that has no task form. */
  readonly href?: string;
  readonly applicant?: string;
  /** A signature request that this work also answers. */
  readonly includes?: string | undefined;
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
    ...(fields.seize?.reg_order && { href: to("regulatory-orders", fields.seize.reg_order) }),
    ...(subject.kind === "offer" && { href: to("listings", subject.id, { tab: "offer" }) }),
    ...(next.action === "confirm_payees" && { href: to("sell", fields.product ?? "", { stage: "split" }) }),
    ...(next.action === "review_shares" && { href: subjectAddress(subject.id) }),
    ...(next.action === "review_purchases" && { href: to("organisation", fields.buyer ?? "") }),
    ...(next.action === "reconcile_restart" && { href: to("month") }),
    ...(next.action === "propose_holidays" && { href: to("new", "Resolution.propose") }),
    ...(next.action === "dispute_rejection" && {
      href: to("deal", subject.id, "open", String(next.milestone)),
    }),
    title: next.scope?.subject ?? titleOf(subject),
    party:
      (next.action === "pay_clearing" ? payment?.to : payment?.from) ??
      next.scope?.recipient ??
      (subject.kind === "payout_accounts" ? ownersIn(subject.id)[0] : undefined) ??
      (fields.seize && fields.regulator) ??
      counterparty(subject, reader),
    amountMinor: next.bill_minor ?? priced?.amount_minor ?? fields.total_minor ?? fields.secured_minor,
    currency: fields.currency ?? currencyInId(subject.id) ?? "",
  };
}

export const tasksIn = (subjects: readonly TaskSubject<TaskFields>[], reader: string) =>
  subjects.flatMap((subject) => subject.tasks.map((next) => toTask(subject, next, reader)));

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
  if (["pledge", "cycle", "catalogue", "share", "operation"].includes(task.kind))
    return subjectAddress(task.id);
  return to("object", task.kind, task.id);
}

/** Identifies a task among those with the same action. */
export const itemKey = ({ id, next }: Task) => (next.milestone ? `${id}.${next.milestone}` : id);

/** Records per signature. A dry run accepts at most 64. */
export const maxBatch = 50;

/** Routine actions. The others need individual terms or an individual decision. */
const batchActions = [
  "answer_order",
  "hold",
  "deliver",
  "start_metering",
  "finish",
  "accept",
  "settle",
  "settle_instead",
  "pay",
  "accept_application",
  "examine",
  "issue",
  "review_entry",
];

/** A task with a warning must be opened, so that the warning is seen. */
export const canBatch = ({ next, frozen_by, approval, isDisputed }: Task) =>
  batchActions.includes(next.action) && !isDisputed && !next.blocked && !frozen_by && !approval;

export const batchAddress = (action: string, keys: readonly string[]) =>
  to("tasks", "batch", action, { of: keys.slice(0, maxBatch).join(",") });
