// Which trust policy judges a file. What earlier voters have signed is judged by the policy of their time, and by no
// other: voters that have left may still have their keys.
import { Fault, orUndefined } from "../crypto/fault.ts";
import { type Policy, parsePolicy } from "../crypto/policy.ts";
import { withWitnessesOf } from "../crypto/witness_policy.ts";
import { unlistedSignatures, verifyFinalNote } from "./final_note.ts";
import { judge } from "./verdict.ts";

/** policy.txt.until-SIZE, which `circula policy renew` keeps beside the new one. */
export interface EarlierPolicy {
  readonly text: string;
  /** It counts for checkpoints of up to so many entries. */
  readonly logSize: bigint;
}

/**
 * The earlier policy that accepts the checkpoint and lists most of its signers: more than `newest`, if that accepts it.
 * Documents print the time of the last cosignature, and must be reproduced exactly after a voter has left.
 */
export function policyOfThen(
  earlier: readonly EarlierPolicy[],
  signedNote: string,
  newest: Policy,
  newestAccepts: boolean,
): { policy: Policy; logSize: bigint } | undefined {
  let best: { policy: Policy; logSize: bigint } | undefined;
  let fewest = newestAccepts ? unlistedSignatures(newest, signedNote) : Infinity;
  for (const { text, logSize } of earlier.toSorted((a, b) => (a.logSize < b.logSize ? -1 : 1))) {
    if (fewest === 0) break;
    const parsed = orUndefined(() => parsePolicy(text), Fault);
    // Otherwise a short fork could bypass the witnesses.
    const policy = parsed && withWitnessesOf(newest, parsed);
    if (!policy || !isFinal(policy, signedNote, logSize)) continue;
    const unlisted = unlistedSignatures(policy, signedNote);
    if (unlisted >= fewest) continue;
    best = { policy, logSize };
    fewest = unlisted;
  }
  return best;
}

function isFinal(policy: Policy, signedNote: string, logSize: bigint): boolean {
  const { facts } = judge((step) => verifyFinalNote(policy, signedNote, step));
  return facts !== undefined && facts.checkpoint.size <= logSize;
}
