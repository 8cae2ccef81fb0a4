// What this browser knows of its site account. It stores only a secret, which is useless once the portal forgets it.

import { changeNotifier } from "../../changes.ts";
import type { SiteSession } from "../../portal/types.ts";

export interface Account extends Omit<SiteSession, "device_keys"> {
  /** Those of its keys that the ledger accepts now. */
  readonly active: SiteSession["keys"];
  /** The operator's clerks have no key without a password, and no recovery code. */
  readonly isClerk: boolean;
  /** False until its application is approved and its setup is complete. */
  readonly isReady: boolean;
}

export const deviceItem = "circula-device";
const { notify, useChanges } = changeNotifier();

let current: Account | undefined;
/** The portal's time when it last confirmed this device. It refuses older tokens after any device's removal. */
export const confirmed = { portalS: 0, ownMs: 0 };

/** In hex. */
export const deviceSecret = () => localStorage.getItem(deviceItem) ?? undefined;

export const account = () => current;

export function useAccount(): Account | undefined {
  useChanges();
  return current;
}

export function setAccount(next: Account | undefined): void {
  current = next;
  notify();
}
