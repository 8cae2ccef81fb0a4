// The age limit of a bundle. From rules 4, a chain on the wall clock adds a block well within `outage_after_ms`, so an
// older block is not the newest, whatever a node claims.

import { sha256 } from "@noble/hashes/sha2.js";
import { fromBase64, toHex } from "../crypto/bytes.ts";
import { orUndefined } from "../crypto/fault.ts";
import { hasOutageGrace } from "../generated/features.ts";
import { Genesis } from "../generated/messages.ts";
import { LedgerError } from "../values/problem.ts";
import { decode } from "../wire/message.ts";
import { chainIdIn, recall, remember } from "./chain_memory.ts";
import { askText, type LedgerNode } from "./node.ts";
import type { ProveAlso, ProvenBlock } from "./proof_position.ts";

/** The lowest `outage_after_ms` that a chain can set. */
const ageLimitMinMs = 10_000;

/** While the node is current, this sends at most one request per age limit. */
export async function isRecent(
  node: LedgerNode,
  policy: string,
  block: ProvenBlock,
  prove: ProveAlso,
): Promise<boolean> {
  const nowMs = Date.now();
  if (!hasOutageGrace(block.rules) || nowMs - block.timeMs <= ageLimitMinMs) return true;
  const { ageLimit, hasScriptedClock } = recall(node, policy);
  if (hasScriptedClock) return true;
  // The limit can change, so its proof expires like any other.
  if (ageLimit && nowMs - Math.min(block.timeMs, ageLimit.provenMs) <= ageLimit.ms) return true;

  const { block: ofLimit, outageAfterMs } = (await prove("/v1/proofs/config/parameters")) ?? {};
  if (!ofLimit || outageAfterMs === undefined || ofLimit.height < block.height)
    throw new LedgerError("E_PROOF", "the node's proof of config/parameters is invalid; use another node");
  remember(node, policy, { ageLimit: { ms: outageAfterMs, provenMs: ofLimit.timeMs } });
  if (nowMs - block.timeMs <= outageAfterMs) return true;

  if (!isScripted(await askText(node, "/v1/genesis"), chainIdIn(policy))) return false;
  remember(node, policy, { hasScriptedClock: true });
  return true;
}

/** Only the genesis that hashes to the trusted chain id can lift the limit. */
function isScripted(genesisFile: string, chainId: string | undefined): boolean {
  const bytes = orUndefined(() => fromBase64(JSON.parse(genesisFile).genesis));
  return (
    bytes !== undefined && toHex(sha256(bytes)) === chainId && decode(Genesis, bytes).clock === "scripted"
  );
}
