// What waits for somebody to decide it by a deadline, and whose turn it is, as far as the one who is signed in may read it.

import type { Shape } from "circula";
import { ask } from "../../api.ts";
import type { RelatedSubject, Who } from "../../api_types.ts";
import { byDeadline, counterparty, loadTasks, type Next, titleOf } from "../../ledger/deal/next.ts";
import { publicSubjects } from "../../ledger/public_subjects.ts";

export interface OpenCase {
  readonly id: string;
  /** The title; a decision of the members has none. */
  readonly about: string;
  /** Who applies, asks, objects or proposes. */
  readonly by: string;
  readonly next: Next;
  /** The one who is signed in may do it. */
  readonly isForReader: boolean;
}

export interface OpenCases {
  /** What the reader is to decide comes first, such as an objection on which the registrar is late; then the most urgent. */
  readonly cases: readonly OpenCase[];
  readonly orders: readonly RelatedSubject<Shape<"RegOrderState">>[];
  /** Only who supervises titles is shown what waits for registrars. */
  readonly isWhole: boolean;
  readonly nowMs: number;
}

/** Omitted, so that each case has one row. */
const membersActions = ["reply_objection", "agree", "enact"];

export async function openCases(who: Who | undefined, signal: AbortSignal): Promise<OpenCases> {
  const clock = await ask<{ ledger_time_ms: string }>("/v1/clock", { signal });
  const nowMs = Number(clock.ledger_time_ms);
  const isWhole = who?.kinds.some((kind) => kind === "regulator" || kind === "auditor") ?? false;
  const kind = `objection,decision,resolution${isWhole ? ",asset,product,title_request" : ""}`;
  const [subjects, orders] = await Promise.all([
    loadTasks({ kind }, signal),
    publicSubjects<Shape<"RegOrderState">>("reg_order/", signal),
  ]);
  const cases = subjects
    .flatMap((subject) =>
      subject.tasks.map((next) => ({
        id: subject.id,
        about: titleOf(subject) ?? "",
        by: counterparty(subject) ?? "",
        next,
        isForReader: next.actors.includes(who?.oid ?? ""),
      })),
    )
    .filter(({ next }) => next.due_ms && !membersActions.includes(next.action))
    .sort((one, other) => byDeadline(one.next, other.next));
  return {
    cases: [...cases.filter(isOwn), ...cases.filter((one) => !isOwn(one))],
    orders: orders.filter(({ fields }) => fields.lifted_at_s === "0"),
    isWhole,
    nowMs,
  };
}

export const isOwn = ({ isForReader, next }: OpenCase) => isForReader && !next.optional;

export const overdue = ({ cases }: OpenCases) => cases.filter(({ next }) => next.overdue).length;
