// Whether another node shows the same log: its signed checkpoint against that of the node that served the page.

import { toHex } from "circula";
import {
  type Checkpoint,
  Fault,
  headsFromTiles,
  parseCheckpoint,
  signedCheckpointIn,
} from "circula/internal";
import { askForBytes, askForText } from "../../api.ts";
import { orUndefined } from "../../or_undefined.ts";
import { checkProof } from "../check.ts";

export type Comparison =
  | { readonly found: "same" | "continued" | "behind"; readonly ownSize: bigint; readonly otherSize: bigint }
  /** The voters have signed two logs that cannot both be true. Both notes are kept as they were signed. */
  | { readonly found: "contradiction"; readonly own: string; readonly other: string }
  | { readonly found: "noCheckpoint" | "otherLog" | "otherSigners" | "altered" | "ownUnsigned" | "unproven" };

/** `file` is another node's checkpoint, or any proof that it made. */
export async function compareWith(file: string): Promise<Comparison> {
  const other = signedCheckpointIn(file);
  const theirs = other && checkpointIn(other);
  if (!theirs) return { found: "noCheckpoint" };
  const own = await askForText("/checkpoint");
  const mine = checkpointIn(own);
  if (mine && mine.origin !== theirs.origin) return { found: "otherLog" };
  // Only what the voters have signed can contradict anything.
  if (!mine || !(await checkProof(own)).verified) return { found: "ownUnsigned" };
  const { verified, contradicts } = await checkProof(other);
  if (!verified) return { found: contradicts ? "altered" : "otherSigners" };

  const sizes = { ownSize: mine.size, otherSize: theirs.size };
  if (theirs.size > mine.size) return { found: "behind", ...sizes };
  const then = theirs.size === mine.size ? mine.root : await rootAt(theirs.size, mine);
  if (!then) return { found: "unproven" };
  if (toHex(then) !== toHex(theirs.root)) return { found: "contradiction", own, other };
  return { found: theirs.size === mine.size ? "same" : "continued", ...sizes };
}

function checkpointIn(note: string): Checkpoint | undefined {
  return orUndefined(() => parseCheckpoint(note.slice(0, note.indexOf("\n\n") + 1)), Fault);
}

/** The root that the signed log had at that size; undefined when the node's tiles do not lead to the signed one. */
async function rootAt(size: bigint, { size: newSize, root }: Checkpoint): Promise<Uint8Array | undefined> {
  try {
    const heads = await headsFromTiles(Number(size), Number(newSize), askForBytes);
    return toHex(heads.new) === toHex(root) ? heads.old : undefined;
  } catch (fault) {
    if (fault instanceof Fault) return undefined;
    throw fault;
  }
}
