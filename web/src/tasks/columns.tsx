import type { Code } from "circula";
import { outcomes, plainAmount } from "circula/internal";
import { Badge } from "../components/Badge.tsx";
import { Cause } from "../components/errors/Cause.tsx";
import { lazy } from "../components/lazy.tsx";
import type { Column } from "../components/Table.tsx";
import { UserText } from "../components/UserText.tsx";
import { csvText, textCell } from "../download.ts";
import { capitalised, language } from "../language.ts";
import { amountColumn, organisationColumn, titleColumn } from "../ledger/columns.tsx";
import { orderNumber } from "../ledger/deal/order_number.ts";
import { ageColumn, meanwhileText } from "../ledger/deal/Wait.tsx";
import { words as dealWords, outcomeLabel, taskName } from "../ledger/deal/words.ts";
import { nameOf, titleSubject } from "../ledger/names.ts";
import { Occasion } from "../ledger/security/duty_columns.tsx";
import { missingText } from "../ledger/security/words.ts";
import { words as ledgerWords } from "../ledger/words.ts";
import { isoMoment, lastMoment } from "../time.ts";
import { isDeal, type Task, workAddress } from "./task.ts";
import { words } from "./words.ts";

const RequestSummary = lazy(() => import("../draft/RequestSummary.tsx"));

export function actionName(action: string): string {
  const others: Readonly<Record<string, string>> = words().otherActions;
  return others[action] ?? taskName(action);
}

/** The money has left once somebody reports the payout, so the row must not tell a second clerk to pay it. */
export const stepName = ({ next: { action }, approval }: Task) =>
  actionName(action === "pay" && approval ? "confirm_payout" : action);

export function blockedReason(code: string): string {
  return missingText(code) ?? outcomes[code as Code]?.[language()] ?? code;
}

/** The code of a payout's wait says neither why nor how long. */
export function BlockedReason({ by: blocked }: { by: Task["next"]["blocked"] }) {
  if (!blocked) return null;
  return (
    <div class="quiet">
      {blocked.code === "E_TOO_SOON" ? <Cause of={blocked} /> : blockedReason(blocked.code)}
    </div>
  );
}

export function TaskBadges({
  task: { next, isDisputed, frozen_by, approval, needsSignature },
}: {
  task: Task;
}) {
  const say = words();
  return (
    <>
      {next.overdue && <Badge tone="overdue">{say.overdue}</Badge>}{" "}
      {frozen_by && <Badge tone="frozen">{say.accountFrozen}</Badge>}{" "}
      {isDisputed && <Badge tone="warning">{dealWords().disputed}</Badge>}{" "}
      {next.blocked && <Badge tone="warning">{say.blocked}</Badge>}{" "}
      {approval && <Badge tone="pending">{needsSignature ? say.toSign : say.inInbox}</Badge>}
    </>
  );
}

export function milestoneOf({ next, fields: { milestones = [] } }: Task): string | undefined {
  return next.milestone && milestones.length > 1
    ? words().milestone(next.milestone, milestones.length)
    : undefined;
}

export function Deadline({ task: { next } }: { task: Task }) {
  if (!next.due_ms) return <div class="quiet">{meanwhileText(next)}</div>;
  return (
    <>
      {lastMoment(Number(next.due_ms))}
      {next.otherwise && (
        <div class="quiet">
          {words()[next.blocked ? "ifMissedAndUnblocked" : "ifMissed"](outcomeLabel(next.otherwise))}
        </div>
      )}
    </>
  );
}

/** Omits columns that would be empty: a bank's tasks have no product, and a registrar's no amount. */
export function taskColumns(tasks: readonly Task[], nowMs: number): [Column<Task>, ...Column<Task>[]] {
  const say = words();
  const ifUsed = (get: (task: Task) => unknown, column: Column<Task>) => (tasks.some(get) ? [column] : []);
  return [
    {
      title: say.task,
      text: (task) => `${stepName(task)} ${isDeal(task) ? orderNumber(task) : (applicantOf(task) ?? "")}`,
      show: (task) => (
        <div>
          <a href={workAddress(task)}>{stepName(task)}</a> <TaskBadges task={task} />
          <div class="quiet">
            {[isDeal(task) && orderNumber(task), milestoneOf(task)].filter(Boolean).join(" · ")}
            {task.next.occasion && !task.payment && <Occasion of={task.next.occasion} />}
            {applicantOf(task) && <UserText text={applicantOf(task) ?? ""} />}
          </div>
          {task.requested?.map((record, at) => (
            <RequestSummary key={task.id + at} record={record} more={task.more} />
          ))}
          {task.next.cause && <Cause of={task.next.cause} />}
          <BlockedReason by={task.next.blocked} />
        </div>
      ),
    },
    ...ifUsed(titleOf, titleColumn(say.dataOrProduct, titleOf)),
    ...ifUsed(partyOf, organisationColumn(say.organisation, partyOf)),
    ...ifUsed(
      amountOf,
      amountColumn(say.amount, amountOf, (task) => task.currency),
    ),
    ageColumn(({ next }) => next, nowMs),
    { title: say.deadline, text: dueOf, show: (task) => <Deadline task={task} /> },
  ];
}

const applicantOf = ({ kind, fields }: Task) =>
  kind === "application" || kind === "enquiry" ? fields.name : undefined;
const titleOf = (task: Task) => task.title;
const partyOf = (task: Task) => task.party;
const amountOf = (task: Task) => task.amountMinor;
const dueOf = ({ next }: Task) => (next.due_ms ? isoMoment(next.due_ms) : "");

/** A bank may pay from this file without opening the task, so the name includes any warning. */
export async function tasksCsv(tasks: readonly Task[]): Promise<string> {
  const { csv: say, task, dataOrProduct, organisation, amount, deadline } = words();
  const headings = [
    task,
    dataOrProduct,
    organisation,
    amount,
    deadline,
    ...[dataOrProduct, organisation].map(ledgerWords().nameOf),
  ];
  const line = async (task: Task) => {
    const { id, next, frozen_by, title = id, party = "", amountMinor, currency } = task;
    const blocked = next.blocked ? say.blocked(next.blocked.code) : "";
    const amount = amountMinor ? `${plainAmount(BigInt(amountMinor), currency)} ${currency}` : "";
    const action = capitalised(stepName(task));
    const name = action + blocked + (frozen_by ? say.frozen : "");
    const names = await Promise.all([
      task.title && nameOf(titleSubject(title)),
      party && nameOf(`org/${party}`),
    ]);
    return [
      ...[name, title, party].map(textCell),
      amount,
      dueOf(task),
      ...names.map((one) => textCell(one ?? "")),
    ];
  };
  return csvText([headings, ...(await Promise.all(tasks.map(line)))]);
}
