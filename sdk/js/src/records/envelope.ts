// Envelopes: records with the signatures of all who stand in them, as they are sent (docs/reference/formats.md, sections 3 and 4).
// The bytes are kept as they came: a written-again envelope is another one.
import { sha256 } from "@noble/hashes/sha2.js";
import { equalBytes, toHex } from "../crypto/bytes.ts";
import { isMemberSignature } from "../crypto/member_signature.ts";
import { includesSm2, schemeOfSignature } from "../crypto/scheme.ts";
import { Envelope } from "../generated/messages.ts";
import { LedgerError } from "../values/problem.ts";
import { decode, encode } from "../wire/message.ts";
import { checkRecord, distinct, inForm, type LedgerRecord, readRecord } from "./record.ts";
import { keyScheme, publicKey, type SigningKey, signWithKey, signWithSeed } from "./signer.ts";
import { envelopeStatements, type Statements } from "./statement.ts";

export const recordsMax = 4096;
const envelopeBytesMax = 1024 * 1024;
const signaturesMax = 32;

const suiteOf = (signatures: readonly { signature: Uint8Array }[]) => (includesSm2(signatures) ? 2 : 1);

export interface SignedEnvelope {
  bytes: Uint8Array;
  /** Of the chain that it was signed for. */
  chainId: Uint8Array;
  /** Of what was signed. */
  id: Uint8Array;
  /** Of the bytes. */
  bodyHash: Uint8Array;
  records: LedgerRecord[];
  /** Public keys of all who signed, ascending. */
  keys: Uint8Array[];
}

/** Who must sign: authors and signers, ascending. */
export function keysOf(records: readonly LedgerRecord[]): Uint8Array[] {
  return distinct(records.flatMap(({ fields }) => [fields.author, ...fields.signers]));
}

/** The envelope of these records, signed with `seeds`: one for each author and signer, in any order. */
export function sealEnvelope(
  chainId: Uint8Array,
  records: readonly Uint8Array[],
  seeds: readonly Uint8Array[],
): SignedEnvelope {
  const statements = envelopeStatements(
    chainId,
    records.map((bytes) => readRecord(bytes)),
  );
  const signatures = seeds.map((seed) => ({
    key: publicKey(seed),
    signature: signWithSeed(statements[keyScheme(seed)], seed, "sealEnvelope"),
  }));
  return joinEnvelope(chainId, records, signatures);
}

/** Like sealEnvelope(), but also accepts signers. Calls them one at a time, because they may share a device. */
export async function sealEnvelopeAsync(
  chainId: Uint8Array,
  records: readonly Uint8Array[],
  keys: readonly SigningKey[],
): Promise<SignedEnvelope> {
  const statements = envelopeStatements(
    chainId,
    records.map((bytes) => readRecord(bytes)),
  );
  const signatures = [];
  for (const key of keys)
    signatures.push({ key: publicKey(key), signature: await signWithKey(statements[keyScheme(key)], key) });
  return joinEnvelope(chainId, records, signatures);
}

/** The same with signatures that were made elsewhere. */
export function joinEnvelope(
  chainId: Uint8Array,
  records: readonly Uint8Array[],
  signatures: readonly { key: Uint8Array; signature: Uint8Array }[],
): SignedEnvelope {
  const ordered = signatures.toSorted((a, b) => (toHex(a.key) < toHex(b.key) ? -1 : 1));
  const message = {
    suite: suiteOf(signatures),
    records,
    signatures: ordered.map(({ key, signature }) => ({ public_key: key, signature })),
  };
  return readEnvelope(encode(Envelope, message), chainId);
}

/** Checks form, limits, signers and signatures. E_SIZE, E_CANONICAL, E_SUITE, E_LIMIT, E_SIGNERS, E_SIG. */
export function readEnvelope(bytes: Uint8Array, chainId: Uint8Array): SignedEnvelope {
  if (chainId.length !== 32)
    throw new LedgerError("E_CHAIN", `a chain id has 32 bytes, this one ${chainId.length}`);
  if (bytes.length > envelopeBytesMax) {
    throw new LedgerError("E_SIZE", `the envelope has ${bytes.length} bytes; the limit is 1 MiB`);
  }
  const message = inForm("E_CANONICAL", "", () => decode(Envelope, bytes));
  const suite = suiteOf(message.signatures);
  if (message.suite !== suite) {
    throw new LedgerError("E_SUITE", `expected suite ${suite}, found ${message.suite}`, "suite");
  }
  if (message.records.length === 0 || message.records.length > recordsMax) {
    throw new LedgerError(
      "E_LIMIT",
      `an envelope must contain 1 to 4,096 records, not ${message.records.length}`,
      "records",
    );
  }
  if (message.signatures.length > signaturesMax) {
    throw new LedgerError("E_LIMIT", "the envelope has more than 32 signatures", "signatures");
  }
  const records = message.records.map((record, i) => {
    const read = readRecord(record, `records[${i}]`);
    checkRecord(read, `records[${i}]`);
    return read;
  });
  const statements = envelopeStatements(chainId, records);
  const keys = keysOf(records);
  checkSignatures(message.signatures, keys, statements);
  return { bytes, chainId, id: sha256(statements.ed25519), bodyHash: sha256(bytes), records, keys };
}

function checkSignatures(
  signatures: Envelope["signatures"],
  keys: readonly Uint8Array[],
  statements: Statements,
): void {
  const found = signatures.map((entry) => toHex(entry.public_key));
  const missing = keys.map(toHex).filter((key) => !found.includes(key));
  if (missing.length > 0)
    throw new LedgerError("E_SIGNERS", `not signed by ${missing.join(", ")}`, "signatures");
  signatures.forEach(({ public_key, signature }, i) => {
    const place = `signatures[${i}]`;
    const key = keys[i];
    if (!key || !equalBytes(key, public_key)) {
      const detail = "there is one signature for each author and signer, ascending by key";
      throw new LedgerError("E_SIGNERS", detail, place);
    }
    if (!isMemberSignature(signature, statements[schemeOfSignature(signature)], key)) {
      throw new LedgerError(
        "E_SIG",
        `the signature by ${toHex(key)} is not for these records and this chain`,
        place,
      );
    }
  });
}
