// The only way in which the SDK and the web UI get a proof from a node (docs/reference/proofs.md, "Current answers").
// The caller verifies the file, so that a page can do so in a worker.
import { LedgerError } from "../values/problem.ts";
import { recall } from "./chain_memory.ts";
import { hasRecoverySince, joinRememberedLog } from "./consistency.ts";
import { askText, type LedgerNode, NodeProblem } from "./node.ts";
import { NotCurrent } from "./not_current.ts";
import { isRecent } from "./proof_age.ts";
import type { ProofPosition } from "./proof_position.ts";

/** A result without a position, as of an invalid proof, is returned unchecked. */
export type CheckProof<Found> = (file: string) => Promise<Found & { position?: ProofPosition | undefined }>;

/**
 * Fetches a proof that is current and extends the remembered checkpoint. If only another of the node's `urls` has one,
 * `node` moves there. Otherwise it throws the first node's error, which is NotCurrent for a stale or restarted node.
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
    if (!(fault instanceof NotCurrent || isUnavailable(fault))) throw fault;
    for (const url of urls.filter((other) => other !== first)) {
      try {
        const other = await reopenedAt(node, url);
        const found = await readFrom(other, policy, path, check);
        Object.assign(node, other);
        return found;
      } catch (next) {
        if (!(next instanceof LedgerError)) throw next;
      }
    }
    throw fault;
  }
}

const isUnavailable = (fault: unknown) =>
  fault instanceof NodeProblem
    ? fault.status >= 500
    : fault instanceof LedgerError && fault.code === "E_CONNECT";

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
      return await check(await askConfirmed(node, at));
    } catch (fault) {
      if (!(fault instanceof NodeProblem && fault.code === "E_UNAVAILABLE")) throw fault;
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

  const rememberedSize = before.head?.size ?? 0;
  const restarted = () => refuse("restarted", "serves a log that was restarted, or lacks verified entries");
  if (head.size < rememberedSize) {
    // A confirmed read returns the newest block. Any other block is no later than those that follow it on its log.
    const isLater =
      block && before.block && block.logSize <= before.block.logSize && block.timeMs > before.block.timeMs;
    if (node.allowStale ? isLater : block) throw restarted();
    if (node.allowStale) return found;
  }
  // A node can pair an old block with a new checkpoint.
  if (!node.allowStale && (block?.logSize ?? head.size) < rememberedSize)
    throw refuse("stale", "returned an older proof than one that was verified earlier");
  if (await hasRecoverySince(node, before, position, prove)) throw restarted();
  if (!(await joinRememberedLog(node, policy, position))) throw restarted();
  return found;
}

/** Public, and returned at once or not at all. */
const anyProof = "/v1/proofs/config/chain?timeout_ms=1000";

/** A read that a quorum has confirmed, unless the node allows stale ones. */
export function askConfirmed(node: LedgerNode, path: string): Promise<string> {
  return askText(node, path, node.allowStale ? {} : { headers: { "Ledger-Min-Seq": "latest" } });
}
