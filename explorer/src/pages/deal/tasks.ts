import { imported } from "../../components/lazy.tsx";
import { byDeadline, type Next, type TaskSubject } from "../../ledger/deal/next.ts";

export interface DealTask extends Next {
  /** The purchase order or contract. */
  readonly deal: string;
  /** The subject to act on: the deal, or a signature request. */
  readonly id: string;
}

/** Earliest deadline first. A contract that is already drafted waits only for its missing signers. */
export async function dealTasks(
  subjects: readonly TaskSubject<unknown>[],
  reader: string | undefined,
  signal: AbortSignal,
): Promise<DealTask[]> {
  const all = subjects
    .flatMap(({ id, tasks }) => tasks.map((task) => ({ ...task, id, deal: id })))
    .sort(byDeadline);
  if (!reader || !all.some(({ action }) => action === "sign_contract")) return all;
  const { pendingRequests, bodyOf } = await imported(import("../../draft/requests.ts"));
  const requests = new Map(
    (await pendingRequests(reader, signal)).map((request) => [
      bodyOf(request, "Contract")?.sign?.order,
      request,
    ]),
  );
  return all.map((task) => {
    const request = requests.get(task.deal);
    if (!request) return task;
    return {
      ...task,
      id: request.id,
      actors: request.waitingFor.length > 0 ? [...request.waitingFor] : task.actors,
    };
  });
}
