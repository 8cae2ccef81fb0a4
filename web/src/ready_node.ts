// Chooses another node if the current one is not ready.

import type { LedgerNode } from "circula";
import { chooseNode, nodeUrl, nodeUrls } from "./connection.ts";

const patienceMs = 2000;

async function readyNode(url: string, { fetchOptions }: LedgerNode): Promise<string> {
  const response = await fetch(`${url}/v1/status`, {
    ...fetchOptions,
    signal: AbortSignal.timeout(patienceMs),
  });
  return (await response.json()).ready === true ? url : Promise.reject(new Error("not ready"));
}

async function leaveIfUnready(node: LedgerNode): Promise<void> {
  const current = nodeUrl();
  const others = () =>
    Promise.any(
      nodeUrls()
        .filter((url) => url !== current)
        .map((url) => readyNode(url, node)),
    );
  const ready = await readyNode(current, node)
    .catch(others)
    .catch(() => current);
  if (nodeUrl() === current) chooseNode(ready);
}

/** Concurrent requests share one check. */
let check: Promise<void> | undefined;

/** Whether a node other than `node` is now the current one. */
export async function hasMoved(node: LedgerNode): Promise<boolean> {
  if (nodeUrl() === node.url) {
    check ??= leaveIfUnready(node).finally(() => {
      check = undefined;
    });
    await check;
  }
  return nodeUrl() !== node.url;
}
