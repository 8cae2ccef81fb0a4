import type { Shape } from "circula";
import type { RelatedSubject } from "../../api_types.ts";
import { waitingWith } from "../../ledger/deal/for_registrars.ts";
import { msOf } from "../../ledger/deal/next.ts";
import { publicSubjects } from "../../ledger/public_subjects.ts";
import { relatedTo } from "../../ledger/related.ts";
import type { Asker, Task } from "./task.ts";

/** What a registrar decides, or a regulator in its place, and what applicants and holders answer. */
export async function titleTasks(asker: Asker): Promise<Task[]> {
  const [decisions, replies] = await Promise.all([decisionTasks(asker), replyTasks(asker)]);
  return [...decisions, ...replies];
}

async function decisionTasks({ who, nowMs, signal }: Asker): Promise<readonly Task[]> {
  const isRegistrar = who.kinds.includes("registrar");
  const waiting = await waitingWith(who, nowMs, signal);
  // An application is for every registrar until one has published it.
  return waiting.filter(({ next, about }) =>
    next.who.length > 0 ? next.who.includes(who.oid) : isRegistrar && about.kind === "title",
  );
}

async function replyTasks({ who: { oid }, signal }: Asker): Promise<Task[]> {
  const objections = await publicSubjects<Shape<"ObjectionState">>("objection/", signal);
  const open = objections.filter(({ fields }) => fields.status === "open");
  if (open.length === 0) return [];
  const own = await relatedTo(`org/${oid}`, ["asset", "product", "right"], signal);
  const ownTitles = new Set(own.map(({ id }) => id.split("/")[0]));
  return open
    .filter(({ fields }) => ownTitles.has(fields.subject ?? ""))
    .flatMap((objection) => replyTask(objection, oid));
}

function replyTask({ id, fields }: RelatedSubject<Shape<"ObjectionState">>, oid: string): Task[] {
  const { answers = [], decide_by_s, subject: title, objector: party } = fields;
  if (answers.some(({ by }) => by === oid)) return [];
  const untilMs = msOf(decide_by_s) ?? 0;
  const next = { act: "reply_objection", who: [oid], untilMs, otherwise: "decided_without" } as const;
  return [{ id, next, about: { kind: "objection", fields }, title, party }];
}
