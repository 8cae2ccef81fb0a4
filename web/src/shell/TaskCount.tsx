import type { Who } from "../api_types.ts";
import { imported } from "../components/lazy.tsx";
import { useLoaded } from "../loaded.ts";

/** The queue's code is not part of the first load. */
export function TaskCount({ who }: { who: Who }) {
  const { value } = useLoaded(() => imported(import("../pages/tasks/to_do.tsx")), []);
  return value ? <value.ToDoCount who={who} /> : null;
}
