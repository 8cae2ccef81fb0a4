// The exchanges between which members can trade and move money.
import type { Shape } from "circula";
import { ask } from "../api.ts";
import type { Status } from "../api_types.ts";
import { subjectFields } from "./subject_fields.ts";

export const supportsClearing = async (signal: AbortSignal) =>
  (await ask<Status>("/v1/status", { signal })).rules?.in_force >= 3;

/** The status of every exchange that has ever joined. Empty before rules 3. */
export async function loadParticipants(currency: string, signal: AbortSignal) {
  const state = (await supportsClearing(signal))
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
