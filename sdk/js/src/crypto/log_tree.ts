// The append-only tree of RFC 9162, section 2.1: main log, histories, envelopes, effects.
//
// A proof is checked against sizes and indices that the caller knows from signed data, never from the proof, and has
// exactly the length that they call for. Sizes are numbers: nobody reads a log of more than 2^53 entries.
import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes, equalBytes } from "./bytes.ts";

const leafMark = Uint8Array.of(0);
const nodeMark = Uint8Array.of(1);

/** SHA-256, except in the tree that SM2 keys sign. */
type Hash = (data: Uint8Array) => Uint8Array;

export function leafHashWith(hash: Hash, data: Uint8Array): Uint8Array {
  return hash(concatBytes(leafMark, data));
}

export function leafHash(data: Uint8Array): Uint8Array {
  return leafHashWith(sha256, data);
}

export function nodeHash(left: Uint8Array, right: Uint8Array, hash: Hash = sha256): Uint8Array {
  return hash(concatBytes(nodeMark, left, right));
}

/** The largest power of two below `count`; 1 for 1. */
export function split(count: number): number {
  let half = 1;
  while (half * 2 < count) half *= 2;
  return half;
}

/** The head of a tree with these leaf hashes. */
export function treeHead(leaves: readonly Uint8Array[], hash: Hash = sha256): Uint8Array {
  return rangeHead(leaves, 0, leaves.length, [], hash) ?? hash(new Uint8Array());
}

/**
 * The head of a tree of `size` leaves, of which the caller has those from `begin` on; `path` has the heads of the
 * largest subtrees without any of them, from left to right. Undefined when the path is too short or too long.
 */
export function rangeHead(
  leaves: readonly Uint8Array[],
  begin: number,
  size: number,
  path: readonly Uint8Array[],
  hash: Hash = sha256,
): Uint8Array | undefined {
  const end = begin + leaves.length;
  if (leaves.length === 0 || end > size) return undefined;
  let used = 0;
  const head = (from: number, to: number): Uint8Array | undefined => {
    if (to <= begin || from >= end) return path[used++];
    if (to - from === 1) return leaves[from - begin];
    const middle = from + split(to - from);
    const left = head(from, middle);
    const right = head(middle, to);
    return left && right && nodeHash(left, right, hash);
  };
  const found = head(0, size);
  return used === path.length ? found : undefined;
}

export function isRange(
  leaves: readonly Uint8Array[],
  begin: number,
  size: number,
  path: readonly Uint8Array[],
  root: Uint8Array,
): boolean {
  const head = rangeHead(leaves, begin, size, path);
  return head !== undefined && equalBytes(head, root);
}

/** Whether `leaf` is number `index` of the `size` leaves under `root`; the path is that of RFC 9162, 2.1.3. */
export function isIncluded(
  leaf: Uint8Array,
  index: number,
  size: number,
  path: readonly Uint8Array[],
  root: Uint8Array,
  hash: Hash = sha256,
): boolean {
  if (index >= size) return false;
  let used = 0;
  // The path of 2.1.3 begins at the leaf: the sibling of each subtree follows what is inside of it.
  const head = (from: number, to: number): Uint8Array | undefined => {
    if (to - from === 1) return leaf;
    const middle = from + split(to - from);
    const isLeft = index < middle;
    const inner = isLeft ? head(from, middle) : head(middle, to);
    const sibling = path[used++];
    if (!inner || !sibling) return undefined;
    return isLeft ? nodeHash(inner, sibling, hash) : nodeHash(sibling, inner, hash);
  };
  const found = head(0, size);
  return found !== undefined && used === path.length && equalBytes(found, root);
}

/** Whether the tree of `newSize` leaves begins with that of `oldSize`; the proof is that of RFC 9162, 2.1.4. */
export function isConsistent(
  oldSize: number,
  oldRoot: Uint8Array,
  newSize: number,
  newRoot: Uint8Array,
  proof: readonly Uint8Array[],
): boolean {
  if (oldSize === 0 || oldSize > newSize) return false;
  if (oldSize === newSize) return proof.length === 0 && equalBytes(oldRoot, newRoot);
  let used = 0;
  // The heads of the old tree and of the new one, over the leaves from..to; `whole`: the old tree ends where these end,
  // and has not been cut yet, so that the verifier knows its head.
  const heads = (from: number, to: number, whole: boolean): [Uint8Array, Uint8Array] | undefined => {
    if (to === oldSize) {
      const head = whole ? oldRoot : proof[used++];
      return head && [head, head];
    }
    const middle = from + split(to - from);
    if (oldSize <= middle) {
      const inner = heads(from, middle, whole);
      const right = proof[used++];
      return inner && right && [inner[0], nodeHash(inner[1], right)];
    }
    const inner = heads(middle, to, false);
    const left = proof[used++];
    return inner && left && [nodeHash(left, inner[0]), nodeHash(left, inner[1])];
  };
  const found = heads(0, newSize, true);
  return (
    found !== undefined &&
    used === proof.length &&
    equalBytes(found[0], oldRoot) &&
    equalBytes(found[1], newRoot)
  );
}
