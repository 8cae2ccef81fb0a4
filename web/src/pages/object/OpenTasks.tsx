import { ask } from "../../api.ts";
import { Badge } from "../../components/Badge.tsx";
import { Late } from "../../components/Late.tsx";
import type { Column } from "../../components/Table.tsx";
import { LoadedTable } from "../../components/Table.tsx";
import { Actors } from "../../ledger/deal/Actors.tsx";
import { byDeadline, type Next, type TaskSubject } from "../../ledger/deal/next.ts";
import { addressOfTask } from "../../ledger/deal/task_address.ts";
import { taskName } from "../../ledger/deal/words.ts";
import { useLoaded } from "../../loaded.ts";
import { lastMoment } from "../../time.ts";
import { words } from "./words.ts";

type Row = Next & { readonly id: string };

async function load(subject: string, signal: AbortSignal): Promise<Row[]> {
  if (!/^\w+\/[0-9a-f]{32}$/.test(subject)) return [];
  // The node refuses a `kind` that cannot have tasks. The subject itself is always on the first page.
  const { subjects } = await ask<{ subjects: TaskSubject<object>[] }>(`/v1/tasks?of=${subject}&limit=1`, {
    signal,
  });
  return subjects
    .filter((one) => one.subject === subject)
    .flatMap(({ id, tasks }) => tasks.map((task) => ({ ...task, id })))
    .sort(byDeadline);
}

export function OpenTasks({ subject, reader }: { subject: string; reader: string | undefined }) {
  const say = words();
  const columns: Column<Row>[] = [
    {
      title: say.task,
      show: (task) => (
        <>
          {reader && task.actors.includes(reader) ? (
            <a href={addressOfTask(task.id, task)}>{taskName(task.action)}</a>
          ) : (
            taskName(task.action)
          )}{" "}
          {task.blocked && <Badge tone="warning">{say.blocked}</Badge>}
        </>
      ),
    },
    { title: say.assignee, show: (task) => <Actors of={task} reader={reader} isFirst /> },
    {
      title: say.due,
      show: ({ due_ms, overdue }) => {
        const until = due_ms ? lastMoment(Number(due_ms)) : "";
        return overdue ? <Late until={until} /> : until;
      },
    },
  ];
  return (
    <LoadedTable
      of={useLoaded((signal) => load(subject, signal), [subject])}
      isOptional
      caption={say.openTasks}
      columns={columns}
    />
  );
}
