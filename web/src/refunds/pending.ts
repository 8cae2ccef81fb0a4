import { bodyOf, pendingRequests, type SignatureRequest } from "../draft/requests.ts";
import type { Refundable } from "./plan.ts";

/** A side's signature request that would cancel the contract or lower its price. */
export async function pendingReduction(of: Refundable, reader: string, signal: AbortSignal) {
  const lowers = (one: SignatureRequest) => {
    const settle = bodyOf(one, "Settle");
    const price = of.deal.milestones[(settle?.milestone ?? 0) - 1]?.net_minor;
    const event = bodyOf(one, "Refund")?.event;
    const delivery = bodyOf(one, "Delivery");
    const contracts = [
      bodyOf(one, "Contract")?.terminate?.contract,
      bodyOf(one, "Dispute")?.agree?.contract,
      delivery?.terminate && delivery.contract,
      settle?.amount_minor !== price && settle?.contract,
    ];
    return contracts.includes(of.id) || (event && of.milestones.some((row) => row.event === event));
  };
  const requests = await pendingRequests(reader, signal);
  return requests.find((one) => [of.buyer, of.seller].includes(one.requester) && lowers(one));
}
