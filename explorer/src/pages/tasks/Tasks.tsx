import { type PageProps, to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Problem } from "../../components/Problem.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import { useLoaded } from "../../loaded.ts";
import { type Gathered, gatherTasks } from "./gather.ts";
import { NoTask, OneTask } from "./OneTask.tsx";
import { TaskTable } from "./TaskTable.tsx";
import { addressOf } from "./task.ts";
import { Waiting } from "./Waiting.tsx";
import { words } from "./words.ts";

/** What waits for the organisation that is signed in; "#/tasks/ct-…/accept/1" is one task. */
export default function Tasks({ path, who }: PageProps) {
  if (!who) return <Problem problem={{ code: "E_SESSION", title: "", status: 401 }} isWholePage />;
  return <TasksOf who={who} path={path} />;
}

function TasksOf({ who, path }: { who: Who; path: readonly string[] }) {
  const gathered = useLoaded((signal) => gatherTasks(who, signal), [who.oid]);
  return (
    <Answer of={gathered}>
      {(value) => {
        if (path.length === 0) return <List of={value} who={who} />;
        const task = [...value.own, ...value.possible].find((one) => addressOf(one) === to("tasks", ...path));
        return task ? <OneTask task={task} nowMs={value.nowMs} by={who.oid} /> : <NoTask />;
      }}
    </Answer>
  );
}

function List({ of: { own, possible, nowMs }, who }: { of: Gathered; who: Who }) {
  const say = words();
  return (
    <>
      <Sentence title={say.title} at={String(nowMs)}>
        <Waiting of={{ own }} />
      </Sentence>
      {own.length > 0 && <TaskTable caption={say.own} tasks={own} file="tasks" />}
      {possible.length > 0 && <TaskTable caption={say.possible} tasks={possible} file="possible-tasks" />}
      <section>
        <h2>{say.draft}</h2>
        <p>{say.draftHow}</p>
        <DraftToSign by={who.oid} />
      </section>
    </>
  );
}
