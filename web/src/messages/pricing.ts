import { requiredAmount, type Shape } from "circula";
import { ask } from "../api.ts";
import type { Who } from "../api_types.ts";
import { subjectFields } from "../ledger/queries.ts";

/** The price of the order that a thread is about. */
export interface Pricing {
  readonly currency: string;
  /** The contract's or, until there is one, the order's. */
  readonly totalMinor: string;
  readonly buyer: string;
  readonly listing: string;
  readonly contract: string | undefined;
  /** The reader's side, while the price can still change. */
  readonly side: "buyer" | "seller" | undefined;
}

/** Undefined unless `id` is an order's. */
export async function loadPricing(id: string, signal: AbortSignal): Promise<Pricing | undefined> {
  const order = /^or-\w+$/.test(id) && (await subjectFields<Shape<"OrderState">>(`order/${id}`, signal));
  if (!order) return undefined;
  const { currency = "", buyer = "", seller, exchange, status, total_minor } = order;
  const [{ oid }, listing, contract] = await Promise.all([
    ask<Who>("/v1/whoami", { signal }),
    subjectFields<Shape<"ListingState">>(`listing/${order.listing}`, signal),
    order.contract ? subjectFields<Shape<"ContractState">>(`contract/${order.contract}`, signal) : undefined,
  ]);
  // The total of a metered deal is a budget, not a price.
  const isMetered = listing?.model === "tiered";
  const isOpen = contract
    ? contract.milestones?.some((milestone) => milestone.status === "signed")
    : status === "open" || status === "accepted";
  // An order names its seller only after acceptance.
  const isSeller = seller ? oid === seller : oid !== exchange;
  const side = oid === buyer ? "buyer" : isSeller ? "seller" : undefined;
  return {
    currency,
    totalMinor: String(requiredAmount(contract ?? order, "total_minor")),
    buyer,
    listing: order.listing ?? "",
    contract: order.contract || undefined,
    side: isOpen && total_minor !== "0" && !isMetered ? side : undefined,
  };
}
