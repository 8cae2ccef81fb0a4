import type { Shape } from "circula";
import type { RelatedSubject } from "../api_types.ts";
import { publicSubjects, readSubject, relatedTo } from "../ledger/queries.ts";
import { type Recall, recallsAmong } from "../ledger/security/recalls.ts";

export interface Order {
  readonly id: string;
  readonly fields: Required<Shape<"RegOrderState">>;
  readonly recall?: Recall | undefined;
}

export const isActive = ({ fields }: Order) => fields.lifted_at_s === "0";

/** Newest first. */
export async function loadOrders(signal: AbortSignal): Promise<Order[]> {
  const orders = await withRecalls(await publicSubjects<Order["fields"]>("reg_order/", signal), signal);
  return orders.sort((a, b) => Number(b.fields.from_s) - Number(a.fields.from_s));
}

export async function withRecalls<One extends Order>(orders: readonly One[], signal: AbortSignal) {
  const recalls = await recallsAmong(
    orders.map(({ id }) => id),
    signal,
  );
  return orders.map((order) => ({ ...order, recall: recalls.get(order.id) }));
}

export async function loadOrder(id: string, signal: AbortSignal) {
  const order = await readSubject<Order["fields"]>(`reg_order/${encodeURIComponent(id)}`, signal);
  return { ...order, recall: (await recallsAmong([order.id], signal)).get(order.id) };
}

export type Seizure = RelatedSubject<Required<Shape<"SeizureState">>>;

/** Only those that the reader can see. */
export const loadSeizures = ({ id }: Order, signal: AbortSignal) =>
  relatedTo<Seizure["fields"]>(`reg_order/${id}`, ["seizure"], signal);
