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
const officers = 2;

/** A recovery that people who run nodes have accepted. */
export interface AcceptedRecovery extends ConfiguredAt {
  readonly blockHash: Uint8Array;
}

/** The text of the file that `circula recover apply` wrote. */
export function readRecovery({ chainId }: Founding, text: string): AcceptedRecovery {
  const { format, plan: base64 } = parseObject(text);
  if (format !== fileFormat)
    throw new FormError("not a recovery file; create one with `circula recover plan`");
  const bytes = typeof base64 === "string" ? fromBase64(base64) : undefined;
  if (!bytes) throw new FormError("the recovery plan is not valid base64", "plan");
  const plan = decode(RecoveryPlan, bytes);
  if (!equalBytes(plan.chain_id, chainId)) throw new FormError("the recovery is for another chain");
  const configuration = plan.configuration ?? { members: [] };
  if (configuration.members.some((member) => votes(member) !== (member.node_id === plan.survivor))) {
    throw new FormError("the plan's surviving node does not match its configuration", "plan.survivor");
  }
  if (!plan.block) throw new FormError(`node ${plan.survivor} has not applied the recovery yet`);
  const block = decodeFrame(plan.block, chainId);
  const isThatBlock =
    block.header.height === plan.height &&
    equalBytes(block.header.parent, plan.parent) &&
    equalBytes(block.configuration, encode(Configuration, configuration));
  if (!isThatBlock) throw new FormError("the recovery block does not match the plan", "block");
  const survivor = configuration.members.find(votes);
  if (survivor?.node_id !== block.header.proposer || !isSignedBy(block, survivor.node_key)) {
    const detail = "the recovery block is not signed by the surviving node; obtain a new copy of the file";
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
  if (!recovery) throw fault("the recovery block has no recovery details");
  checkRulesRepeated(now, next);
  if (!isAscending(next.members, (a, b) => a.node_id < b.node_id)) {
    throw fault("members must be unique and sorted by node id");
  }
  for (const member of next.members) {
    const before = findMember(now, member.node_id);
    if (!before || !isSameNode(before, member)) throw fault("a recovery must not add nodes");
    if (member.role !== (member.node_id === header.proposer ? "voter" : "learner")) {
      throw fault("the proposer must be the only voter after a recovery");
    }
  }
  if (!isVoter(next, header.proposer)) throw fault("the proposer must be the only voter after a recovery");
  const lost = now.members.map(({ node_id }) => node_id).filter((node) => !findMember(next, node));
  if (lost.join() !== recovery.lost.join())
    throw fault("a recovery must list exactly the nodes that it removes");
  if (recovery.final_height >= header.height) throw fault("the last final block must precede the recovery");
  if (recovery.approvals.length !== officers || !areApprovals(recovery.approvals, now)) {
    throw fault("a recovery requires the signatures of two officers, sorted by key");
  }
  return next;
}
