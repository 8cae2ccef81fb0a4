// A seed is a private key in memory: the 32 bytes of an Ed25519 key, or the byte 1 followed by the 32 bytes of an SM2 key.
// It thus carries its scheme through every function that takes a Uint8Array, and its holder can overwrite it.
import { randomBytes } from "@noble/hashes/utils.js";
import { concatBytes } from "../crypto/bytes.ts";
import type { SignatureScheme } from "../crypto/scheme.ts";
import { isPrivateKey } from "../crypto/sm2.ts";
import { LedgerError } from "../values/problem.ts";

const sm2Mark = 1;

/** Overwrites `secret`. Returns undefined if it is not an SM2 private key. */
export function toSm2Seed(secret: Uint8Array): Uint8Array | undefined {
  const seed = isPrivateKey(secret) ? concatBytes(Uint8Array.of(sm2Mark), secret) : undefined;
  secret.fill(0);
  return seed;
}

/** A view of the SM2 private key in a seed, or undefined for any other seed. */
export function sm2SecretOf(seed: Uint8Array): Uint8Array | undefined {
  return seed.length === 33 && seed[0] === sm2Mark ? seed.subarray(1) : undefined;
}

/** Generates a private key. SM2 keys require rules 4. */
export function newSeed(scheme: SignatureScheme = "ed25519"): Uint8Array {
  if (scheme === "ed25519") return randomBytes(32);
  if (scheme === "sm2") return toSm2Seed(randomBytes(32)) ?? newSeed(scheme);
  throw new LedgerError("E_USAGE", `unknown signature scheme ${scheme}; use "ed25519" or "sm2"`);
}
