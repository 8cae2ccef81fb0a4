// Many log entries under one checkpoint, as GET /v1/receipts returns them (docs/reference/proofs.md, "Entry proofs").
import { equalBytes, fromHex } from "../crypto/bytes.ts";
import { parseCheckpoint } from "../crypto/checkpoint.ts";
import { leafHash, nodeHash, split, treeHead } from "../crypto/log_tree.ts";
import { parseNote } from "../crypto/note.ts";
import type { AcceptedCheckpoint, Policy } from "../crypto/policy.ts";
import type { Record as RecordMessage } from "../generated/messages.ts";
import { type BlockEntry, decodeEntry, type RecordEntry } from "./entry.ts";
import { verifyFinalNote } from "./final_note.ts";
import { Members } from "./members.ts";
import { parseProofText } from "./proof_text.ts";
import { checkSignatures, type RecordEffect, recordFields } from "./receipt.ts";
import { type Receipt, readEnvelope } from "./receipt_file.ts";
import { decodeEffect, saltedEffectLeaf } from "./subject.ts";
import { contradiction, judge, reading, type Verdict } from "./verdict.ts";

const format = "circula-entries-1";
/** In one request. */
export const entryProofsMax = 400;

type Level = "effects" | "records";

export interface ProvenEntry {
  readonly index: bigint;
  readonly timeMs: bigint;
  /** Absent for genesis and for deadline processing. */
  readonly recordId?: Uint8Array;
  readonly effects: readonly RecordEffect[];
  /** Present if the node disclosed it. Its signatures have been verified. */
  readonly record?: RecordMessage;
}

export interface EntryProofsFacts {
  readonly shows: string;
  readonly doesNotShow: string;
  readonly entries: readonly ProvenEntry[];
  readonly blocks: readonly BlockEntry[];
  readonly checkpoint: AcceptedCheckpoint;
}

export const isEntryProofs = (text: string) => text.slice(0, 64).includes(format);
export const entryProofsNote = (text: string) => readEntryProofs(text).note;

/** `level` is the value of `with` in the request. Steps: entries, checkpoint, quorum. */
export function verifyEntryProofs(
  text: string,
  policy: Policy,
  level: Level = "records",
): Verdict<EntryProofsFacts> {
  return judge((step) => {
    const { note, ...found } = step(
      "entries",
      () => readEntryProofs(text, level),
      ({ entries }) => `${entries.length} entries, with their blocks`,
    );
    return {
      ...found,
      shows: "These entries are in the log, with these times, effects and records.",
      doesNotShow: "It does not show that the reader had no access to an undisclosed record or effect.",
      checkpoint: verifyFinalNote(policy, note, step),
    };
  });
}

const mismatch = () => contradiction("the entries do not match the checkpoint's root hash");
const indexOf = ({ first, entries }: BlockEntry) => first + BigInt(entries);

function readEntryProofs(text: string, level: Level = "records") {
  const members = new Members(parseProofText(text));
  if (members.text("format") !== format || members.text("with") !== level) throw mismatch();
  const leaves: Leaf[] = [];
  const listed = members.objects("entries");
  const blocks = members.objects("blocks").map((one) => {
    const bytes = one.base64("entry");
    const block = reading("contradiction", () => decodeEntry(bytes));
    if (block.kind !== "block") throw mismatch();
    leaves.push([Number(indexOf(block)), leafHash(bytes)]);
    return block;
  });
  const readRecord = recordReader();
  const entries = listed.map((one): ProvenEntry => {
    const index = one.number("index");
    const bytes = one.base64("entry");
    const entry = reading("contradiction", () => decodeEntry(bytes));
    const block = blocks.find((each) => each.first <= index && index < indexOf(each));
    if (!block || entry.kind === "block") throw mismatch();
    leaves.push([Number(index), leafHash(bytes)]);
    const effects = one.has("effects") ? readEffects(one, entry.effects_root) : [];
    return {
      index,
      timeMs: block.time_ms,
      effects,
      ...(entry.kind === "record" && level === "records" && readRecord(one, entry)),
    };
  });
  const path = members.path("path");
  const note = members.text("checkpoint");
  const { size, root } = reading("contradiction", () => parseCheckpoint(parseNote(note).text));
  if (!equalBytes(multiproofRoot(leaves, 0, Number(size), path), root) || path.length > 0) throw mismatch();
  return { entries, blocks, note };
}

type Leaf = readonly [index: number, hash: Uint8Array];

/** Consumes `path`. A repeated index, or one outside the tree, is a mismatch. */
function multiproofRoot(
  leaves: readonly Leaf[],
  begin: number,
  count: number,
  path: Uint8Array[],
): Uint8Array {
  const [first] = leaves;
  if (!first || count <= 1) {
    const hash = first ? first[1] : path.shift();
    if (!hash || leaves.length > 1 || (first && first[0] !== begin)) throw mismatch();
    return hash;
  }
  const half = split(count);
  const isLeft = ([index]: Leaf) => index < begin + half;
  const left = multiproofRoot(leaves.filter(isLeft), begin, half, path);
  const right = leaves.filter((leaf) => !isLeft(leaf));
  return nodeHash(left, multiproofRoot(right, begin + half, count - half, path));
}

function readEffects(entry: Members, root: Uint8Array): RecordEffect[] {
  const leaves: Uint8Array[] = [];
  const effects = entry.objects("effects").map((one) => {
    if (one.has("withheld")) {
      leaves.push(one.hex("withheld"));
      return {};
    }
    const subject = one.text("subject");
    const salt = fromHex(one.text("salt"), 16);
    const bytes = one.base64("effect");
    if (!salt) throw one.fault("salt", "expected 16 bytes in lower-case hex");
    leaves.push(saltedEffectLeaf(salt, subject, bytes));
    const effect = decodeEffect(bytes);
    return { subject, ...(effect && { effect }) };
  });
  if (equalBytes(treeHead(leaves), root)) return effects;
  throw contradiction("the effects do not match the entry's effects root");
}

/** A record has only its paths if it shares the envelope and the signers of the last disclosed one. */
function recordReader() {
  let envelope: Receipt["envelope"] | undefined;
  return (members: Members, entry: RecordEntry): Pick<ProvenEntry, "recordId" | "record"> => {
    const bytes = members.base64("record");
    if (bytes.length === 0) return { recordId: entry.record_id };
    if (!equalBytes(leafHash(bytes), entry.record_id)) throw mismatch();
    const record = recordFields(bytes);
    if (envelope && members.has("paths")) {
      const paths = members.object("paths");
      const { sm3Tree } = envelope;
      envelope = {
        ...envelope,
        path: paths.path("path"),
        ...(sm3Tree && { sm3Tree: { ...sm3Tree, path: paths.path("sm3_path") } }),
      };
    } else {
      envelope = readEnvelope(members.object("envelope"));
    }
    checkSignatures({ record: bytes, envelope }, entry, record);
    return { recordId: entry.record_id, record };
  };
}
