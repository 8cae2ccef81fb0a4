// Ids of the objects that records create: 16 bytes, written as a prefix, "-" and 26 characters (docs/reference/formats.md,
// section 9). The prefix says what the id is of, and is no part of it.
import { bigEndian, toHex } from "../crypto/bytes.ts";
import { objectKinds } from "../generated/values.ts";
import { LedgerError } from "./problem.ts";

export type ObjectKind = keyof typeof objectKinds;

const idBytes = 16;
const alphabet = "0123456789abcdefghjkmnpqrstvwxyz";
const letters = new RegExp(`^[${alphabet}]{26}$`);
const spareBits = 2n; // 26 characters have 130 bits
const kindOf = new Map(
  Object.entries(objectKinds).map(([kind, prefix]) => [prefix as string, kind as ObjectKind]),
);

/** "as-7k2m4q…" of an asset. */
export function objectText(kind: ObjectKind, id: Uint8Array): string {
  if (id.length !== idBytes) throw new LedgerError("E_FORMAT", `the id must be 16 bytes, not ${id.length}`);
  const digits = (BigInt(`0x${toHex(id)}`) << spareBits).toString(32).padStart(26, "0");
  return `${objectKinds[kind]}-${Array.from(digits, (digit) => alphabet[Number.parseInt(digit, 32)]).join("")}`;
}

export function parseObjectId(text: string): { kind: ObjectKind; id: Uint8Array } {
  const dash = text.indexOf("-");
  const kind = kindOf.get(text.slice(0, Math.max(dash, 0)));
  const id = kind && bytesOf(text.slice(dash + 1));
  if (!kind || !id)
    throw new LedgerError("E_FORMAT", `expected an object id such as as-..., found "${text}"`);
  return { kind, id };
}

/** The 16 bytes of an id that must be of this kind. */
export function objectId(kind: ObjectKind, text: string): Uint8Array {
  const found = parseObjectId(text);
  if (found.kind === kind) return found.id;
  throw new LedgerError("E_FORMAT", `expected an id that starts with ${objectKinds[kind]}-, found "${text}"`);
}

function bytesOf(characters: string): Uint8Array | undefined {
  if (!letters.test(characters)) return undefined;
  const bits = Array.from(characters).reduce(
    (sum, letter) => (sum << 5n) | BigInt(alphabet.indexOf(letter)),
    0n,
  );
  return bits & ((1n << spareBits) - 1n) ? undefined : bigEndian(bits >> spareBits, idBytes);
}
