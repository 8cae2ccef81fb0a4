// Private keys as `circula key new` writes them: PKCS#8 in PEM (RFC 8410, RFC 5915), optionally encrypted with PBES2 (RFC 8018).
// A file can contain several keys, each after lines such as "Usage: cdo", which PEM readers skip (RFC 7468, section 5.2).
// Nothing here keeps a key, or uses WebCrypto's ciphers, which pages opened from a disk or over plain HTTP may not have.
import { cbc } from "@noble/ciphers/aes.js";
import { pbkdf2Async } from "@noble/hashes/pbkdf2.js";
import { sha256, sha512 } from "@noble/hashes/sha2.js";
import { hexToBytes, randomBytes } from "@noble/hashes/utils.js";
import { bigEndian, bytesOf, fromBase64, toBase64, toHex } from "../crypto/bytes.ts";
import { DerReader, der, identifier, integer, nothing, octets, sequence } from "../crypto/der.ts";
import { LedgerError } from "../values/problem.ts";
import { sm2SecretOf, toSm2Seed } from "./seed.ts";
import { publicKey } from "./signer.ts";

const fileCharactersMax = 16 * 1024; // a key has about 120 characters, encrypted about 320
const roundsWritten = 600_000; // as `circula key new --encrypt`
const roundsMax = 5_000_000; // a hostile file could ask for hours

// Object identifiers, without their tag and length.
const ed25519 = "2b6570";
const ecPublicKey = "2a8648ce3d0201";
const sm2 = "2a811ccf5501822d";
const pbes2 = "2a864886f70d01050d";
const pbkdf2 = "2a864886f70d01050c";
const hmacSha256 = "2a864886f70d0209";
const aes256 = "60864801650304012a";
const hashes = new Map<string, typeof sha256 | typeof sha512>([
  [hmacSha256, sha256],
  ["2a864886f70d020b", sha512],
]);
const aesKeyBytes = new Map([
  [aes256, 32],
  ["608648016503040116", 24],
  ["608648016503040102", 16],
]);

export interface StoredKey {
  readonly seed: Uint8Array;
  /** The usage that the file states, such as "cdo". It is neither encrypted nor authenticated. */
  readonly usage?: string | undefined;
}

interface Block {
  readonly label: string;
  readonly content: Uint8Array;
}

/** Encryption keys by their derivation parameters, so that keys with one salt cost one derivation. */
type Derived = Map<string, Uint8Array>;

/** Whether this is a file from `circula key link`, which contains no private key. */
export function isExternalKey(text: string): boolean {
  return text.includes('"circula-external-key-1"');
}

/** Whether a passphrase is needed. */
export function isEncryptedKey(pem: string): boolean {
  return firstBlock(pem).label === "ENCRYPTED PRIVATE KEY";
}

/**
 * The seed of an Ed25519 or SM2 key. E_KEY_FILE: it is no such file, or the passphrase is missing or wrong.
 * An encrypted key takes about a second to open, on purpose; the page stays responsive meanwhile.
 */
export async function readKeyFile(pem: string, passphrase?: string): Promise<Uint8Array> {
  const [seed] = await openBlocks([firstBlock(pem)], passphrase);
  return seed as Uint8Array;
}

/** Like readKeyFile(), but returns every key of the file. */
export async function readAllKeys(pem: string, passphrase?: string): Promise<StoredKey[]> {
  const parts = pem
    .split(/(?<=-----END [A-Z ]*PRIVATE KEY-----)/)
    .filter((part) => part.includes("PRIVATE KEY"));
  const blocks = [firstBlock(pem), ...parts.slice(1).map(firstBlock)];
  const seeds = await openBlocks(blocks, passphrase);
  return seeds.map((seed, at) => ({ seed, usage: /^Usage: ([a-z]+)\s*$/m.exec(parts[at] ?? "")?.[1] }));
}

/** Encrypts keys with one passphrase. Each block is a complete key file for OpenSSL and the command line. */
export async function writeKeyFile(keys: readonly StoredKey[], passphrase: string): Promise<string> {
  if (!passphrase) throw unusable("a passphrase is needed");
  const salt = randomBytes(16);
  const key = await pbkdf2Async(sha256, bytesOf(passphrase), salt, { c: roundsWritten, dkLen: 32 });
  const derivation = algorithm(
    pbkdf2,
    der(
      sequence,
      der(octets, salt),
      der(integer, bigEndian(roundsWritten, 3)),
      algorithm(hmacSha256, der(nothing)),
    ),
  );
  const blocks = keys.map(({ seed, usage }) => {
    const vector = randomBytes(16);
    const plain = privateKeyInfo(seed);
    const scheme = algorithm(pbes2, der(sequence, derivation, algorithm(aes256, der(octets, vector))));
    const file = der(sequence, scheme, der(octets, cbc(key, vector).encrypt(plain)));
    plain.fill(0);
    const lines = toBase64(file).replaceAll(/.{1,64}/g, "$&\n");
    const heading = `${usage ? `Usage: ${usage}\n` : ""}Public key: ${toHex(publicKey(seed))}\n`;
    return `${heading}-----BEGIN ENCRYPTED PRIVATE KEY-----\n${lines}-----END ENCRYPTED PRIVATE KEY-----\n`;
  });
  key.fill(0);
  return blocks.join("\n");
}

const algorithm = (id: string, ...parameters: Uint8Array[]) =>
  der(sequence, der(identifier, hexToBytes(id)), ...parameters);

function privateKeyInfo(seed: Uint8Array): Uint8Array {
  const version = (number: number) => der(integer, Uint8Array.of(number));
  const secret = sm2SecretOf(seed);
  const [type, key] = secret
    ? [
        algorithm(ecPublicKey, der(identifier, hexToBytes(sm2))),
        der(sequence, version(1), der(octets, secret)),
      ]
    : [algorithm(ed25519), der(octets, seed)];
  return der(sequence, version(0), type, der(octets, key));
}

async function openBlocks(blocks: readonly Block[], passphrase: string | undefined): Promise<Uint8Array[]> {
  const derived: Derived = new Map();
  const seeds: Uint8Array[] = [];
  try {
    for (const block of blocks) seeds.push(await openBlock(block, passphrase, derived));
    return seeds;
  } finally {
    for (const key of derived.values()) key.fill(0);
  }
}

async function openBlock({ label, content }: Block, passphrase: string | undefined, derived: Derived) {
  if (label === "PRIVATE KEY") return seedOf(content);
  if (label !== "ENCRYPTED PRIVATE KEY") throw unusable(`expected PRIVATE KEY, found ${label}`);
  if (!passphrase) throw unusable("it is encrypted; a passphrase is needed");
  return seedOf(await decrypt(content, passphrase, derived));
}

function firstBlock(pem: string): Block {
  if (pem.length > fileCharactersMax) throw unusable(`more than ${fileCharactersMax} characters`);
  if (isExternalKey(pem)) throw unusable("its key is held by an external signer; pass a Signer instead");
  // `openssl ecparam -genkey` writes the curve's parameters before the key.
  const [, label, text = ""] =
    /-----BEGIN (?!\w+ PARAMETERS)([A-Z0-9 ]+)-----([^-]*)-----END \1-----/.exec(pem) ?? [];
  const content = fromBase64(text.replaceAll(/\s/g, ""));
  if (label === undefined || !content) throw unusable('missing PEM block "-----BEGIN PRIVATE KEY-----"');
  return { label, content };
}

function seedOf(plain: Uint8Array): Uint8Array {
  const info = readerOf(plain).take(sequence);
  info.take(integer);
  const type = info.take(sequence);
  const id = toHex(type.bytes(identifier));
  const curve = type.next() === identifier && toHex(type.bytes(identifier));
  if (id === ed25519) return ed25519SeedOf(info.take(octets));
  // Some writers use the curve's identifier for the algorithm too.
  if (curve === sm2 && (id === ecPublicKey || id === sm2)) return sm2SeedOf(info.take(octets).take(sequence));
  throw unusable("expected an Ed25519 or SM2 key");
}

function ed25519SeedOf(key: DerReader): Uint8Array {
  const seed = key.bytes(octets);
  if (seed.length !== 32) throw unusable("expected a 32-byte Ed25519 key");
  return seed;
}

function sm2SeedOf(key: DerReader): Uint8Array {
  key.take(integer);
  const seed = toSm2Seed(key.bytes(octets));
  if (!seed) throw unusable("expected a 32-byte SM2 key between 1 and n - 2");
  return seed;
}

async function decrypt(encrypted: Uint8Array, passphrase: string, derived: Derived): Promise<Uint8Array> {
  const file = readerOf(encrypted).take(sequence);
  const scheme = file.take(sequence);
  const content = file.bytes(octets);
  if (toHex(scheme.bytes(identifier)) !== pbes2) throw unsupported();
  const parameters = scheme.take(sequence);
  const derivation = parameters.take(sequence);
  const cipher = parameters.take(sequence);
  const keyBytes = aesKeyBytes.get(toHex(cipher.bytes(identifier)));
  const vector = cipher.bytes(octets);
  if (toHex(derivation.bytes(identifier)) !== pbkdf2 || keyBytes === undefined) throw unsupported();
  const settings = derivation.bytes(sequence);
  const { salt, rounds, hash } = readDerivation(readerOf(settings));
  const id = `${keyBytes} ${toHex(settings)}`;
  const key =
    derived.get(id) ?? (await pbkdf2Async(hash, bytesOf(passphrase), salt, { c: rounds, dkLen: keyBytes }));
  derived.set(id, key);
  try {
    return cbc(key, vector).decrypt(content);
  } catch {
    throw unusable("the passphrase does not open it");
  }
}

function readDerivation(parameters: DerReader) {
  const salt = parameters.bytes(octets);
  const rounds = Number(`0x${toHex(parameters.bytes(integer))}`);
  if (!(rounds >= 1 && rounds <= roundsMax))
    throw unusable(`it asks for ${rounds} rounds, at most ${roundsMax} are made`);
  if (parameters.next() === integer) parameters.take(integer); // the length of the key, which the cipher says, too
  const hash =
    parameters.next() === sequence && hashes.get(toHex(parameters.take(sequence).bytes(identifier)));
  if (!hash) throw unsupported();
  return { salt, rounds, hash };
}

const readerOf = (bytes: Uint8Array) =>
  new DerReader(bytes, (cause) =>
    unusable(cause === "truncated" ? "it is cut short" : "its content is not PKCS#8"),
  );

function unsupported(): LedgerError {
  const command = "openssl pkcs8 -topk8 -v2 aes-256-cbc -v2prf hmacWithSHA256";
  return unusable(`it is encrypted in a way that is not known here; write it again with: ${command}`);
}

function unusable(detail: string): LedgerError {
  return new LedgerError("E_KEY_FILE", `the key file cannot be used: ${detail}`);
}
