// Evidence that a leader signed a block that breaks a rule. A header names the block before it by its hash, so both
// headers and the members show most faults, and the envelopes the others.
import { equalBytes } from "../crypto/bytes.ts";
import { BlockFrame, type Evidence } from "../generated/messages.ts";
import { readEnvelope, type SignedEnvelope } from "../records/envelope.ts";
import { decode, FormError } from "../wire/message.ts";
import { type Block, decodeFrame, decodeSignedHeader, hasItsBodies, hasItsConfiguration } from "./block.ts";
import { checkBodies, checkHeader, type Parent } from "./block_rules.ts";
import type { Founding } from "./genesis.ts";
import { inForce, isSignedByProposer, type MemberLog } from "./member_log.ts";
import { attempt, notShown, shown } from "./reading.ts";

/** What the evidence shows of its signer, as the rest of a sentence. */
export function checkInvalidBlock(evidence: Evidence, founding: Founding, members: MemberLog): string {
  const [statement] = evidence.statements;
  const frame = statement && attempt(() => decode(BlockFrame, statement));
  if (!frame) throw notShown("the evidence contains no block");
  const block = readHeader(frame, founding.chainId);
  const { header } = block;
  if (header.proposer !== evidence.signer || !isSignedByProposer(block, members)) {
    throw notShown("the block is not signed by the accused proposer");
  }
  const parent = readParent(evidence, block, founding);
  let broken = brokenRule(() => checkHeader(block, parent, inForce(members, header.height)));
  if (!broken) {
    const bodies = readBodies(evidence, frame, founding.chainId);
    broken = brokenRule(() => checkBodies(block, bodies, parent, founding.genesis.clock));
  }
  if (!broken) throw notShown("the block is valid");
  // The members are those of another time, and nothing shows that they were the same at this block.
  const isOfMembers = broken.path === "header.proposer" || broken.path === "members";
  if (isOfMembers || (header.kind === "recovery" && broken.path === "configuration")) {
    throw notShown("the membership at this block is not proven");
  }
  return `signed an invalid block ${header.height}: ${broken.detail}`;
}

function brokenRule(check: () => void): FormError | undefined {
  try {
    check();
    return undefined;
  } catch (fault) {
    if (fault instanceof FormError) return fault;
    throw fault;
  }
}

/** Header, signature and configuration; what the block lists may be missing. */
function readHeader(frame: BlockFrame, chainId: Uint8Array): Block {
  const header = shown(
    () => decodeSignedHeader(frame, chainId),
    (reason) => `cannot parse the block: ${reason}`,
  );
  if (!hasItsConfiguration(header.header, frame.configuration)) {
    throw notShown("the configuration is missing or does not match the header");
  }
  return { ...header, configuration: frame.configuration };
}

function readParent({ parent }: Evidence, { header }: Block, { chainId, genesis }: Founding): Parent {
  if (header.height === 1n) return { height: 0n, term: 0, hash: chainId, time_ms: genesis.time_ms };
  const before = parent && attempt(() => decodeSignedHeader(parent, chainId));
  if (!before || !equalBytes(before.hash, header.parent)) throw notShown("the parent block is missing");
  return { ...before.header, hash: before.hash };
}

function readBodies({ statements }: Evidence, frame: BlockFrame, chainId: Uint8Array): SignedEnvelope[] {
  const block = shown(
    () => decodeFrame(frame, chainId),
    () => "the header is valid, and the evidence omits the block's bodies",
  );
  const bodies = statements.slice(1).map((body) =>
    shown(
      () => readEnvelope(body, chainId),
      (reason) => `cannot parse a body: ${reason}`,
    ),
  );
  if (!hasItsBodies(block, statements.slice(1)))
    throw notShown("the bodies are missing or do not match the block");
  return bodies;
}
