import type { Shape } from "circula";
import { publicSubjects } from "../../ledger/public_subjects.ts";

export interface Order {
  readonly id: string;
  readonly fields: Required<Shape<"RegOrderState">>;
}

export const isActive = ({ fields }: Order) => fields.lifted_at_s === "0";

/** Newest first. */
export async function loadOrders(signal: AbortSignal): Promise<Order[]> {
  const orders = await publicSubjects<Order["fields"]>("reg_order/", signal);
  return orders.sort((a, b) => Number(b.fields.from_s) - Number(a.fields.from_s));
}
