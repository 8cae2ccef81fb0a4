// The people of an organisation. The ledger has only their keys; the portal reports who holds them.

import { isCurrent, organisationKeys, type RegisteredKey } from "../../../identity/registered.ts";
import { askPortal, type Portal, portalFor } from "../../../portal/client.ts";
import type { Preferences } from "../../../portal/types.ts";

export interface Person {
  /** Empty for a key without a name. */
  readonly name: string;
  /** Only a site account has one. */
  readonly mail?: string | undefined;
  readonly keys: readonly RegisteredKey[];
}

interface Holders {
  readonly keys: readonly { public_key: string; name: string }[];
  readonly accounts?: readonly { name: string; mail: string; keys: readonly { public_key: string }[] }[];
}

/** Every current key is in exactly one row, whatever the portal reports. */
export async function loadPeople(oid: string, signal: AbortSignal) {
  const [keys, portal] = await Promise.all([organisationKeys(oid, signal), portalFor(oid)]);
  // Removing somebody must not depend on the portal.
  const holders = await (portal && askPortal<Holders>(portal, "/v1/keys", { signal }).catch(() => undefined));
  const people = new Map<string, Person>();
  for (const one of keys.filter(isCurrent)) {
    const isIt = ({ public_key }: { public_key: string }) => public_key === one.key;
    const account = holders?.accounts?.find(({ keys }) => keys.some(isIt));
    const name = (account ?? holders?.keys.find(isIt))?.name ?? "";
    const id = JSON.stringify(account ? [account.mail] : [name, name ? "" : one.key]);
    people.set(id, { name, mail: account?.mail, keys: [...(people.get(id)?.keys ?? []), one] });
  }
  const rank = ({ name, mail }: Person) => (mail ? 0 : name ? 1 : 2);
  return { portal: holders && portal, people: [...people.values()].sort((a, b) => rank(a) - rank(b)) };
}

/** Returns the number of channels that remain. `seed` is an officer or CDO key. */
export async function endNotices(
  portal: Portal,
  mail: string,
  seed: Uint8Array | undefined,
): Promise<number> {
  const { channels, ...choices } = await askPortal<Preferences>(portal, "/v1/preferences");
  const kept = channels.filter(({ address }) => address.toLowerCase() !== mail).map(({ id }) => ({ id }));
  if (kept.length < channels.length)
    await askPortal(portal, "/v1/preferences", { json: { ...choices, channels: kept }, seed });
  return kept.length;
}
