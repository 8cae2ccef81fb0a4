// The waits that only a portal knows: applications, enquiries, price proposals and receipts.
import { attestedId, relatedAttestations } from "../ledger/assessments/reports.ts";
import type { CommonFields, TaskSubject } from "../ledger/deal/next.ts";
import { ledgerTime } from "../ledger/queries.ts";
import { askPortal, portals } from "../portal/client.ts";
import { type Task, tasksIn } from "./task.ts";

type Subject = TaskSubject<CommonFields & { readonly height?: string }>;

/** Those that the organisation must do, and those that it waits for. Their times are moved to the ledger's clock.
 * `dismissed` has the contracts that it does not want to renew. */
export async function loadPortalTasks(oid: string, signal: AbortSignal) {
  const answers = await Promise.all(
    (await portals()).map((portal) =>
      askPortal<{ subjects: Subject[]; time_ms: string; dismissed?: string[] }>(portal, "/v1/tasks", {
        signal,
      }),
    ),
  );
  const all = answers.flatMap(({ subjects }) => subjects);
  const dismissed = answers.flatMap((answer) => answer.dismissed ?? []);
  if (all.length === 0) return { tasks: [], dismissed };
  const [nowMs, reports] = await Promise.all([
    ledgerTime(signal),
    all.some(({ fields }) => fields.height) ? relatedAttestations(`org/${oid}`, signal) : [],
  ]);
  // The portal may be unable to read a confidential report.
  const isAnswered = ({ id, fields: { height } }: Subject) =>
    reports.some(
      (one) => id === `${attestedId(one)}.${one.fields.issuer}` && Number(one.last.height) > Number(height),
    );
  const tasks: Task[] = answers.flatMap(({ subjects, time_ms }) =>
    tasksIn(
      subjects.filter((one) => !isAnswered(one)),
      oid,
    ).map((task) => {
      const since_ms = String(Number(task.next.since_ms) + nowMs - Number(time_ms));
      return { ...task, next: { ...task.next, since_ms } };
    }),
  );
  return { tasks, dismissed };
}
