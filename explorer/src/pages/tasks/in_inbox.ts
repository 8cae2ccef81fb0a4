// Finds the tasks whose record is already collecting signatures.
import { isJsonObject, type Json, toView } from "circula";
import { type Approval, decodeRequests, type SignatureRequest } from "../../draft/requests.ts";
import { forms } from "../../forms/catalogue.ts";
import { isSame } from "../../proof/same.ts";
import { responsesTo } from "./form/responses.ts";
import type { Queue, Task } from "./task.ts";

export function withApprovals({ tasks, nowMs }: Queue, approvals: readonly Approval[]): Queue {
  const pending = decodeRequests(approvals, nowMs).filter(({ status }) => status === "open");
  const records = new Map(pending.map(({ id, record }) => [id, record]));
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
  const marked = tasks.map((task) => ({
    ...task,
    approval: approvalOf(task),
    requested: records.get(task.id),
  }));
  // A signer has both the task and the request to sign. Only the task is listed, as it names the deal.
  const linked = new Set(marked.flatMap(({ approval, next }) => (next.optional ? [] : approval)));
  const toSign = new Set(tasks.map(({ id }) => id));
  return {
    nowMs,
    tasks: marked
      .filter(({ id }) => !linked.has(id))
      .map((task) => ({ ...task, needsSignature: toSign.has(task.approval ?? "") })),
  };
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
