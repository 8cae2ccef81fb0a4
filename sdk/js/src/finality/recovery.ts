// Going on after a majority of the voters was lost for good (docs/reference/formats.md, section 6). No signature of a node can
// vouch for that: people who run nodes have accepted the file, and so must whoever checks what comes after.
import { concatBytes, equalBytes, fromBase64 } from "../crypto/bytes.ts";
import { Configuration, type Member, RecoveryPlan } from "../generated/messages.ts";
import { decode, encode, FormError } from "../wire/message.ts";
import { type BlockHeader, decodeFrame, isSignedBy } from "./block.ts";
import {
  areApprovals,
  checkRulesRepeated,
  findMember,
  isAscending,
  isVoter,
  keysOf,
  readConfiguration,
  votes,
} from "./configuration.ts";
import type { Founding } from "./genesis.ts";
import { parseObject } from "./json_file.ts";
import type { ConfiguredAt } from "./member_log.ts";

const fileFormat = "circula-recovery-1";
const officers = 2; // of different organisations

/** A recovery that people who run nodes have accepted. */
export interface AcceptedRecovery extends ConfiguredAt {
  readonly blockHash: Uint8Array;
}

/** The text of the file that `circula recover apply` wrote. */
export function readRecovery({ chainId }: Founding, text: string): AcceptedRecovery {
  const { format, plan: base64 } = parseObject(text);
  if (format !== fileFormat) throw new FormError("not a recovery: `circula recover plan` writes one");
  const bytes = typeof base64 === "string" ? fromBase64(base64) : undefined;
  if (!bytes) throw new FormError("a recovery has base64 in it", "plan");
  const plan = decode(RecoveryPlan, bytes);
  if (!equalBytes(plan.chain_id, chainId)) throw new FormError("a recovery of another chain");
  const configuration = plan.configuration ?? { members: [] };
  if (configuration.members.some((member) => votes(member) !== (member.node_id === plan.survivor))) {
    throw new FormError("another node goes on than the plan says", "plan.survivor");
  }
  if (!plan.block) throw new FormError(`node ${plan.survivor} has not applied it yet`);
  const block = decodeFrame(plan.block, chainId);
  const isThatBlock =
    block.header.height === plan.height &&
    equalBytes(block.header.parent, plan.parent) &&
    equalBytes(block.configuration, encode(Configuration, configuration));
  if (!isThatBlock) throw new FormError("its block is not the one that it describes", "block");
  const survivor = configuration.members.find(votes);
  if (survivor?.node_id !== block.header.proposer || !isSignedBy(block, survivor.node_key)) {
    const detail = "its block is not signed by the node that goes on: ask for the file again";
    throw new FormError(detail, "block");
  }
  return { height: plan.height, blockHash: block.hash, configuration };
}

const isSameNode = (one: Member, other: Member) =>
  one.oid === other.oid && equalBytes(concatBytes(...keysOf(one)), concatBytes(...keysOf(other)));

const fault = (detail: string) => new FormError(detail, "configuration");

/** Whether a recovery block may carry `bytes` where `now` is in force; the configuration that they are. */
export function checkRecoveryStep(now: Configuration, bytes: Uint8Array, header: BlockHeader): Configuration {
  const next = readConfiguration(bytes);
  const { recovery } = next;
  if (!recovery) throw fault("a recovery says what it goes on from");
  checkRulesRepeated(now, next);
  if (!isAscending(next.members, (a, b) => a.node_id < b.node_id)) {
    throw fault("members are ascending by node id, each once");
  }
  for (const member of next.members) {
    const before = findMember(now, member.node_id);
    if (!before || !isSameNode(before, member)) throw fault("a recovery brings nobody in");
    if (member.role !== (member.node_id === header.proposer ? "voter" : "learner")) {
      throw fault("after a recovery its proposer votes alone");
    }
  }
  if (!isVoter(next, header.proposer)) throw fault("after a recovery its proposer votes alone");
  const lost = now.members.map(({ node_id }) => node_id).filter((node) => !findMember(next, node));
  if (lost.join() !== recovery.lost.join()) throw fault("a recovery names whom it leaves out");
  if (recovery.final_height >= header.height) throw fault("what is final stands before the recovery");
  if (recovery.approvals.length !== officers || !areApprovals(recovery.approvals)) {
    throw fault("two officers sign a recovery, ascending by key");
  }
  return next;
}
