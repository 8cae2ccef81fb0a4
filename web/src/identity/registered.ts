// Keys as the ledger records them.

import type { Shape } from "circula";
import { ledgerTime, relatedTo } from "../ledger/queries.ts";
import { usages } from "./words.ts";

export type KeyState = Required<Shape<"KeyState">>;

export interface RegisteredKey extends KeyState {
  /** The public key, in hex. */
  readonly key: string;
  readonly status: ReturnType<typeof keyStatus>;
}

export function keyStatus({ revoked_at_s, not_before_s, not_after_s }: KeyState, nowMs: number) {
  if (revoked_at_s !== "0") return "revoked";
  if (not_after_s !== "0" && Number(not_after_s) * 1000 <= nowMs) return "expired";
  return nowMs < Number(not_before_s) * 1000 ? "waiting" : "active";
}

export const isCurrent = ({ status }: RegisteredKey) => status === "active" || status === "waiting";

/** Current keys come first. */
export async function organisationKeys(oid: string, signal: AbortSignal): Promise<RegisteredKey[]> {
  const [keys, nowMs] = await Promise.all([
    relatedTo<KeyState>(`org/${oid}`, ["key"], signal),
    ledgerTime(signal),
  ]);
  const rank = (key: RegisteredKey) => usages.indexOf(key.usage) + (isCurrent(key) ? 0 : usages.length);
  return keys
    .map(({ id, fields }): RegisteredKey => ({ ...fields, key: id, status: keyStatus(fields, nowMs) }))
    .sort((a, b) => rank(a) - rank(b));
}
