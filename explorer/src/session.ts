// The session token, shared by all tabs. Its storage item is empty after expiry, and absent after sign-out.

import { changeNotifier } from "./changes.ts";
import { isSigningApp, nodeUrl } from "./connection.ts";

// The signing app has one storage area for all nodes, and no node may receive another's token.
const item = isSigningApp ? `circula-session ${nodeUrl()}` : "circula-session";
const { notify, useChanges } = changeNotifier();

let signIns = 0;
let reopen: (() => Promise<string>) | undefined;
let renewal: Promise<void> | undefined;

export function sessionToken(): string | undefined {
  return localStorage.getItem(item) || undefined;
}

/** `signIns` distinguishes a new sign-in in this tab from a renewed token. */
export function useSession(): { token: string | undefined; signIns: number } {
  useChanges();
  return { token: sessionToken(), signIns };
}

export function startSession(token: string): void {
  signIns += 1;
  store(token);
}

export function expireSession(token: string): void {
  if (token === sessionToken()) store("");
}

/** Other tabs restart when they notice. */
export function forgetSession(): void {
  localStorage.removeItem(item);
}

/** Sets the source of new tokens, which exists while a key is unlocked. */
export function renewSessionWith(source: typeof reopen): void {
  reopen = source;
}

/** Replaces the token if a key is unlocked. On failure, the current token stays in use. */
export function renewSession(): Promise<void> {
  renewal ??= replaceToken().finally(() => {
    renewal = undefined;
  });
  return renewal;
}

async function replaceToken(): Promise<void> {
  const before = localStorage.getItem(item);
  if (before === null) return;
  const token = await reopen?.().catch(() => undefined);
  const now = localStorage.getItem(item);
  // A sign-in or sign-out in the meantime takes precedence.
  if (token && (now === before || now === "")) store(token);
}

export function followOtherTabs(): void {
  addEventListener("storage", ({ key, newValue }) => {
    if (key !== item) return;
    if (newValue === null) restart();
    else if (newValue === "") void renewSession().then(notify);
    else notify();
  });
}

function store(token: string): void {
  localStorage.setItem(item, token);
  notify();
}

/** Reloading discards unlocked keys and private data. */
export function restart(address = "#/"): void {
  history.replaceState(null, "", address);
  location.reload();
}
