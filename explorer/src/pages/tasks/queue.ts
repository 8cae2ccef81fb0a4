import { imported } from "../../components/lazy.tsx";
import { ledgerTime } from "../../ledger/clock.ts";
import { byDeadline, loadTasks } from "../../ledger/deal/next.ts";
import { relatedTo } from "../../ledger/related.ts";
import { type Queue, toTask } from "./task.ts";

export const refresh = { everyMs: 10_000 };

/** The SDK's record tables are loaded only if the inbox has drafts to decode. */
export async function loadQueue(oid: string, signal: AbortSignal): Promise<Queue> {
  const [nowMs, subjects] = await Promise.all([ledgerTime(signal), loadTasks({ for: oid }, signal)]);
  const tasks = subjects.flatMap((subject) => subject.tasks.map((next) => toTask(subject, next, oid)));
  tasks.sort((one, other) => byDeadline(one.next, other.next));
  const approvals =
    tasks.length > 0 ? await relatedTo(`org/${oid}`, ["approval"], signal, { open: true }) : [];
  if (approvals.length === 0) return { nowMs, tasks };
  const { withApprovals } = await imported(import("./in_inbox.ts"));
  return withApprovals({ nowMs, tasks }, oid, signal);
}
