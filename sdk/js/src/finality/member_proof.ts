// Who the members are, proven from genesis: each block with a configuration by its entry in the log of the final
// checkpoint that follows, and each checkpoint by those who vote as it is signed.
import { equalBytes, toHex } from "../crypto/bytes.ts";
import { type Checkpoint, parseCheckpoint } from "../crypto/checkpoint.ts";
import { isIncluded, leafHash } from "../crypto/log_tree.ts";
import { type Note, parseNote } from "../crypto/note.ts";
import type { Configuration, ConfiguredBlock } from "../generated/messages.ts";
import { type BlockEntry, decodeEntry } from "../proof/entry.ts";
import { type Limits, messageLimits } from "../wire/message.ts";
import { type Block, decodeFrame } from "./block.ts";
import { checkConfigurationStep } from "./configuration.ts";
import { type CosignerRules, isEnough, isQuorum, signersOf } from "./cosigners.ts";
import type { Founding } from "./genesis.ts";
import { handoverAfter, type MemberLog, newestOf } from "./member_log.ts";
import { attempt, notShown } from "./reading.ts";
import { type AcceptedRecovery, checkRecoveryStep } from "./recovery.ts";

const configuredMax = 1000; // a change of the voters takes two, and one for the learners before it
const pathHashesMax = 64;
/** Of a message with such a proof. */
export const memberProofLimits: Limits = {
  depth: messageLimits.depth,
  elements: configuredMax * (pathHashesMax + 8) + messageLimits.elements,
};

export interface ProvenMembers {
  readonly members: MemberLog;
  /** A final one, of after the last change of them. */
  readonly checkpoint: Checkpoint;
  /** Blocks at which, for want of a quorum, a majority of the voters handed over. */
  readonly inNeed: readonly bigint[];
}

const lie = (detail: string) => notShown(`members: ${detail}`);

export function blockEntryOf(bytes: Uint8Array): BlockEntry | undefined {
  const entry = attempt(() => decodeEntry(bytes));
  return entry?.kind === "block" ? entry : undefined;
}

/** Beyond a recovery the proof leads only when people have accepted that. A ProofFault names what is wrong. */
export function proveMembers(
  founding: Founding,
  configured: readonly ConfiguredBlock[],
  note: string,
  recoveries: readonly AcceptedRecovery[],
): ProvenMembers {
  if (configured.length > configuredMax) throw lie("too many changes");
  const accepted = [...recoveries].sort((a, b) => (a.height < b.height ? -1 : 1));
  const proof: ProofSoFar = {
    founding,
    recoveries: accepted,
    members: {
      configurations: [{ height: 0n, configuration: founding.configuration }],
      recoveries: accepted,
    },
    open: [],
    inNeed: [],
  };
  for (const block of configured) addBlock(proof, block);
  // That of the last change itself, or a later one.
  const newest = newestOf(proof.members).height;
  const isOfLast = proof.handover?.height === newest && proof.handover.size === sizeOfNote(note);
  const checkpoint = checkNote(proof, note, isOfLast ? newest : newest + 1n);
  return { members: proof.members, checkpoint, inNeed: proof.inNeed };
}

interface ProofSoFar extends CosignerRules {
  readonly recoveries: readonly AcceptedRecovery[];
  members: MemberLog;
  /** Blocks that no checkpoint has covered yet. */
  open: ConfiguredBlock[];
  /** The last one. */
  handover?: { readonly height: bigint; readonly size: bigint };
  readonly inNeed: bigint[];
}

function addBlock(proof: ProofSoFar, configured: ConfiguredBlock): void {
  const { frame, entry, index, note } = configured;
  const block = frame && attempt(() => decodeFrame(frame, proof.founding.chainId));
  const found = blockEntryOf(entry);
  const newest = newestOf(proof.members);
  const fits =
    block &&
    found &&
    equalBytes(found.block_hash, block.hash) &&
    found.height === block.header.height &&
    found.height > newest.height;
  if (!fits) throw lie("a configuration block is malformed, out of order or does not match its entry");
  const { height } = found;
  // No handover is asked for before a recovery: without its block anybody could name the voters of after it.
  const due = proof.recoveries.find((recovery) => recovery.height > newest.height);
  if (due && (height > due.height || (height === due.height && !equalBytes(block.hash, due.blockHash)))) {
    throw lie(`the recovery at block ${due.height} is missing`);
  }
  // A change of voters that was left out shows in the next step.
  const configuration = checkStep(proof, newest.configuration, block);
  proof.members = {
    ...proof.members,
    configurations: [...proof.members.configurations, { height, configuration }],
  };
  proof.open.push(configured);
  // Whoever signs from here on must have been let in by those who signed before.
  if (note === "") {
    if (handoverAfter(proof.members, height - 1n) !== height) return;
    throw lie("the previous voters have not signed the handover");
  }
  const { size } = checkNote(proof, note, height);
  if (size !== index + 1n) throw lie("a handover has the checkpoint of another block");
  proof.handover = { height, size };
}

function checkStep(proof: ProofSoFar, now: Configuration, block: Block): Configuration {
  const { header, hash, configuration } = block;
  if (header.kind !== "recovery") {
    const next = attempt(() => checkConfigurationStep(now, configuration));
    if (next) return next;
    throw lie("invalid membership change");
  }
  const accepted = proof.recoveries.find(({ height }) => height === header.height);
  if (!accepted || !equalBytes(accepted.blockHash, hash)) {
    throw lie(
      `block ${header.height} (${toHex(hash)}) is a recovery that this node's operator has not accepted`,
    );
  }
  const next = attempt(() => checkRecoveryStep(now, configuration, header));
  if (next) return next;
  throw lie("invalid membership change in a recovery");
}

/** The checkpoint in a signed note, when it has one. */
export function checkpointOf(text: string): (Checkpoint & { readonly note: Note }) | undefined {
  return attempt(() => {
    const note = parseNote(text);
    return { ...parseCheckpoint(note.text), note };
  });
}

const sizeOfNote = (text: string) => checkpointOf(text)?.size ?? 0n;

function checkNote(proof: ProofSoFar, text: string, height: bigint): Checkpoint {
  const checkpoint = checkpointOf(text);
  if (checkpoint?.origin !== proof.founding.genesis.origin)
    throw lie("the checkpoint is malformed or belongs to another log");
  const signers = signersOf(proof, checkpoint.note, height);
  if (!isEnough(proof, signers, height)) {
    throw lie(`too few voters have signed the checkpoint of ${checkpoint.size} entries`);
  }
  if (!isQuorum(proof, signers, height)) proof.inNeed.push(height);
  for (const { entry, index, inclusion } of proof.open) {
    const { size, root } = checkpoint;
    const isThere =
      inclusion.length <= pathHashesMax &&
      isIncluded(leafHash(entry), Number(index), Number(size), inclusion, root);
    if (!isThere) throw lie("a configuration block is not in the log");
  }
  proof.open = [];
  return checkpoint;
}
