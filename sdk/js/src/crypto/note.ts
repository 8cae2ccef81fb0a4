// Signed notes (c2sp.org/signed-note) with the timestamped signatures of c2sp.org/tlog-cosignature:
//
//   <text, ends in LF> LF { U+2014 SP <key name> SP base64(key id[4] || signature) LF }
//
// A key counts once, however often its line is repeated, and a bad signature of a known key condemns the whole note.
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesOf, concatBytes, fromBase64, toBase64, toHex } from "./bytes.ts";
import { isSignature, isValidKey } from "./ed25519.ts";
import { Fault, malformed } from "./fault.ts";
import { ByteReader } from "./reader.ts";

export const noteBytesMax = 256 * 1024;
const signaturesMax = 100;
export const cosignatureTimeMax = 2n ** 63n - 1n;
const dash = "\u2014 ";

/** "log" signs the text, "cosignature" a time and the text. */
export type SignerType = "log" | "cosignature";
const typeBytes: Readonly<Record<SignerType, number>> = { log: 1, cosignature: 4 };

export interface VerifierKey {
  readonly name: string;
  readonly type: SignerType;
  readonly key: Uint8Array;
  /** 8 hex digits of SHA-256(name || LF || type || key). */
  readonly id: string;
}

export interface NoteSignature {
  readonly name: string;
  readonly keyId: string;
  /** As the type of its key has it. */
  readonly signature: Uint8Array;
}

export interface Note {
  /** With its last line feed. */
  readonly text: string;
  readonly signatures: readonly NoteSignature[];
}

export interface NoteSigner {
  readonly key: VerifierKey;
  /** Of cosignatures, the newest; otherwise 0. */
  readonly timeS: bigint;
}

const typeAndKey = (type: SignerType, key: Uint8Array) => concatBytes(Uint8Array.of(typeBytes[type]), key);

export function verifierKey(name: string, type: SignerType, key: Uint8Array): VerifierKey {
  const digest = sha256(concatBytes(bytesOf(`${name}\n`), typeAndKey(type, key)));
  return { name, type, key, id: toHex(digest.subarray(0, 4)) };
}

export function formatVerifierKey({ name, type, key, id }: VerifierKey): string {
  return `${name}+${id}+${toBase64(typeAndKey(type, key))}`;
}

const unicodeSpace = /[\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;

/** Not empty, and without space, control character or plus. */
function isKeyName(name: string): boolean {
  return /^[!-*,-~\u0080-\u{10ffff}]+$/u.test(name) && name.isWellFormed() && !unicodeSpace.test(name);
}

/** `<name>+<id>+<base64 of type and key>`. */
export function parseVerifierKey(text: string): VerifierKey {
  const [name = "", id, ...rest] = text.split("+");
  if (id === undefined || rest.length === 0) throw malformed("verifier key: expected name+id+key");
  if (!isKeyName(name)) {
    throw malformed("verifier key: the name is empty or has spaces or control characters");
  }
  const bytes = fromBase64(rest.join("+"));
  if (!bytes) throw malformed(`verifier key of ${name}: the key is not base64`);
  const type = (["log", "cosignature"] as const).find((one) => typeBytes[one] === bytes[0]);
  if (!type) {
    throw malformed(`verifier key of ${name}: expected type 0x01 (Ed25519) or 0x04 (cosignature)`);
  }
  if (bytes.length !== 33) {
    throw malformed(`verifier key of ${name}: 32 bytes expected, ${bytes.length - 1} found`);
  }
  const parsed = verifierKey(name, type, bytes.slice(1));
  if (parsed.id !== id) throw malformed(`verifier key of ${name}: expected id ${parsed.id}, found ${id}`);
  if (!isValidKey(parsed.key)) {
    throw new Fault("invalid key", `verifier key of ${name}: not a point of the prime-order subgroup`);
  }
  return parsed;
}

function parseSignature(line: string): NoteSignature {
  if (!line.startsWith(dash))
    throw malformed("note: a signature line must begin with an em dash and a space");
  const space = line.indexOf(" ", dash.length);
  if (space < 0) throw malformed("note: a signature line must contain a key name, a space and base64");
  const name = line.slice(dash.length, space);
  if (!isKeyName(name)) throw malformed("note: a signature line has an invalid key name");
  const bytes = fromBase64(line.slice(space + 1));
  if (!bytes) throw malformed(`note: signature of ${name}: not base64`);
  if (bytes.length <= 4) throw malformed(`note: the signature of ${name} is truncated`);
  return { name, keyId: toHex(bytes.subarray(0, 4)), signature: bytes.slice(4) };
}

export function parseNote(text: string): Note {
  if (bytesOf(text).length > noteBytesMax) throw malformed(`note: more than ${noteBytesMax} bytes`);
  if (!text.isWellFormed()) throw malformed("note: not UTF-8");
  if ([...text].some((c) => c < " " && c !== "\n")) throw malformed("note: unexpected control character");
  const split = text.lastIndexOf("\n\n");
  if (split < 0) throw malformed("note: no empty line before the signatures");
  const lines = text.slice(split + 2).split("\n");
  const last = lines.pop();
  if (last !== "") throw malformed("note: missing final newline");
  if (lines.length === 0) throw malformed("note: no signature");
  if (lines.length > signaturesMax) throw malformed(`note: more than ${signaturesMax} signatures`);
  return { text: text.slice(0, split + 1), signatures: lines.map(parseSignature) };
}

/** What a cosignature signs. */
export function cosignatureMessage(text: string, timeS: bigint): Uint8Array {
  return bytesOf(`cosignature/v1\ntime ${timeS}\n${text}`);
}

/** `u64 time || signature`. */
export function parseCosignature(line: NoteSignature): { timeS: bigint; signature: Uint8Array } {
  if (line.signature.length !== 72) {
    throw new Fault("bad signature", `cosignature of ${line.name}: 72 bytes expected`);
  }
  const reader = new ByteReader(line.signature);
  const timeS = reader.u64();
  if (timeS > cosignatureTimeMax) {
    throw new Fault("bad signature", `cosignature of ${line.name}: the time exceeds 2^63 - 1`);
  }
  return { timeS, signature: reader.rest() };
}

function signerOf(note: Note, line: NoteSignature, key: VerifierKey): NoteSigner {
  const { timeS, signature } =
    key.type === "cosignature" ? parseCosignature(line) : { timeS: 0n, signature: line.signature };
  const message = key.type === "cosignature" ? cosignatureMessage(note.text, timeS) : bytesOf(note.text);
  if (!isSignature(signature, message, key.key)) {
    throw new Fault("bad signature", `note: the signature of ${key.name} does not verify`);
  }
  return { key, timeS };
}

/** The known keys that signed, each once, in the order of `keys`. Lines of others say nothing. */
export function verifyNote(note: Note, keys: readonly VerifierKey[]): NoteSigner[] {
  const signers = new Map<VerifierKey, NoteSigner>();
  for (const line of note.signatures) {
    const key = keys.find(({ name, id }) => name === line.name && id === line.keyId);
    if (!key) continue;
    const signer = signerOf(note, line, key);
    const before = signers.get(key);
    if (!before || before.timeS < signer.timeS) signers.set(key, signer);
  }
  if (signers.size === 0) {
    throw new Fault(
      "unknown key",
      `note: none of its ${note.signatures.length} signatures is by a known key`,
    );
  }
  return keys.flatMap((key) => signers.get(key) ?? []);
}
