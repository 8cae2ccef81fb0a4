// A purchase that waits for a bank transfer. The ledger learns of a transfer only when it arrives, so the browser keeps this.
import { orUndefined } from "../or_undefined.ts";
import { dayMs } from "../time.ts";
import type { AccountAt } from "./address.ts";

export interface AwaitedFunds extends AccountAt {
  /** The balance that the purchase needs. */
  readonly requiredMinor: string;
  /** The address at which it continues. */
  readonly next: string;
}

const lifetimeMs = 14 * dayMs;
const keyOf = (oid: string) => `circula-awaited-${oid}`;

export function rememberAwaited(oid: string, awaited: AwaitedFunds): void {
  orUndefined(() =>
    localStorage.setItem(keyOf(oid), JSON.stringify({ ...awaited, endMs: Date.now() + lifetimeMs })),
  );
}

export const forgetAwaited = (oid: string) => localStorage.removeItem(keyOf(oid));

export function awaitedBy(oid: string): AwaitedFunds | undefined {
  const kept = orUndefined(() => JSON.parse(localStorage.getItem(keyOf(oid)) ?? ""));
  const isValid = kept?.endMs > Date.now() && /^\d+$/.test(kept.requiredMinor) && /^#\//.test(kept.next);
  return isValid ? kept : undefined;
}
