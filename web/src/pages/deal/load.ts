import type { Shape } from "circula";
import { isKeyOf } from "circula/internal";
import { ApiProblem } from "../../api.ts";
import type { Subject } from "../../api_types.ts";
import { type DealTask, dealTasks } from "../../deals/tasks.ts";
import { disputesOf } from "../../disputes/dispute.tsx";
import type { Contract } from "../../ledger/deal/contract.ts";
import type { Dispute, DisputeFields } from "../../ledger/deal/disputed.ts";
import { deliversFolder } from "../../ledger/deal/folder_delivery.ts";
import { loadTasks } from "../../ledger/deal/next.ts";
import { orderNumber } from "../../ledger/deal/order_number.ts";
import { orderedProduct } from "../../ledger/deal/quantity.ts";
import { historyOf } from "../../ledger/history.ts";
import { ifReadable, ledgerTime, readSubject } from "../../ledger/queries.ts";
import { standingOf } from "../../ledger/standing.ts";
import { type Steps, timelineOf } from "../../ledger/timeline.ts";
import { loadMetering, type Metering } from "./load_metering.ts";

type Order = Shape<"OrderState">;

export interface Deal {
  /** The contract or, until there is one, the order. */
  readonly terms: Contract | Order;
  readonly status: string;
  readonly number: string;
  readonly unit: Shape<"ProductUnit"> | undefined;
  /** Absent until a product that is priced by the month has been delivered. */
  readonly isFolder: boolean | undefined;
  /** Absent for a reported deal, and for the arbitrator. */
  readonly order: Subject<Order> | undefined;
  /** Absent until an order has become one. */
  readonly contract: Subject<Contract> | undefined;
  readonly licence: Subject<Shape<"LicenceState">> | undefined;
  /** The keys of the listing, the order, the contract and its disputes. */
  readonly sources: readonly string[];
  /** Only the steps that cite a source, whose proof checks them. */
  readonly timeline: Steps;
  /** The reader is the arbitrator, who cannot open the revenue events. */
  readonly isForForum: boolean;
  /** Absent if the deal cannot have any. */
  readonly disputes: readonly Dispute[] | undefined;
  readonly tasks: readonly DealTask[];
  /** As of ledger time, whereas `contract` is the stored state. */
  readonly milestones: Contract["milestones"];
  readonly metering: Metering | undefined;
  readonly nowMs: number;
}

/** `id` is "ct-…", "or-…" or "dp-…". */
export async function loadDeal(id: string, reader: string | undefined, signal: AbortSignal): Promise<Deal> {
  const read = <Fields>(key: string) => readSubject<Fields>(key, signal);
  const named = id.startsWith("or-") ? await read<Order>(`order/${encodeURIComponent(id)}`) : undefined;
  const dispute = id.startsWith("dp-")
    ? await read<DisputeFields>(`dispute/${encodeURIComponent(id)}`)
    : undefined;
  const contractId = named ? named.fields.contract : (dispute?.fields.contract ?? id);
  const contract = contractId
    ? await read<Contract>(`contract/${encodeURIComponent(contractId)}`)
    : undefined;
  const orderId = contract?.fields.order;
  const latest = contract ?? named;
  if (!latest) throw new ApiProblem({ code: "E_NOT_FOUND", title: "", status: 404 });
  const { subject: key, fields: terms } = latest;
  const [order, licence, nowMs, pending, timeline] = await Promise.all([
    named ?? (orderId ? ifReadable(read<Order>(`order/${orderId}`)) : undefined),
    orderId ? read<Shape<"LicenceState">>(`licence/${contract.id.replace("ct-", "lc-")}`) : undefined,
    ledgerTime(signal),
    loadTasks<Partial<Contract>>({ of: key }, signal),
    timelineOf(key, signal),
  ]);
  const current = pending.find(({ subject }) => subject === key);
  const disputes = orderId ? await disputesOf(key, signal) : undefined;
  const unit = order && (await orderedProduct(order.fields, signal))?.unit;
  const sources = [
    order && `listing/${order.fields.listing}`,
    order && `order/${order.id}`,
    contract && `contract/${contract.id}`,
    ...(disputes ?? []).map(({ id }) => `dispute/${id}`),
  ].filter((subject) => subject !== undefined);
  const steps = timeline.steps.filter(({ subject }) => sources.some((source) => isKeyOf(source, subject)));
  return {
    terms,
    status: standingOf(latest),
    number: orderNumber(latest),
    unit,
    isFolder: unit === "month" ? deliversFolder(await historyOf(key, signal)) : undefined,
    order,
    contract,
    licence,
    metering: await loadMetering(order?.fields, contract, signal),
    sources,
    timeline: { ...timeline, steps },
    isForForum: Boolean(orderId) && !order,
    disputes,
    tasks: await dealTasks(pending, reader, signal),
    milestones: current?.fields.milestones ?? contract?.fields.milestones ?? [],
    nowMs,
  };
}

/** The sale page needs the settlement's receipt. On an exchange, the buyer is not a party to that record. */
export const mayOpenSales = ({ isForForum, terms }: Deal, reader: string | undefined) =>
  !isForForum && !(terms.exchange && terms.buyer === reader);
