// Receipts: one record's entry in the log, in a file that anybody checks with nothing but the trust policy.
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesOf, equalBytes, toHex } from "../crypto/bytes.ts";
import { parseCheckpoint } from "../crypto/checkpoint.ts";
import { Fault, orUndefined } from "../crypto/fault.ts";
import { isIncluded, leafHash, leafHashWith, treeHead } from "../crypto/log_tree.ts";
import { isMemberSignature } from "../crypto/member_signature.ts";
import { parseNote } from "../crypto/note.ts";
import type { AcceptedCheckpoint, Policy } from "../crypto/policy.ts";
import { isSm2Signature } from "../crypto/scheme.ts";
import { sm3 } from "../crypto/sm2.ts";
import { Record as RecordMessage, recordTypes } from "../generated/messages.ts";
import { outcomes } from "../generated/outcomes.ts";
import { rootStatement } from "../records/statement.ts";
import { decode, FormError } from "../wire/message.ts";
import { decodeEntry, type RecordEntry } from "./entry.ts";
import { originOf, verifyFinalNote } from "./final_note.ts";
import { type Receipt, readReceipt } from "./receipt_file.ts";
import { type Content, contentOf, decodeEffect, type Effect, effectLeaf } from "./subject.ts";
import { contradiction, judge, ProofFault, reading, type Step, type Verdict } from "./verdict.ts";

const recordBytesMax = 32 * 1024;
const effectsMax = 2048 + 1; // and `Spent`

/** What a good receipt establishes. */
export interface ReceiptFacts {
  readonly shows: string;
  readonly doesNotShow: string;
  /** Of the record's entry in the log. */
  readonly index: bigint;
  readonly entry: RecordEntry;
  readonly record: RecordMessage;
  readonly body: Content;
  readonly outcome: { readonly number: number; readonly name: string };
  readonly effects: readonly RecordEffect[];
  readonly chainId: Uint8Array;
  readonly checkpoint: AcceptedCheckpoint;
}

/** Of one that is not for the reader nothing is known but that it is there. */
export interface RecordEffect {
  readonly subject?: string;
  /** Absent for one that is newer than this program, too. */
  readonly effect?: Effect;
}

const counted = (count: number, what: string) => `${count} ${what}${count === 1 ? "" : "s"}`;

/** Steps: form, record, signatures, effects, inclusion, checkpoint, quorum, words. */
export function verifyReceipt(text: string, policy: Policy): Verdict<ReceiptFacts> {
  return judge((step) => {
    const receipt = step(
      "form",
      () => readReceipt(text),
      () => `${bytesOf(text).length} bytes, in their one form`,
    );
    return checkReceipt(receipt, policy, step);
  });
}

function checkReceipt(receipt: Receipt, policy: Policy, step: Step): ReceiptFacts {
  const { proof, outcome, outcomeName, envelope } = receipt;
  const { entry, record } = step(
    "record",
    () => recordOf(receipt),
    (found) => `${toHex(found.entry.record_id)}, outcome ${outcomeName}`,
  );
  step(
    "signatures",
    () => checkSignatures(receipt, entry, record),
    () =>
      `${counted(envelope.signatures.length, "signature")} by author and signers over the envelope of ${counted(envelope.records, "record")}`,
  );
  step(
    "effects",
    () => checkEffects(receipt, entry),
    () => `${counted(entry.effects, "effect")} as the entry commits`,
  );
  step(
    "inclusion",
    () => checkInclusion(receipt),
    (size) => `entry ${proof.index} of ${size}, ${proof.path.length} hashes`,
  );
  const checkpoint = verifyFinalNote(policy, proof.checkpoint, step);
  step(
    "words",
    () => {
      if (receipt.shows === wordsOf(receipt, entry) && receipt.doesNotShow === doesNotShow) return;
      throw contradiction("the receipt's description does not match its contents");
    },
    () => receipt.shows,
  );
  const row = recordTypes.find(({ type, version }) => type === record.type && version === record.version);
  return {
    shows: receipt.shows,
    doesNotShow,
    index: proof.index,
    entry,
    record,
    body: contentOf(row?.body, record.body),
    outcome: { number: outcome, name: outcomeName },
    effects: receipt.effects.map((one) => {
      if ("withheld" in one) return {};
      const effect = decodeEffect(one.effect);
      return { subject: one.subject, ...(effect && { effect }) };
    }),
    chainId: envelope.chainId,
    checkpoint,
  };
}

function recordOf({ entry: bytes, record, outcome, outcomeName }: Receipt) {
  const entry = recordEntryOf(bytes);
  // The salt of each effect is a hash of the whole record: both are bounded before any is made.
  if (record.length > recordBytesMax) throw contradiction("the record exceeds 32 KiB");
  if (entry.effects > effectsMax) throw contradiction("more effects than a record can have");
  // A leader may list the envelope again: then its records are out of time or decided already.
  if (entry.effects === 0) {
    throw new ProofFault(
      "undecided",
      "this entry did not decide the record's outcome; another entry may have",
    );
  }
  const fields = recordFields(record);
  const id = leafHash(record);
  if (!equalBytes(id, entry.record_id)) {
    throw contradiction(`the record's id is ${toHex(id)}, but the entry refers to ${toHex(entry.record_id)}`);
  }
  if (fields.type !== entry.type || fields.version !== entry.type_version) {
    throw contradiction("the record's type does not match the entry");
  }
  const name = Object.entries(outcomes).find(([, row]) => row.number === entry.outcome)?.[0] ?? "";
  const known = entry.outcome === 0 ? "E_OK" : name;
  if (outcome === entry.outcome && !known) {
    const detail = `outcome ${outcome} is unknown to this version; verify the file with a newer release`;
    throw new ProofFault("newer", detail);
  }
  if (outcome !== entry.outcome || outcomeName !== known) {
    const said = `${entry.outcome}${known && ` ${known}`}`;
    throw contradiction(`the entry has outcome ${said}, but the receipt has ${outcome} ${outcomeName}`);
  }
  return { entry, record: fields };
}

function recordEntryOf(bytes: Uint8Array): RecordEntry {
  const entry = orUndefined(() => decodeEntry(bytes), Fault);
  if (entry?.kind === "record") return entry;
  throw contradiction("the entry is not a record entry");
}

export function recordFields(record: Uint8Array): RecordMessage {
  try {
    return decode(RecordMessage, record);
  } catch (fault) {
    throw fault instanceof FormError ? contradiction(`invalid record: ${fault.message}`) : fault;
  }
}

type Signed = Pick<Receipt, "record" | "envelope">;

/** The signatures stand for the envelope; the path shows that the record is part of it. */
export function checkSignatures(receipt: Signed, entry: RecordEntry, record: RecordMessage): void {
  const { chainId, records, root, path, signatures } = receipt.envelope;
  const message = rootStatement("ed25519", chainId, records, root);
  if (!equalBytes(sha256(message), entry.envelope_id)) {
    throw contradiction(
      "the envelope's chain, record count and root hash do not match the entry's envelope id",
    );
  }
  if (!isIncluded(entry.record_id, entry.position, records, path, root)) {
    throw contradiction("the record's path in its envelope does not lead to the root");
  }
  const keys = [...new Set([record.author, ...record.signers].map(toHex))].sort();
  if (keys.join() !== signatures.map(({ key }) => toHex(key)).join()) {
    throw contradiction("the signatures do not match the record's author and signers");
  }
  const sm2Message = sm2StatementOf(receipt, entry);
  for (const { key, signature } of signatures) {
    const signed = isSm2Signature(signature) ? sm2Message : message;
    if (!signed || !isMemberSignature(signature, signed, key))
      throw contradiction(`the signature of ${toHex(key)} does not verify`);
  }
}

function sm2StatementOf({ envelope, record }: Signed, entry: RecordEntry): Uint8Array | undefined {
  const { chainId, records, sm3Tree } = envelope;
  if (!sm3Tree) return undefined;
  if (!isIncluded(leafHashWith(sm3, record), entry.position, records, sm3Tree.path, sm3Tree.root, sm3)) {
    throw contradiction("the record's SM3 path in its envelope does not lead to the SM3 root");
  }
  return rootStatement("sm2", chainId, records, sm3Tree.root);
}

function checkEffects({ record, effects }: Receipt, entry: RecordEntry): void {
  if (effects.length !== entry.effects) {
    throw contradiction(
      `the entry has ${counted(entry.effects, "effect")}, but the receipt has ${effects.length}`,
    );
  }
  const leaves = effects.map((one, number) =>
    "withheld" in one ? one.withheld : effectLeaf(record, number, one.subject, one.effect),
  );
  if (!equalBytes(treeHead(leaves), entry.effects_root)) {
    throw contradiction("the effects do not match the entry's effects root");
  }
}

/** The size of the log. */
function checkInclusion({ entry, proof }: Receipt): bigint {
  const { size, root } = reading("contradiction", () => parseCheckpoint(parseNote(proof.checkpoint).text));
  if (isIncluded(leafHash(entry), Number(proof.index), Number(size), proof.path, root)) return size;
  throw contradiction(`the path of entry ${proof.index} does not lead to the root of the log`);
}

const doesNotShow =
  "It does not show what later records did to the same subjects, nor that a list of records is complete: ask for a bundle of the subject.";

function wordsOf({ proof, outcomeName, effects }: Receipt, entry: RecordEntry): string {
  const withheld = effects.filter((one) => "withheld" in one).length;
  const end = withheld === 0 ? "." : `, of which ${withheld} are not for its reader.`;
  return `Record ${toHex(entry.record_id)} of type ${entry.type} is entry ${proof.index} of the log ${originOf(proof.checkpoint)}, signed by the keys in this file, with outcome ${outcomeName} and exactly these ${counted(effects.length, "effect")}${end}`;
}
