import { type Column, LoadedTable } from "../../components/Table.tsx";
import { Actors } from "../../ledger/deal/Actors.tsx";
import { loadTasks } from "../../ledger/deal/next.ts";
import { orderNumber } from "../../ledger/deal/order_number.ts";
import { useLoaded } from "../../loaded.ts";
import { actionName, BlockedReason, TaskBadges, taskColumns } from "../../tasks/columns.tsx";
import { refresh } from "../../tasks/queue.ts";
import { addressOf, detailsAddress, isDeal, oldestFirst, type Task, tasksIn } from "../../tasks/task.ts";
import type { ToDoQueue } from "../../tasks/to_do.tsx";
import { words } from "../../tasks/words.ts";

/** The steps of others that the organisation waits for. Signature requests have their own table. */
export default function Awaited({ oid, queue: { awaited, nowMs } }: { oid: string; queue: ToDoQueue }) {
  const say = words();
  const loaded = useLoaded(
    async (signal) => tasksIn(await loadTasks({ waiting: oid }, signal), oid),
    [oid],
    refresh,
  );
  const value =
    loaded.value && [...loaded.value, ...awaited].filter(({ kind }) => kind !== "approval").sort(oldestFirst);
  const [step, ...facts] = taskColumns(value?.map((task) => ({ ...task, party: undefined })) ?? [], nowMs);
  const columns: Column<Task>[] = [
    {
      ...step,
      show: (task) => (
        <div>
          <a href={(awaited.includes(task) && task.href) || detailsAddress(task)}>
            {actionName(task.next.action)}
          </a>{" "}
          <TaskBadges task={task} />
          <div class="quiet">{isDeal(task) && orderNumber(task)}</div>
          <BlockedReason by={task.next.blocked} />
        </div>
      ),
    },
    { title: say.actor, show: ({ next }) => <Actors of={next} reader={oid} isFirst /> },
    ...facts,
  ];
  return (
    <LoadedTable
      of={{ ...loaded, value }}
      caption={say.awaited}
      columns={columns}
      rowKey={addressOf}
      empty={say.noneAwaited}
    />
  );
}
