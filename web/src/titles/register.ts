// The node's unverified report of a title. Its state and history come from proofs (story.ts).

import type { Subject } from "../api_types.ts";
import { titleSubject } from "../ledger/names.ts";
import { ledgerTime, readSubject } from "../ledger/queries.ts";
import { type Restriction, restrictionOf } from "../ledger/restriction/load.ts";
import { loadProtection, type Protection } from "../ledger/security/protection.ts";

/** The fields that assets and products have, as of now. */
interface RegisteredFields {
  readonly description?: {
    readonly standards?: readonly string[];
    readonly sources: readonly { readonly how: string; readonly asset: string }[];
  };
  readonly versions?: number;
  readonly registrar?: string;
}

export interface Register {
  readonly id: string;
  readonly registered: Subject<RegisteredFields>;
  readonly protection: Protection | undefined;
  /** A current restriction that comes from a source. */
  readonly inherited: Restriction | undefined;
  readonly nowMs: number;
}

/** Whether the title has sources on the ledger, from which it can inherit a restriction. */
function isDerived({ kind, fields }: Subject<RegisteredFields>): boolean {
  return kind === "product" || (fields.description?.sources ?? []).some(({ asset }) => asset);
}

export async function readRegister(typedId: string, signal: AbortSignal): Promise<Register> {
  const registered = await readSubject<RegisteredFields>(titleSubject(typedId), signal);
  const { id } = registered;
  const [protection, nowMs, restriction] = await Promise.all([
    loadProtection(id, signal),
    ledgerTime(signal),
    isDerived(registered) ? restrictionOf(titleSubject(typedId)) : undefined,
  ]);
  const inherited = restriction?.freeze?.inherited === false ? undefined : restriction;
  return { id, registered, protection, inherited, nowMs };
}
