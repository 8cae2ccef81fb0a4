import { to } from "../address.ts";
import { Button } from "../components/Button.tsx";
import { ViewObject } from "../draft/ViewObject.tsx";
import { taskName } from "../ledger/deal/words.ts";
import { useLoaded } from "../loaded.ts";
import { loadQueue, refresh } from "../tasks/queue.ts";
import { isActionable, oldestFirst, type Task, workAddress } from "../tasks/task.ts";
import type { LoadedRequest } from "./load.ts";
import { words } from "./words.ts";

/** Leads to the reader's task on the signed object, or else to that object and the oldest request of the same kind. */
export function NextTask({ after: { context, group, request } }: { after: LoadedRequest }) {
  const queue = useLoaded((signal) => loadQueue(context.oid, signal), [context.oid], refresh);
  if (!queue.value && !queue.problem) return null;
  const signed = group.map(({ id }) => id);
  const open = queue.value?.tasks.filter(
    (task) => isActionable(task) && !task.next.blocked && !signed.includes(task.approval ?? task.id),
  );
  // A request and the object that its record creates differ only in their prefix.
  const following = open?.find(({ id }) => signed.includes(`ap${id.slice(2)}`));
  const isSameWork = ({ requested }: Task) => requested?.[0]?.name === request.record.name;
  const task = following ?? open?.toSorted(oldestFirst).find(isSameWork);
  return (
    <>
      <ViewObject record={(group.at(-1) ?? request).record} kind={following ? undefined : "primary"} />
      <Button kind={following && "primary"} href={task ? workAddress(task) : to("tasks")}>
        {task ? words().nextTask(taskName(task.next.action)) : words().toDo}
      </Button>
    </>
  );
}
