// One record: who asks for what, until when. Its body is a message of one (type, version), and its id the leaf hash of
// its bytes (docs/reference/formats.md, section 4).
import { bytesOf, equalBytes, toHex } from "../crypto/bytes.ts";
import { orUndefined } from "../crypto/fault.ts";
import { leafHash } from "../crypto/log_tree.ts";
import { Record as RecordMessage, recordTypes } from "../generated/messages.ts";
import { LedgerError } from "../values/problem.ts";
import { decode, encode, FormError, type Init, type MessageType } from "../wire/message.ts";

export const recordBytesMax = 32 * 1024;
const expectationsMax = 64;
const lifetimeMs = 7n * 86_400_000n; // long enough for a draft that travels by mail

export interface RecordHead {
  /** Public key. */
  author: Uint8Array;
  /** Public keys of all others who must sign, in any order. */
  signers?: readonly Uint8Array[];
  /** Absent: now. On a chain with scripted time, `ledger_time_ms` of `/v1/clock`. */
  createdAtMs?: bigint;
  /** Absent: a week later. */
  expiresAtMs?: bigint;
  /** Versions of subjects that the author saw; with another one the record fails, and changes nothing. */
  expects?: readonly { subject: string; version: bigint }[];
  /** Set if the author acts as an agent: the principal's organisation code, and the id of its mandate. */
  onBehalf?: { principal: string; mandate: Uint8Array } | undefined;
  /** Absent: 16 random bytes. */
  nonce?: Uint8Array;
}

export interface LedgerRecord {
  bytes: Uint8Array;
  id: Uint8Array;
  fields: RecordMessage;
  /** "LISTING"; undefined, as `body`, for a type that is newer than this SDK. */
  name?: string;
  bodyType?: MessageType<object>;
  /** Undefined, too, when the bytes are no canonical message of the type: the ledger would refuse the record. */
  body?: object;
}

/** The bytes of a record with this body: `buildRecord(Listing, { list: { … } }, { author })`. */
export function buildRecord<T extends object>(
  type: MessageType<T>,
  body: Init<T>,
  head: RecordHead,
): Uint8Array {
  const row = recordTypes.find((known) => known.body.name === type.name);
  if (!row) throw new LedgerError("E_TYPE", `${type.name} is the body of no record`);
  const createdAtMs = head.createdAtMs ?? BigInt(Date.now());
  const fields = {
    author: head.author,
    signers: distinct(head.signers ?? []).filter((key) => !equalBytes(key, head.author)),
    created_at_ms: createdAtMs,
    expires_at_ms: head.expiresAtMs ?? createdAtMs + lifetimeMs,
    nonce: head.nonce ?? crypto.getRandomValues(new Uint8Array(16)),
    ...(head.onBehalf && { on_behalf: head.onBehalf.principal, delegation: head.onBehalf.mandate }),
    expects: [...(head.expects ?? [])]
      .sort((a, b) => (a.subject < b.subject ? -1 : 1))
      .map(({ subject, version }) => ({ subject: bytesOf(subject), version })),
    type: row.type,
    version: row.version,
    body: inForm("E_FORMAT", "body", () => encode(type, body)),
  };
  const bytes = inForm("E_CANONICAL", "", () => encode(RecordMessage, fields));
  const record = readRecord(bytes);
  checkRecord(record, "");
  if (!record.body)
    throw new LedgerError("E_FORMAT", "the body has more elements than a message may have", "body");
  return bytes;
}

/** Ascending, each once. */
export function distinct(keys: Iterable<Uint8Array>): Uint8Array[] {
  const byHex = new Map(Array.from(keys, (key) => [toHex(key), key]));
  return [...byHex].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, key]) => key);
}

/** E_SIZE and E_CANONICAL; checkRecord() has the other rules. */
export function readRecord(bytes: Uint8Array, place = ""): LedgerRecord {
  if (bytes.length > recordBytesMax) throw new LedgerError("E_SIZE", "the record exceeds 32 KiB", place);
  const fields = inForm("E_CANONICAL", place, () => decode(RecordMessage, bytes));
  const record: LedgerRecord = { bytes, id: leafHash(bytes), fields };
  const row = recordTypes.find(({ type, version }) => type === fields.type && version === fields.version);
  if (!row) return record;
  record.name = row.name;
  record.bodyType = row.body;
  const body = orUndefined(() => decode<object>(row.body, fields.body), FormError);
  if (body) record.body = body;
  return record;
}

/** What a node asks of every record, beside the form of its bytes. */
export function checkRecord({ fields }: LedgerRecord, place: string): void {
  const wrong = (detail: string, field: string) =>
    new LedgerError("E_CANONICAL", detail, place ? `${place}.${field}` : field);
  if (fields.author.length !== 32) throw wrong("a public key has 32 bytes", "author");
  if (fields.signers.some((key) => key.length !== 32)) throw wrong("a public key has 32 bytes", "signers");
  const ordered = distinct(fields.signers).filter((key) => !equalBytes(key, fields.author));
  if (!isSame(ordered, fields.signers))
    throw wrong("signers must be sorted and unique, and exclude the author", "signers");
  if (fields.nonce.length !== 16) throw wrong("a nonce must be 16 bytes long", "nonce");
  if (![0, 16].includes(fields.delegation.length))
    throw wrong("a delegation must be 16 bytes long or absent", "delegation");
  for (const number of [fields.type, fields.version]) {
    if (number < 1 || number > 65_535) throw wrong("type and version must be 1 to 65,535", "type");
  }
  if (fields.expects.length > expectationsMax)
    throw new LedgerError("E_LIMIT", "at most 64 expectations are allowed", "expects");
  const subjects = fields.expects.map(({ subject }) => subject);
  if (!isSame(distinct(subjects), subjects))
    throw wrong("expectations must be unique and sorted by subject", "expects");
}

function isSame(a: readonly Uint8Array[], b: readonly Uint8Array[]): boolean {
  return a.length === b.length && a.every((bytes, i) => equalBytes(bytes, b[i] ?? new Uint8Array()));
}

/** Faults of form become errors of the ledger, with the whole path of the field. */
export function inForm<T>(code: "E_FORMAT" | "E_CANONICAL", place: string, make: () => T): T {
  try {
    return make();
  } catch (fault) {
    if (!(fault instanceof FormError)) throw fault;
    throw new LedgerError(code, fault.detail, [place, fault.path].filter(Boolean).join("."));
  }
}
