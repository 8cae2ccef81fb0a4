import { Answer } from "../../components/Answer.tsx";
import { lazy } from "../../components/lazy.tsx";
import { useLoaded } from "../../loaded.ts";
import { type MemberPageProps, membersOnly } from "../../members_only.tsx";
import { loadQueue } from "./queue.ts";
import { TaskList } from "./TaskList.tsx";

const OpenTasks = lazy(() => import("./form/OpenTasks.tsx"));

/** "#/tasks" is the queue. Longer paths open one task or a batch, and only they load the forms. */
function Tasks(props: MemberPageProps) {
  const { who, path, query } = props;
  const refresh = path.length === 0 ? { everyMs: 60_000 } : {};
  const queue = useLoaded((signal) => loadQueue(who.oid, signal), [who.oid], refresh);
  return (
    <Answer of={queue}>
      {(value) =>
        path.length === 0 ? (
          <TaskList queue={value} filter={query.get("action") ?? ""} />
        ) : (
          <OpenTasks {...props} queue={value} />
        )
      }
    </Answer>
  );
}

export default membersOnly(Tasks);
