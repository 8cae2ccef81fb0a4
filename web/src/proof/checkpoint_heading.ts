import type { ProofPosition } from "circula/internal";
import { count } from "../amount.ts";
import { moment } from "../time.ts";
import { words } from "./words.ts";

/** Names the oldest block among the proofs or, if none has a block, the oldest checkpoint's time of signing. */
export function checkpointHeading(positions: readonly (ProofPosition | undefined)[]): string | undefined {
  const [block] = positions.flatMap((one) => one?.block ?? []).sort((a, b) => a.height - b.height);
  if (block) return words().ledgerAsOf(moment(block.timeMs), count(block.height));
  const [signedMs] = positions.flatMap((one) => one?.signedMs ?? []).sort((a, b) => a - b);
  return signedMs === undefined ? undefined : words().signedAt(moment(signedMs));
}
