// The encryption of an account's keys, as docs/reference/portal.md specifies it.

import { hkdf } from "@noble/hashes/hkdf.js";
import { scryptAsync } from "@noble/hashes/scrypt.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, concatBytes, hexToBytes, randomBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import { base64urlnopad } from "@scure/base";

export interface StoredKey {
  readonly usage: string | undefined;
  readonly seed: Uint8Array;
}

/** The portal receives `token`, and never `key`. */
export interface Credential {
  readonly token: string;
  readonly key: Uint8Array;
}

const nonceBytes = 12;

export const newSecret = () => bytesToHex(randomBytes(32));

export async function passwordCredential(password: string, salt: string): Promise<Credential> {
  const cost = { N: 65_536, r: 8, p: 2, dkLen: 64 };
  const derived = await scryptAsync(password.normalize("NFKC"), hexToBytes(salt), cost);
  return { key: derived.subarray(0, 32), token: bytesToHex(derived.subarray(32)) };
}

export function deviceCredential(secret: string): Credential {
  const derived = hkdf(sha256, hexToBytes(secret), undefined, utf8ToBytes("circula site device"), 64);
  return { token: bytesToHex(derived.subarray(0, 32)), key: derived.subarray(32) };
}

async function aesGcm(
  operation: "encrypt" | "decrypt",
  key: Uint8Array,
  nonce: Uint8Array,
  data: Uint8Array,
) {
  const imported = await crypto.subtle.importKey("raw", key.slice(), "AES-GCM", false, [operation]);
  return new Uint8Array(
    await crypto.subtle[operation]({ name: "AES-GCM", iv: nonce.slice() }, imported, data.slice()),
  );
}

/** Empty without keys. */
export async function seal(keys: readonly StoredKey[], { key }: Credential): Promise<string> {
  if (keys.length === 0) return "";
  const text = JSON.stringify(keys.map(({ usage, seed }) => ({ usage, seed: bytesToHex(seed) })));
  const nonce = randomBytes(nonceBytes);
  return base64urlnopad.encode(concatBytes(nonce, await aesGcm("encrypt", key, nonce, utf8ToBytes(text))));
}

export async function unseal(sealed: string, { key }: Credential): Promise<StoredKey[]> {
  if (!sealed) return [];
  const bytes = base64urlnopad.decode(sealed);
  const text = await aesGcm("decrypt", key, bytes.subarray(0, nonceBytes), bytes.subarray(nonceBytes));
  const keys: Record<"usage" | "seed", string>[] = JSON.parse(new TextDecoder().decode(text));
  return keys.map(({ usage, seed }) => ({ usage, seed: hexToBytes(seed) }));
}
