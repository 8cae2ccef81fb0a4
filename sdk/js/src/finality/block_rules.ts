// What makes a block valid (docs/reference/formats.md, section 6): a function of its bytes, its parent and the configuration.
import { equalBytes } from "../crypto/bytes.ts";
import type { Clock } from "../generated/messages.ts";
import type { SignedEnvelope } from "../records/envelope.ts";
import { FormError } from "../wire/message.ts";
import type { Block } from "./block.ts";
import { checkConfigurationStep, isVoter } from "./configuration.ts";
import type { InForce } from "./member_log.ts";
import { checkRecoveryStep } from "./recovery.ts";

const blockBytesMax = 2 * 1024 * 1024; // of all bodies together
const recordsMax = 8192;
const scriptedJumpMaxMs = 40n * 24n * 3_600_000n;

/** Of the block before. */
export interface Parent {
  readonly height: bigint;
  readonly term: number;
  readonly hash: Uint8Array;
  readonly time_ms: bigint;
}

/** The part for which header and configuration are enough. A FormError says which rule the block breaks. */
export function checkHeader({ header, configuration }: Block, parent: Parent, members: InForce): void {
  const fault = (detail: string, field: string) => new FormError(detail, `header.${field}`);
  if (header.height !== parent.height + 1n) throw fault("not the height after its parent", "height");
  if (header.term < parent.term) throw fault("a term below its parent's", "term");
  if (!equalBytes(header.parent, parent.hash)) throw fault("another parent", "parent");
  if (header.time_ms < parent.time_ms) throw fault("a time below its parent's", "time_ms");
  const begins = header.term > parent.term;
  if (header.kind === "first of a term" && !begins) {
    throw fault("the first block of a term that has begun", "kind");
  }
  const leaves = header.kind === "first of a term" && isVoter(members.before, header.proposer);
  if (!isVoter(members.now, header.proposer) && !leaves)
    throw fault("the proposer is not a voter", "proposer");
  if (header.kind === "recovery") {
    if (!begins) throw fault("a recovery begins a term", "term");
    checkRecoveryStep(members.now, configuration, header);
  } else if (configuration.length > 0) {
    checkConfigurationStep(members.now, configuration);
  }
}

/**
 * The rest of it. REQUIRES the bodies that the block lists.
 * Either suite passes, because evidence does not prove which rules were in force at the block.
 */
export function checkBodies(
  { header }: Block,
  bodies: readonly SignedEnvelope[],
  parent: Parent,
  clock: Clock,
): void {
  const bytes = bodies.reduce((sum, body) => sum + body.bytes.length, 0);
  const records = bodies.flatMap((body) => body.records);
  if (bytes > blockBytesMax || records.length > recordsMax) {
    throw new FormError("a block has at most 2 MiB and 8,192 records", "bodies");
  }
  if (clock !== "scripted") return;
  let time = parent.time_ms;
  for (const { fields } of records) {
    if (fields.created_at_ms > time) time = fields.created_at_ms;
  }
  if (header.time_ms !== time) {
    throw new FormError("not the time that the scripted clock gives", "header.time_ms");
  }
  if (time - parent.time_ms > scriptedJumpMaxMs) {
    throw new FormError("scripted time moves at most 40 days in one block", "header.time_ms");
  }
}
