import type { Shape } from "circula";
import { imported } from "../components/lazy.tsx";
import { disputeAbout, openDisputes } from "../ledger/deal/disputed.ts";
import { byDeadline, loadTasks } from "../ledger/deal/next.ts";
import { ledgerTime, relatedTo, subjectsById } from "../ledger/queries.ts";
import { type Queue, type Task, tasksIn } from "./task.ts";

export const refresh = { everyMs: 10_000 };

/** The SDK's record tables are loaded only if there are drafts to decode. */
async function loadDrafts(oid: string, signal: AbortSignal) {
  const approvals = await relatedTo<Shape<"ApprovalState">>(`org/${oid}`, ["approval"], signal, {
    open: true,
  });
  return approvals.length > 0 && { approvals, ...(await imported(import("./approvals.ts"))) };
}

export async function loadQueue(oid: string, signal: AbortSignal): Promise<Queue> {
  const [nowMs, subjects, disputes, drafts] = await Promise.all([
    ledgerTime(signal),
    loadTasks({ for: oid }, signal),
    openDisputes(oid, signal),
    loadDrafts(oid, signal),
  ]);
  let tasks: Task[] = tasksIn(subjects, oid).map((task) => ({
    ...task,
    isDisputed: Boolean(disputeAbout(disputes, task.id, task.next.milestone)),
  }));
  // An offer has its listing's id, and does not name the product.
  const offers = tasks.filter(({ kind }) => kind === "offer").map(({ id }) => id);
  const listings = await subjectsById<Shape<"ListingState">>("listing", offers, signal);
  tasks = tasks.map((task) => ({
    ...task,
    title: task.title ?? listings.find(({ id }) => id === task.id)?.fields.product,
  }));
  if (drafts) tasks = await drafts.withApprovals({ nowMs, tasks }, drafts.approvals, oid, signal);
  return { nowMs, tasks: tasks.sort((one, other) => byDeadline(one.next, other.next)) };
}
