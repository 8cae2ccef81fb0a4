// Loads the subjects, other than the task's own, that its form and its facts require.
import type { Shape } from "circula";
import { ask } from "../../../api.ts";
import type { Status } from "../../../api_types.ts";
import { subjectFields } from "../../../ledger/subject_fields.ts";
import type { Task } from "../task.ts";

interface States {
  asset: Shape<"AssetState">;
  product: Shape<"ProductState">;
  order: Shape<"OrderState">;
  contract: Shape<"ContractState">;
  payout: Shape<"PayoutState">;
  objection: Shape<"ObjectionState">;
  title_request: Shape<"TitleRequestState">;
}

export const stateOf = <Kind extends keyof States>(task: Task, kind: Kind) =>
  task.kind === kind ? (task.fields as unknown as States[Kind]) : undefined;

export interface Item extends Task {
  readonly nowMs: number;
  readonly rules: number;
  /** An application made under rules 1 has none. */
  readonly registration?: Shape<"TitleState"> | undefined;
  readonly version?: Shape<"ProductVersionState"> | undefined;
  readonly licence?: Shape<"LicenceState"> | undefined;
  /** The account that a hold debits. */
  readonly funds?: { readonly account: string; readonly availableMinor: bigint } | undefined;
}

export async function loadItems(tasks: readonly Task[], nowMs: number, signal: AbortSignal): Promise<Item[]> {
  const { rules } = await ask<Status>("/v1/status", { signal });
  return Promise.all(
    tasks.map(async (task) => ({ ...task, ...(await extrasOf(task, signal)), nowMs, rules: rules.in_force })),
  );
}

async function extrasOf(
  task: Task,
  signal: AbortSignal,
): Promise<Pick<Item, "registration" | "version" | "licence" | "funds">> {
  const { id, kind, next, subject } = task;
  if (kind === "asset" || kind === "product") {
    const product = stateOf(task, "product");
    return {
      registration: await subjectFields(`title/${id}`, signal),
      version: product && (await subjectFields(`${subject}/${product.versions}`, signal)),
    };
  }
  const contract = stateOf(task, "contract");
  if (contract && next.action === "hold") {
    const account = `account/avail/${contract.buyer}@${contract.exchange}/${contract.currency}`;
    const state = await subjectFields<Shape<"AccountState">>(account, signal);
    return { funds: { account, availableMinor: BigInt(state?.balance_minor ?? 0) } };
  }
  if (next.action !== "deliver" && next.action !== "resume") return {};
  return { licence: await subjectFields(subject.replace("contract", "licence"), signal) };
}
