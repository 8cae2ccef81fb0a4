// An API has no file, so its asset takes the digest of its address as the content digest (docs/reference/formats.md).
import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, hexToBytes, utf8ToBytes } from "@noble/hashes/utils.js";

/** The form that is hashed. Undefined unless the text is SCHEME://HOST…, without a user name or password. */
export function normalApiAddress(text: string): string | undefined {
  const address = text.replace(/#.*/s, "").replace(/[\p{Z}\p{Cc}\p{Cf}]/gu, "");
  const [, origin, path, query] = /^([a-z\d+.-]+:\/\/[^/?@]+)(\/[^?]*)?(\?.*)?$/i.exec(address) ?? [];
  if (!origin) return undefined;
  const host = origin
    .replace(/[A-Z]/g, (letter) => letter.toLowerCase())
    .replace(/^(http:.*):80$|^(https:.*):443$/, "$1$2");
  return host + (path ?? "").replace(/\/+$/, "") + (query ?? "");
}

/** `salt` is in hex, and empty for a plain digest. */
export function apiDigest(normalAddress: string, salt: string) {
  const bytes = utf8ToBytes(normalAddress);
  const digest = salt ? hmac(sha256, hexToBytes(salt), bytes) : sha256(bytes);
  return { suite: 1, salted: Boolean(salt), digest: bytesToHex(digest) };
}
