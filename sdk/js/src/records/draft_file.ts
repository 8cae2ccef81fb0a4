// Drafts as files that travel by mail. `circula sign` and this module write the same bytes, so that one file can go to and fro.
//
// What such a file says for people is never trusted: `edited` names where it says something else than the records, and the
// codes of organisations beside the keys are hearsay.
import { fromBase64, fromHex, toBase64, toHex } from "../crypto/bytes.ts";
import { orUndefined } from "../crypto/fault.ts";
import { hasSignatureLength, isSm2Signature } from "../crypto/scheme.ts";
import { Record as RecordMessage } from "../generated/messages.ts";
import { LedgerError } from "../values/problem.ts";
import { isJsonObject, type Json, type JsonObject, parseJson } from "../wire/json_text.ts";
import { toView } from "../wire/view.ts";
import { checkSignatures, type Draft, newDraft, signersOf, withProofs } from "./draft.ts";
import { recordsMax } from "./envelope.ts";
import type { LedgerRecord } from "./record.ts";

const format = "circula-draft-1";
const sm2Format = "circula-draft-2";

const hasFormat = (file: Json): file is JsonObject =>
  isJsonObject(file) && [format, sm2Format].includes(textAt(file, "format"));

export function writeDraft(draft: Draft): string {
  const signatures = [...draft.signatures].sort(([a], [b]) => (a < b ? -1 : 1));
  const file = {
    format: signatures.some(([, signature]) => isSm2Signature(signature)) ? sm2Format : format,
    chain_id: toHex(draft.chainId),
    records: draft.records.map(({ bytes }) => toBase64(bytes)),
    view: draft.records.map(recordView),
    required: signersOf(draft).map((key) => {
      const oid = draft.oids.get(key);
      return { key, ...(oid ? { oid } : {}), signed: draft.signatures.has(key) };
    }),
    signatures: signatures.map(([key, signature]) => ({ key, signature: toBase64(signature) })),
    ...(draft.proofs?.length ? { proofs: draft.proofs } : {}),
  };
  return `${JSON.stringify(file, null, 2)}\n`;
}

/** Every field of a record, decoded from its bytes. */
export function recordView(record: LedgerRecord): JsonObject {
  const { type, version, body, ...rest } = toView(RecordMessage, record.fields);
  const content: JsonObject =
    record.bodyType && record.body
      ? { fields: toView(record.bodyType, record.body) }
      : { bytes: toBase64(record.fields.body) };
  return {
    type: record.fields.type,
    version: record.fields.version,
    name: record.name ?? "unknown",
    ...content,
    ...rest,
  };
}

export function isDraft(text: string): boolean {
  return orUndefined(() => hasFormat(parseJson(text))) ?? false;
}

export function readDraft(text: string): Draft {
  const file = parseJson(text);
  if (!hasFormat(file)) {
    throw wrong(`not a draft: "format": "${format}" is expected`, "format");
  }
  const chainId = hexAt(file, "chain_id", 32);
  if (!chainId) throw wrong("64 hex characters are expected", "chain_id");
  const { records, view, required, signatures: list, proofs } = file;
  if (!Array.isArray(records) || records.length === 0 || records.length > recordsMax) {
    throw wrong("a list of 1 to 4,096 records is expected", "records");
  }
  const signatures = readSignatures(list);
  const bytes = records.map((record) => {
    const read = typeof record === "string" ? fromBase64(record) : undefined;
    if (!read) throw wrong("base64 is expected", "records");
    return read;
  });
  const draft = { ...unsignedDraft(chainId, bytes, readOids(required), signatures.size > 0), signatures };
  checkSignatures(draft);
  const written = parseJson(JSON.stringify(draft.records.map(recordView)));
  return {
    ...withProofs(draft, Array.isArray(proofs) ? proofs : []),
    edited: view === undefined ? [] : differences(written, view, "view"),
  };
}

/** An altered record may no longer be canonical; where it was signed, that is an altered signature first. */
function unsignedDraft(
  chainId: Uint8Array,
  records: Uint8Array[],
  oids: ReadonlyMap<string, string>,
  isSigned: boolean,
): Draft {
  try {
    return newDraft(chainId, records, oids);
  } catch (fault) {
    if (!isSigned || !(fault instanceof LedgerError) || fault.code !== "E_CANONICAL") throw fault;
    throw new LedgerError("E_SIG", `the signed bytes were altered: ${fault.detail}`, fault.field);
  }
}

function readSignatures(list: Json = []): Map<string, Uint8Array> {
  if (!Array.isArray(list)) throw wrong("a list is expected", "signatures");
  return new Map(
    list.map((item) => {
      const key = isJsonObject(item) && hexAt(item, "key", 32);
      const signature = isJsonObject(item) && fromBase64(textAt(item, "signature"));
      if (!key || !signature || !hasSignatureLength(signature)) {
        throw wrong(
          'a signature is {"key": 64 hex characters, "signature": base64 of 64 or 65 bytes}',
          "signatures",
        );
      }
      return [toHex(key), signature];
    }),
  );
}

function readOids(required: Json | undefined): Map<string, string> {
  const oids = new Map<string, string>();
  for (const item of Array.isArray(required) ? required : []) {
    if (!isJsonObject(item)) continue;
    const key = hexAt(item, "key", 32);
    if (key) oids.set(toHex(key), textAt(item, "oid"));
  }
  return oids;
}

/** Empty for whatever is no text. */
function textAt(object: JsonObject, key: string): string {
  const text = object[key];
  return typeof text === "string" ? text : "";
}

function hexAt(object: JsonObject, key: string, bytes: number): Uint8Array | undefined {
  return fromHex(textAt(object, key), bytes);
}

/** Where two texts differ: the paths of the first places that are not the same. */
function differences(right: Json | undefined, found: Json | undefined, path: string): string[] {
  if (right === found) return [];
  if (Array.isArray(right) && Array.isArray(found) && right.length === found.length) {
    return right.flatMap((item, i) => differences(item, found[i], `${path}[${i}]`));
  }
  if (!isJsonObject(right) || !isJsonObject(found)) return [path];
  const keys = new Set([...Object.keys(right), ...Object.keys(found)]);
  return [...keys].flatMap((key) => differences(right[key], found[key], `${path}.${key}`));
}

const wrong = (detail: string, field: string) => new LedgerError("E_DRAFT", detail, field);
