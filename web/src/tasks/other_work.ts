// Work for which the ledger has no task, as rows of the queue.
import { to } from "../address.ts";
import type { Who } from "../api_types.ts";
import { imported } from "../components/lazy.tsx";
import { applicantOf, loadQueue as loadApplications } from "../joining/application_queue.ts";
import { memberLinks } from "../navigation.ts";
import { type Task, toTask } from "./task.ts";
import type { words } from "./words.ts";

type Action = keyof ReturnType<typeof words>["otherActions"];

function row(action: Action, id: string, { oid }: Who, details: Partial<Task>): Task {
  const next = { action, actors: [oid], optional: false, overdue: false };
  return { ...toTask({ subject: "", kind: "", id, fields: {}, tasks: [next] }, next, oid), ...details };
}

/** Applications to join, and requests for an assessment. */
export async function loadPortalWork(who: Who, signal: AbortSignal): Promise<Task[]> {
  const { applications } = await loadApplications(who.oid, signal);
  const requests = who.kinds.includes("assessor")
    ? await (await imported(import("./assessment_requests.ts"))).loadRequests(who.oid, signal)
    : [];
  return [
    ...applications.map((one) =>
      row("review_application", one.id, who, {
        href: to("applications", one.id),
        applicant: applicantOf(one),
      }),
    ),
    ...requests.map(({ id, title }) => row("assess", id, who, { href: to("messages", id), title })),
  ];
}

/** The seller's applications that can advance. The last stage also signs a waiting compliance report. */
export async function loadSales(who: Who, signal: AbortSignal): Promise<Task[]> {
  if (!memberLinks(who).includes("products")) return [];
  const { loadDue } = await imported(import("../selling/load_portfolio.ts"));
  return (await loadDue(who.oid, signal)).map(({ title: { id }, stage, report }) =>
    row(stage === "product" || stage === "assessment" ? `sell_${stage}` : "sell_listing", id, who, {
      href: to("sell", id),
      title: id,
      includes: stage === "listing" ? report?.id : undefined,
    }),
  );
}
