// Leaves a node that has stopped, stalled or fallen behind, if another one is ready.

import type { LedgerNode } from "circula";
import { nodeUrl } from "./connection.ts";

const patienceMs = 2000;

const hasMoved = (node: LedgerNode) =>
  import("./ready_node.ts").then(
    (module) => module.hasMoved(node),
    () => false,
  );

/** Every request may be repeated: the same envelope has the same receipt. */
export const throughReadyNode: NonNullable<LedgerNode["route"]> = async (node, send) => {
  node.url = nodeUrl();
  const stop = new AbortController();
  let isWaiting = true;
  // A request may rightly take long, so only readiness shows a stall.
  const timer = setInterval(async () => (await hasMoved(node)) && isWaiting && stop.abort(), patienceMs);
  const sent = send(AbortSignal.any([stop.signal, ...(node.signal ? [node.signal] : [])]));
  const response = await sent.catch(() => undefined);
  isWaiting = false;
  clearInterval(timer);
  const isServed = response && response.status < 500 && !response.headers.has("Ledger-Stale");
  if (isServed || node.signal?.aborted || !(await hasMoved(node))) return sent;
  node.url = nodeUrl();
  return send();
};
