import type { Shape } from "circula";
import { imported } from "../../components/lazy.tsx";
import { ledgerTime } from "../../ledger/clock.ts";
import { byDeadline, loadTasks } from "../../ledger/deal/next.ts";
import { relatedTo } from "../../ledger/related.ts";
import { type Queue, toTask } from "./task.ts";

export const refresh = { everyMs: 10_000 };

/** The SDK's record tables are loaded only if the inbox has drafts to decode. */
async function loadInbox(oid: string, signal: AbortSignal): Promise<(queue: Queue) => Queue> {
  const open = await relatedTo<Shape<"ApprovalState">>(`org/${oid}`, ["approval"], signal, { open: true });
  if (open.length === 0) return (queue) => queue;
  const { withApprovals } = await imported(import("./in_inbox.ts"));
  return (queue) => withApprovals(queue, open);
}

export async function loadQueue(oid: string, signal: AbortSignal): Promise<Queue> {
  const [nowMs, subjects, withApprovals] = await Promise.all([
    ledgerTime(signal),
    loadTasks({ for: oid }, signal),
    loadInbox(oid, signal),
  ]);
  const tasks = subjects.flatMap((subject) => subject.tasks.map((next) => toTask(subject, next, oid)));
  tasks.sort((one, other) => byDeadline(one.next, other.next));
  return withApprovals({ nowMs, tasks });
}
