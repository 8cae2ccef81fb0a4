// Ed25519 under the one rule of the ledger (docs/reference/formats.md, section 1): a key is a canonical point of the prime-order
// subgroup, and (R, S) is valid when S is below the order and the encoding of [S]B - [k]A is R, byte for byte. The
// library's own verify() accepts more, in each of its modes.
import { getPublicKey, hashes, Point, sign as signWith } from "@noble/ed25519";
import { sha512 } from "@noble/hashes/sha2.js";
import { bytesToHex, concatBytes } from "@noble/hashes/utils.js";
import { orUndefined } from "./fault.ts";

hashes.sha512 = (message) => sha512(message);

const order = 2n ** 252n + 27742317777372353535851937790883648493n;
const validKeysMax = 1024;
const validKeys = new Map<string, Point>();
// All proofs that a page gets at one time end in one checkpoint.
const goodSignaturesMax = 1024;
const goodSignatures = new Set<string>();

const isSame = (a: Uint8Array, b: Uint8Array) => a.length === b.length && a.every((byte, i) => byte === b[i]);

function littleEndian(bytes: Uint8Array): bigint {
  return BigInt(`0x${bytesToHex(bytes.toReversed())}`);
}

function pointOf(key: Uint8Array): Point | undefined {
  const name = bytesToHex(key);
  const known = validKeys.get(name);
  if (known || key.length !== 32) return known;
  const point = orUndefined(() => Point.fromBytes(key));
  if (!point || point.isSmallOrder() || !point.isTorsionFree() || !isSame(point.toBytes(), key))
    return undefined;
  if (validKeys.size === validKeysMax) validKeys.clear();
  validKeys.set(name, point);
  return point;
}

/** For the base point, the library first builds a table, which costs as much as ten products without it. */
function timesBase(scalar: bigint): Point {
  if (goodSignatures.size >= 10) return Point.BASE.multiplyUnsafe(scalar);
  return Point.BASE.negate().multiplyUnsafe(scalar).negate();
}

export function isValidKey(key: Uint8Array): boolean {
  return pointOf(key) !== undefined;
}

export function isSignature(signature: Uint8Array, message: Uint8Array, key: Uint8Array): boolean {
  const point = pointOf(key);
  if (!point || signature.length !== 64) return false;
  const r = signature.subarray(0, 32);
  const s = littleEndian(signature.subarray(32));
  if (s >= order) return false;
  const k = littleEndian(sha512(concatBytes(r, key, message))) % order;
  const name = `${k} ${s}`; // nobody finds another signature with both
  if (goodSignatures.has(name)) return true;
  // A difference of points of prime order is one too, and what encodes it is canonical: only zero is left to refuse.
  const found = timesBase(s).subtract(point.multiplyUnsafe(k));
  if (found.is0() || !isSame(found.toBytes(), r)) return false;
  if (goodSignatures.size === goodSignaturesMax) goodSignatures.clear();
  goodSignatures.add(name);
  return true;
}

/** `seed` has 32 bytes. */
export function publicKey(seed: Uint8Array): Uint8Array {
  return getPublicKey(seed);
}

export function sign(message: Uint8Array, seed: Uint8Array): Uint8Array {
  return signWith(message, seed);
}
