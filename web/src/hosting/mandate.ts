// The mandate under which a host delivers a product.
import type { Shape } from "circula";
import standard from "../../../definitions/contract_defaults.json";
import type { NewRecord } from "../draft/new_record.ts";
import { bodyOf, pendingRequests } from "../draft/requests.ts";
import { mandateStatus, mandatesOf } from "../ledger/controls/mandates.ts";
import { endOfDayAfter } from "../ledger/deal/schedule.ts";
import type { Host } from "./host.ts";

interface Seller {
  readonly oid: string;
  readonly nowMs: number;
}

/** A delivery uses up none of the total, so the limits only have to exceed any one order, also after a rise in price. */
const limitFor = (priceMinor: bigint) => {
  const { limit_minor, prices_max } = standard.hosting;
  const multiple = priceMinor * BigInt(prices_max);
  return String(multiple > limit_minor ? multiple : limit_minor);
};

export const deliveryMandate = (
  { exchange }: Host,
  { oid, nowMs }: Seller,
  product: string,
  currency = standard.currency,
  priceMinor = 0n,
): NewRecord => ({
  body: "Delegate",
  signers: [exchange],
  fields: {
    grant: {
      principal: oid,
      agent: exchange,
      record_types: ["delivery"],
      products: [product],
      currency,
      deal_limit_minor: limitFor(priceMinor),
      total_limit_minor: limitFor(priceMinor),
      to_s: String(endOfDayAfter(nowMs, standard.certificate_days)),
    },
  },
});

/** Ignores prefixes, because a record does not specify whether an id is that of an asset or a product. */
export async function mandateState(host: Host, { oid, nowMs }: Seller, product: string, signal: AbortSignal) {
  const covers = ({ principal, agent, record_types = [], products = [] }: Shape<"MandateTerms"> = {}) =>
    principal === oid &&
    agent === host.exchange &&
    record_types.includes("delivery") &&
    (products.length === 0 || products.some((id) => id.slice(3) === product.slice(3)));
  // Requests come first: one that takes effect between the two reads is then still found.
  const requests = await pendingRequests(oid, signal);
  const mandates = await mandatesOf(oid, signal, true);
  if (mandates.some((one) => mandateStatus(one, nowMs) === "active" && covers(one.fields.terms)))
    return "active";
  return requests.some((one) => covers(bodyOf(one, "Delegate")?.grant)) ? "requested" : "missing";
}
