// What a file is that somebody gives to be verified: that shows in its size and its first characters. Most wrong files are
// good ones of another kind, and nobody needs to read them whole to learn that.
import { noteBytesMax } from "../crypto/note.ts";
import { tlogProofBytesMax, tlogProofFirstLine } from "../crypto/tlog_proof.ts";
import { bundleFormat } from "./bundle_file.ts";
import { receiptFormat, sm2ReceiptFormat } from "./receipt_file.ts";

export type ProofKind =
  "receipt" | "bundle" | "evidence" | "voters" | "tlog-proof" | "checkpoint" | "document";

/** Either a kind of proof, or why the file proves nothing: what it is, and what to do. */
export type GivenFile =
  { readonly kind: ProofKind } | { readonly reason: OtherFile; readonly advice: string };
export type OtherFile = "other" | "too_large";

/** So much of a file's beginning says what it is. */
export const headBytes = 4096;
const mebibyte = 1024 * 1024;

interface ProofRow {
  readonly kind: ProofKind;
  readonly name: string;
  readonly bytesMax: number;
}

const receipt: ProofRow = { kind: "receipt", name: "a receipt", bytesMax: 64 * mebibyte };
const proofs: Readonly<Record<string, ProofRow>> = {
  [receiptFormat]: receipt,
  [sm2ReceiptFormat]: receipt,
  [bundleFormat]: { kind: "bundle", name: "a proof bundle", bytesMax: 256 * mebibyte },
  "circula-evidence-2": { kind: "evidence", name: "evidence against a member", bytesMax: 256 * mebibyte },
  "circula-voters-1": { kind: "voters", name: "a list of voters", bytesMax: 64 * mebibyte },
};
const logProof: ProofRow = { kind: "tlog-proof", name: "a tlog-proof", bytesMax: tlogProofBytesMax };
const documentFormat = /circula-document-[1-6]/;
export const documentBytesMax = 128 * mebibyte;
const document: ProofRow = { kind: "document", name: "a document", bytesMax: documentBytesMax };
const checkpoint: ProofRow = { kind: "checkpoint", name: "a checkpoint", bytesMax: noteBytesMax };

const policyBeside = "give it beside the file to verify";
const askForProof = "ask for a receipt or a proof bundle";

// What else people have at hand: a name for it, and the way out.
type OtherRow = readonly [string, string];
/** By the name of a format without its version. */
const otherFormats: Readonly<Record<string, OtherRow>> = {
  "circula-draft": ["a draft that waits for signatures", askForProof],
  "circula-rules": ["a plan for new rules that waits for signatures", askForProof],
  "circula-genesis": ["the genesis of a chain", "give it beside evidence or a list of voters"],
  "circula-member": ["what an organisation tells of itself before a founding", askForProof],
};
const otherBeginnings: readonly (readonly [string, OtherRow])[] = [
  ["circula/v1/chain\n", ["an exported chain", "an audit executes it again"]],
  ["# Trust policy of ", ["a trust policy", policyBeside]],
  ["# as of log size ", ["a trust policy", policyBeside]],
  ["log ", ["a trust policy", policyBeside]],
  ["-----BEGIN ", ["a key or a certificate", "keep it where it was"]],
  ["PK\x03\x04", ["a ZIP archive or an office document", "unpack it; a table proves nothing itself"]],
  ["\x1f\x8b", ["packed with gzip", "unpack it"]],
  ["%PDF", ["a PDF", "ask for the proof file that belongs to it"]],
  ["\xff\xfe", ["text in UTF-16", "ask for the file as it was made, as an attachment that nobody opened"]],
  ["<", ["a web page", "the download went wrong: ask for the file again"]],
];

/** `head`: the first headBytes of the file, or all of it; `size`: the bytes of the whole file. */
export function recogniseFile(head: Uint8Array, size: number): GivenFile {
  const text = Array.from(head.subarray(0, headBytes), (byte) => String.fromCharCode(byte)).join("");
  const row = recognise(text.startsWith("\xef\xbb\xbf") ? text.slice(3) : text);
  if ("reason" in row || size <= row.bytesMax) return row;
  const limit = row.bytesMax < mebibyte ? `${row.bytesMax / 1024} KiB` : `${row.bytesMax / mebibyte} MiB`;
  const advice = `This begins like ${row.name}, and is too large for one: that has at most ${limit}.`;
  return { reason: "too_large", advice };
}

function recognise(head: string): ProofRow | Exclude<GivenFile, { kind: ProofKind }> {
  const format = head.startsWith("{") ? (/"(circula-[^"]*)"/.exec(head)?.[1] ?? "") : "";
  const proof = proofs[format];
  if (proof) return proof;
  if (head.startsWith(tlogProofFirstLine)) return logProof;
  if (head.startsWith("<") && documentFormat.test(head)) return document;
  // A signed note with a tree's size in its second line.
  if (/^[^\n]*\n\d+\n/.test(head) && head.includes("\n\n\xe2\x80\x94 ")) return checkpoint;
  if (head === "") return { reason: "other", advice: "The file is empty: ask for it again." };
  const [name, wayOut] = otherRow(head, format);
  return { reason: "other", advice: `This is ${name}, and proves nothing here: ${wayOut}.` };
}

function otherRow(head: string, format: string): OtherRow {
  const known = otherFormats[format.replace(/-\d+$/, "")];
  if (known) return known;
  const beginning = otherBeginnings.find(([mark]) => head.startsWith(mark));
  if (beginning) return beginning[1];
  if (format === "") return ["neither a receipt, nor a bundle, nor evidence", askForProof];
  return [`of the format ${format}, which this program does not know`, "a later one may verify it"];
}
