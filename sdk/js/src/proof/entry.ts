// The entries of the main log (docs/reference/formats.md, section 7): fixed layouts, which the first byte tells apart.

import { malformed } from "../crypto/fault.ts";
import { ByteReader } from "../crypto/reader.ts";
import { hasExplicitRules } from "../generated/features.ts";

export interface RecordEntry {
  readonly kind: "record";
  readonly outcome: number;
  readonly type: number;
  readonly type_version: number;
  /** In its envelope. */
  readonly position: number;
  readonly envelope_id: Uint8Array;
  readonly body_hash: Uint8Array;
  readonly record_id: Uint8Array;
  readonly effects: number;
  readonly effects_root: Uint8Array;
}

export interface BlockEntry {
  readonly kind: "block";
  readonly height: bigint;
  /** Size of the log before the block. */
  readonly first: bigint;
  /** Without this one, whose index is first + entries. */
  readonly entries: number;
  readonly block_hash: Uint8Array;
  readonly state_root: Uint8Array;
  readonly state_keys: bigint;
  readonly time_ms: bigint;
  readonly term: number;
  readonly proposer: number;
  /** By which the block was executed. */
  readonly rules: number;
  /** Of the nodes' secret after the block, from rules 2 on. */
  readonly secret_hash?: Uint8Array;
}

export interface DueEntry {
  readonly kind: "due";
  readonly rule: number;
  /** Under rules 1 alone. */
  readonly subject_hash?: Uint8Array;
  readonly effects: number;
  readonly effects_root: Uint8Array;
}

export interface GenesisEntry {
  readonly kind: "genesis";
  readonly chain_id: Uint8Array;
  readonly effects: number;
  readonly effects_root: Uint8Array;
}

export type Entry = RecordEntry | BlockEntry | DueEntry | GenesisEntry;

const tags = { record: 1, block: 2, due: 3, genesis: 4 } as const;
const hashBytes = 32;

export function decodeEntry(bytes: Uint8Array): Entry {
  const reader = new ByteReader(bytes);
  const tag = reader.number(1);
  const version = reader.number(1);
  const isVersioned = tag === tags.block || tag === tags.due;
  if (version !== 1 && !(version === 2 && isVersioned)) throw malformed("unknown entry version");
  const entry = readEntry(reader, tag, version);
  reader.finish("entry");
  if (entry.kind === "block" && hasExplicitRules(entry.rules) === (version === 1)) {
    throw malformed("the entry version does not match its rules version");
  }
  return entry;
}

// Members are read in the order in which they stand here.
function readEntry(reader: ByteReader, tag: number, version: number): Entry {
  const hash = () => reader.bytes(hashBytes);
  const u16 = () => reader.number(2);
  const u32 = () => reader.number(4);
  const u64 = () => reader.u64();
  const effects = () => ({ effects: u16(), effects_root: hash() });
  switch (tag) {
    case tags.record:
      return {
        kind: "record",
        outcome: u16(),
        type: u16(),
        type_version: u16(),
        position: u16(),
        envelope_id: hash(),
        body_hash: hash(),
        record_id: hash(),
        ...effects(),
      };
    case tags.block:
      return {
        kind: "block",
        height: u64(),
        first: u64(),
        entries: u32(),
        block_hash: hash(),
        state_root: hash(),
        state_keys: u64(),
        time_ms: u64(),
        term: u32(),
        proposer: u16(),
        ...(version === 1 ? { rules: 1 } : { rules: u16(), secret_hash: hash() }),
      };
    case tags.due:
      return {
        kind: "due",
        rule: u16(),
        ...(version === 1 ? { subject_hash: hash() } : {}),
        ...effects(),
      };
    case tags.genesis:
      return { kind: "genesis", chain_id: hash(), ...effects() };
    default:
      throw malformed(`unknown entry kind ${tag}`);
  }
}
