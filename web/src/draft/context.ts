import type { Answer, Shape } from "circula";
import { fromHex, hasApprovalInbox } from "circula/internal";
import { ask } from "../api.ts";
import type { Status, Who } from "../api_types.ts";
import { pinnedChainId } from "../connection.ts";
import { readSubject } from "../ledger/queries.ts";
import { dayMs } from "../time.ts";

export interface SigningContext {
  readonly chainId: Uint8Array;
  /** The signed-in organisation. */
  readonly oid: string;
  readonly hasInbox: boolean;
  /** For new records. */
  readonly times: { readonly createdAtMs: bigint; readonly expiresAtMs: bigint };
}

/** Long enough to collect signatures across a public holiday. */
const lifetimeMs = 30 * dayMs;

export const bytesOf = (hex: string) => fromHex(hex) ?? new Uint8Array();

export async function signingContext(signal: AbortSignal): Promise<SigningContext> {
  const [status, clock, { oid }, parameters] = await Promise.all([
    ask<Status>("/v1/status", { signal }),
    ask<Answer<"getClock">>("/v1/clock", { signal }),
    ask<Who>("/v1/whoami", { signal }),
    // Without the chain's limit, the dry run still detects a lifetime that is too long.
    readSubject<Shape<"Parameters">>("config/parameters", signal).catch(() => undefined),
  ]);
  const createdAtMs = BigInt(clock.clock === "scripted" ? clock.ledger_time_ms : Date.now());
  const limitMs = Number(parameters?.fields.record_lifetime_max_ms ?? lifetimeMs);
  return {
    // A node's own pages have no independent chain id.
    chainId: bytesOf(pinnedChainId() ?? status.chain_id),
    oid,
    hasInbox: hasApprovalInbox(status.rules.in_force),
    times: { createdAtMs, expiresAtMs: createdAtMs + BigInt(Math.min(lifetimeMs, limitMs)) },
  };
}
