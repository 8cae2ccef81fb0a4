// Loads the subjects, other than the task's own, that its form and its facts require.

import type { Shape } from "circula";
import { hasApprovalInbox } from "circula/internal";
import type { RelatedSubject } from "../../api_types.ts";
import { imported } from "../../components/lazy.tsx";
import { hasTariff } from "../../forms/kinds/metering.ts";
import { availableFunds } from "../../funds/load.ts";
import type { DisputeFields } from "../../ledger/deal/disputed.ts";
import { deliversFolder } from "../../ledger/deal/folder_delivery.ts";
import { orderedProduct } from "../../ledger/deal/quantity.ts";
import { historyOf } from "../../ledger/history.ts";
import { titleSubject } from "../../ledger/names.ts";
import type { Capped } from "../../ledger/operation/price_cap.ts";
import { rulesInForce, subjectFields, subjectsById } from "../../ledger/queries.ts";
import { isPersonal } from "../../ledger/security/protection.ts";
import { knownAgreedTotal } from "../../messages/agreed_price.ts";
import { loadConditions } from "../../sharing/conditions.ts";
import type { Task } from "../task.ts";

interface States {
  policy: Shape<"PolicyState">;
  catalogue: Shape<"CatalogueState">;
  share: Shape<"ShareState">;
  asset: Shape<"AssetState">;
  product: Shape<"ProductState">;
  order: Shape<"OrderState">;
  contract: Shape<"ContractState">;
  operation_year: Shape<"OperationYearState">;
  payout: Shape<"PayoutState">;
  payout_accounts: Shape<"PayoutAccountsState">;
  dispute: DisputeFields;
  objection: Shape<"ObjectionState">;
  title_request: Shape<"TitleRequestState">;
}

export const stateOf = <Kind extends keyof States>(task: Task, kind: Kind) =>
  task.kind === kind ? (task.fields as unknown as States[Kind]) : undefined;

export const milestoneState = (task: Task) =>
  stateOf(task, "contract")?.milestones[(task.next.milestone ?? 0) - 1];

export interface Item extends Task {
  readonly nowMs: number;
  readonly rules: number;
  /** The data to be exported is personal. */
  readonly isPersonal?: boolean;
  /** An application made under rules 1 has none. */
  readonly registration?: Shape<"TitleState"> | undefined;
  /** Of the title that an objection challenges. */
  readonly applicants?: readonly string[];
  /** The current sharing conditions of the requested entry. */
  readonly conditions?: string | undefined;
  readonly version?: Shape<"ProductVersionState"> | undefined;
  readonly licence?: Shape<"LicenceState"> | undefined;
  readonly ordered?: Shape<"ProductDescription"> | undefined;
  readonly orderedMs?: number | undefined;
  /** A listing made before rules 3 has none. */
  readonly details?: Shape<"ListingDetails"> | undefined;
  /** The purchase order has a budget instead of a price. */
  readonly isMetered?: boolean;
  /** From the order's thread. */
  readonly agreedMinor?: bigint | undefined;
  /** The products of an operation whose price caps the task concerns. */
  readonly caps?: readonly RelatedSubject<Capped>[];
  readonly usage?: Shape<"UsageState"> | undefined;
  /** The milestone's latest delivery. */
  readonly delivery?: Shape<"DeliveryComplete"> | undefined;
  readonly isFolder?: boolean | undefined;
  /** No other organisation must sign the order's acceptance, so the contract can follow in the same review. */
  readonly acceptsAlone?: boolean;
  /** The balance of the account that a hold debits. */
  readonly availableMinor?: bigint;
}

export async function loadItems(
  tasks: readonly Task[],
  by: string,
  nowMs: number,
  signal: AbortSignal,
): Promise<Item[]> {
  const rules = await rulesInForce(signal);
  return Promise.all(
    tasks.map(async (task) => ({
      ...task,
      ...(await extrasOf(task, by, signal)),
      // Without an inbox, the acceptance would travel to the other signers in the contract's draft file.
      acceptsAlone: tasks.length === 1 && hasApprovalInbox(rules) && (await acceptsAlone(task, by, signal)),
      nowMs,
      rules,
    })),
  );
}

async function acceptsAlone({ id, next }: Task, by: string, signal: AbortSignal): Promise<boolean> {
  if (next.action !== "answer_order") return false;
  const { rehearse } = await imported(import("../../actions/offers.ts"));
  const run = await rehearse(by, [acceptanceOf(id)], signal).catch(() => undefined);
  return run?.forecast[0]?.code === "E_OK" && [...run.draft.oids.values()].every((oid) => oid === by);
}

export const acceptanceOf = (order: string) => ({ body: "Order", fields: { accept: { order } } }) as const;

async function loadApplicants(id: string, signal: AbortSignal): Promise<readonly string[]> {
  const title = await subjectFields<Shape<"TitleState">>(`title/${id}`, signal);
  if (title?.applicants?.length) return title.applicants;
  const registered = await subjectFields<{ applicant?: string; maker?: string }>(titleSubject(id), signal);
  const sole = registered?.applicant ?? registered?.maker;
  return sole ? [sole] : [];
}

async function extrasOf(
  task: Task,
  by: string,
  signal: AbortSignal,
): Promise<Omit<Item, keyof Task | "nowMs" | "rules">> {
  const { id, kind, next, subject } = task;
  if (next.scope?.subject) {
    const protection = await subjectFields<Shape<"ProtectionState">>(
      `protection/${next.scope.subject}`,
      signal,
    );
    return { isPersonal: isPersonal(protection?.personal_information) };
  }
  if (kind === "asset" || kind === "product") {
    const product = stateOf(task, "product");
    return {
      registration: await subjectFields(`title/${id}`, signal),
      version: product && (await subjectFields(`${subject}/${product.versions}`, signal)),
    };
  }
  if (next.action === "adjust_price_caps") {
    const operation = await subjectFields<Shape<"OperationState">>(
      `operation/${task.fields.operation_id}`,
      signal,
    );
    return { caps: await subjectsById("operated", operation?.products ?? [], signal) };
  }
  const challenged = stateOf(task, "objection")?.subject;
  if (challenged) return { applicants: await loadApplicants(challenged, signal) };
  const request = stateOf(task, "share");
  if (request) return { conditions: await loadConditions(request, signal) };
  const order = stateOf(task, "order");
  if (order) {
    const [ordered, details] = await Promise.all([
      orderedProduct(order, signal),
      subjectFields<Shape<"ListingDetails">>(`listing_details/${order.listing}`, signal),
    ]);
    const [placed] = (ordered?.unit === "month" && (await historyOf(subject, signal))?.rows) || [];
    return {
      ordered,
      orderedMs: placed && Number(placed.time_ms),
      isMetered: order.total_minor !== "0" && (await hasTariff(order.listing)),
      agreedMinor: await knownAgreedTotal(id),
      details,
    };
  }
  const contract = stateOf(task, "contract");
  if (contract && next.action === "hold")
    return { availableMinor: await availableFunds(by, contract, signal) };
  if (next.action === "final_count" || next.action === "confirm_count")
    return { usage: await subjectFields(`usage/${id}/${next.milestone}`, signal) };
  if (next.action === "accept") {
    const history = await historyOf<{ n?: number; complete?: Shape<"DeliveryComplete"> }>(subject, signal);
    const latest = history?.rows.findLast(({ fields }) => fields.complete && fields.n === next.milestone);
    return { delivery: latest?.fields.complete, isFolder: deliversFolder(history) };
  }
  if (next.action !== "deliver" && next.action !== "resume") return {};
  return { licence: await subjectFields(subject.replace("contract", "licence"), signal) };
}
