// The node and portals that the web UI talks to, and the trust policy by which it checks that node.

import { chainIdIn } from "circula/internal";
import type { Status } from "./api_types.ts";
import { changeNotifier } from "./changes.ts";
import type * as Seals from "./connection_seals.ts";

/** True in circula.html, false in the pages that a node or portal serves. */
export const isSigningApp = import.meta.env.MODE === "app";

let seals: typeof Seals | undefined;

/** Only the signing app needs them, so other pages do not load their hash function at first. */
export function sealConnectionWith(given: typeof Seals): void {
  seals = given;
}

export interface Connection {
  /** An origin, such as "https://ledger.example.org". */
  readonly url: string;
  /** The origins of all nodes that can take its place. */
  readonly nodes?: readonly string[];
  readonly policy: string;
  /** Origins. They receive documents, so the node cannot add any after setup. */
  readonly portals: readonly string[];
}

const connectionItem = "circula-connection";
const policyItem = "circula-policy";
const { notify, useChanges } = changeNotifier();

// Read once: other local files can write to this storage, and must not redirect a tab whose keys are unlocked.
let stored = (isSigningApp && localStorage.getItem(connectionItem)) || "";
let pinned = isSigningApp ? parsedConnection(stored) : siteConnection();
// No other file can set this page's history state.
let isAuthentic = !isSigningApp || history.state?.enteredConnection === stored;

/** True in the pages that a portal serves. */
export const isSite = !isSigningApp && pinned !== undefined;

/** A node's pages never get a key. */
export const canSignHere = isSigningApp || isSite;

/** Undefined before the signing app's setup, and in a node's pages. */
export const connection = () => pinned;

export const pinnedChainId = () => pinned && chainIdIn(pinned.policy);

export const nodeUrls = () => [...new Set([pinned?.url ?? location.origin, ...(pinned?.nodes ?? [])])];

// A site's tabs share their session, which is valid on one node.
const nodeItem = "circula-node";
let chosenNode: string | undefined;

export function nodeUrl(): string {
  const [first = "", ...others] = nodeUrls();
  const chosen = isSite && others.length > 0 ? localStorage.getItem(nodeItem) : chosenNode;
  return others.find((url) => url === chosen) ?? first;
}

export function chooseNode(url: string): void {
  if (isSite) localStorage.setItem(nodeItem, url);
  else chosenNode = url;
}

export const portalUrls = (status: Status | undefined) => [
  ...new Set([...(pinned?.portals ?? []), ...(isSigningApp ? [] : (status?.portals ?? []))]),
];

/** The URL at which other people can open an address such as "#/title/…". */
export const publicLink = (address: string) => `${isSigningApp ? nodeUrl() : location.origin}/${address}`;

/** Takes effect when this tab reloads. */
export function saveConnection(next: Connection): void {
  const entered = JSON.stringify(next);
  if (entered !== stored) seals?.removeSeals();
  localStorage.setItem(connectionItem, entered);
  history.replaceState({ enteredConnection: entered }, "");
}

/** The settings, if the user has entered them in this tab or one of the user's keys has sealed them. */
export const authenticConnection = () => (isAuthentic ? pinned : undefined);

/** Returns whether the settings are authentic, given these private keys. If so, each of them seals the settings. */
export function authenticateConnection(seeds: readonly Uint8Array[]): boolean {
  if (!isSigningApp) return true;
  isAuthentic ||= seals?.isSealed(stored, seeds) ?? false;
  if (isAuthentic && localStorage.getItem(connectionItem) === stored) seals?.addSeals(stored, seeds);
  return isAuthentic;
}

export function pinnedPolicy(): string | undefined {
  return canSignHere ? pinned?.policy : (localStorage.getItem(policyItem) ?? undefined);
}

export function pinPolicy(policy: string): void {
  if (pinned) changePinned({ policy });
  else localStorage.setItem(policyItem, policy);
}

export function pinPortals(portals: readonly string[]): void {
  changePinned({ portals });
  notify();
}

/** Undefined in a node's pages. */
export function usePinnedPortals(): readonly string[] | undefined {
  useChanges();
  return pinned?.portals;
}

/** Leaves the stored settings alone if they have changed elsewhere, or could not be sealed again. */
function changePinned(change: Partial<Connection>): void {
  if (!pinned) return;
  pinned = { ...pinned, ...change };
  if (!isSigningApp || !isAuthentic || localStorage.getItem(connectionItem) !== stored) return;
  saveConnection(pinned);
  stored = JSON.stringify(pinned);
  seals?.addSeals(stored);
}

/** The portal supplies this code too, so proving its policy from the genesis would add nothing. */
function siteConnection(): Connection | undefined {
  const meta = globalThis.document?.querySelector<HTMLMetaElement>("meta[name=circula-site]");
  return meta ? JSON.parse(meta.content) : undefined;
}

function parsedConnection(text: string): Connection | undefined {
  try {
    const { url, nodes, policy, portals = [] } = JSON.parse(text);
    const areOrigins = [url, ...(nodes ?? []), ...portals].every(
      (origin) => new URL(origin).origin === origin,
    );
    return areOrigins && chainIdIn(policy) ? { url, ...(nodes && { nodes }), policy, portals } : undefined;
  } catch {
    return undefined; // setup replaces missing or damaged settings
  }
}
