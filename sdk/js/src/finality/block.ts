// Blocks (docs/reference/formats.md, section 6): what their proposers sign, and what follows from the bytes of one alone.
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesOf, equalBytes, toHex } from "../crypto/bytes.ts";
import { isSignature } from "../crypto/ed25519.ts";
import { leafHash, treeHead } from "../crypto/log_tree.ts";
import { ByteReader } from "../crypto/reader.ts";
import { type BlockFrame, StoredBlock } from "../generated/messages.ts";
import { decode, FormError, storedBlockLimits } from "../wire/message.ts";

const context = bytesOf("circula/v1/block\n");
const hashBytes = 32;
const none = new Uint8Array(hashBytes);

const kinds = ["records", "first of a term", "configuration", "recovery"] as const;
export type BlockKind = (typeof kinds)[number];

export interface BlockHeader {
  readonly height: bigint;
  readonly term: number;
  readonly parent: Uint8Array;
  readonly time_ms: bigint;
  /** A node id. */
  readonly proposer: number;
  readonly kind: BlockKind;
  /** Of 32 zeros without a configuration. */
  readonly config_hash: Uint8Array;
  readonly bodies: number;
  readonly bodies_root: Uint8Array;
}

export interface Block {
  readonly header: BlockHeader;
  /** What is signed. */
  readonly bytes: Uint8Array;
  readonly signature: Uint8Array;
  readonly hash: Uint8Array;
  readonly bodyHashes: readonly Uint8Array[];
  /** Canonical, and empty in most blocks. */
  readonly configuration: Uint8Array;
}

export function decodeHeader(bytes: Uint8Array, chainId: Uint8Array): BlockHeader {
  const reader = new ByteReader(bytes);
  if (!equalBytes(reader.bytes(context.length), context)) throw new FormError("not a block header", "header");
  if (!equalBytes(reader.bytes(hashBytes), chainId)) {
    throw new FormError("the block belongs to a different chain", "header.chain_id");
  }
  const height = reader.u64();
  const term = reader.u64();
  const parent = reader.bytes(hashBytes);
  const time_ms = reader.u64();
  const proposer = reader.number(2);
  const kind = kinds[reader.number(1)];
  const config_hash = reader.bytes(hashBytes);
  const bodies = reader.number(4);
  const bodies_root = reader.bytes(hashBytes);
  reader.finish("block header");
  if (!kind) throw new FormError("unknown kind of block", "header.kind");
  if (term > 0xffff_ffffn) throw new FormError("the term exceeds 32 bits", "header.term");
  return { height, term: Number(term), parent, time_ms, proposer, kind, config_hash, bodies, bodies_root };
}

/** Header and signature alone; what the frame lists is not looked at. */
export function decodeSignedHeader({ header, signature }: BlockFrame, chainId: Uint8Array): Block {
  const decoded = decodeHeader(header, chainId);
  if (signature.length !== 64) throw new FormError("a signature must be 64 bytes long", "signature");
  return {
    header: decoded,
    bytes: header,
    signature,
    hash: sha256(header),
    bodyHashes: [],
    configuration: new Uint8Array(),
  };
}

/** All that the frame can show: the signature is checked with isSignedBy(). */
export function decodeFrame(frame: BlockFrame, chainId: Uint8Array): Block {
  const block = {
    ...decodeSignedHeader(frame, chainId),
    bodyHashes: frame.body_hashes,
    configuration: frame.configuration,
  };
  if (block.bodyHashes.some((hash) => hash.length !== hashBytes)) {
    throw new FormError("a body hash must be 32 bytes long", "body_hashes");
  }
  checkShape(block);
  return block;
}

function checkShape({ header, bodyHashes, configuration }: Block): void {
  if (header.bodies !== bodyHashes.length) {
    throw new FormError("the header's body count does not match the block", "header.bodies");
  }
  if (!equalBytes(treeHead(bodyHashes.map(leafHash)), header.bodies_root)) {
    throw new FormError("the body hashes do not match the header's root hash", "header.bodies_root");
  }
  if (new Set(bodyHashes.map(toHex)).size !== bodyHashes.length) {
    throw new FormError("a body is listed twice", "body_hashes");
  }
  const configures = header.kind === "configuration" || header.kind === "recovery";
  if (configures !== configuration.length > 0) {
    throw new FormError(
      "a configuration is required in configuration blocks and not allowed in others",
      "configuration",
    );
  }
  if (!hasItsConfiguration(header, configuration)) {
    throw new FormError("the configuration does not match the header's hash", "header.config_hash");
  }
  if (header.kind !== "records" && header.bodies !== 0) {
    throw new FormError("only a block of records may have bodies", "header.bodies");
  }
}

export function hasItsConfiguration({ config_hash }: BlockHeader, configuration: Uint8Array): boolean {
  return equalBytes(config_hash, configuration.length > 0 ? sha256(configuration) : none);
}

/** As the proposer with this node key. */
export function isSignedBy({ signature, bytes }: Block, nodeKey: Uint8Array): boolean {
  return isSignature(signature, bytes, nodeKey);
}

/** Each body that the block lists, in order, and no other. */
export function hasItsBodies({ bodyHashes }: Block, bodies: readonly Uint8Array[]): boolean {
  return (
    bodies.length === bodyHashes.length &&
    bodies.every((body, i) => equalBytes(sha256(body), bodyHashes[i] ?? none))
  );
}

/** A canonical `StoredBlock`: a block with its envelopes. */
export function decodeBlock(bytes: Uint8Array, chainId: Uint8Array): Block & { bodies: Uint8Array[] } {
  const { frame, bodies } = decode(StoredBlock, bytes, storedBlockLimits);
  if (!frame) throw new FormError("the evidence contains no block", "frame");
  const block = decodeFrame(frame, chainId);
  if (!hasItsBodies(block, bodies))
    throw new FormError("the bodies are missing or do not match the block", "bodies");
  return { ...block, bodies };
}
