// The only way in which the SDK and the web UI get a proof from a node (docs/reference/proofs.md, "Current answers").
// The caller verifies the file, so that a page can do so in a worker.
import { LedgerError } from "../values/problem.ts";
import { completeOutline } from "./bundle_outline.ts";
import { type ChainMemory, recall } from "./chain_memory.ts";
import { joinRememberedLog, recoveriesOn } from "./consistency.ts";
import { askText, confirmed, type LedgerNode, NodeProblem } from "./node.ts";
import { NotCurrent } from "./not_current.ts";
import { isRecent } from "./proof_age.ts";
import type { ProofPosition, ProveAlso } from "./proof_position.ts";

/** A result without a position, as of an invalid proof, is returned unchecked. */
export type CheckProof<Found> = (file: string) => Promise<Found & { position?: ProofPosition | undefined }>;

/**
 * Fetches a proof that is current and extends the remembered checkpoint. If only another of the node's `urls` has one,
 * `node` moves there. Otherwise it throws NotCurrent, or the first node's error if none was stale or restarted.
 */
export async function readCurrentProof<Found>(
  node: LedgerNode,
  policy: string,
  path: string,
  check: CheckProof<Found>,
): Promise<Found> {
  const { url: first, urls = [] } = node;
  try {
    return await readFrom(node, policy, path, check);
  } catch (fault) {
    if (!isNodeFailure(fault)) throw fault;
    let failure = fault;
    for (const url of urls.filter((other) => other !== first)) {
      const other = await reopenedAt(node, url).catch(() => undefined);
      if (!other) continue;
      try {
        const found = await readFrom(other, policy, path, check);
        Object.assign(node, other);
        return found;
      } catch (next) {
        if (!isNodeFailure(next)) throw next;
        if (next instanceof NotCurrent && (next.reason === "restarted" || !(failure instanceof NotCurrent)))
          failure = next;
      }
    }
    throw failure;
  }
}

/** Another node may succeed. */
function isNodeFailure(fault: unknown): fault is LedgerError {
  if (fault instanceof NodeProblem) return fault.status >= 500;
  return fault instanceof NotCurrent || (fault instanceof LedgerError && fault.code === "E_CONNECT");
}

/** A token is valid at one node, and no other may see it. */
async function reopenedAt(node: LedgerNode, url: string): Promise<LedgerNode> {
  const { token, renew: _, ...anonymous } = node;
  if (node.reopen) return await node.reopen({ ...anonymous, url });
  if (token) throw new LedgerError("E_SESSION", "a copy of a session cannot sign in at another node");
  return { ...anonymous, url };
}

async function readFrom<Found>(
  node: LedgerNode,
  policy: string,
  path: string,
  check: CheckProof<Found>,
): Promise<Found> {
  // Only a checkpoint that was known before the request can be demanded of its response.
  const before = recall(node, policy);
  const refuse = (reason: NotCurrent["reason"], fault: string, ...provenMs: (number | undefined)[]) => {
    const newestMs = Math.max(...[before.block?.timeMs, ...provenMs].map((ms) => ms ?? 0));
    return new NotCurrent(reason, `${node.url} ${fault}`, newestMs > 0 ? BigInt(newestMs) : undefined);
  };
  const read = async (at: string) => {
    try {
      return await check(await askWhole(node, at));
    } catch (fault) {
      if (!(fault instanceof NodeProblem && ["E_UNAVAILABLE", "E_DISK_FULL"].includes(fault.code)))
        throw fault;
      const old = await askText(node, anyProof)
        .then(check)
        .catch(() => undefined);
      throw refuse("stale", `cannot prove the current state (${fault.detail})`, old?.position?.block?.timeMs);
    }
  };

  const found = await read(path);
  const { position } = found;
  if (!position) return found;
  const { head, block } = position;
  const prove = async (at: string) => (await read(at)).position;
  if (block && !node.allowStale && !(await isRecent(node, policy, block, prove)))
    throw refuse("stale", "proves a block older than outage_after_ms by this computer's clock", block.timeMs);

  const restarted = () => refuse("restarted", "serves a log that was restarted, or lacks verified entries");
  if (await hasRestarted(node, before, position, prove)) throw restarted();
  const rememberedSize = before.head?.size ?? 0;
  // A node can pair an old block with a new checkpoint.
  if (!node.allowStale && (block?.logSize ?? head.size) < rememberedSize)
    throw refuse("stale", "returned an older proof than one that was verified earlier");
  // A stale node lacks the tiles that lead to the remembered checkpoint.
  if (head.size >= rememberedSize && !(await joinRememberedLog(node, policy, position))) throw restarted();
  return found;
}

/** A restarted log can be shorter than the remembered one, or extend it and lack records that only others saw. */
async function hasRestarted(
  node: LedgerNode,
  { head: knownHead, block: known }: ChainMemory,
  { head, block }: ProofPosition,
  prove: ProveAlso,
): Promise<boolean> {
  if (!knownHead || !block) return false;
  if (head.size < knownHead.size) {
    if (!node.allowStale) return (await recoveriesOn(node, head, prove)).length > 0;
    // Old state is expected here. But on one log, no block is later than those that follow it.
    return known !== undefined && block.logSize <= known.logSize && block.timeMs > known.timeMs;
  }
  // A recovery begins a Raft term.
  if (known && block.term <= known.term) return false;
  return (await recoveriesOn(node, head, prove)).some((index) => index >= (known?.logSize ?? knownHead.size));
}

/** A statement that is too long for one response is assembled from pages. */
async function askWhole(node: LedgerNode, path: string): Promise<string> {
  try {
    return await askText(node, path, confirmed(node));
  } catch (fault) {
    const isTooLong = fault instanceof LedgerError && fault.code === "E_LIMIT";
    if (!isTooLong || !/^\/v1\/proofs\/(income|account)\/.*\?/.test(path)) throw fault;
    return completeOutline(node, await askText(node, `${path}&outline=1`, confirmed(node)));
  }
}

/** Public, and returned at once or not at all. */
const anyProof = "/v1/proofs/config/chain?timeout_ms=1000";
