import { Badge } from "../../components/Badge.tsx";
import type { Column } from "../../components/Table.tsx";
import { shortDay } from "../../time.ts";
import { dayColumn } from "../columns.tsx";
import { taskAddress } from "../deal/task_address.ts";
import { taskName } from "../deal/words.ts";
import { TitleName } from "../NameLinks.tsx";
import { objectAddress, subjectAddress } from "../subject_address.ts";
import type { Duty } from "./duties.ts";
import { words } from "./words.ts";

const tones = { open: "pending", overdue: "overdue", done: "valid", late: "warning" } as const;

/** A recall, the asset whose consent was withdrawn, or a year. */
export function Occasion({ of }: { of: string }) {
  if (of.startsWith("ro-")) return <a href={subjectAddress(of)}>{words().viewRecall}</a>;
  return of.startsWith("as-") ? <TitleName id={of} /> : of;
}

/** The duty, its deadline and its status. A row without an `action` has no duty. */
export function dutyColumns(reader: string | undefined): Column<Partial<Duty>>[] {
  const say = words();
  const name = ({ action }: Partial<Duty>) => (action ? taskName(action) : say.noDuty);
  return [
    {
      title: say.duty,
      show: (duty) => {
        const { id = "", action, owed_by, done_ms, occasion } = duty;
        const isOwn = action && owed_by === reader && !done_ms;
        return (
          <>
            {isOwn ? <a href={taskAddress(id, action, occasion)}>{name(duty)}</a> : name(duty)}
            {occasion && (
              <div class="quiet">
                <Occasion of={occasion} />
              </div>
            )}
          </>
        );
      },
      csv: (duty) => `${name(duty)} ${duty.occasion ?? ""}`.trim(),
    },
    dayColumn(say.deadline, ({ due_ms }) => due_ms && Number(due_ms) - 1),
    {
      title: say.status,
      show: ({ status, done_ms, evidence = "", blocked }) =>
        status && (
          <>
            <Badge tone={tones[status]}>{say.statuses[status]}</Badge>
            <div class="quiet">
              {done_ms ? (
                <a href={objectAddress(evidence)}>{shortDay(done_ms)}</a>
              ) : (
                blocked && (blocked.code === "E_STATE" ? say.exited : say.blocked)
              )}
            </div>
          </>
        ),
      csv: ({ status }) => (status ? say.statuses[status] : ""),
    },
  ];
}
