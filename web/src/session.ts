// The session token, which the tabs of a website share. Its storage item is empty after expiry, and absent after sign-out.
// Portal tokens are stored beside it, and are replaced and removed with it.

import { changeNotifier } from "./changes.ts";
import { isSigningApp } from "./connection.ts";
import { orUndefined } from "./or_undefined.ts";

const held = new Map<string, string>();
/** Other local files can read the signing app's storage, so each of its tabs keeps its tokens in memory. */
const storage = (): Pick<Storage, "getItem" | "setItem" | "removeItem"> =>
  isSigningApp
    ? {
        getItem: (name) => held.get(name) ?? null,
        setItem: held.set.bind(held),
        removeItem: held.delete.bind(held),
      }
    : localStorage;
const item = "circula-session";
const portalsItem = `${item} portals`;
const { notify, useChanges } = changeNotifier();

export interface Tokens {
  readonly node: string;
  /** JWTs, each of which names its portal in `aud`. */
  readonly portals: readonly string[];
}

let signIns = 0;
let reopen: (() => Promise<Tokens>) | undefined;
let reopenByDevice: (() => Promise<Tokens | undefined>) | undefined;
let renewal: Promise<void> | undefined;

export function sessionToken(): string | undefined {
  return storage().getItem(item) || undefined;
}

export function portalSessionToken(origin: string): string | undefined {
  return storage()
    .getItem(portalsItem)
    ?.split(",")
    .find((token) => audienceOf(token) === origin);
}

function audienceOf(token: string): unknown {
  // A sign-in link can be truncated.
  return orUndefined(
    () => JSON.parse(atob(token.split(".")[1]?.replaceAll("-", "+").replaceAll("_", "/") ?? "")).aud,
  );
}

/** `signIns` distinguishes a new sign-in in this tab from a renewed token. */
export function useSession(): { token: string | undefined; signIns: number } {
  useChanges();
  return { token: sessionToken(), signIns };
}

export function startSession(tokens: Tokens): void {
  signIns += 1;
  store(tokens);
}

export function expireSession(token: string): void {
  if (token === sessionToken()) store({ node: "", portals: [] });
}

/** Other tabs restart when they notice. */
export function forgetSession(): void {
  storage().removeItem(portalsItem);
  storage().removeItem(item);
}

/** Sets the source of new tokens, which exists while a key is unlocked. */
export function renewSessionWith(source: typeof reopen): void {
  reopen = source;
}

/** A site's remembered device takes precedence, so that no token of a signing key is stored. */
export function renewSessionByDevice(source: typeof reopenByDevice): void {
  reopenByDevice = source;
}

/** Replaces the token if there is a source. On failure, the current token stays in use. */
export function renewSession(): Promise<void> {
  renewal ??= replaceToken().finally(() => {
    renewal = undefined;
  });
  return renewal;
}

async function replaceToken(): Promise<void> {
  const before = storage().getItem(item);
  if (before === null) return;
  const tokens = await (reopenByDevice ?? reopen)?.().catch(() => undefined);
  const now = storage().getItem(item);
  // A sign-in or sign-out in the meantime takes precedence.
  if (tokens && (now === before || now === "")) store(tokens);
}

export function followOtherTabs(): void {
  addEventListener("storage", ({ key, newValue }) => {
    if (key !== item || isSigningApp) return;
    if (newValue === null) restart();
    else if (newValue === "") void renewSession().then(notify);
    else notify();
  });
}

export function storePortalTokens(portals: Tokens["portals"]): void {
  if (portals.length > 0) storage().setItem(portalsItem, portals.join(","));
  else storage().removeItem(portalsItem);
}

function store({ node, portals }: Tokens): void {
  storePortalTokens(portals);
  storage().setItem(item, node);
  notify();
}

/** Reloading discards unlocked keys and private data. */
export function restart(address = "#/"): void {
  history.replaceState(history.state, "", address);
  location.reload();
}
