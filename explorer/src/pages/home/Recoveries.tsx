import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { useLoaded } from "../../loaded.ts";
import { gatherTasks } from "../tasks/gather.ts";
import { TaskWarning } from "../tasks/TaskWarning.tsx";
import { addressOf } from "../tasks/task.ts";
import { actName } from "../tasks/words.ts";

/** Pending recovery keys, for an overview that has no task list. */
export function Recoveries({ who }: { who: Who }) {
  const tasks = useLoaded(async (signal) => (await gatherTasks(who, signal, { kind: "key" })).own, [who.oid]);
  return (
    <Answer of={tasks} isPart>
      {(found) =>
        found.map((task) => (
          <section key={task.id}>
            <h2>
              <a href={addressOf(task)}>{actName(task.next.action)}</a>
            </h2>
            <TaskWarning about={task.about} />
          </section>
        ))
      }
    </Answer>
  );
}
