// The buyer's request for a refund, which the portal keeps in the thread of the purchase order.
import { hasPortal } from "../documents/with_portal.tsx";
import { ifReadable } from "../ledger/queries.ts";
import { askThread, portalOfThread } from "../messages/threads.ts";

export type RefundThread = Awaited<ReturnType<typeof loadRefundThread>>;

/** Empty without a portal that serves the deal. Rejects if the portal is down. */
export async function loadRefundThread(order: string, signal: AbortSignal) {
  const portal = (await hasPortal()) ? await portalOfThread(order, signal) : undefined;
  const thread = portal && (await ifReadable(askThread(portal, order, { signal })));
  if (!portal || !thread) return {};
  const { refund, messages } = thread;
  const last = messages.findLast(({ refund_minor }) => refund_minor);
  return {
    portal,
    request: refund && { ...refund, reason: messages.find(({ seq }) => seq === refund.seq)?.text ?? "" },
    /** The seller's reason. */
    declined: last?.refund_minor === "0" ? last.text : undefined,
  };
}
