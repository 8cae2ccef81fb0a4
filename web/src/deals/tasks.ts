import { requiredAmount } from "circula";
import { imported } from "../components/lazy.tsx";
import { hasReply } from "../disputes/dispute.tsx";
import { addFundsAddress } from "../funds/address.ts";
import { availableKey, ownAccounts } from "../funds/load.ts";
import type { Contract } from "../ledger/deal/contract.ts";
import { type Dispute, disputeAbout } from "../ledger/deal/disputed.ts";
import { byDeadline, type Next, type TaskSubject } from "../ledger/deal/next.ts";

export interface DealTask extends Next {
  /** The purchase order or contract. */
  readonly deal: string;
  /** The subject to act on: the deal, its dispute, or a signature request. */
  readonly id: string;
  /** Set if the reader's balance does not cover this hold: the address of the instructions for a deposit. */
  readonly topUp?: string | undefined;
}

type Subject = TaskSubject<Partial<Pick<Contract, "exchange" | "currency" | "milestones">>>;

/** A dispute takes the place of these steps. */
const disputedActions = ["accept", "settle", "settle_instead"];

/** The next steps of open disputes, then the other duties by deadline, then the optional tasks. */
export async function dealTasks(
  subjects: readonly Subject[],
  disputes: readonly Dispute[],
  { reader, nowMs }: { reader: string | undefined; nowMs: number },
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
  const tasks = subjects
    .flatMap((subject) =>
      subject.tasks.map((task) => ({
        ...task,
        id: subject.id,
        deal: subject.id,
        topUp: isOwnHold(task) ? topUp(subject, task.milestone) : undefined,
      })),
    )
    .filter(
      ({ action, id, milestone }) =>
        !(disputedActions.includes(action) && disputeAbout(disputes, id, milestone)),
    )
    .sort((a, b) => Number(a.optional ?? false) - Number(b.optional ?? false) || byDeadline(a, b));
  return [
    ...disputes.filter(({ fields }) => fields.status === "open").map((one) => disputeStep(one, nowMs)),
    ...(reader ? await withRequests(tasks, reader, signal) : tasks),
  ];
}

/** The node reports a dispute's duties only to those who owe them, but every party wants to know who is next. */
function disputeStep({ id, fields }: Dispute, nowMs: number): DealTask {
  const { contract, claimant, buyer, seller } = fields;
  const awaitsReply = !hasReply(fields) && nowMs < Number(fields.reply_by_s) * 1000;
  const due_ms = `${awaitsReply ? fields.reply_by_s : fields.rule_by_s}000`;
  const step = awaitsReply
    ? { action: "reply_dispute", actors: [claimant === buyer ? seller : buyer] }
    : { action: "rule_dispute", actors: [], role: "arbitrator" };
  return { ...step, id, deal: contract, due_ms, optional: false, overdue: Number(due_ms) <= nowMs };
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
