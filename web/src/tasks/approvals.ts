// Merges an organisation's signature requests with its tasks, so that each piece of work has one row.

import type { Json } from "circula";
import { isJsonObject, toView } from "circula/internal";
import { linked } from "../draft/linked_requests.ts";
import { awaitsColleague, isBankRecord, isTakenOver } from "../draft/money_requests.ts";
import { type Approval, bodyOf, decodeRequests, type SignatureRequest } from "../draft/requests.ts";
import { forms } from "../forms/catalogue.ts";
import { loadTasks } from "../ledger/deal/next.ts";
import { isSame } from "../proof/same.ts";
import { responsesTo } from "./form/responses.ts";
import { type Queue, type Task, tasksIn } from "./task.ts";

export async function withApprovals(
  { tasks, nowMs }: Queue,
  approvals: readonly Approval[],
  reader: string,
  signal: AbortSignal,
): Promise<Task[]> {
  const open = decodeRequests(approvals, nowMs).filter(({ status }) => status === "open");
  // The node reports no task for a payment whose reference another record has used.
  const isRecorded = ({ id, record, waitingFor }: SignatureRequest) =>
    isBankRecord(record) && waitingFor.includes(reader) && !tasks.some((task) => task.id === id);
  // A void draft completes no task, so that the task gets its form back.
  const pending = open.filter(
    (request) =>
      !tasks.some((task) => task.id === request.id && task.next.action === "redraft") &&
      !isTakenOver(request, open, reader) &&
      !isRecorded(request),
  );
  const toSign = pending.filter(
    (request) => tasks.some(({ id }) => id === request.id) && !awaitsColleague(request),
  );
  const requests = pending.map(viewOf);
  const approvalOf = (task: Task) => {
    // Anyone can open a request, so one must never hide the means to stop a key or a proposal.
    if (task.recovery || task.next.action === "object") return undefined;
    const responses = responsesTo({ ...task, nowMs, rules: 3 });
    const hexId = task.subject.split("/")[1];
    return requests.find(({ bodyType, view }) =>
      responses.some(({ kind, fixed }) => {
        const { body, operation } = forms.get(kind) ?? {};
        if (body !== bodyType || (operation && !valueAt(view, operation))) return false;
        return Object.entries(fixed).every(([path, value]) => {
          if (path.startsWith("scope.")) return isSame(String(valueAt(view, path) ?? ""), String(value));
          const requested = String(valueAt(view, path));
          if (value === task.id || value === hexId) return requested === task.id || requested === hexId;
          return !path.endsWith("milestone") || requested === value;
        });
      }),
    )?.id;
  };
  const marked = (task: Task): Task => {
    const voided = task.next.action === "redraft" && open.find(({ id }) => id === task.id);
    if (voided) return { ...task, requested: [voided.record] };
    const approval = approvalOf(task);
    const request = toSign.find(({ id }) => id === approval);
    if (!request || task.next.optional) return { ...task, approval };
    const expiresMs = Number(request.record.fields.expires_at_ms);
    const expiry = { due_ms: String(expiresMs), otherwise: "draft_expires" };
    const isSooner = Number(task.next.due_ms) <= expiresMs;
    return { ...task, approval, needsSignature: true, next: { ...task.next, ...(!isSooner && expiry) } };
  };
  const rows = tasks
    .filter(({ id, next }) => next.action === "redraft" || !open.some((request) => request.id === id))
    .map(marked);
  const hasRow = ({ id }: { id: string }) => rows.some((row) => row.approval === id && row.needsSignature);

  // An exchange signs a contract without owing it, and must still do so before the order expires.
  if (toSign.some((request) => !hasRow(request) && bodyOf(request, "Contract")?.sign)) {
    const orders = tasksIn(await loadTasks({ of: `org/${reader}`, kind: "order" }, signal), reader).map(
      marked,
    );
    rows.push(
      ...orders.filter(({ approval = "", needsSignature }) => needsSignature && !hasRow({ id: approval })),
    );
  }

  // Requests that share a review share a row.
  const listed = new Set<SignatureRequest>();
  for (const request of toSign) {
    if (listed.has(request)) continue;
    const isBatch = isBankRecord(request.record);
    const group = linked(request, isBatch ? toSign.filter((one) => !listed.has(one)) : pending);
    for (const one of group) listed.add(one);
    const task = tasks.find(({ id }) => id === request.id);
    if (!task || group.some(hasRow)) continue;
    const requested = group.map(({ record }) => record);
    rows.push(
      isBatch ? { ...task, requested: [request.record], more: group.length - 1 } : { ...task, requested },
    );
  }
  return rows;
}

const viewOf = ({ id, record: { bodyType, body } }: SignatureRequest) => ({
  id,
  bodyType,
  view: bodyType && body ? toView(bodyType, body) : {},
});

const valueAt = (view: Json, path: string) =>
  path
    .split(".")
    .reduce<Json | undefined>((json, name) => (json && isJsonObject(json) ? json[name] : undefined), view);
