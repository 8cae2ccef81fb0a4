// Whose signatures make a checkpoint final: those who vote as its block is executed, and for the last block before
// others do, in need, a majority of them with a quorum of those.

import { orUndefined } from "../crypto/fault.ts";
import { type Note, type VerifierKey, verifierKey, verifyNote } from "../crypto/note.ts";
import type { Configuration, Member } from "../generated/messages.ts";
import { finalityQuorum, voterCount, votes } from "./configuration.ts";
import { cosignerName, type Founding } from "./genesis.ts";
import { cosignersOf, handoverAfter, type MemberLog } from "./member_log.ts";

export interface CosignerRules {
  readonly founding: Founding;
  readonly members: MemberLog;
}

const count = (signers: ReadonlySet<number>, { members }: Configuration) =>
  members.filter((member) => votes(member) && signers.has(member.node_id)).length;

const quorumOf = ({ founding }: CosignerRules, voters: Configuration) =>
  finalityQuorum(voterCount(voters), founding.finalityExtra);

/** Without the help of those who take over. */
export function isQuorum(rules: CosignerRules, signers: ReadonlySet<number>, height: bigint): boolean {
  const voters = cosignersOf(rules.members, height);
  return count(signers, voters) >= quorumOf(rules, voters);
}

export function isEnough(rules: CosignerRules, signers: ReadonlySet<number>, height: bigint): boolean {
  if (isQuorum(rules, signers, height)) return true;
  const voters = cosignersOf(rules.members, height);
  const successors = cosignersOf(rules.members, height + 1n);
  return (
    handoverAfter(rules.members, height - 1n) === height &&
    2 * count(signers, voters) > voterCount(voters) &&
    count(signers, successors) >= quorumOf(rules, successors)
  );
}

/** The nodes whose good cosignatures the note has, ascending; nobody's without a voter's log signature. */
export function signersOf({ founding, members }: CosignerRules, note: Note, height: bigint): Set<number> {
  const voters = new Map<number, Member>();
  for (const at of [height, height + 1n]) {
    for (const member of cosignersOf(members, at).members.filter(votes)) voters.set(member.node_id, member);
  }
  const { origin } = founding.genesis;
  const owners = new Map<VerifierKey, number>();
  for (const { node_id, cosign_key, log_key } of voters.values()) {
    owners.set(verifierKey(cosignerName(origin, node_id), "cosignature", cosign_key), node_id);
    owners.set(verifierKey(origin, "log", log_key), node_id);
  }
  // Each key once: a note of many lines by one would cost as many verifications.
  const lines = new Set(note.signatures.map(({ name, keyId }) => `${name}+${keyId}`));
  if (lines.size !== note.signatures.length) return new Set();
  const signers = orUndefined(() => verifyNote(note, [...owners.keys()])) ?? [];
  if (!signers.some(({ key }) => key.type === "log")) return new Set();
  const cosigners = signers.filter(({ key }) => key.type === "cosignature");
  return new Set(cosigners.map(({ key }) => owners.get(key) ?? 0).sort((a, b) => a - b));
}
