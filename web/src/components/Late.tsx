import { Badge } from "./Badge.tsx";
import { words } from "./words.ts";

/** A deadline that has passed. */
export function Late({ until }: { until: string }) {
  return (
    <span>
      {until} <Badge tone="overdue">{words().overdue}</Badge>
    </span>
  );
}
