// Decides which of a bank's open payouts a payment run can contain.

import type { Shape } from "circula";
import { hasCode } from "../../../api.ts";
import type { Subject } from "../../../api_types.ts";
import type { AccountAt } from "../../../funds/address.ts";
import {
  type DetailFields,
  fetchDetails,
  fieldsIn,
  matchesAccount,
  normalised,
  type SaltedDetails,
} from "../../../funds/bank_details.ts";
import { type RunState, runPortal, runStates } from "../../../funds/payment_runs.ts";
import { nameOf } from "../../../ledger/names.ts";
import { valueProof } from "../../../proof/same.ts";
import { lookAt } from "../../../proof/use_proof.ts";
import { loadQueue } from "../../../tasks/queue.ts";
import { oldestFirst, type Task } from "../../../tasks/task.ts";
import type { words } from "./words.ts";

type PayoutTask = Task & Subject<Shape<"PayoutState">>;
export type Obstacle = keyof ReturnType<typeof words>["obstacles"];

export interface RunRow {
  readonly task: PayoutTask;
  readonly state: RunState;
  /** Exactly one of these is set. */
  readonly account?: DetailFields & { readonly isOtherHolder: boolean };
  readonly obstacle?: Obstacle;
}

export interface BankVenue extends AccountAt {
  readonly bank: string;
}

const checksAtOnce = 4;

/** By digest. A digest fixes its document, and each download counts towards the portal's quota. */
const opened = new Map<string, SaltedDetails>();

/** Null if the exchange has no portal. */
export async function loadRunRows({ bank, exchange, currency }: BankVenue, signal: AbortSignal) {
  const portal = await runPortal(exchange);
  if (!portal) return null;
  const listed = ((await loadQueue(bank, signal)).tasks as PayoutTask[]).filter(
    ({ next, fields }) =>
      next.action === "pay" && fields.exchange === exchange && fields.currency === currency,
  );
  // A payout that the node lists twice must not be paid twice.
  const tasks = [...new Map(listed.map((task) => [task.id, task])).values()].sort(oldestFirst);
  const states = await runStates(
    portal,
    tasks.map(({ id }) => id),
    signal,
  );
  const rowOf = async (task: PayoutTask): Promise<RunRow> => {
    const state = states.get(task.id) ?? { id: task.id, status: "unknown" };
    const found = holdOf(task) ?? (await accountOf(task, signal));
    return { task, state, ...(typeof found === "string" ? { obstacle: found } : { account: found }) };
  };
  const rows: RunRow[] = [];
  for (let at = 0; at < tasks.length && !signal.aborted; at += checksAtOnce)
    rows.push(...(await Promise.all(tasks.slice(at, at + checksAtOnce).map(rowOf))));
  return { portal, rows };
}

function holdOf({ frozen_by, approval, next, paid_to }: Task): Obstacle | undefined {
  if (approval) return "confirming";
  if (frozen_by) return "frozen";
  if (paid_to?.status === "withdrawn since") return "withdrawn";
  if (paid_to?.status !== "registered") return "unregistered";
  return next.blocked && "held";
}

/** The transfer precedes any signature, so the payout's amount and account digest are proven here. */
async function accountOf(
  task: PayoutTask,
  signal: AbortSignal,
): Promise<Obstacle | (RunRow["account"] & {})> {
  const { fields, paid_to } = task;
  const { href, agrees } = valueProof(task);
  if (fields.status !== "ordered" || (await lookAt(href, agrees, signal)).state !== "matches")
    return "unproven";
  const account = fields.account ?? {};
  const digest = account.digest ?? "";
  const details =
    opened.get(digest) ??
    (await fetchDetails(fields.payee, fields, digest, signal).catch((fault) =>
      hasCode(fault, "MISMATCH") ? "differs" : "unopened",
    ));
  if (!details) return "missing";
  if (typeof details === "string") return details;
  if (!matchesAccount(details, { account, last_four: paid_to?.last_four ?? "" })) return "differs";
  opened.set(digest, details);
  const found = fieldsIn(details.text);
  if (!found) return "freeText";
  // The details are normalised, but a bank compares the exact name, including its full-width brackets.
  const name = (await nameOf(`org/${fields.payee}`)) ?? "";
  const isOtherHolder = normalised(name) !== normalised(found.holder);
  return { ...found, holder: isOtherHolder ? found.holder : name, isOtherHolder };
}
