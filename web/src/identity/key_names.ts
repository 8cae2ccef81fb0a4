// The names of the own organisation's keys. The portal stores them, so they are labels and prove nothing.

import { useLoaded } from "../loaded.ts";
import { askPortal, type Portal, portalFor } from "../portal/client.ts";

export type KeyNames = ReadonlyMap<string, string>;

export const maxNameBytes = 60;

export async function loadKeyNames(portal: Portal, signal: AbortSignal): Promise<KeyNames> {
  const { keys } = await askPortal<{ keys: { public_key: string; name: string }[] }>(portal, "/v1/keys", {
    signal,
  });
  return new Map(keys.map(({ public_key, name }) => [public_key, name]));
}

/** Empty while loading, and without a portal. */
export function useKeyNames(oid: string): KeyNames {
  const load = async (signal: AbortSignal) => {
    const portal = await portalFor(oid);
    return portal && loadKeyNames(portal, signal);
  };
  return useLoaded(load, [oid]).value ?? new Map();
}
