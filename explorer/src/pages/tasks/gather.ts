// Loads an organisation's tasks, with the details that their forms require.
import type { Shape } from "circula";
import { ask } from "../../api.ts";
import type { Who } from "../../api_types.ts";
import {
  byDeadline,
  type CommonFields,
  counterparty,
  loadTasks,
  type Next,
  type TaskSubject,
  titleOf,
} from "../../ledger/deal/next.ts";
import { publicSubjects } from "../../ledger/public_subjects.ts";
import type { About, Task } from "./task.ts";

export interface Gathered {
  readonly nowMs: number;
  /** What the organisation is to do, the nearest deadline first. */
  readonly own: readonly Task[];
  /** What it may do, because somebody is late, or as one of several registrars. */
  readonly possible: readonly Task[];
}

export async function gatherTasks(
  { oid }: Who,
  signal: AbortSignal,
  filter: { kind?: string } = {},
): Promise<Gathered> {
  const [clock, subjects] = await Promise.all([
    ask<{ ledger_time_ms: string }>("/v1/clock", { signal }),
    loadTasks({ for: oid, ...filter }, signal),
  ]);
  const toTask = async (subject: TaskSubject<CommonFields>, next: Next): Promise<Task> => {
    const { id, fields } = subject;
    const about = await aboutOf(subject, next, signal);
    const priced = about.kind === "contract" ? about.fields.milestones[about.n - 1] : fields;
    const amountMinor = priced?.amount_minor ?? fields.total_minor;
    const party = counterparty(subject, oid);
    return { id, next, about, title: titleOf(subject), party, amountMinor, currency: fields.currency };
  };
  const tasks = await Promise.all(subjects.flatMap((one) => one.tasks.map((next) => toTask(one, next))));
  tasks.sort((one, other) => byDeadline(one.next, other.next));
  const isOwn = ({ next }: Task) => !next.optional && next.role !== "registrar";
  return {
    nowMs: Number(clock.ledger_time_ms),
    own: tasks.filter(isOwn),
    possible: tasks.filter((task) => !isOwn(task)),
  };
}

async function aboutOf(subject: TaskSubject<CommonFields>, next: Next, signal: AbortSignal): Promise<About> {
  const { kind, id, fields, recovery, frozen_by } = subject;
  if (recovery) return { kind: "recovery", fields: recovery };
  if (kind === "decision" || kind === "resolution") return { kind, hex: subject.subject.split("/")[1] ?? "" };
  if (next.action !== "issue") return { kind, fields, n: next.milestone, frozenBy: frozen_by } as About;
  // An application made under rules 1 has no title subject.
  const [title] = await publicSubjects<Shape<"TitleState">>(`title/${id}`, signal);
  const { applicants = [counterparty(subject) ?? ""], rights = ["holding", "use", "operation"] } =
    title?.fields ?? {};
  return { kind: "title", applicants, rights };
}
