// A key is either a seed, or a signer that keeps the secret elsewhere.
import { concatBytes, toHex } from "../crypto/bytes.ts";
import { DerReader, integer, sequence } from "../crypto/der.ts";
import * as ed25519 from "../crypto/ed25519.ts";
import { isMemberSignature } from "../crypto/member_signature.ts";
import { type SignatureScheme, signatureBytes } from "../crypto/scheme.ts";
import * as sm2 from "../crypto/sm2.ts";
import { LedgerError } from "../values/problem.ts";
import { sm2SecretOf } from "./seed.ts";

/** A key held by an HSM, a key management service or WebCrypto. */
export interface Signer {
  /** Selects the scheme: a raw 32-byte Ed25519 key, or an SM2 point of 33 or 65 bytes (SEC 1). */
  readonly publicKey: Uint8Array;
  /**
   * Ed25519: returns the 64-byte signature of the message, without prehashing.
   * SM2: signs with SM3 and the identifier 1234567812345678, and returns DER or the 64 bytes `r || s`.
   */
  sign(message: Uint8Array<ArrayBuffer>): Uint8Array | ArrayBuffer | Promise<Uint8Array | ArrayBuffer>;
}

export type SigningKey = Uint8Array | Signer;

function isSigner(key: SigningKey): key is Signer {
  if (typeof key === "function")
    throw new LedgerError("E_USAGE", "a signing function needs its public key; pass { publicKey, sign }");
  return typeof key === "object" && "sign" in key;
}

export function keyScheme(key: SigningKey): SignatureScheme {
  const isSm2 = isSigner(key) ? pointOf(key).length > 32 : sm2SecretOf(key) !== undefined;
  return isSm2 ? "sm2" : "ed25519";
}

/** The 32 bytes that identify the key on the ledger. */
export function publicKey(key: SigningKey): Uint8Array {
  if (isSigner(key)) return pointOf(key).slice(-32);
  const secret = sm2SecretOf(key);
  return secret ? sm2.publicPoint(secret).slice(1) : ed25519.publicKey(key);
}

/** The compressed point: 32 bytes for Ed25519, and 33 for SM2. */
function pointOf({ publicKey: given }: Signer): Uint8Array {
  const point = ArrayBuffer.isView(given) && (ed25519.isValidKey(given) ? given : sm2.compressed(given));
  if (point) return point;
  throw new LedgerError(
    "E_USAGE",
    "the signer's publicKey must be a Uint8Array with a raw 32-byte Ed25519 key, or an SM2 point of 33 or 65 bytes",
  );
}

function sign(message: Uint8Array, seed: Uint8Array): Uint8Array {
  const secret = sm2SecretOf(seed);
  return secret ? sm2.sign(message, secret) : ed25519.sign(message, seed);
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
  const isSm2 = keyScheme(key) === "sm2";
  // Both are copied, because the signer may reuse or transfer its buffers.
  const result = new Uint8Array(await key.sign(message.slice())).slice();
  if (!isSm2 && result.length !== signatureBytes.ed25519)
    throw malformed(result, "the raw 64-byte signature");
  const signature = isSm2 ? concatBytes(pointOf(key).subarray(0, 1), sm2Scalars(result)) : result;
  if (isMemberSignature(signature, message, expected)) return signature;
  const mode = isSm2 ? `SM3 and the identifier ${sm2.userId}` : "without prehashing";
  throw new LedgerError(
    "E_SIG",
    `the signer's signature does not match the public key ${toHex(expected)}; check that it uses this key, ${mode}`,
  );
}

/** Converts a signer's result to `r || s`. */
function sm2Scalars(result: Uint8Array): Uint8Array {
  if (result.length === 64) return result;
  const pair = new DerReader(result, () => malformed(result, "DER or the 64 bytes r || s")).take(sequence);
  // DER omits leading zeros, and may add one as the sign.
  const scalar = () => concatBytes(new Uint8Array(32), pair.bytes(integer)).subarray(-32);
  return concatBytes(scalar(), scalar());
}

const malformed = ({ length }: Uint8Array, expected: string) =>
  new LedgerError("E_SIG", `the signer returned ${length} bytes; it must return ${expected}`);
