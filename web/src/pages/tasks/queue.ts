import type { Shape } from "circula";
import { imported } from "../../components/lazy.tsx";
import { disputeAbout, openDisputes } from "../../ledger/deal/disputed.ts";
import { byDeadline, loadTasks } from "../../ledger/deal/next.ts";
import { ledgerTime, relatedTo } from "../../ledger/queries.ts";
import { type Queue, type Task, tasksIn } from "./task.ts";

export const refresh = { everyMs: 10_000 };

export async function loadQueue(oid: string, signal: AbortSignal): Promise<Queue> {
  const [nowMs, subjects, disputes, approvals] = await Promise.all([
    ledgerTime(signal),
    loadTasks({ for: oid }, signal),
    openDisputes(oid, signal),
    relatedTo<Shape<"ApprovalState">>(`org/${oid}`, ["approval"], signal, { open: true }),
  ]);
  let tasks: Task[] = tasksIn(subjects, oid).map((task) => ({
    ...task,
    isDisputed: Boolean(disputeAbout(disputes, task.id, task.next.milestone)),
  }));
  if (approvals.length > 0) {
    // The SDK's record tables are loaded only if there are drafts to decode.
    const { withApprovals } = await imported(import("./approvals.ts"));
    tasks = await withApprovals({ nowMs, tasks }, approvals, oid, signal);
  }
  return { nowMs, tasks: tasks.sort((one, other) => byDeadline(one.next, other.next)) };
}
