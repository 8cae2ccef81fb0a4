import type { Shape } from "circula";
import type { History } from "../history.ts";

/** Whether a contract's newest delivery is a revision of a folder, as the node reports it. Undefined before the first. */
export function deliversFolder(history: History | undefined): boolean | undefined {
  const starts = history?.rows.flatMap(({ fields }) => (fields as Shape<"DeliveryStarted">).start ?? []);
  return starts?.length ? starts.at(-1)?.consumer_process === "folder" : undefined;
}
