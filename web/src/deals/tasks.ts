import { requiredAmount } from "circula";
import { imported } from "../components/lazy.tsx";
import { addFundsAddress } from "../funds/address.ts";
import { availableKey, ownAccounts } from "../funds/load.ts";
import type { Contract } from "../ledger/deal/contract.ts";
import { byDeadline, type Next, type TaskSubject } from "../ledger/deal/next.ts";

export interface DealTask extends Next {
  /** The purchase order or contract. */
  readonly deal: string;
  /** The subject to act on: the deal, its dispute, or a signature request. */
  readonly id: string;
  /** Set if the reader's balance does not cover this hold: the address of the instructions for a deposit. */
  readonly topUp?: string | undefined;
}

type Subject = TaskSubject<
  Partial<Pick<Contract, "exchange" | "currency" | "milestones">> & { contract?: string; milestone?: number }
>;

/** A dispute takes the place of these steps. */
const disputedActions = ["accept", "send_invoice", "settle", "settle_instead"];

/** The steps of open disputes, then the other duties by deadline, then the optional tasks, then the upcoming ones. */
export async function dealTasks(
  subjects: readonly Subject[],
  reader: string | undefined,
  signal: AbortSignal,
): Promise<DealTask[]> {
  const isOwnHold = ({ action, actors }: Next) => action === "hold" && actors.includes(reader ?? "");
  const all = subjects.flatMap(({ tasks }) => tasks);
  const accounts = reader && all.some(isOwnHold) ? await ownAccounts(reader, signal) : [];
  const topUp = ({ fields: { exchange = "", currency = "", milestones } }: Subject, milestone = 1) => {
    const account = accounts.find(
      ({ subject }) => subject === availableKey(reader ?? "", { exchange, currency }),
    );
    const required = requiredAmount(milestones?.[milestone - 1], "amount_minor");
    const missing = required - (account ? BigInt(account.fields.balance_minor) : 0n);
    return missing > 0n ? addFundsAddress({ exchange, currency }, missing) : undefined;
  };
  const isDisputed = (contract: string, milestone: number | undefined) =>
    subjects.some(
      ({ kind, fields }) =>
        kind === "dispute" && fields.contract === contract && fields.milestone === milestone,
    );
  const rank = ({ id, optional, upcoming }: DealTask) =>
    upcoming ? 3 : optional ? 2 : id.startsWith("dp-") ? 0 : 1;
  const tasks = subjects
    .flatMap((subject) =>
      subject.tasks.map((task) => ({
        ...task,
        id: subject.id,
        deal: subject.kind === "dispute" ? (subject.fields.contract ?? "") : subject.id,
        topUp: isOwnHold(task) ? topUp(subject, task.milestone) : undefined,
      })),
    )
    .filter(({ action, id, milestone }) => !(disputedActions.includes(action) && isDisputed(id, milestone)))
    .sort((a, b) => rank(a) - rank(b) || byDeadline(a, b));
  return reader ? withRequests(tasks, reader, signal) : tasks;
}

/** A contract that is already drafted waits only for its missing signers. */
async function withRequests(tasks: DealTask[], reader: string, signal: AbortSignal): Promise<DealTask[]> {
  if (!tasks.some(({ action }) => action === "sign_contract")) return tasks;
  const { pendingRequests, bodyOf } = await imported(import("../draft/requests.ts"));
  const requests = await pendingRequests(reader, signal);
  return tasks.map((task) => {
    const request = requests.find((one) => bodyOf(one, "Contract")?.sign?.order === task.deal);
    if (!request || task.action !== "sign_contract") return task;
    const actors = request.waitingFor.length > 0 ? [...request.waitingFor] : task.actors;
    return { ...task, id: request.id, actors };
  });
}
