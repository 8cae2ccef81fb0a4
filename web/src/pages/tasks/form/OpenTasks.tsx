import { useEffect } from "preact/hooks";
import { to } from "../../../address.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import type { MemberPageProps } from "../../../components/members_only.tsx";
import { PageHeader } from "../../../components/PageHeader.tsx";
import { taskName } from "../../../ledger/deal/words.ts";
import { Organisation } from "../../../ledger/NameLinks.tsx";
import { isObjectId, subjectAddress } from "../../../ledger/subject_address.ts";
import { useLoaded } from "../../../loaded.ts";
import { readEvent } from "../../../messages/unread.ts";
import { TaskBadges } from "../../../tasks/columns.tsx";
import { loadItems } from "../../../tasks/form/items.ts";
import { words } from "../../../tasks/form/words.ts";
import { RecoveryWarnings } from "../../../tasks/RecoveryWarnings.tsx";
import {
  addressOf,
  canBatch,
  detailsAddress,
  itemKey,
  maxBatch,
  type Queue,
  type Task,
} from "../../../tasks/task.ts";
import { Blocked } from "./Blocked.tsx";
import { ConfirmAccounts } from "./ConfirmAccounts.tsx";
import { loadEntries } from "./entries.ts";
import { TaskForm } from "./TaskForm.tsx";

/** "#/tasks/ID/ACTION[/PART]" opens one task, and "#/tasks/batch/ACTION?of=…" several. */
export default function OpenTasks({ queue, path, query, who }: MemberPageProps & { queue: Queue }) {
  const say = words();
  const [id = "", action = ""] = path;
  const keys = query.get("of")?.split(",") ?? [];
  const isWanted = (task: Task) =>
    id === "batch"
      ? task.next.action === action && canBatch(task) && keys.includes(itemKey(task))
      : addressOf(task) === to("tasks", ...path);
  const tasks = queue.tasks.filter(isWanted).slice(0, maxBatch);
  const form = useLoaded(
    async (signal) => {
      const items = await loadItems(tasks, who.oid, queue.nowMs, signal);
      return { items, entries: await loadEntries(items, who.oid) };
    },
    [keys.join()],
    // The thread below the form can agree another price.
    { on: tasks[0]?.kind === "order" ? readEvent : [] },
  );
  useEffect(() => {
    const request = id.startsWith("ap-") ? id : tasks[0]?.needsSignature && tasks[0].approval;
    if (request) location.replace(to("inbox", request));
    else if (tasks[0]?.href) location.replace(tasks[0].href);
  }, []);
  const [first] = tasks;
  const context = <a href={to("tasks")}>{words().pages.tasks}</a>;
  if (!first) {
    const back = (
      <Button kind="primary" href={to("tasks")}>
        {say.backToList}
      </Button>
    );
    const details = isObjectId(id) && <Button href={subjectAddress(id)}>{say.viewDetails}</Button>;
    return (
      <PageHeader context={context} title={say.gone} actions={[back, details]}>
        {say.goneWhy}
      </PageHeader>
    );
  }
  const isSingle = tasks.length === 1;
  return (
    <>
      <PageHeader
        context={context}
        title={taskName(action)}
        status={isSingle && <TaskBadges task={first} />}
        actions={isSingle && <Button href={detailsAddress(first)}>{say.viewDetails}</Button>}
      />
      {keys.length > tasks.length && <Banner tone="info" title={say.omitted(keys.length - tasks.length)} />}
      <Warnings task={first} reader={who.oid} />
      <Answer of={form} isPart>
        {(loaded) =>
          action === "confirm_account" ? (
            <ConfirmAccounts task={first} by={who.oid} />
          ) : (
            <TaskForm key={String(loaded.items[0]?.agreedMinor)} {...loaded} by={who.oid} />
          )
        }
      </Answer>
    </>
  );
}

function Warnings({ task, reader }: { task: Task; reader: string }) {
  const say = words();
  const {
    frozen_by,
    approval,
    next: { blocked },
  } = task;
  return (
    <>
      <RecoveryWarnings tasks={[task]} />
      {frozen_by && (
        <Banner
          tone="down"
          actions={<Button href={to("regulatory-orders", frozen_by.reg_order)}>{say.viewOrder}</Button>}
        >
          <p>{say.frozen(<Organisation oid={frozen_by.regulator} />)}</p>
        </Banner>
      )}
      {blocked && <Blocked task={task} cause={blocked} reader={reader} />}
      {approval && (
        <Banner
          tone="pending"
          title={say.inInbox}
          actions={
            <Button kind="primary" href={to("inbox", approval)}>
              {say.viewRequest}
            </Button>
          }
        >
          {say.inInboxWhy}
        </Banner>
      )}
    </>
  );
}
