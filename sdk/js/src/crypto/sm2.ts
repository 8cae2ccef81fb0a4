// SM2 under the ledger's acceptance rule (docs/reference/formats.md, section 1). A key is the x coordinate of its point, and
// a signature is `prefix || r || s`, where `prefix || key` is the compressed point of SEC 1.
import { hexToBytes } from "@noble/hashes/utils.js";
import { sm2, sm3 as sm3Hex } from "sm-crypto-v2";
import { concatBytes, toHex } from "./bytes.ts";
import { orUndefined } from "./fault.ts";
import { isSm2Signature } from "./scheme.ts";

const order = 0xfffffffe_ffffffff_ffffffff_ffffffff_7203df6b_21c6052b_53bbf409_39d54123n;
export const userId = "1234567812345678";

const numberOf = (bytes: Uint8Array) => BigInt(`0x${toHex(bytes)}`);
const isScalar = (value: bigint) => value >= 1n && value < order;
const digestOf = (message: Uint8Array, point: Uint8Array) =>
  hexToBytes(sm2.getHash(message, toHex(point), userId));

export const sm3 = (data: Uint8Array): Uint8Array => hexToBytes(sm3Hex(data));

/** Accepts a compressed or uncompressed point. Returns undefined if it is not on the curve. */
export function compressed(point: Uint8Array): Uint8Array | undefined {
  const hex = toHex(point);
  if (!orUndefined(() => sm2.verifyPublicKey(hex))) return undefined;
  return hexToBytes(point.length === 33 ? hex : sm2.compressPublicKeyHex(hex));
}

export function isSignature(signature: Uint8Array, message: Uint8Array, key: Uint8Array): boolean {
  if (!isSm2Signature(signature) || key.length !== 32) return false;
  const point = compressed(concatBytes(signature.subarray(0, 1), key));
  const r = numberOf(signature.subarray(1, 33));
  const s = numberOf(signature.subarray(33));
  if (!point || !isScalar(r) || !isScalar(s) || r + s === order) return false;
  const digest = digestOf(message, point);
  // The library would accept the point at infinity, as if its x were 0.
  if (r === numberOf(digest) % order) return false;
  return sm2.doVerifySignature(digest, toHex(signature.subarray(1)), toHex(point));
}

/** Signing divides by d + 1, which excludes n - 1. */
export function isPrivateKey(secret: Uint8Array): boolean {
  return secret.length === 32 && isScalar(numberOf(secret)) && numberOf(secret) !== order - 1n;
}

/** The compressed point of a private key. */
export function publicPoint(secret: Uint8Array): Uint8Array {
  return hexToBytes(sm2.compressPublicKeyHex(sm2.getPublicKeyFromPrivateKey(toHex(secret))));
}

/** Randomised: each call returns a different signature. */
export function sign(message: Uint8Array, secret: Uint8Array): Uint8Array {
  const point = publicPoint(secret);
  return concatBytes(
    point.subarray(0, 1),
    hexToBytes(sm2.doSignature(digestOf(message, point), toHex(secret))),
  );
}
