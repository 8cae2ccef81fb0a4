import type { Shape } from "circula";
import { money } from "../../amount.ts";
import { Badge } from "../../components/Badge.tsx";
import type { Column } from "../../components/Table.tsx";
import { useLoaded } from "../../loaded.ts";
import { shortDay } from "../../time.ts";
import { dayColumn } from "../columns.tsx";
import { taskAddress } from "../deal/task_address.ts";
import { taskName } from "../deal/words.ts";
import { Organisation, TitleName } from "../NameLinks.tsx";
import { ifReadable, subjectFields } from "../queries.ts";
import { objectAddress, subjectAddress } from "../subject_address.ts";
import type { Duty } from "./duties.ts";
import { words } from "./words.ts";

const tones = { open: "pending", overdue: "overdue", done: "valid", late: "warning" } as const;

/** A recall, the asset whose consent was withdrawn, or a year. */
export function Occasion({ of }: { of: string }) {
  if (of.startsWith("ro-")) return <a href={subjectAddress(of)}>{words().viewRecall}</a>;
  return of.startsWith("as-") ? <TitleName id={of} /> : of;
}

/** A clearing duty's occasion is the number of a payment in its cycle. */
function ClearingPayment({ cycle, number }: { cycle: string; number: string }) {
  const { value } = useLoaded(
    (signal) => ifReadable(subjectFields<Required<Shape<"CycleState">>>(`cycle/${cycle}`, signal)),
    [cycle],
  );
  const { amount_minor, from = "", to = "" } = value?.payments[Number(number) - 1] ?? {};
  if (!value || !amount_minor) return null;
  const amount = <a href={subjectAddress(cycle)}>{money(amount_minor, value.currency)}</a>;
  return words().payment(amount, <Organisation oid={from} />, <Organisation oid={to} />);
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
                {id.startsWith("cy-") ? (
                  <ClearingPayment cycle={id} number={occasion} />
                ) : (
                  <Occasion of={occasion} />
                )}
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
      show: ({ status, done_ms, evidence = "", blocked, unfulfilled }) =>
        status && (
          <>
            <Badge tone={tones[status]}>{unfulfilled ? say.unfulfilled : say.statuses[status]}</Badge>
            <div class="quiet">
              {done_ms ? (
                <a href={objectAddress(evidence)}>{shortDay(done_ms)}</a>
              ) : (
                blocked && (blocked.code === "E_STATE" ? say.exited : say.blocked)
              )}
            </div>
          </>
        ),
      csv: ({ status, unfulfilled }) => (unfulfilled ? say.unfulfilled : status ? say.statuses[status] : ""),
    },
  ];
}
