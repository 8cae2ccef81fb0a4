// The two steps by which every proof file ends in the trust policy.
import { Fault } from "../crypto/fault.ts";
import { type Note, parseNote } from "../crypto/note.ts";
import { type AcceptedCheckpoint, acceptCheckpoint, type Policy } from "../crypto/policy.ts";
import { contradiction, ProofFault, reading, type Step } from "./verdict.ts";

export const originOf = (signedNote: string) => signedNote.slice(0, signedNote.indexOf("\n"));

/**
 * "checkpoint": every signature of a listed key is valid and appears once; others are ignored, as c2sp.org/signed-note
 * requires. "quorum": enough listed keys have cosigned.
 */
export function verifyFinalNote(policy: Policy, signedNote: string, step: Step): AcceptedCheckpoint {
  const accepted = step(
    "checkpoint",
    () => {
      checkLines(
        policy,
        reading("contradiction", () => parseNote(signedNote)),
      );
      return accept(policy, signedNote);
    },
    () => {
      const ignored = unlistedSignatures(policy, signedNote);
      const remark = ignored === 0 ? "" : `; signatures of unlisted keys ignored: ${ignored}`;
      return `signed by a log key of ${originOf(signedNote)}${remark}`;
    },
  );
  return step(
    "quorum",
    () => {
      if (accepted instanceof ProofFault) throw accepted;
      return accepted;
    },
    ({ cosigners }) =>
      `cosigned by ${cosigners.map(({ name }) => name).join(", ") || "nobody, as the policy allows"}`,
  );
}

/** The fault itself where nothing but the quorum is missing. */
function accept(policy: Policy, signedNote: string): AcceptedCheckpoint | ProofFault {
  try {
    return acceptCheckpoint(policy, signedNote);
  } catch (fault) {
    if (!(fault instanceof Fault)) throw fault;
    // Of a key that the policy lists: whoever it is, it did not sign this text.
    if (fault.kind === "bad signature") throw contradiction(fault.message);
    const refused = new ProofFault("policy", fault.message);
    if (fault.kind === "quorum") return refused;
    throw refused;
  }
}

/** The number of signature lines whose keys the policy does not list. Requires a well-formed note. */
export function unlistedSignatures(policy: Policy, signedNote: string): number {
  const note = parseNote(signedNote);
  return note.signatures.length - listedLines(policy, note).length;
}

function listedLines({ logs, witnesses }: Policy, { text, signatures }: Note): Note["signatures"] {
  const listed = [...logs.filter(({ key }) => key.name === originOf(text)), ...witnesses];
  return signatures.filter(({ name, keyId }) =>
    listed.some(({ key }) => key.name === name && key.id === keyId),
  );
}

function checkLines(policy: Policy, note: Note): void {
  const origin = originOf(note.text);
  if (!policy.logs.some(({ key }) => key.name === origin)) {
    const ours = policy.logs[0]?.key.name ?? "none";
    throw new ProofFault(
      "policy",
      `the checkpoint is from another chain: its log is ${origin}, but the trust policy is for ${ours}`,
    );
  }
  const seen = new Set<string>();
  for (const { name, keyId } of listedLines(policy, note)) {
    if (seen.has(`${name} ${keyId}`)) throw contradiction(`duplicate signature line for ${name}`);
    seen.add(`${name} ${keyId}`);
  }
}
