// The one list behind every "To do" count.
import { useEffect } from "preact/hooks";
import type { Who } from "../../api_types.ts";
import { changeNotifier } from "../../changes.ts";
import { Badge } from "../../components/Badge.tsx";
import { type Loaded, useLoaded } from "../../loaded.ts";
import { loadPortalWork, loadSales } from "./other_work.ts";
import { loadQueue, refresh } from "./queue.ts";
import { isActionable, type Queue, type Task } from "./task.ts";

export interface ToDoQueue extends Queue {
  /** The required actions that the reader can take now, followed by its work outside the ledger. */
  readonly toDo: readonly Task[];
}

const { notify, useChanges } = changeNotifier();
const counts = new Map<string, number>();
const slowMs = 60_000;

/** The sources load separately, so that a portal's outage does not delay the ledger's tasks. */
export function useToDo(
  who: Who,
  options: { everyMs: number; on?: readonly string[] } = refresh,
): Loaded<ToDoQueue> {
  const { oid } = who;
  const queue = useLoaded((signal) => loadQueue(oid, signal), [oid], options);
  const portal = useLoaded((signal) => loadPortalWork(who, signal), [oid], options);
  const sales = useLoaded((signal) => loadSales(who, signal), [oid], { ...options, everyMs: slowMs });
  const others = [...(portal.value ?? []), ...(sales.value ?? [])];
  const isListed = (task: Task) => isActionable(task) && !others.some(({ includes }) => includes === task.id);
  const value = queue.value && { ...queue.value, toDo: [...queue.value.tasks.filter(isListed), ...others] };
  useEffect(() => {
    if (!value) return;
    counts.set(oid, value.toDo.length);
    notify();
  }, [queue.value, portal.value, sales.value]);
  const again = () => {
    for (const source of [queue, portal, sales]) source.again();
  };
  return { ...queue, value, again, problem: queue.problem ?? portal.problem ?? sales.problem };
}

/** Shows the latest count that any part of the page has loaded, so that the menu never disagrees with a list. */
export function ToDoCount({ who }: { who: Who }) {
  useToDo(who, { everyMs: 20_000, on: ["circula-submitted", "circula-deal-changed"] });
  useChanges();

  return counts.get(who.oid) ? <Badge>{counts.get(who.oid)}</Badge> : null;
}
