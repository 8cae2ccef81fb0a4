import { count } from "../amount.ts";
import { moment } from "../time.ts";
import { words } from "./words.ts";

/** The times in a proof's position. */
export interface ProofTimes {
  readonly block?: { readonly height: number; readonly timeMs: number };
  readonly signedMs?: number;
}

/** Names the oldest block among the proofs or, if none has a block, the oldest checkpoint's time of signing. */
export function checkpointHeading(positions: readonly (ProofTimes | undefined)[]): string | undefined {
  const say = words();
  const blocks = positions.flatMap((one) => one?.block ?? []).sort((a, b) => a.height - b.height);
  const [first, last] = [blocks[0], blocks.at(-1)];
  if (first && last) {
    const heading = say.ledgerAsOf(moment(first.timeMs), count(first.height));
    return last.height === first.height ? heading : `${heading} ${say.laterBlocks(count(last.height))}`;
  }
  const [signedMs] = positions.flatMap((one) => one?.signedMs ?? []).sort((a, b) => a - b);
  return signedMs === undefined ? undefined : say.signedAt(moment(signedMs));
}
