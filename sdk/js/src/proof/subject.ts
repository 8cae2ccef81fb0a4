// Subjects (docs/reference/formats.md, sections 7 and 8): what the state holds of one, and the effects that make its history.
import { sha256 } from "@noble/hashes/sha2.js";
import { bigEndian, bytesOf, concatBytes } from "../crypto/bytes.ts";
import { orUndefined } from "../crypto/fault.ts";
import { leafHash } from "../crypto/log_tree.ts";
import { ByteReader } from "../crypto/reader.ts";
import { effectTypes } from "../generated/messages.ts";
import { decode, FormError, type MessageType } from "../wire/message.ts";
import { kindOfKey, stateTypeOf } from "./subject_key.ts";

/** A message; of one that is newer than this program only the bytes. */
export interface Content {
  readonly type?: MessageType<object>;
  readonly fields?: object;
  readonly bytes: Uint8Array;
}

/** The fields, when it is this message. */
export function contentAs<T extends object>(type: MessageType<T>, content: Content): T | undefined {
  return content.type === type ? (content.fields as T) : undefined;
}

export interface StateValue {
  /** Number of the kind of subject. */
  readonly kind: number;
  /** Of effects so far: the version of the subject. */
  readonly count: bigint;
  readonly history_root: Uint8Array;
  readonly content: Content;
}

export interface Effect {
  /** 100 times the type of its record, and a number; below 100 the ledger's own. */
  readonly type: number;
  /** Of the event in the subject's history. */
  readonly seq: bigint;
  readonly content: Content;
}

export function contentOf(type: MessageType<object> | undefined, bytes: Uint8Array): Content {
  if (!type) return { bytes };
  const fields = orUndefined(() => decode(type, bytes), FormError);
  return fields ? { type, fields, bytes } : { bytes };
}

/** Undefined for what is no state value of version 1. */
export function decodeStateValue(subject: string, bytes: Uint8Array): StateValue | undefined {
  const reader = new ByteReader(bytes);
  const version = reader.number(1);
  const kind = reader.number(1);
  const count = reader.u64();
  const history_root = reader.bytes(32);
  if (reader.isShort || version !== 1) return undefined;
  const type = kindOfKey(subject)?.number === kind ? stateTypeOf(subject) : undefined;
  return { kind, count, history_root, content: contentOf(type, reader.rest()) };
}

/** Undefined for what is no effect of version 1 or 2. */
export function decodeEffect(bytes: Uint8Array): Effect | undefined {
  const reader = new ByteReader(bytes);
  const version = reader.number(1);
  if (version === 2) reader.bytes(16); // the blind
  const type = reader.number(2);
  const seq = reader.u64();
  if (reader.isShort || (version !== 1 && version !== 2)) return undefined;
  return { type, seq, content: contentOf(effectTypes[type], reader.rest()) };
}

/** Of the subject's history; `entry` is the index in the main log. */
export function historyLeaf(entry: bigint, effect: Uint8Array): Uint8Array {
  return leafHash(concatBytes(bigEndian(entry, 8), effect));
}

const effectSalt = bytesOf("circula/v1/effect");

/** Of the effects of an entry; `seed` is the record. */
export function effectLeaf(
  seed: Uint8Array,
  number: number,
  subject: string,
  effect: Uint8Array,
): Uint8Array {
  const salt = sha256(concatBytes(effectSalt, seed, bigEndian(number, 2))).subarray(0, 16);
  return saltedEffectLeaf(salt, subject, effect);
}

export function saltedEffectLeaf(salt: Uint8Array, subject: string, effect: Uint8Array): Uint8Array {
  const key = bytesOf(subject);
  return leafHash(concatBytes(salt, bigEndian(key.length & 0xffff, 2), key, effect));
}
