// The exchanges between which members can trade and move money.

import type { Shape } from "circula";
import { hasClearing } from "circula/internal";
import { rulesInForce, subjectFields } from "./queries.ts";

/** The status of every exchange that has ever joined. Empty before rules 3. */
export async function loadParticipants(currency: string, signal: AbortSignal) {
  const state = hasClearing(await rulesInForce(signal))
    ? await subjectFields<Shape<"ClearingState">>(`clearing/${encodeURIComponent(currency)}`, signal)
    : undefined;
  return new Map(state?.participants?.map(({ exchange = "", status }) => [exchange, status]));
}

/** The other exchanges that currently clear with this one. */
export async function clearingPartners(exchange: string, currency: string, signal: AbortSignal) {
  const all = await loadParticipants(currency, signal);
  const active = [...all.keys()].filter((oid) => all.get(oid) === "active");
  return active.includes(exchange) ? active.filter((oid) => oid !== exchange) : [];
}
