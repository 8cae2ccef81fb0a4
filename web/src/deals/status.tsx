// Labels that the deal page shares with the lists of orders and licences.
import { Badge } from "../components/Badge.tsx";
import type { Tone } from "../components/tone.ts";
import { UserText } from "../components/UserText.tsx";
import { words as balanceWords } from "../funds/words.ts";
import { Actors } from "../ledger/deal/Actors.tsx";
import { addressOfTask } from "../ledger/deal/task_address.ts";
import { taskName } from "../ledger/deal/words.ts";
import { titleSubject, useName } from "../ledger/names.ts";
import { wordFor } from "../ledger/words.ts";
import type { DealTask } from "./tasks.ts";
import { words } from "./words.ts";

const finalTones: Readonly<Record<string, Tone>> = {
  settled: "valid",
  closed: "valid",
  rejected: "down",
  cancelled: "inactive",
  expired: "inactive",
  terminated: "inactive",
};

export const isInProgress = (status: string) => !(status in finalTones);

const tones: Readonly<Record<string, Tone>> = {
  ...finalTones,
  active: "valid",
  disputed: "warning",
  blocked: "warning",
};

/** Also labels the status of a licence. */
export function DealStatus({ of: status }: { of: string }) {
  return <Badge tone={tones[status] ?? "pending"}>{wordFor(words().statuses, status)}</Badge>;
}

export function ProductName({ id }: { id: string }) {
  return <UserText text={useName(titleSubject(id)) ?? id} />;
}

/** A table cell: a link to the reader's own task, or else the party that acts next. */
export function NextTask({ of: tasks, reader }: { of: readonly DealTask[]; reader: string }) {
  const isOwn = ({ actors, blocked }: DealTask) => actors.includes(reader) && !blocked;
  // Funding a later month early is never the next step of a deal.
  const task =
    tasks.find((one) => isOwn(one) && !one.upcoming && !(one.optional && one.action === "hold")) ?? tasks[0];
  if (!task) return "—";
  if (task.upcoming) return <span class="quiet">{words().notYet(taskName(task.action))}</span>;
  const own = isOwn(task);
  const name = task.topUp ? balanceWords().addFunds : taskName(task.action);
  const say = words();
  return (
    <>
      {own ? <a href={task.topUp ?? addressOfTask(task.id, task)}>{name}</a> : taskName(task.action)}{" "}
      {task.overdue && <Badge tone="overdue">{say.overdue}</Badge>}
      {task.blocked && <DealStatus of="blocked" />}
      <div class="quiet">
        {own
          ? task.optional
            ? say.optional
            : say.yourTurn
          : say.waitingFor(<Actors of={task} reader={reader} />)}
      </div>
    </>
  );
}
