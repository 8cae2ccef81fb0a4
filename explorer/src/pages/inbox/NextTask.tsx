import { to } from "../../address.ts";
import { Button } from "../../components/Button.tsx";
import { taskName } from "../../ledger/deal/words.ts";
import { useLoaded } from "../../loaded.ts";
import { loadQueue, refresh } from "../tasks/queue.ts";
import { addressOf } from "../tasks/task.ts";
import type { LoadedRequest } from "./load.ts";
import { words } from "./words.ts";

/** Links to the task on the object that the request created, or else to the reader's most urgent task. */
export function NextTask({ after: { context, group } }: { after: LoadedRequest }) {
  const { tasks = [] } =
    useLoaded((signal) => loadQueue(context.oid, signal), [context.oid], refresh).value ?? {};
  const signed = group.map(({ id }) => id);
  const open = tasks.filter(
    ({ id, next, approval, needsSignature }) =>
      !next.optional && !next.blocked && !signed.includes(approval ?? id) && (!approval || needsSignature),
  );
  // A request and the object that its record creates differ only in their prefix.
  const task = open.find(({ id }) => signed.includes(`ap${id.slice(2)}`)) ?? open[0];
  if (!task) return null;
  return (
    <Button kind="primary" href={task.approval ? to("inbox", task.approval) : addressOf(task)}>
      {words().nextTask(taskName(task.next.action))}
    </Button>
  );
}
