import { useEffect } from "preact/hooks";
import { type Loaded, useLoaded } from "../loaded.ts";
import { askPortal, portals } from "../portal/client.ts";
import type { ThreadList } from "../portal/types.ts";

/** Dispatched on the window after the reader has seen new messages. */
export const readEvent = "circula-read";

/** The reader's threads at each portal. */
export const loadThreadLists = async (signal: AbortSignal) =>
  Promise.all((await portals()).map((portal) => askPortal<ThreadList>(portal, "/v1/threads", { signal })));

export function useThreadLists(oid: string): Loaded<ThreadList[]> {
  const lists = useLoaded(loadThreadLists, [oid], { everyMs: 15_000 });
  useEffect(() => {
    const stop = new AbortController();
    for (const name of ["hashchange", readEvent])
      addEventListener(name, lists.again, { signal: stop.signal });
    return () => stop.abort();
  }, []);
  return lists;
}
