// What people type to name something outside the ledger, a bank's transfer or an account: the ledger has the digest of
// one form of it, so that it is recognised however it was written (docs/reference/formats.md, section 9).
import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesOf } from "../crypto/bytes.ts";
import type { DataDigest } from "../generated/messages.ts";
import { LedgerError } from "./problem.ts";

/** "T-17" of " ｔ – 17" */
export function referenceForm(text: string): string {
  const capitals = text.normalize("NFKC").toLowerCase().toUpperCase().normalize("NFKC");
  return withoutSpaces(capitals.replaceAll(/[\p{Pd}\u2212]/gu, "-"));
}

function withoutSpaces(text: string): string {
  const form = text.replaceAll(/[\p{Z}\p{Cc}\p{Cf}]/gu, "");
  if (form === "") throw new LedgerError("E_USAGE", "a reference is empty: name what it is about");
  return form;
}

/** Letters that gained a capital after Unicode 15.0, and unassigned code points outside the ideographic planes. */
const versionDependent = /[\u019b\u0264\ua7d3\ua7d5\u{10791}]|(?![\u{20000}-\u{3ffff}])\p{Cn}/u;

function stableForm(text: string, normalise = referenceForm): Uint8Array {
  const found = versionDependent.exec(text)?.[0].codePointAt(0);
  if (found === undefined) return bytesOf(normalise(text));
  const name = `U+${found.toString(16).toUpperCase().padStart(4, "0")}`;
  throw new LedgerError(
    "E_USAGE",
    `the character ${name} would make the digest depend on the Unicode version: remove or replace it`,
  );
}

export function referenceDigest(text: string): DataDigest {
  return { suite: 1, salted: false, digest: sha256(stableForm(text)) };
}

/** A network address is case-sensitive, so only its spaces are removed. */
export function addressDigest(text: string): DataDigest {
  return { suite: 1, salted: false, digest: sha256(stableForm(text, withoutSpaces)) };
}

/** Of the details of a bank account, under the 32 bytes that payee and settlement bank share. */
export function accountDigest(details: string, salt: Uint8Array): DataDigest {
  if (salt.length !== 32) throw new LedgerError("E_FORMAT", `a salt has 32 bytes, this one ${salt.length}`);
  return { suite: 1, salted: true, digest: hmac(sha256, salt, stableForm(details)) };
}
