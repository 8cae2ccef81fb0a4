// Evidence that a member broke the rules (docs/reference/proofs.md): what it signed, and that this contradicts itself, the rules or
// the final log, with the members proven from genesis. Nobody is accused of what does not follow.
import { equalBytes, fromBase64, textOf, toHex } from "../crypto/bytes.ts";
import { formatCheckpoint, parseCheckpoint } from "../crypto/checkpoint.ts";
import { isSignature } from "../crypto/ed25519.ts";
import { isConsistent } from "../crypto/log_tree.ts";
import { cosignatureMessage, cosignatureTimeMax, parseNote } from "../crypto/note.ts";
import { BlockFrame, Cosigned, type Evidence, type Member, ProvenEvidence } from "../generated/messages.ts";
import { judge, ProofFault, type Verdict } from "../proof/verdict.ts";
import { decode } from "../wire/message.ts";
import { type Block, decodeFrame, decodeSignedHeader } from "./block.ts";
import { checkCensorship } from "./censorship.ts";
import { signersOf } from "./cosigners.ts";
import type { Founding } from "./genesis.ts";
import { checkInvalidBlock } from "./invalid_block.ts";
import { isSignedByProposer, type MemberLog, memberOf, newestOf } from "./member_log.ts";
import { blockEntryOf, memberProofLimits, type ProvenMembers, proveMembers } from "./member_proof.ts";
import { attempt, notShown, shown } from "./reading.ts";
import type { AcceptedRecovery } from "./recovery.ts";

const fileText = /^\{"format":"circula-evidence-2","evidence":"([^"]*)"\}\n$/;
const doesNotShow =
  "It does not show whether the member meant to, had lost its keys, or had been given other blocks by a leader that lied.";

export interface EvidenceFacts {
  readonly shows: string;
  readonly doesNotShow: string;
  /** Whom it is held against, ascending by node id. */
  readonly signers: readonly Member[];
}

export type EvidenceVerdict = Verdict<EvidenceFacts> & {
  /** The block of a recovery that stands between genesis and the members, and that is not among those accepted. */
  readonly unknownRecovery?: bigint;
};

/** Steps: file, members, evidence. */
export function verifyEvidence(
  founding: Founding,
  text: string,
  recoveries: readonly AcceptedRecovery[] = [],
): EvidenceVerdict {
  let unknownRecovery: bigint | undefined;
  const verdict = judge((step) => {
    const proven = step(
      "file",
      () => readFile(text),
      ({ evidence }) => `evidence of the kind ${evidence.kind}`,
    );
    unknownRecovery = recoveryBlocks(proven, founding).find(
      ({ header }) => !recoveries.some(({ height }) => height === header.height),
    )?.header.height;
    const known = step(
      "members",
      () => proveMembers(founding, proven.configured, proven.note, recoveries),
      ({ checkpoint, inNeed }) =>
        [
          `known from genesis to a final log of ${checkpoint.size} entries`,
          ...inNeed.map((height) => `at block ${height} a majority handed over, for want of a quorum`),
        ].join("; "),
    );
    return step(
      "evidence",
      () => factsOf(check({ ...proven, ...known, founding }), known.members),
      ({ shows }) => shows,
    );
  });
  return unknownRecovery === undefined ? verdict : { ...verdict, unknownRecovery };
}

type HeldEvidence = ProvenEvidence & { readonly evidence: Evidence };

/** Words that nothing bears out could name somebody else, so the file has nothing but the canonical message. */
function readFile(text: string): HeldEvidence {
  const [, base64 = ""] = fileText.exec(text) ?? [];
  const bytes = fromBase64(base64);
  const proven = bytes && attempt(() => decode(ProvenEvidence, bytes, memberProofLimits));
  if (proven?.evidence) return { ...proven, evidence: proven.evidence };
  throw new ProofFault(
    "damaged",
    "the file is malformed, has an unsupported version, or contains unproven claims",
  );
}

function recoveryBlocks({ configured }: ProvenEvidence, { chainId }: Founding): Block[] {
  const blocks = configured.map(({ frame }) => frame && attempt(() => decodeFrame(frame, chainId)));
  return blocks.filter((block) => block?.header.kind === "recovery") as Block[];
}

interface Case extends HeldEvidence, ProvenMembers {
  readonly founding: Founding;
}

/** Who did what. */
interface Accusation {
  readonly nodes: readonly number[];
  /** The rest of the sentence. */
  readonly did: string;
}

function factsOf({ nodes, did }: Accusation, members: MemberLog): EvidenceFacts {
  const signers = nodes.flatMap((node) => memberOf(members, node) ?? []);
  const names = signers.map(({ node_id, oid }) => `node ${node_id} of ${oid}`);
  return { shows: `${names.join(", ")} ${did}`, doesNotShow, signers };
}

function check(held: Case): Accusation {
  const { evidence, founding, members } = held;
  const nodes = [evidence.signer];
  switch (evidence.kind) {
    case "headers":
      return twoHeaders(held);
    case "cosignature":
      return cosignature(held);
    case "checkpoint":
      return checkpointNote(held);
    case "block":
      return { nodes, did: checkInvalidBlock(evidence, founding, members) };
    case "censorship":
      return { nodes, did: checkCensorship(evidence, founding.chainId, members) };
    default:
      throw notShown("unknown kind of evidence");
  }
}

function twoHeaders({ evidence, founding, members }: Case): Accusation {
  if (evidence.statements.length !== 2) throw notShown("two headers are needed");
  const [one, two] = evidence.statements.map((statement) =>
    attempt(() => decodeSignedHeader(decode(BlockFrame, statement), founding.chainId)),
  );
  const isSamePlace =
    one &&
    two &&
    one.header.height === two.header.height &&
    one.header.term === two.header.term &&
    one.header.proposer === two.header.proposer;
  if (!isSamePlace || equalBytes(one.hash, two.hash)) throw notShown("the headers do not conflict");
  if (!isSignedByProposer(one, members) || !isSignedByProposer(two, members)) {
    throw notShown("a header is not signed");
  }
  const { height, term, proposer } = one.header;
  return { nodes: [proposer], did: `signed two different blocks for height ${height} and term ${term}` };
}

function cosignature(held: Case): Accusation {
  const { evidence, founding, members } = held;
  const [statement] = evidence.statements;
  const signer = memberOf(members, evidence.signer);
  const cosigned = statement && attempt(() => decode(Cosigned, statement));
  if (!signer || cosigned?.root.length !== 32 || cosigned.time_s > cosignatureTimeMax) {
    throw notShown("the evidence contains no cosignature by a member");
  }
  const { size, root, time_s } = cosigned;
  const text = formatCheckpoint({ origin: founding.genesis.origin, size, root, extensions: [] });
  if (!isSignature(cosigned.cosignature, cosignatureMessage(text, time_s), signer.cosign_key)) {
    throw notShown("the member's cosignature is invalid");
  }
  // Only the wall clock can be compared with the time of a block.
  const signedMs = founding.genesis.clock === "wall" ? time_s * 1000n : undefined;
  return { nodes: [signer.node_id], did: againstLog(held, cosigned, signedMs) };
}

function checkpointNote(held: Case): Accusation {
  const { evidence, founding, members } = held;
  const [statement] = evidence.statements;
  if (!statement) throw notShown("no note");
  const note = shown(() => parseNote(textOf(statement) ?? ""));
  const nodes = [...signersOf(held, note, newestOf(members).height + 1n)];
  if (nodes.length === 0) throw notShown("no member has signed the checkpoint");
  const signed = attempt(() => parseCheckpoint(note.text));
  if (signed?.origin !== founding.genesis.origin)
    throw notShown("the evidence contains no signed checkpoint");
  return { nodes, did: againstLog(held, signed) };
}

interface SignedRoot {
  readonly size: bigint;
  readonly root: Uint8Array;
}

/** The final log has another root where the member signed this one. */
function againstLog(held: Case, signed: SignedRoot, signedMs?: bigint): string {
  const { size } = signed;
  const root = rootAt(held, size);
  if (equalBytes(root, signed.root))
    throw notShown("the signed root hash matches the log, so it proves no misconduct");
  if (mayHaveBeenGivenUp(held, size, signedMs))
    throw notShown("the signed entries may have been discarded by a recovery");
  return `signed the root ${toHex(signed.root)} for ${size} entries; the final log has ${toHex(root)}`;
}

function rootAt({ checkpoint, root, consistency }: Case, size: bigint): Uint8Array {
  if (size === checkpoint.size) return checkpoint.root;
  const isProven =
    root.length === 32 &&
    isConsistent(Number(size), root, Number(checkpoint.size), checkpoint.root, consistency);
  if (!isProven) throw notShown("the log's own root is not proven");
  return root;
}

/**
 * What was signed before a recovery, above its place, may have been good, and was given up with those who held it.
 * Without the time when it was signed it is excused whenever that was.
 */
function mayHaveBeenGivenUp({ configured, founding }: Case, size: bigint, signedMs?: bigint): boolean {
  return configured.some(({ frame, entry }) => {
    const block = frame && attempt(() => decodeFrame(frame, founding.chainId));
    const found = block?.header.kind === "recovery" ? blockEntryOf(entry) : undefined;
    return found !== undefined && size > found.first && (signedMs === undefined || signedMs <= found.time_ms);
  });
}
