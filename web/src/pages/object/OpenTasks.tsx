import { ask } from "../../api.ts";
import { Badge } from "../../components/Badge.tsx";
import { Late } from "../../components/Late.tsx";
import type { Column } from "../../components/Table.tsx";
import { LoadedTable } from "../../components/Table.tsx";
import { capitalised } from "../../language.ts";
import { Actors } from "../../ledger/deal/Actors.tsx";
import { byDeadline, type Next, type TaskSubject } from "../../ledger/deal/next.ts";
import { addressOfTask } from "../../ledger/deal/task_address.ts";
import { ageColumn, meanwhileText } from "../../ledger/deal/Wait.tsx";
import { outcomeLabel, taskName } from "../../ledger/deal/words.ts";
import { useLoaded } from "../../loaded.ts";
import { lastMoment } from "../../time.ts";
import { words } from "./words.ts";

type Row = Next & { readonly id: string; readonly nowMs: number };

async function load(subject: string, signal: AbortSignal): Promise<Row[]> {
  if (!/^\w+\/([0-9a-f]{32}|\w{18})$/.test(subject)) return [];
  // The node refuses a `kind` that cannot have tasks. The subject itself is always on the first page.
  const { subjects, ledger_time_ms } = await ask<{ subjects: TaskSubject<object>[]; ledger_time_ms: string }>(
    `/v1/tasks?of=${subject}&limit=1`,
    {
      signal,
    },
  );
  return subjects
    .filter((one) => one.subject === subject)
    .flatMap(({ id, tasks }) => tasks.map((task) => ({ ...task, id, nowMs: Number(ledger_time_ms) })))
    .filter(({ upcoming }) => !upcoming)
    .sort(byDeadline);
}

export default function OpenTasks({ subject, reader }: { subject: string; reader: string | undefined }) {
  const say = words();
  const loaded = useLoaded((signal) => load(subject, signal), [subject]);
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
    ageColumn((task) => task, loaded.value?.[0]?.nowMs ?? 0),
    {
      title: say.due,
      show: (task) => {
        const until = task.due_ms ? lastMoment(Number(task.due_ms)) : meanwhileText(task);
        const outcome = task.otherwise && (
          <div class="quiet">{capitalised(outcomeLabel(task.otherwise))}</div>
        );
        return [task.overdue ? <Late until={until} /> : until, outcome];
      },
    },
  ];
  return <LoadedTable of={loaded} isOptional caption={say.openTasks} columns={columns} />;
}
