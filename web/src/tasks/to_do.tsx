// The one list behind every "To do" count.
// Unread messages are not in it, because reading one completes no work.
import { useEffect, useLayoutEffect } from "preact/hooks";
import type { Who } from "../api_types.ts";
import { changeNotifier } from "../changes.ts";
import { Badge } from "../components/Badge.tsx";
import { imported } from "../components/lazy.tsx";
import { type Loaded, useLoaded } from "../loaded.ts";
import { memberLinks } from "../navigation.ts";
import { loadPortalTasks } from "./portal_tasks.ts";
import { loadQueue, refresh } from "./queue.ts";
import { isActionable, type Queue, type Task } from "./task.ts";

export interface ToDoQueue extends Queue {
  /** The required actions that the reader can take now, followed by its work outside the ledger. */
  readonly toDo: readonly Task[];
  /** What it waits for at portals. */
  readonly awaited: readonly Task[];
}

const { notify, useChanges } = changeNotifier();
const counts = new Map<string, number>();
const changeEvents = ["circula-submitted", "circula-deal-changed"];
/** The parts of the page that load the list. */
let lists = 0;

/** The portal has a task only for the applications that it knows. Their own pages report a failure. */
async function copySales(who: Who, signal: AbortSignal): Promise<true | undefined> {
  if (!memberLinks(who).includes("products")) return undefined;
  const { copyRemaining } = await imported(import("../selling/load_portfolio.ts"));
  return (await copyRemaining(who.oid, signal)) || undefined;
}

/** The sources load separately, so that a portal's outage does not delay the ledger's tasks. */
function useSources(who: Who, everyMs: number): Loaded<ToDoQueue> {
  const options = { everyMs, on: changeEvents };
  const { oid } = who;
  const queue = useLoaded((signal) => loadQueue(oid, signal), [oid], options);
  const { value: hasCopied } = useLoaded((signal) => copySales(who, signal), [oid]);
  const portal = useLoaded((signal) => loadPortalTasks(oid, signal), [oid, hasCopied], options);
  const others = portal.value?.tasks.filter(({ next }) => next.actors.includes(oid)) ?? [];
  const awaited = portal.value?.tasks.filter(({ next }) => next.waiting.includes(oid)) ?? [];
  const isDismissed = ({ id, next }: Task) => next.action === "renew" && portal.value?.dismissed.includes(id);
  const value = queue.value && {
    ...queue.value,
    awaited,
    toDo: [...queue.value.tasks.filter((task) => isActionable(task) && !isDismissed(task)), ...others],
  };
  useEffect(() => {
    if (!value) return;
    counts.set(oid, value.toDo.length);
    notify();
  }, [queue.value, portal.value]);
  const again = () => {
    for (const source of [queue, portal]) source.again();
  };
  return { ...queue, value, again, problem: queue.problem ?? portal.problem };
}

export function useToDo(who: Who): Loaded<ToDoQueue> {
  useLayoutEffect(() => {
    lists += 1;
    notify();
    return () => {
      lists -= 1;
      notify();
    };
  }, []);
  return useSources(who, refresh.everyMs);
}

function CountLoader({ who }: { who: Who }) {
  useSources(who, 20_000);
  return null;
}

/** Shows the count of the page's list, so that the menu never disagrees with it. Without one, it loads its own. */
export function ToDoCount({ who }: { who: Who }) {
  useChanges();
  const count = counts.get(who.oid);
  return (
    <>
      {lists === 0 && <CountLoader who={who} />}
      {count ? <Badge>{count}</Badge> : null}
    </>
  );
}
