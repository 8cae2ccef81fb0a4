// Unlocked keys. They exist only in this tab's memory, because a browser may share its storage among all local files.

import { to } from "../address.ts";
import { changeNotifier } from "../changes.ts";
import { authenticateConnection, isSite } from "../connection.ts";
import type { NewApplication } from "../portal/types.ts";
import { renewSession, renewSessionWith, type Tokens } from "../session.ts";

export interface UnlockedKey {
  /** The public key, in hex. */
  readonly key: string;
  readonly oid: string;
  /** An "audit" key opens sessions, but cannot sign records. */
  readonly usage: string;
  readonly fileName: string;
  /** The private key. Throws E_CHAIN for another chain, and E_KEY_FILE once locked. Do not keep the result. */
  seedFor(chainId: Uint8Array): Uint8Array;
  portalTokens(): Promise<Tokens["portals"]>;
  openSession(): Promise<Tokens>;
  erase(): void;
}

/** A key that the ledger does not have yet. */
export interface NewKey {
  /** The public key, in hex. */
  readonly key: string;
  /** The private key. Locking overwrites it. */
  readonly seed: Uint8Array;
  readonly fileName: string;
  /** The intended usage, if the file or its name states one. */
  readonly usage: string | undefined;
  readonly application?: NewApplication["kind"] | undefined;
  /** The organisation whose registered key was opened with it. An applicant's keys have none. */
  readonly oid?: string;
}

export const idleMinutes = isSite ? 10 : 30;
const minuteMs = 60_000;
const renewalMs = 15 * minuteMs;
const activityEvents = ["pointerdown", "keydown", "wheel"];
const { notify, useChanges } = changeNotifier();

let keys: readonly UnlockedKey[] = [];
let unregistered: readonly NewKey[] = [];
let timer: ReturnType<typeof setInterval> | undefined;
let activeAtMs = 0;
let renewedAtMs = 0;

/** A portal lets an audit key only read. */
export const sessionKey = (among: readonly UnlockedKey[]) =>
  among.find(({ usage }) => usage !== "audit") ?? among[0];

export const unlockedKeys = () => keys;

/** All keys belong to one organisation. The array's identity changes only with its contents. */
export function useUnlockedKeys(): readonly UnlockedKey[] {
  useChanges();
  return keys;
}

/** Unless `hasNewSession`, the session's age is unknown and it is renewed within a minute. */
export function addKeys(added: readonly UnlockedKey[], hasNewSession: boolean): void {
  for (const one of added) {
    if (keys.some(({ key }) => key === one.key)) one.erase();
    else keys = [...keys, one];
  }
  unregistered = unregistered.filter((one) => !keys.some(({ key }) => key === one.key));
  if (hasNewSession) renewedAtMs = Date.now();
  renewSessionWith(sessionKey(keys)?.openSession);
  lockWhenIdle();
}

/** The unregistered keys of an organisation or, without one, those of an applicant. */
export const newKeys = (oid?: string) => unregistered.filter((key) => key.oid === oid);

export function useNewKeys(oid?: string): readonly NewKey[] {
  useChanges();
  return newKeys(oid);
}

/** The page after a sign-in. Unregistered keys come before `next`. */
export const startAddress = (oid: string, next = to("")) =>
  newKeys(oid).length > 0 ? to("join", { for: "setup", next }) : next;

/** Replaces the unregistered keys. */
export function holdNewKeys(held: readonly NewKey[]): void {
  for (const { seed } of unregistered) if (!held.some((key) => key.seed === seed)) seed.fill(0);
  unregistered = held;
  // An applicant returns with these keys, long after it has entered the settings.
  authenticateConnection(held.map(({ seed }) => seed));
  lockWhenIdle();
}

function lockWhenIdle(): void {
  activeAtMs = Date.now();
  timer ??= setInterval(tick, minuteMs);
  for (const name of activityEvents) addEventListener(name, noteActivity, { capture: true, passive: true });
  notify();
}

export function lockKey(key: string): void {
  keys.find((one) => one.key === key)?.erase();
  keys = keys.filter((one) => one.key !== key);
  renewSessionWith(sessionKey(keys)?.openSession);
  notify();
}

export function lockKeys(): void {
  for (const key of keys) key.erase();
  for (const { seed } of unregistered) seed.fill(0);
  keys = [];
  unregistered = [];
  clearInterval(timer);
  timer = undefined;
  for (const name of activityEvents) removeEventListener(name, noteActivity, { capture: true });
  renewSessionWith(undefined);
  notify();
}

const isIdle = () => Date.now() - activeAtMs >= idleMinutes * minuteMs;

function noteActivity(): void {
  // Timers pause while the computer sleeps, so input can precede the tick that would lock.
  if (isIdle()) lockKeys();
  activeAtMs = Date.now();
}

function tick(): void {
  if (isIdle()) {
    lockKeys();
  } else if (Date.now() - renewedAtMs >= renewalMs) {
    renewedAtMs = Date.now();
    void renewSession();
  }
}
