import type { Shape } from "circula";
import { useEffect } from "preact/hooks";
import { Badge } from "../components/Badge.tsx";
import { allPages } from "../ledger/all_pages.ts";
import { useLoaded } from "../loaded.ts";

/** The number of requests that the organisation has to sign or submit. */
export function InboxCount({ oid }: { oid: string }) {
  const { value, again } = useLoaded(
    (signal) => allPages<Shape<"TaskSubject">>(`/v1/tasks?for=${oid}&kind=approval&limit=1000`, signal),
    [oid],
    { everyMs: 30_000 },
  );
  useEffect(() => {
    const stop = new AbortController();
    for (const name of ["hashchange", "circula-submitted"])
      addEventListener(name, again, { signal: stop.signal });
    return () => stop.abort();
  }, []);
  return value?.length ? <Badge>{value.length}</Badge> : null;
}
