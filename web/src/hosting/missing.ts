import { nodeAt } from "../api.ts";
import { canSignHere, pinnedChainId } from "../connection.ts";
import { portalFor } from "../portal/client.ts";

type MissingFiles = { readonly listing: string };

const timeoutMs = 3000;

/** The listings whose files the exchange's connector should have, but lacks. Empty if it does not respond. */
async function missingFiles(exchange?: string): Promise<readonly MissingFiles[]> {
  const origin = canSignHere && (await portalFor(exchange))?.hosting;
  if (!origin) return [];
  const answer = await fetch(`${origin}/v1/missing`, {
    ...nodeAt(origin, pinnedChainId()).fetchOptions,
    signal: AbortSignal.timeout(timeoutMs),
  })
    .then((response) => response.json())
    .catch(() => undefined);
  return Array.isArray(answer?.listings) ? answer.listings : [];
}

const pending = new Map<string | undefined, Promise<readonly MissingFiles[]>>();

/** The tiles of a page share one request. */
export async function lacksFiles(listing: string, exchange: string | undefined): Promise<boolean> {
  const missing = pending.get(exchange) ?? missingFiles(exchange).finally(() => pending.delete(exchange));
  pending.set(exchange, missing);
  return (await missing).some((one) => one.listing === listing);
}
