// Bundles: what a subject is, was, or went through, in a file that anybody checks with nothing but the trust policy. All
// of them rest on one chain of proofs:
//
//   final checkpoint > block entry > state root > the subject's value (count, history root) > leaves of its history
import { bytesOf } from "../crypto/bytes.ts";
import { isIncluded, isRange, leafHash } from "../crypto/log_tree.ts";
import type { AcceptedCheckpoint, Policy } from "../crypto/policy.ts";
import { isAbsent, isMember } from "../crypto/state_tree.ts";
import { type BundleFacts, factsOf } from "./bundle_facts.ts";
import { type BlockProof, type Bundle, type BundleQuestion, readBundle } from "./bundle_file.ts";
import { answerOf, checkRange } from "./bundle_range.ts";
import { doesNotShow, momentText, shows } from "./bundle_words.ts";
import type { BlockEntry } from "./entry.ts";
import { verifyFinalNote } from "./final_note.ts";
import { decodeEffect, decodeStateValue, type Effect, historyLeaf, type StateValue } from "./subject.ts";
import { isSubjectKey, kindOfKey } from "./subject_key.ts";
import { contradiction, judge, ProofFault, type Step, type Verdict } from "./verdict.ts";

/** Steps: form, checkpoint, quorum, block, state, history, range (where the question has bounds), words. */
export function verifyBundle(text: string, policy: Policy): Verdict<BundleFacts> {
  return judge((step) => {
    const bundle = step(
      "form",
      () => readBundle(text),
      () => `${bytesOf(text).length} bytes, in their one form`,
    );
    return checkBundle(bundle, policy, step);
  });
}

function checkBundle(bundle: Bundle, policy: Policy, step: Step): BundleFacts {
  const { subject, question, leaves } = bundle;
  const block = bundle.block.entry;
  const checkpoint = verifyFinalNote(policy, bundle.checkpoint, step);
  const { size } = checkpoint.checkpoint;
  step(
    "block",
    () => {
      for (const proof of [bundle.block, ...bundle.blocks]) checkBlock(proof, checkpoint);
    },
    () =>
      `block ${block.height} of ${momentText(block.time_ms)} is entry ${indexOf(block)} of ${size}, executed by rules ${block.rules}`,
  );
  const value = step(
    "state",
    () => checkState(bundle),
    (found) =>
      found
        ? `${subject}, version ${found.count}, under the state root, ${bundle.stateProof.siblings.length} siblings`
        : `no ${subject} under the state root of the block`,
  );
  const effects = step(
    "history",
    () => checkHistory(bundle, value),
    (found) =>
      found.length === 0
        ? "not asked for"
        : `events ${leaves[0]?.seq} to ${leaves.at(-1)?.seq} of ${value?.count} give the history root of the value`,
  );
  if (value && question.ask !== "value" && question.ask !== "history") {
    step(
      "range",
      () => {
        checkRange(bundle, value.count);
        checkBounds(question, block);
        return answerOf(bundle).answer.length;
      },
      (count) => `${count} of them answer, decided by the times of ${bundle.blocks.length} block entries`,
    );
  }
  step(
    "words",
    () => {
      if (bundle.shows === shows(bundle, value) && bundle.doesNotShow === doesNotShow) return;
      throw contradiction("the bundle's description does not match its contents");
    },
    () => bundle.shows,
  );
  return factsOf(bundle, value, effects, checkpoint);
}

const indexOf = ({ first, entries }: BlockEntry) => first + BigInt(entries);

function checkBlock(
  { entry, bytes, path }: BlockProof,
  { checkpoint: { size, root } }: AcceptedCheckpoint,
): void {
  if (isIncluded(leafHash(bytes), Number(indexOf(entry)), Number(size), path, root)) return;
  throw contradiction(`the entry of block ${entry.height}: its path does not lead to the root of the log`);
}

/** The value; undefined when there is no such subject. */
function checkState({ subject, value, stateProof, block }: Bundle): StateValue | undefined {
  const kind = kindOfKey(subject);
  if (!kind) {
    throw new ProofFault("newer", `this version does not support the subject kind of ${subject}`);
  }
  if (!isSubjectKey(subject)) throw contradiction(`invalid subject key: ${subject}`);
  const root = block.entry.state_root;
  if (!value) {
    if (isAbsent(root, subject, stateProof)) return undefined;
    throw contradiction(`the proof does not show that there is no ${subject}`);
  }
  if (!isMember(root, subject, value, stateProof)) {
    throw contradiction(`the proof does not lead from the value of ${subject} to the state root`);
  }
  const decoded = decodeStateValue(subject, value);
  if (!decoded) throw contradiction("invalid state value: not a state value of version 1");
  if (decoded.kind !== kind.number) throw contradiction("the value belongs to a different kind of subject");
  return decoded;
}

/** The effects of the leaves. */
function checkHistory(bundle: Bundle, value: StateValue | undefined): Effect[] {
  const { question, leaves, blocks, historyPath } = bundle;
  const [first] = leaves;
  if (!value || question.ask === "value") {
    if (first) throw contradiction("the bundle contains events that were not requested");
    return [];
  }
  if (!first) throw contradiction("the bundle contains no events");
  const effects = effectsOf(bundle);
  const { count, history_root } = value;
  if (question.ask === "history") {
    if (blocks.length > 0) throw contradiction("the bundle contains blocks that were not requested");
    if (BigInt(leaves.length) !== count) {
      throw contradiction(`the history has ${count} events, but the bundle contains ${leaves.length}`);
    }
  }
  const hashes = leaves.map(({ entry, effect }) => historyLeaf(entry, effect));
  if (!isRange(hashes, Number(first.seq), Number(count), historyPath, history_root)) {
    throw contradiction("the events do not give the history root of the value");
  }
  return effects;
}

function effectsOf({ leaves, block }: Bundle): Effect[] {
  let previous = -1n;
  return leaves.map(({ seq, entry, effect }) => {
    const decoded = decodeEffect(effect);
    if (decoded?.seq !== seq)
      throw contradiction(`event ${seq} is malformed or has the wrong sequence number`);
    if (entry <= previous || entry >= indexOf(block.entry)) {
      throw contradiction("the events' entries must be in ascending order and precede the block entry");
    }
    previous = entry;
    return decoded;
  });
}

function checkBounds(question: BundleQuestion, block: BlockEntry): void {
  if ("height" in question && question.height > block.height) {
    throw contradiction("the requested height is after the block of the proven state");
  }
  if (question.ask === "period" && question.fromMs >= question.toMs)
    throw contradiction("the period is empty");
}
