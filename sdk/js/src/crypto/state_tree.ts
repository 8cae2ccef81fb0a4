// The state tree (docs/reference/formats.md, section 1): one root over all subjects of the ledger and their values.
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesOf, concatBytes, equalBytes } from "./bytes.ts";

const leafMark = bytesOf("JMT::LeafNode");
const innerMark = bytesOf("JMT::IntrnalNode");
const placeholder = bytesOf("SPARSE_MERKLE_PLACEHOLDER_HASH__");
const hashBytes = 32;

export interface StateProof {
  /** From the root down. */
  readonly siblings: readonly Uint8Array[];
  /** Of an absent key: the leaf that stands at its place. */
  readonly other?: { readonly keyHash: Uint8Array; readonly valueHash: Uint8Array };
}

const leafOf = (keyHash: Uint8Array, valueHash: Uint8Array) =>
  sha256(concatBytes(leafMark, keyHash, valueHash));
const bitOf = (hash: Uint8Array, depth: number) => ((hash[depth >> 3] ?? 0) >> (7 - (depth & 7))) & 1;

/** `u16 count || bitmap || siblings || other`; undefined when the bytes are no such proof. */
export function parseStateProof(bytes: Uint8Array): StateProof | undefined {
  if (bytes.length < 2) return undefined;
  const count = ((bytes[0] ?? 0) << 8) | (bytes[1] ?? 0);
  const bitmap = bytes.subarray(2, 2 + Math.ceil(count / 8));
  if (count > 8 * hashBytes || bitmap.length * 8 < count) return undefined;
  let at = 2 + bitmap.length;
  const siblings: Uint8Array[] = [];
  for (let depth = 0; depth < bitmap.length * 8; ++depth) {
    const isEmpty = bitOf(bitmap, depth) === 1;
    if (depth >= count) {
      if (isEmpty) return undefined; // the bits that fill up are zero
      continue;
    }
    const sibling = isEmpty ? placeholder : bytes.subarray(at, at + hashBytes);
    if (sibling.length !== hashBytes || (!isEmpty && equalBytes(sibling, placeholder))) return undefined;
    if (!isEmpty) at += hashBytes;
    siblings.push(sibling);
  }
  const rest = bytes.subarray(at);
  if (rest.length === 0) return { siblings };
  if (rest.length !== 2 * hashBytes) return undefined;
  return { siblings, other: { keyHash: rest.subarray(0, hashBytes), valueHash: rest.subarray(hashBytes) } };
}

function rootOf(node: Uint8Array, keyHash: Uint8Array, siblings: readonly Uint8Array[]): Uint8Array {
  return siblings.reduceRight((inner, sibling, depth) => {
    const pair = bitOf(keyHash, depth) === 0 ? [inner, sibling] : [sibling, inner];
    return sha256(concatBytes(innerMark, ...pair));
  }, node);
}

/** Whether the state with this root holds exactly this value under the key. */
export function isMember(root: Uint8Array, key: string, value: Uint8Array, proof: StateProof): boolean {
  const keyHash = sha256(bytesOf(key));
  if (proof.other) return false;
  return equalBytes(rootOf(leafOf(keyHash, sha256(value)), keyHash, proof.siblings), root);
}

/** Whether the state with this root holds no such key. */
export function isAbsent(root: Uint8Array, key: string, proof: StateProof): boolean {
  const keyHash = sha256(bytesOf(key));
  const { other, siblings } = proof;
  if (!other) return equalBytes(rootOf(placeholder, keyHash, siblings), root);
  const isBeside = siblings.every((_, depth) => bitOf(other.keyHash, depth) === bitOf(keyHash, depth));
  if (!isBeside || equalBytes(other.keyHash, keyHash)) return false;
  return equalBytes(rootOf(leafOf(other.keyHash, other.valueHash), keyHash, siblings), root);
}
