// Duties with a deadline, from the node's tasks.

import type { Who } from "../api_types.ts";
import { isSupervisor } from "../ledger/access.ts";
import type { CommonFields, Next, TaskSubject } from "../ledger/deal/next.ts";
import { byDeadline, counterparty, loadTasks, titleOf } from "../ledger/deal/next.ts";

export interface OpenCase {
  readonly kind: string;
  readonly id: string;
  /** The title. Empty for a consortium proposal. */
  readonly about: string;
  /** The applicant, objector or proposer. */
  readonly by: string;
  readonly next: Next;
  readonly isForReader: boolean;
}

/** Omitted, so that each case has one row. */
const membersActions = ["reply_objection", "agree", "enact"];

export async function openCases(who: Who | undefined, signal: AbortSignal): Promise<OpenCase[]> {
  const kind = `objection,decision,resolution${isSupervisor(who) ? ",asset,product,title_request" : ""}`;
  return casesIn(await loadTasks({ kind }, signal), who);
}

/** The reader's own duties come first, and then the earliest deadlines. */
export function casesIn(subjects: readonly TaskSubject<CommonFields>[], who: Who | undefined): OpenCase[] {
  return subjects
    .flatMap((subject) =>
      subject.tasks.map((next) => ({
        kind: subject.kind,
        id: subject.id,
        about: titleOf(subject) ?? "",
        by: counterparty(subject) ?? "",
        next,
        isForReader: next.actors.includes(who?.oid ?? ""),
      })),
    )
    .filter(({ next }) => next.due_ms && !membersActions.includes(next.action))
    .sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)) || byDeadline(a.next, b.next));
}

const isOwn = ({ isForReader, next }: OpenCase) => isForReader && !next.optional;
