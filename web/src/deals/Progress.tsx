import { Banner } from "../components/Banner.tsx";
import { Cause } from "../components/errors/Cause.tsx";
import { withFullStop } from "../components/errors/explain.ts";
import { Stepper } from "../components/Stepper.tsx";
import { Actors } from "../ledger/deal/Actors.tsx";
import { type Milestone, monthOf } from "../ledger/deal/contract.ts";
import type { Next } from "../ledger/deal/next.ts";
import { meanwhileText } from "../ledger/deal/Wait.tsx";
import { words as dealWords, outcomeLabel, taskName } from "../ledger/deal/words.ts";
import { missingText } from "../ledger/security/words.ts";
import { day, lastMoment } from "../time.ts";
import { words } from "./words.ts";

/** Each stage, with the statuses in which it is the current one. */
const stages = {
  order: ["open"],
  contract: ["confirmed"],
  funding: ["signed"],
  delivery: ["signed", "funded", "delivering", "redelivering"],
  acceptance: ["delivered"],
  settlement: ["accepted"],
};

type Stage = keyof typeof stages;

/** Undefined for a deal that has ended, or is in dispute. */
export const stageOf = (status: string) =>
  (Object.keys(stages) as Stage[]).find((name) => stages[name].includes(status));

/** Empty for a deal that ended early. */
export function Progress({ status, isFree }: { status: string; isFree: boolean }) {
  const names = (Object.keys(stages) as Stage[]).filter(
    (name) => !(isFree && ["funding", "settlement"].includes(name)),
  );
  const current = ["settled", "closed"].includes(status)
    ? names.length
    : names.findIndex((name) => stages[name].includes(status));
  return (
    current >= 0 && (
      <Stepper steps={names.map((name) => ({ title: words().stages[name] }))} current={current} />
    )
  );
}

export function NextAction({
  task,
  reader,
  milestones,
}: {
  task: Next;
  reader: string;
  milestones: readonly Milestone[];
}) {
  const { action, milestone, due_ms, overdue, otherwise, blocked, optional } = task;
  const say = words();
  const part = milestones[(milestone ?? 0) - 1];
  const name =
    part?.trigger === "usage"
      ? say.ofMonth(taskName(action), monthOf(part))
      : milestone && milestones.length > 1
        ? say.ofMilestone(taskName(action), milestone)
        : taskName(action);
  return (
    <Banner
      tone={overdue ? "overdue" : blocked ? "warning" : "pending"}
      title={(optional ? say.option : say.nextStep)(name)}
    >
      {say.responsible(<Actors of={task} reader={reader} />)}
      {due_ms && (overdue ? say.wasDue : say.due)(lastMoment(Number(due_ms)))}
      {otherwise && !blocked && (overdue ? say.now : say.afterwards)(outcomeLabel(otherwise))}
      {task.since_ms && !optional && dealWords().since(day(task.since_ms))}
      {meanwhileText(task) && ` ${withFullStop(meanwhileText(task))}`}
      {blocked && <Obstacle of={blocked} />}
    </Banner>
  );
}

function Obstacle({ of: blocked }: { of: NonNullable<Next["blocked"]> }) {
  const say = words();
  if (blocked.code === "E_FROZEN") return <p>{say.frozen}</p>;
  const sentence = (cause: string) => say.blockedBy(withFullStop(cause));
  const missing = missingText(blocked.code);
  return missing ? <p>{sentence(missing)}</p> : <Cause of={blocked}>{sentence}</Cause>;
}
