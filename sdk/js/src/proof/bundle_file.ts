// The text of a bundle (docs/reference/proofs.md).

import { Fault, orUndefined } from "../crypto/fault.ts";
import { parseStateProof, type StateProof } from "../crypto/state_tree.ts";
import { type BlockEntry, decodeEntry } from "./entry.ts";
import { Members } from "./members.ts";
import { checkProofText, parseProofText } from "./proof_text.ts";
import { ProofFault } from "./verdict.ts";

export const bundleFormat = "circula-bundle-1";

/** Times are those of posting: the ledger time of the block. */
export type BundleQuestion =
  | { readonly ask: "value" }
  | { readonly ask: "history" }
  | { readonly ask: "history-to"; readonly height: bigint }
  | { readonly ask: "period"; readonly fromMs: bigint /** Not in it. */; readonly toMs: bigint }
  | { readonly ask: "before"; readonly beforeMs: bigint }
  | { readonly ask: "height"; readonly height: bigint };

export interface BlockProof {
  readonly entry: BlockEntry;
  /** The entry as it stands in the log. */
  readonly bytes: Uint8Array;
  readonly path: readonly Uint8Array[];
}

export interface BundleLeaf {
  /** Of the event in the subject's history. */
  readonly seq: bigint;
  /** Index of its entry in the main log. */
  readonly entry: bigint;
  readonly effect: Uint8Array;
}

export interface Bundle {
  readonly shows: string;
  readonly doesNotShow: string;
  readonly subject: string;
  readonly question: BundleQuestion;
  /** Absent when there is no such subject. */
  readonly value?: Uint8Array;
  readonly stateProof: StateProof;
  readonly block: BlockProof;
  /** Consecutive. */
  readonly leaves: readonly BundleLeaf[];
  /** Of the range of leaves. */
  readonly historyPath: readonly Uint8Array[];
  /** Of the outermost leaves. */
  readonly blocks: readonly BlockProof[];
  readonly checkpoint: string;
}

/** Of a text that has several, one behind the other: everything in a bundle is indented. */
export function bundlesIn(text: string): string[] {
  const end = "\n}\n";
  return text
    .split(end)
    .filter((part) => part.trim() !== "")
    .map((part) => part + end);
}

export function readBundle(text: string): Bundle {
  const value = parseProofText(text);
  const members = new Members(value);
  if (members.text("format") !== bundleFormat) {
    throw new ProofFault("damaged", `unsupported bundle format: expected ${bundleFormat}`);
  }
  const kind = members.text("kind");
  const bundle: Bundle = {
    shows: members.text("shows"),
    doesNotShow: members.text("does_not_show"),
    subject: members.text("subject"),
    question: readQuestion(members.object("question")),
    ...(members.has("value") && { value: members.base64("value") }),
    stateProof: readStateProof(members),
    block: readBlock(members.object("block")),
    ...(members.has("history") ? readHistory(members.object("history")) : noHistory),
    checkpoint: members.text("checkpoint"),
  };
  members.finish();
  if (kind !== kindOf(bundle)) throw members.fault("kind", `${kindOf(bundle)} expected`);
  checkProofText(text, value);
  return bundle;
}

/** The word for it in the file. */
export function kindOf({ value, question: { ask } }: Bundle): string {
  if (!value) return "absence";
  if (ask === "value") return "state";
  return ask === "before" || ask === "height" ? "as-of" : ask;
}

function readQuestion(members: Members): BundleQuestion {
  const question = questionOf(members);
  members.finish();
  return question;
}

function questionOf(members: Members): BundleQuestion {
  if (members.has("history")) {
    if (members.text("history") !== "all") throw members.fault("history", '"all" expected');
    return { ask: "history" };
  }
  if (members.has("history_to")) return { ask: "history-to", height: members.number("history_to") };
  if (members.has("from_ms")) {
    return { ask: "period", fromMs: members.number("from_ms"), toMs: members.number("to_ms") };
  }
  if (members.has("before_ms")) return { ask: "before", beforeMs: members.number("before_ms") };
  if (members.has("height")) return { ask: "height", height: members.number("height") };
  return { ask: "value" };
}

function readStateProof(members: Members): StateProof {
  const proof = parseStateProof(members.base64("state_proof"));
  if (!proof) throw members.fault("state_proof", "not a proof of the state tree");
  return proof;
}

function readBlock(members: Members): BlockProof {
  const bytes = members.base64("entry");
  const block = { entry: blockEntryOf(bytes), bytes, path: members.path("path") };
  members.finish();
  return block;
}

function blockEntryOf(bytes: Uint8Array): BlockEntry {
  const entry = orUndefined(() => decodeEntry(bytes), Fault);
  if (entry?.kind === "block") return entry;
  throw new ProofFault("damaged", "not a block entry");
}

const noHistory = { leaves: [], historyPath: [], blocks: [] };

function readHistory(members: Members): Pick<Bundle, "leaves" | "historyPath" | "blocks"> {
  const begin = members.number("begin");
  const leaves = members.objects("leaves").map((leaf, i) => {
    const read = { seq: begin + BigInt(i), entry: leaf.number("entry"), effect: leaf.base64("effect") };
    leaf.finish();
    return read;
  });
  if (leaves.length === 0) throw members.fault("leaves", "without events there is no history");
  const history = {
    leaves,
    historyPath: members.path("path"),
    blocks: members.objects("blocks").map(readBlock),
  };
  members.finish();
  return history;
}
