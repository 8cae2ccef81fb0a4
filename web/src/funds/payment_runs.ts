// The portal's record of payment runs (docs/reference/portal.md, "Payment runs").

import { fromHex } from "circula/internal";
import { unlockedKeys } from "../identity/keys.ts";
import { inBatches } from "../ledger/queries.ts";
import { askPortal, isPortalDown, noPortal, type Portal, portals } from "../portal/client.ts";

export interface RunState {
  readonly id: string;
  /** "unknown" if a restore of the portal may have lost the payout's run. */
  readonly status: "none" | "in_run" | "unknown";
  readonly run_ms?: string;
  /** The public key that created the run. Only the bank sees it. */
  readonly key?: string;
}

export const maxRunPayouts = 100;

/** Only the exchange's own portal records its runs. Undefined if it has none; rejects if it may be down. */
export async function runPortal(exchange: string): Promise<Portal | undefined> {
  const portal = (await portals()).find(({ operator }) => operator === exchange);
  if (!portal && (await isPortalDown())) throw noPortal();
  return portal;
}

/** The session may belong to another of the person's keys. */
const financeSeed = ({ chain_id }: Portal) =>
  unlockedKeys()
    .find(({ usage }) => usage === "finance")
    ?.seedFor(fromHex(chain_id) ?? new Uint8Array());

/** By payout id. */
export async function runStates(
  portal: Portal,
  ids: readonly string[],
  signal: AbortSignal,
): Promise<Map<string, RunState>> {
  const load = async (batch: string) => {
    const options = { signal, seed: financeSeed(portal) };
    return (await askPortal<{ payouts: RunState[] }>(portal, `/v1/payment-runs?payouts=${batch}`, options))
      .payouts;
  };
  return new Map((await inBatches(ids, load)).map((state) => [state.id, state]));
}

/** Undefined if the exchange has no portal. */
export async function loadRunState(id: string, exchange: string, signal: AbortSignal) {
  const portal = await runPortal(exchange);
  return portal && (await runStates(portal, [id], signal)).get(id);
}

/** Returns the run's time. Rejects with E_STATE if a payout is in another run. */
export async function createRun(portal: Portal, payouts: readonly string[], checked: boolean) {
  const options = { json: { payouts, checked }, seed: financeSeed(portal) };
  return Number((await askPortal<{ run_ms: string }>(portal, "/v1/payment-runs", options)).run_ms);
}
