import { hasPortal } from "../documents/with_portal.tsx";
import { ifReadable } from "../ledger/queries.ts";
import { askThread, portalOfThread } from "./threads.ts";

/** The total that the two sides last agreed in an order's thread. Rejects if the portal is down. */
export async function agreedTotal(order: string, signal?: AbortSignal): Promise<bigint | undefined> {
  if (!(await hasPortal())) return undefined;
  const thread = await ifReadable(askThread(await portalOfThread(order, signal), order, { signal }));
  return thread?.agreed && BigInt(thread.agreed.total_minor);
}

/** For forms, which must open during an outage. Their review then warns that it cannot check the price. */
export const knownAgreedTotal = (order: string) => agreedTotal(order).catch(() => undefined);
