// The place of a verified proof in its chain, and what it is about. Plain data, so that a worker can verify the proof.

import { toHex } from "../crypto/bytes.ts";
import { votingCosigners } from "../crypto/witness_policy.ts";
import { Parameters, VotersSet } from "../generated/messages.ts";
import type { BundleFacts } from "../proof/bundle_facts.ts";
import type { BundleQuestion } from "../proof/bundle_file.ts";
import type { EntryProofsFacts } from "../proof/entry_proofs.ts";
import { contentAs } from "../proof/subject.ts";
import type { Verification } from "../verify/verification.ts";

export interface ProofPosition {
  readonly head: LogHead;
  /** The time of the last voter's cosignature, by that voter's clock. */
  readonly signedMs?: number;
  /** The block whose state a bundle proves. A receipt or an inclusion proof has none, and stays true at any age. */
  readonly block?: ProvenBlock;
  readonly subject?: string;
  /** Absent if the subject does not exist. */
  readonly question?: BundleQuestion;
  /** The ids of a receipt's record and envelope, in hex. */
  readonly recordIds?: readonly string[];
  /** Present in a proof of `config/parameters`. */
  readonly outageAfterMs?: number;
  /** Present in a proof of the history of `config/voters`: the log indices of its recoveries. */
  readonly recoveries?: readonly number[];
}

export interface LogHead {
  readonly size: number;
  /** In hex. */
  readonly root: string;
}

export interface ProvenBlock {
  readonly height: number;
  /** The size of the log at the end of the block. */
  readonly logSize: number;
  readonly timeMs: number;
  readonly term: number;
  readonly rules: number;
}

const outageAfterDefaultMs = 30n * 60_000n;

/** Undefined unless the facts are those of a verified proof with one checkpoint. */
export function positionOf(facts: Verification["facts"] | EntryProofsFacts): ProofPosition | undefined {
  if (!facts || !("checkpoint" in facts)) return undefined;
  const { size, root } = facts.checkpoint.checkpoint;
  const signedMs = Math.max(0, ...votingCosigners(facts.checkpoint).map(({ timeS }) => Number(timeS) * 1000));
  const checkpoint = { head: { size: Number(size), root: toHex(root) }, ...(signedMs > 0 && { signedMs }) };
  if ("entry" in facts)
    return { ...checkpoint, recordIds: [facts.entry.record_id, facts.entry.envelope_id].map(toHex) };
  if (!("block" in facts)) return checkpoint;
  const { height, first, entries, time_ms, term, rules } = facts.block;
  const logSize = Number(first) + entries + 1;
  const block = { height: Number(height), logSize, timeMs: Number(time_ms), term, rules };
  const { subject, question, value } = facts;
  return { ...checkpoint, block, subject, ...(value && { question }), ...settingsIn(facts) };
}

function settingsIn({ subject, question, value, events }: BundleFacts): Partial<ProofPosition> {
  const parameters = subject === "config/parameters" && value && contentAs(Parameters, value.content);
  if (parameters) return { outageAfterMs: Number(parameters.outage_after_ms ?? outageAfterDefaultMs) };
  if (subject !== "config/voters" || question.ask !== "history") return {};
  const recoveries = events.filter(({ content }) => contentAs(VotersSet, content)?.configuration?.recovery);
  return { recoveries: recoveries.map(({ entry }) => Number(entry)) };
}

/** Fetches and verifies a further proof from the same node. */
export type ProveAlso = (path: string) => Promise<ProofPosition | undefined>;
