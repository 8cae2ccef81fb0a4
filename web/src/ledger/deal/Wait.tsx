import { Badge } from "../../components/Badge.tsx";
import type { Column } from "../../components/Table.tsx";
import { dayMs, isoMoment, moment } from "../../time.ts";
import type { Next } from "./next.ts";
import { outcomeLabel, words } from "./words.ts";

export const daysWaited = ({ since_ms }: Next, nowMs: number) =>
  Math.floor((nowMs - Number(since_ms)) / dayMs);

/** The age of a wait. A missed deadline has its own badge. */
export const ageColumn = <Row,>(get: (row: Row) => Next, nowMs: number): Column<Row> => ({
  title: words().age,
  text: (row) => (get(row).since_ms ? isoMoment(get(row).since_ms) : ""),
  show: (row) => {
    const next = get(row);
    if (!next.since_ms) return null;
    return (
      <span title={moment(next.since_ms)}>
        {words().days(daysWaited(next, nowMs))}{" "}
        {next.late && !next.overdue && <Badge tone="warning">{words().late}</Badge>}
      </span>
    );
  },
});

/** The consequence of a wait that has no deadline. */
export const meanwhileText = ({ meanwhile, due_ms, optional }: Next) =>
  meanwhile && !due_ms && (!optional || meanwhile !== "nothing_changes")
    ? words().meanwhile(outcomeLabel(meanwhile))
    : "";
