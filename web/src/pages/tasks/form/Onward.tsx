import { Button } from "../../../components/Button.tsx";
import { Actors } from "../../../ledger/deal/Actors.tsx";
import { loadTasks } from "../../../ledger/deal/next.ts";
import { taskName } from "../../../ledger/deal/words.ts";
import { useLoaded } from "../../../loaded.ts";
import { words } from "../../../tasks/form/words.ts";
import { loadQueue } from "../../../tasks/queue.ts";
import {
  addressOf,
  batchAddress,
  canBatch,
  detailsAddress,
  isActionable,
  itemKey,
  oldestFirst,
  type Task,
  workAddress,
} from "../../../tasks/task.ts";

async function loadFollowing(done: readonly Task[], by: string, signal: AbortSignal) {
  const single = done.length === 1 ? done[0] : undefined;
  const [{ tasks }, pending] = await Promise.all([
    loadQueue(by, signal),
    single ? loadTasks({ of: single.subject }, signal) : [],
  ]);
  const own = tasks.filter(
    ({ id, next }) => !next.optional && !next.blocked && done.some((task) => task.id === id),
  );
  const first = own.find((task) => done.map(itemKey).includes(itemKey(task))) ?? own[0];
  const batch = own.filter((task) => !single && canBatch(task) && task.next.action === first?.next.action);
  const others = pending
    .flatMap(({ tasks }) => tasks)
    .filter(({ optional, upcoming }) => !optional && !upcoming);
  const queued = tasks
    .filter((task) => isActionable(task) && !task.next.blocked && task.next.action === done[0]?.next.action)
    .sort(oldestFirst);
  return {
    queued: queued.find((task) => !done.map(addressOf).includes(addressOf(task))),
    own: first && {
      action: first.next.action,
      href: batch.length > 1 ? batchAddress(first.next.action, batch.map(itemKey)) : addressOf(first),
    },
    other: others.find(({ milestone }) => milestone === single?.next.milestone) ?? others[0],
    details: single && detailsAddress(single),
  };
}

/** Follows completed tasks with the reader's next task on the same objects, or else names the party that acts next. */
export function Onward({ done, by }: { done: readonly Task[]; by: string }) {
  const say = words();
  const { own, other, details, queued } =
    useLoaded((signal) => loadFollowing(done, by, signal), []).value ?? {};
  if (own)
    return (
      <Button kind="primary" href={own.href}>
        {say.next(taskName(own.action))}
      </Button>
    );
  return (
    <>
      {other && (
        <p>
          {say.next(taskName(other.action))}
          <br />
          {say.waitingFor(<Actors of={other} reader={by} />)}
        </p>
      )}
      {details && (
        <Button kind="primary" href={details}>
          {say.viewDetails}
        </Button>
      )}
      {queued && <Button href={workAddress(queued)}>{say.nextInQueue}</Button>}
    </>
  );
}
