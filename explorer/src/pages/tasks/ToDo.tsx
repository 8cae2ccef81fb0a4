import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { useLoaded } from "../../loaded.ts";
import { gatherTasks } from "./gather.ts";
import { TaskTable } from "./TaskTable.tsx";
import { words } from "./words.ts";

/** The most urgent tasks, for a home page. */
export function ToDo({ who }: { who: Who }) {
  const queue = useLoaded((signal) => gatherTasks(who, signal), [who.oid]);
  return (
    <Answer of={queue} isPart>
      {({ own }) => <TaskTable caption={words().title} tasks={own.slice(0, 5)} file="tasks" />}
    </Answer>
  );
}
