// Evidence that a leader left an envelope out: it acknowledged to order that above a height, and then signed a hundred
// blocks without it, all in one term.
import { bigEndian, bytesOf, concatBytes, equalBytes, toHex } from "../crypto/bytes.ts";
import { isSignature } from "../crypto/ed25519.ts";
import { Acknowledgement, BlockFrame, type Evidence, type Member } from "../generated/messages.ts";
import { decode } from "../wire/message.ts";
import { type Block, decodeFrame, isSignedBy } from "./block.ts";
import { type MemberLog, memberOf } from "./member_log.ts";
import { attempt, notShown, shown } from "./reading.ts";

const context = bytesOf("circula/v1/acknowledgement\n");
const blocksMin = 100; // of records

/** What the evidence shows of its signer, as the rest of a sentence. */
export function checkCensorship(evidence: Evidence, chainId: Uint8Array, members: MemberLog): string {
  const [first, ...frames] = evidence.statements;
  const leader = memberOf(members, evidence.signer);
  const acknowledged = first && attempt(() => decode(Acknowledgement, first));
  if (!leader || !acknowledged || !isAcknowledgedBy(leader, acknowledged, chainId)) {
    throw notShown("the evidence contains no acknowledgement signed by a member");
  }
  let before: Block | undefined;
  let blocks = 0;
  for (const statement of frames) {
    const frame = attempt(() => decode(BlockFrame, statement));
    if (!frame) throw notShown("cannot parse a block");
    const block = shown(() => decodeFrame(frame, chainId));
    const height = (before?.header.height ?? acknowledged.height) + 1n;
    checkWithout(block, acknowledged, leader, { height, parent: before?.hash });
    if (block.header.kind === "records") ++blocks;
    before = block;
  }
  if (blocks < blocksMin) throw notShown("too few blocks omit the envelope to prove censorship");
  const body = toHex(acknowledged.body);
  return `acknowledged the body ${body} and left it out of the next ${blocks} blocks of term ${acknowledged.term}`;
}

function isAcknowledgedBy(leader: Member, of: Acknowledgement, chainId: Uint8Array): boolean {
  const statement = concatBytes(
    context,
    chainId,
    bigEndian(of.term, 8),
    bigEndian(of.height, 8),
    of.body,
    bigEndian(of.created_at_ms, 8),
    bigEndian(of.expires_at_ms, 8),
  );
  return of.body.length === 32 && isSignature(of.signature, statement, leader.node_key);
}

interface Place {
  readonly height: bigint;
  readonly parent: Uint8Array | undefined;
}

/** The leader has signed this block in that place, and could have ordered the body in it. */
function checkWithout(
  block: Block,
  acknowledged: Acknowledgement,
  leader: Member,
  { height, parent }: Place,
): void {
  const { header, bodyHashes } = block;
  const follows =
    header.height === height &&
    BigInt(header.term) === acknowledged.term &&
    header.proposer === leader.node_id &&
    (!parent || equalBytes(header.parent, parent));
  if (!follows) throw notShown("the blocks are not consecutive blocks of that leader and term");
  if (!isSignedBy(block, leader.node_key)) throw notShown("a block is not signed by the leader");
  if (header.time_ms < acknowledged.created_at_ms || header.time_ms >= acknowledged.expires_at_ms) {
    throw notShown("a block's time is outside the envelope's lifetime");
  }
  if (bodyHashes.some((hash) => equalBytes(hash, acknowledged.body))) throw notShown("the body was ordered");
}
