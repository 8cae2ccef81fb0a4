// Keeps the remembered checkpoint on one log: it advances only to a checkpoint that provably extends it.
import { toHex } from "../crypto/bytes.ts";
import { Fault } from "../crypto/fault.ts";
import { headsFromTiles } from "../crypto/tiles.ts";
import { LedgerError } from "../values/problem.ts";
import { recall, remember } from "./chain_memory.ts";
import { askBytes, type LedgerNode } from "./node.ts";
import type { LogHead, ProofPosition, ProveAlso } from "./proof_position.ts";

/** The log indices of the recoveries on the log of `head`. */
export async function recoveriesOn(
  node: LedgerNode,
  head: LogHead,
  prove: ProveAlso,
): Promise<readonly number[]> {
  const voters = await prove("/v1/proofs/config/voters?history=1");
  const isOfThisLog =
    voters?.block && voters.block.logSize >= head.size && (await isPrefix(node, head, voters.head));
  if (isOfThisLog && voters.recoveries) return voters.recoveries;
  throw new LedgerError("E_PROOF", "the node's proof of config/voters is invalid; use another node");
}

/**
 * Whether the proof and the remembered checkpoint belong to one log; if so, the newer one is remembered. Either can be
 * the newer, because requests overlap.
 */
export async function joinRememberedLog(
  node: LedgerNode,
  policy: string,
  { head, block }: ProofPosition,
): Promise<boolean> {
  let compared: LogHead | undefined;
  for (;;) {
    const { head: known, block: knownBlock } = recall(node, policy);
    if (!known || known.root === compared?.root) {
      if (!known || known.size < head.size) remember(node, policy, { head });
      if (block && block.logSize > (knownBlock?.logSize ?? 0)) remember(node, policy, { block });
      return true;
    }
    if (!(await (known.size <= head.size ? isPrefix(node, known, head) : isPrefix(node, head, known))))
      return false;
    // Another request may have advanced the memory meanwhile. That log extends `known`, and so every prefix of it.
    compared = head.size <= known.size ? recall(node, policy).head : known;
  }
}

/** The proofs of one page mostly have the same checkpoint, and share one comparison. */
const running = new Map<string, Promise<boolean>>();

async function isPrefix(node: LedgerNode, shorter: LogHead, longer: LogHead): Promise<boolean> {
  if (shorter.size === longer.size) return shorter.root === longer.root;
  const key = `${shorter.root} ${longer.root}`;
  // The other request can be aborted, or go to a faulty node.
  const shared = running.has(key) ? await running.get(key)?.catch(() => undefined) : undefined;
  if (shared !== undefined) return shared;
  const comparison = compareByTiles(node, shorter, longer).finally(() => running.delete(key));
  running.set(key, comparison);
  return comparison;
}

async function compareByTiles(node: LedgerNode, shorter: LogHead, longer: LogHead): Promise<boolean> {
  // A restart changes the tiles, but not their addresses.
  const uncached: LedgerNode = { ...node, fetchOptions: { ...node.fetchOptions, cache: "no-store" } };
  const heads = await headsFromTiles(shorter.size, longer.size, (path) => askBytes(uncached, path)).catch(
    (fault) => (fault instanceof Fault ? undefined : Promise.reject(fault)),
  );
  if (heads && toHex(heads.new) === longer.root) return toHex(heads.old) === shorter.root;
  throw new LedgerError("E_PROOF", "the node's tiles do not match the signed checkpoint; use another node");
}
