import { to } from "../address.ts";
import type { Who } from "../api_types.ts";
import { Answer } from "../components/Answer.tsx";
import { Button } from "../components/Button.tsx";
import { useIsPhone } from "../components/screen.ts";
import { Table } from "../components/Table.tsx";
import { taskColumns } from "./columns.tsx";
import { QueueBanners } from "./QueueBanners.tsx";
import { RecoveryWarnings } from "./RecoveryWarnings.tsx";
import { addressOf } from "./task.ts";
import { useToDo } from "./to_do.tsx";
import { words } from "./words.ts";

/** The most urgent tasks, for a home page. */
export const ToDo = ({ who }: { who: Who }) => <ToDoTable who={who} of={useToDo(who)} />;

export function ToDoTable({ who, of }: { who: Who; of: ReturnType<typeof useToDo> }) {
  const say = words();
  const maxRows = useIsPhone() ? 2 : 5;
  return (
    <Answer of={of} isPart>
      {({ tasks, toDo, nowMs }) => {
        const rows = toDo.slice(0, maxRows);
        return (
          <>
            <RecoveryWarnings tasks={tasks} hasLink />
            <QueueBanners queue={{ tasks, nowMs }} who={who} />
            <Table
              caption={say.pages.tasks}
              columns={taskColumns(rows, nowMs)}
              rows={rows}
              rowKey={addressOf}
              empty={say.empty}
              actions={toDo.length > 0 && <Button href={to("tasks")}>{say.viewAll(toDo.length)}</Button>}
            />
          </>
        );
      }}
    </Answer>
  );
}
