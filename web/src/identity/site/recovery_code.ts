// An officer key on paper: 16 random bytes, the signature scheme and a checksum, in Crockford's Base32.

import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes, randomBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import { base32crockford } from "@scure/base";
import type { SignatureScheme } from "circula";
import { orUndefined } from "../../or_undefined.ts";

const secretBytes = 16;
const sm2Mark = 1;

const encode = (body: Uint8Array) => base32crockford.encode(concatBytes(body, sha256(body).subarray(0, 3)));

/** Its 8 groups. */
export function newRecoveryCode(scheme: SignatureScheme): string[] {
  const body = concatBytes(randomBytes(secretBytes), Uint8Array.of(scheme === "sm2" ? sm2Mark : 0));
  return encode(body).match(/.{4}/g) ?? [];
}

/** Accepts any case and separators, full-width characters, and the letters that resemble 0 and 1. */
export const tidyCode = (typed: string) =>
  typed
    .normalize("NFKC")
    .toUpperCase()
    .replaceAll(/[^\p{L}\d]/gu, "")
    .replaceAll("O", "0")
    .replaceAll(/[IL]/g, "1");

/** Undefined for a mistyped code. */
export function recoverySeed(typed: string): Uint8Array | undefined {
  const code = tidyCode(typed);
  const body = orUndefined(() => base32crockford.decode(code).subarray(0, secretBytes + 1));
  if (!body || encode(body) !== code) return undefined;
  const key = hkdf(sha256, body, undefined, utf8ToBytes("circula recovery code"), 32);
  return body[secretBytes] === sm2Mark ? concatBytes(Uint8Array.of(sm2Mark), key) : key;
}
