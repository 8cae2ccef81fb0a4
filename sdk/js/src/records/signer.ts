// A key is either a 32-byte seed, or a signer that keeps the secret elsewhere.
import { toHex } from "../crypto/bytes.ts";
import { isSignature, isValidKey, publicKey as publicKeyOfSeed, sign } from "../crypto/ed25519.ts";
import { LedgerError } from "../values/problem.ts";

/** A key held by an HSM, a key management service or WebCrypto. */
export interface Signer {
  /** The raw 32-byte Ed25519 public key. */
  readonly publicKey: Uint8Array;
  /** Returns the 64-byte Ed25519 signature of the message, without prehashing. */
  sign(message: Uint8Array<ArrayBuffer>): Uint8Array | ArrayBuffer | Promise<Uint8Array | ArrayBuffer>;
}

export type SigningKey = Uint8Array | Signer;

function isSigner(key: SigningKey): key is Signer {
  if (typeof key === "function")
    throw new LedgerError("E_USAGE", "a signing function needs its public key; pass { publicKey, sign }");
  return typeof key === "object" && "sign" in key;
}

export function publicKey(key: SigningKey): Uint8Array {
  if (!isSigner(key)) return publicKeyOfSeed(key);
  if (ArrayBuffer.isView(key.publicKey) && isValidKey(key.publicKey)) return key.publicKey;
  throw new LedgerError(
    "E_USAGE",
    "the signer's publicKey must be a Uint8Array with a raw 32-byte Ed25519 key",
  );
}

/** Signs for the synchronous function `caller`, which cannot wait for a signer. */
export function signWithSeed(message: Uint8Array, seed: Uint8Array, caller: string): Uint8Array {
  if (isSigner(seed))
    throw new LedgerError("E_USAGE", `${caller}() requires a seed; with a signer, use ${caller}Async()`);
  return sign(message, seed);
}

/** Verifies a signer's result (E_SIG). The signer's own errors propagate unchanged. */
export async function signWithKey(message: Uint8Array, key: SigningKey): Promise<Uint8Array> {
  if (!isSigner(key)) return sign(message, key);
  const expected = publicKey(key);
  // Both are copied, because the signer may reuse or transfer its buffers.
  const signature = new Uint8Array(await key.sign(message.slice())).slice();
  if (signature.length !== 64)
    throw new LedgerError(
      "E_SIG",
      `the signer returned ${signature.length} bytes; it must return the raw 64-byte signature`,
    );
  if (isSignature(signature, message, expected)) return signature;
  throw new LedgerError(
    "E_SIG",
    `the signer's signature does not match the public key ${toHex(expected)}; check that it uses this key, without prehashing`,
  );
}
